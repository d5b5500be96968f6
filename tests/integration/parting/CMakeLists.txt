# SPDX-License-Identifier: Apache-2.0
# Corrections that come behind a long log, or after a partnership has ended.
foreach(script IN ITEMS awaited former following taken_down past dropping static_files frozen)
  assay_script_test(NAME parting_${script} TIMEOUT 600
    COMMAND "${ASSAY_PYTHON3}" ${script}.py)
endforeach()
assay_script_test(NAME parting_app_desks TIMEOUT 600
  COMMAND sh ../../browser/run.sh app_desks.js)
set_property(TEST parting_awaited parting_former APPEND PROPERTY LABELS asan tsan)
