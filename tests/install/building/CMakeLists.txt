# SPDX-License-Identifier: Apache-2.0
# What a newcomer meets before the programs exist.
assay_script_test(NAME building COMMAND "${ASSAY_PYTHON3}" building.py
  LABELS extra gate)
