# SPDX-License-Identifier: Apache-2.0
# What is erased stays erased.
foreach(name IN ITEMS frozen hiding lasting late whole withdrawing wordings)
  assay_script_test(NAME erasure_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py TIMEOUT 300)
endforeach()

# Verdicts under review, and corrections.
assay_script_test(NAME reviewing COMMAND "${ASSAY_PYTHON3}" reviewing.py)
assay_label(extra erasure_lasting)
