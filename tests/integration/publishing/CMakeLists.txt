# SPDX-License-Identifier: Apache-2.0
# What waits in a desk stays there, and what is published reaches everybody.
assay_script_test(NAME publishing_commands
  COMMAND "${ASSAY_PYTHON3}" -B commands.py)
assay_script_test(NAME publishing_corrections
  COMMAND "${ASSAY_PYTHON3}" -B corrections.py)
assay_script_test(NAME publishing_joined_notices
  COMMAND "${ASSAY_PYTHON3}" -B joined_notices.py)
assay_script_test(NAME publishing_lent
  COMMAND "${ASSAY_PYTHON3}" -B lent.py)
assay_script_test(NAME publishing_reported
  COMMAND "${ASSAY_PYTHON3}" -B reported.py)
assay_script_test(NAME publishing_versions
  COMMAND "${ASSAY_PYTHON3}" -B versions.py)
assay_script_test(NAME publishing_texts
  COMMAND "${ASSAY_PYTHON3}" -B texts.py)
assay_script_test(NAME publishing_whole_edits
  COMMAND "${ASSAY_PYTHON3}" -B whole_edits.py)
assay_script_test(NAME publishing_unfinished
  COMMAND "${ASSAY_PYTHON3}" -B unfinished.py)
assay_script_test(NAME publishing_effects
  COMMAND "${ASSAY_PYTHON3}" -B effects.py)
assay_script_test(NAME publishing_parts
  COMMAND "${ASSAY_PYTHON3}" -B parts.py LABELS extra)
assay_script_test(NAME publishing_kills
  COMMAND "${ASSAY_PYTHON3}" -B kills.py)
assay_test_beside_release(NAME publishing_network
  COMMAND "${ASSAY_PYTHON3}" -B network.py)
assay_script_test(NAME publishing_overdue
  COMMAND "${ASSAY_PYTHON3}" -B overdue.py)
assay_script_test(NAME publishing_rights
  COMMAND "${ASSAY_PYTHON3}" -B rights.py)
assay_script_test(NAME publishing_blackout
  COMMAND "${ASSAY_PYTHON3}" -B blackout.py LABELS extra)
assay_script_test(NAME publishing_takedowns
  COMMAND "${ASSAY_PYTHON3}" -B takedowns.py)
assay_script_test(NAME publishing_origins
  COMMAND "${ASSAY_PYTHON3}" -B origins.py)
assay_script_test(NAME publishing_page_notices
  COMMAND "${ASSAY_PYTHON3}" -B page_notices.py)
assay_script_test(NAME publishing_stale
  COMMAND "${ASSAY_PYTHON3}" -B stale.py)
assay_script_test(NAME publishing_unsettled
  COMMAND "${ASSAY_PYTHON3}" -B unsettled.py)
assay_script_test(NAME publishing_same_words
  COMMAND sh ../../browser/run.sh same_words.js)
assay_script_test(NAME publishing_cancelled
  COMMAND "${ASSAY_PYTHON3}" -B cancelled.py)
assay_script_test(NAME publishing_embargo
  COMMAND "${ASSAY_PYTHON3}" -B embargo.py)
assay_script_test(NAME publishing_missing_bodies
  COMMAND "${ASSAY_PYTHON3}" -B missing_bodies.py)
assay_script_test(NAME publishing_whole_acts
  COMMAND "${ASSAY_PYTHON3}" -B whole_acts.py)
assay_script_test(NAME publishing_speakers
  COMMAND "${ASSAY_PYTHON3}" -B speakers.py)
assay_script_test(NAME publishing_waiting
  COMMAND "${ASSAY_PYTHON3}" -B waiting.py)
assay_script_test(NAME publishing_frozen
  COMMAND "${ASSAY_PYTHON3}" -B frozen.py)
assay_script_test(NAME publishing_frozen_article LABELS extra
  COMMAND sh ../../browser/run.sh frozen_article.js)
