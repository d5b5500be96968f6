# SPDX-License-Identifier: Apache-2.0
# Saved files and the reading room in a real object store.
foreach(name files static_site)
  assay_script_test(NAME bucket_${name} LABELS slow tsan TIMEOUT 900
    COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
