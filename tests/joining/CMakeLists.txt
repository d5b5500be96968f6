# SPDX-License-Identifier: Apache-2.0
# One claim at several desks.
foreach(name IN ITEMS claims)
  assay_script_test(NAME joining_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py
    LABELS slow TIMEOUT 300)
endforeach()
