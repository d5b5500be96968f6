# SPDX-License-Identifier: Apache-2.0
# A quote says what its source says.
foreach(script IN ITEMS markup tables short_chain statements)
  assay_script_test(NAME quoting_${script} COMMAND "${ASSAY_PYTHON3}" ${script}.py)
endforeach()
assay_script_test(NAME quoting_app COMMAND sh ../../browser/run.sh app.js)
assay_label(asan quoting_markup quoting_statements)
assay_released_test(NAME quoting_released SINCE 3eb75266
  COMMAND "${ASSAY_PYTHON3}" released.py)
assay_released_test(NAME quoting_released_pages SINCE 3eb75266
  COMMAND sh ../../browser/run.sh released_pages.js)
