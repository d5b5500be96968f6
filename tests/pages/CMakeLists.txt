# SPDX-License-Identifier: Apache-2.0
# The HTML writer and the message files. tests/browser/ tests whole pages.
assay_test(NAME html_writer SOURCES test_html.c LIBS assay_web LABELS tsan)
assay_test(NAME page_words SOURCES test_words.c LIBS assay_web)
assay_script_test(NAME page_messages COMMAND "${ASSAY_PYTHON3}" -B messages.py)
assay_script_test(NAME translations COMMAND node translations.mjs)
