# SPDX-License-Identifier: Apache-2.0
foreach(seed 1 2 3)
  assay_stories(alliance_take_backs_${seed} TIMEOUT 900 LABELS extra
    PLAY --seed ${seed} --sample 1 --cut 0)
endforeach()
assay_script_test(NAME alliance_leavings LABELS extra
  COMMAND "${ASSAY_PYTHON3}" leavings.py)
