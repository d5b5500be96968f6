# SPDX-License-Identifier: Apache-2.0
# Saving pages: from web servers, in a browser, and from archives.
assay_script_test(NAME cli_capture_archives
  COMMAND "${ASSAY_PYTHON3}" cli_capture_archives.py LABELS asan extra)
assay_script_test(NAME cli_capture_archives_real
  COMMAND "${ASSAY_PYTHON3}" cli_capture_archives.py --real LABELS asan)
assay_script_test(NAME cli_capture_browser
  COMMAND "${ASSAY_PYTHON3}" cli_capture_browser.py LABELS asan)
assay_script_test(NAME cli_capture_open
  COMMAND "${ASSAY_PYTHON3}" cli_capture_open.py)
assay_script_test(NAME cli_capture_reach
  COMMAND "${ASSAY_PYTHON3}" cli_capture_reach.py)
assay_script_test(NAME cli_capture_web
  COMMAND "${ASSAY_PYTHON3}" cli_capture_web.py LABELS asan)
