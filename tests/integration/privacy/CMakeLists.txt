# SPDX-License-Identifier: Apache-2.0
# Private people stay private, and a black-out takes only the words.
assay_script_test(NAME privacy_names COMMAND "${ASSAY_PYTHON3}" names.py)
