# SPDX-License-Identifier: Apache-2.0
# Saved files in a real object store.
assay_script_test(NAME bucket_files LABELS slow tsan TIMEOUT 900
  COMMAND "${ASSAY_PYTHON3}" files.py)
