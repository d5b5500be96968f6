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
assay_script_test(NAME publishing_effects
  COMMAND "${ASSAY_PYTHON3}" -B effects.py)
assay_script_test(NAME publishing_parts
  COMMAND "${ASSAY_PYTHON3}" -B parts.py LABELS extra)
assay_script_test(NAME publishing_kills
  COMMAND "${ASSAY_PYTHON3}" -B kills.py)
assay_released_story(NAME publishing_network OLDEST d3d3196 48cc4dc
  COMMAND "${ASSAY_PYTHON3}" -B network.py)
assay_released_test(NAME publishing_stored_name
  COMMAND "${ASSAY_PYTHON3}" -B stored_name.py)
assay_script_test(NAME publishing_overdue
  COMMAND "${ASSAY_PYTHON3}" -B overdue.py)
assay_script_test(NAME publishing_rights
  COMMAND "${ASSAY_PYTHON3}" -B rights.py)
assay_released_test(NAME publishing_own_node
  COMMAND "${ASSAY_PYTHON3}" -B own_node.py)
assay_script_test(NAME publishing_blackout
  COMMAND "${ASSAY_PYTHON3}" -B blackout.py LABELS extra)
assay_script_test(NAME publishing_takedowns
  COMMAND "${ASSAY_PYTHON3}" -B takedowns.py)
assay_released_story(NAME publishing_takedowns_released OLDEST 88bb042
  COMMAND "${ASSAY_PYTHON3}" -B takedowns.py)
assay_script_test(NAME publishing_origins
  COMMAND "${ASSAY_PYTHON3}" -B origins.py)
assay_script_test(NAME publishing_stale
  COMMAND "${ASSAY_PYTHON3}" -B stale.py)
assay_released_story(NAME publishing_origins_released OLDEST d3d3196 48cc4dc
  COMMAND "${ASSAY_PYTHON3}" -B origins.py)
assay_script_test(NAME publishing_unsettled
  COMMAND "${ASSAY_PYTHON3}" -B unsettled.py)
assay_released_test(NAME publishing_unsettled_released SINCE 88bb042
  COMMAND "${ASSAY_PYTHON3}" -B unsettled.py)
assay_script_test(NAME publishing_same_words
  COMMAND sh ../../browser/run.sh same_words.js)
assay_script_test(NAME publishing_cancelled
  COMMAND "${ASSAY_PYTHON3}" -B cancelled.py)
assay_released_story(NAME publishing_cancelled_released OLDEST 9f9045c
  COMMAND "${ASSAY_PYTHON3}" -B cancelled.py)
assay_script_test(NAME publishing_missing_bodies
  COMMAND "${ASSAY_PYTHON3}" -B missing_bodies.py)
assay_script_test(NAME publishing_whole_acts
  COMMAND "${ASSAY_PYTHON3}" -B whole_acts.py)
assay_released_story(NAME publishing_whole_acts_released OLDEST 3eb75266
  COMMAND "${ASSAY_PYTHON3}" -B whole_acts.py)
assay_script_test(NAME publishing_waiting
  COMMAND "${ASSAY_PYTHON3}" -B waiting.py)
assay_released_story(NAME publishing_waiting_released OLDEST 9f9045c
  COMMAND "${ASSAY_PYTHON3}" -B waiting.py)
