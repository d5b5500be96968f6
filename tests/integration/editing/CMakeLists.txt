# SPDX-License-Identifier: Apache-2.0
# What edits of a check change for readers, and what these are told of them.
assay_script_test(NAME editing_fields LABELS extra TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" edits.py)
assay_script_test(NAME editing_notices LABELS extra TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" notices.py)
assay_script_test(NAME editing_corrections LABELS extra gate TIMEOUT 600
  COMMAND "${ASSAY_PYTHON3}" corrections.py)
