# SPDX-License-Identifier: Apache-2.0
# The image itself is tested by run.sh, which belongs to no preset.
assay_script_test(NAME container_variables
  COMMAND "${ASSAY_PYTHON3}" variables.py)
