# SPDX-License-Identifier: Apache-2.0
# A quote says what its source says.
foreach(script IN ITEMS markup styles drawing tables short_chain statements frozen)
  assay_script_test(NAME quoting_${script} COMMAND "${ASSAY_PYTHON3}" ${script}.py)
endforeach()
assay_script_test(NAME quoting_app COMMAND sh ../../browser/run.sh app.js)
assay_label(asan quoting_markup quoting_styles quoting_drawing quoting_statements)
assay_script_test(NAME quoting_frozen_pages LABELS extra
  COMMAND sh ../../browser/run.sh frozen_pages.js)
