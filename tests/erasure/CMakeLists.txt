# SPDX-License-Identifier: Apache-2.0
# What is erased stays erased.
assay_test(NAME tidy SOURCES test_tidy.c LIBS assay_children assay_test_ledgers
  TIMEOUT 240)
foreach(name IN ITEMS lasting withdrawing)
  assay_script_test(NAME erasure_${name}
    COMMAND "${ASSAY_PYTHON3}" ${name}.py TIMEOUT 300)
endforeach()
assay_released_test(NAME erasure_released
  COMMAND "${ASSAY_PYTHON3}" released.py)

# Verdicts under review, and corrections.
assay_test(NAME review SOURCES test_review.c LIBS assay_test_ledgers)
assay_released_test(NAME reviewing COMMAND "${ASSAY_PYTHON3}" reviewing.py)
