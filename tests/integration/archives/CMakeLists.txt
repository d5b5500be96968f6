# SPDX-License-Identifier: Apache-2.0
# Fact checks from files into the ledger, and out again.
assay_script_test(NAME archives_again COMMAND "${ASSAY_PYTHON3}" -B again.py
  LABELS extra)
assay_script_test(NAME archives_bad COMMAND "${ASSAY_PYTHON3}" -B bad.py
  LABELS asan)
assay_script_test(NAME archives_doubts COMMAND "${ASSAY_PYTHON3}" -B doubts.py
  LABELS extra)
assay_script_test(NAME archives_forms COMMAND "${ASSAY_PYTHON3}" -B forms.py
  LABELS asan)
assay_script_test(NAME archives_changes COMMAND "${ASSAY_PYTHON3}" -B changes.py)
assay_script_test(NAME archives_damage COMMAND "${ASSAY_PYTHON3}" -B damage.py
  LABELS asan)
assay_script_test(NAME archives_inbox COMMAND "${ASSAY_PYTHON3}" -B inbox.py)
assay_script_test(NAME archives_hand_edits
  COMMAND "${ASSAY_PYTHON3}" -B hand_edits.py)
assay_script_test(NAME archives_taken_back
  COMMAND "${ASSAY_PYTHON3}" -B taken_back.py)
assay_script_test(NAME archives_out COMMAND "${ASSAY_PYTHON3}" -B out.py
  LABELS extra)
assay_script_test(NAME archives_real
  COMMAND "${ASSAY_PYTHON3}" -B out.py --real LABELS asan extra)
assay_script_test(NAME archives_workbooks
  COMMAND "${ASSAY_PYTHON3}" -B workbooks.py LABELS asan)
assay_script_test(NAME archives_whole COMMAND "${ASSAY_PYTHON3}" -B whole.py
  LABELS extra)
assay_needs(libxlsxwriter-dev archives_out archives_real archives_workbooks)
