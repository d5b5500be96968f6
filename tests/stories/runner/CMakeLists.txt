# SPDX-License-Identifier: Apache-2.0
assay_script_test(NAME stories_runner LABELS extra
  COMMAND "${ASSAY_PYTHON3}" planted.py)
assay_needs(node stories_runner)
