# SPDX-License-Identifier: Apache-2.0
# Random weeks of two desks, against a model of who may see what.
assay_script_test(NAME newsroom TIMEOUT 1200
  COMMAND env "ASSAY_SET_CLOCK=$<TARGET_FILE:assay_set_clock>"
    "${ASSAY_PYTHON3}" -B weeks.py 1 6)
