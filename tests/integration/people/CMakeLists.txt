# SPDX-License-Identifier: Apache-2.0
# Members come, go and change, and their machines with them.
foreach(name terms endings fallen frozen nodes)
  assay_script_test(NAME people_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py
    LABELS asan TIMEOUT 600)
endforeach()
