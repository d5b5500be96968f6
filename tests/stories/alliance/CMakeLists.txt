# SPDX-License-Identifier: Apache-2.0
# Random networks of partners and alliances, in which desks take checks back.
foreach(seed 1 2 3)
  assay_script_test(NAME alliance_take_backs_${seed} TIMEOUT 900 LABELS extra
    COMMAND "${ASSAY_PYTHON3}" take_backs.py --seed ${seed})
endforeach()
assay_script_test(NAME alliance_leavings LABELS extra
  COMMAND "${ASSAY_PYTHON3}" leavings.py)
