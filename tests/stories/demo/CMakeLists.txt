# SPDX-License-Identifier: Apache-2.0
# The demonstration that ./run shows.
assay_script_test(NAME demo COMMAND sh demo.sh TIMEOUT 300)
assay_script_test(NAME demo_ends
  COMMAND "${ASSAY_PYTHON3}" demo_ends.py LABELS extra TIMEOUT 900)
assay_script_test(NAME demo_readme
  COMMAND "${ASSAY_PYTHON3}" readme.py TIMEOUT 600)
