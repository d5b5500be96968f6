# SPDX-License-Identifier: Apache-2.0
# Saved files and the reading room in a real object store.
foreach(name files static_site manual)
  assay_script_test(NAME bucket_${name} LABELS tsan TIMEOUT 900
    COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
assay_label(extra bucket_files bucket_static_site bucket_manual)
assay_label(asan bucket_files)
