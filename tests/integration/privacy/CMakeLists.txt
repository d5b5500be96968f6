# SPDX-License-Identifier: Apache-2.0
# Private people stay private, and a black-out takes only the words.
foreach(name frozen names next_check owners pictures senders story)
  assay_script_test(NAME privacy_${name} COMMAND "${ASSAY_PYTHON3}" ${name}.py)
endforeach()
assay_script_test(NAME privacy_senders_browser
  COMMAND "${ASSAY_PYTHON3}" senders.py --browser)
assay_needs(chromium privacy_pictures privacy_senders_browser)
assay_label(asan privacy_names privacy_senders)
foreach(name court_order pictures_app senders_app)
  assay_script_test(NAME privacy_${name} COMMAND sh ../../browser/run.sh ${name}.js)
endforeach()
foreach(name covering next_check_app senders_screens)
  assay_script_test(NAME privacy_${name} LABELS extra TIMEOUT 600
    COMMAND sh ../../browser/run.sh ${name}.js)
endforeach()
