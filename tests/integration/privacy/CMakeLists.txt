# SPDX-License-Identifier: Apache-2.0
# Private people stay private, and a black-out takes only the words.
assay_script_test(NAME privacy_names COMMAND "${ASSAY_PYTHON3}" names.py)
assay_script_test(NAME privacy_pictures COMMAND "${ASSAY_PYTHON3}" pictures.py)
assay_needs(chromium privacy_pictures)
assay_script_test(NAME privacy_pictures_app COMMAND sh ../../browser/run.sh pictures_app.js)
assay_released_test(NAME privacy_pictures_released SINCE 3eb75266
  COMMAND "${ASSAY_PYTHON3}" pictures_released.py)
assay_script_test(NAME privacy_senders COMMAND "${ASSAY_PYTHON3}" senders.py)
assay_script_test(NAME privacy_senders_app COMMAND sh ../../browser/run.sh senders_app.js)
assay_script_test(NAME privacy_senders_screens LABELS extra TIMEOUT 600
  COMMAND sh ../../browser/run.sh senders_screens.js)
assay_label(asan privacy_senders)
assay_released_test(NAME privacy_senders_released SINCE 3eb75266
  COMMAND "${ASSAY_PYTHON3}" senders_released.py)
assay_script_test(NAME privacy_story COMMAND "${ASSAY_PYTHON3}" story.py)
