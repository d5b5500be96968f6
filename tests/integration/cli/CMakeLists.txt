# SPDX-License-Identifier: Apache-2.0
# The commands, as people type them.
assay_script_test(NAME cli_brief
  COMMAND "${ASSAY_PYTHON3}" cli_brief.py LABELS asan extra TIMEOUT 600)
assay_script_test(NAME cli_colours
  COMMAND "${ASSAY_PYTHON3}" cli_colours.py)
assay_script_test(NAME cli_completion
  COMMAND "${ASSAY_PYTHON3}" cli_completion.py LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_examples
  COMMAND "${ASSAY_PYTHON3}" cli_examples.py LABELS extra TIMEOUT 600)
assay_script_test(NAME cli_forks
  COMMAND "${ASSAY_PYTHON3}" cli_forks.py LABELS asan extra TIMEOUT 600)
assay_script_test(NAME cli_from_file
  COMMAND "${ASSAY_PYTHON3}" cli_from_file.py)
assay_script_test(NAME cli_pasting COMMAND "${ASSAY_PYTHON3}" cli_pasting.py)
assay_script_test(NAME cli_guesses COMMAND "${ASSAY_PYTHON3}" cli_guesses.py)
assay_script_test(NAME cli_host_setup
  COMMAND "${ASSAY_PYTHON3}" cli_host_setup.py)
assay_script_test(NAME cli_hostile
  COMMAND "${ASSAY_PYTHON3}" cli_hostile.py LABELS asan extra TIMEOUT 600)
assay_script_test(NAME cli_inbox
  COMMAND "${ASSAY_PYTHON3}" cli_inbox.py LABELS asan TIMEOUT 600)
assay_script_test(NAME cli_interrupt
  COMMAND "${ASSAY_PYTHON3}" cli_interrupt.py LABELS extra TIMEOUT 600)
assay_script_test(NAME cli_join
  COMMAND "${ASSAY_PYTHON3}" cli_join.py TIMEOUT 300 LABELS asan)
assay_script_test(NAME cli_host_link
  COMMAND "${ASSAY_PYTHON3}" cli_host_link.py TIMEOUT 300 LABELS asan)
assay_script_test(NAME cli_join_terms
  COMMAND "${ASSAY_PYTHON3}" cli_join_terms.py TIMEOUT 300 LABELS asan)
assay_script_test(NAME cli_key_reads
  COMMAND "${ASSAY_PYTHON3}" cli_key_reads.py)
assay_script_test(NAME cli_keys_teams COMMAND sh cli_keys_teams.sh
  LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_mistakes
  COMMAND "${ASSAY_PYTHON3}" cli_mistakes.py LABELS asan extra)
assay_script_test(NAME cli_naming COMMAND "${ASSAY_PYTHON3}" cli_naming.py)
assay_script_test(NAME cli_options
  COMMAND "${ASSAY_PYTHON3}" cli_options.py TIMEOUT 300)
assay_script_test(NAME cli_output
  COMMAND "${ASSAY_PYTHON3}" cli_output.py TIMEOUT 300)
assay_script_test(NAME cli_proof
  COMMAND "${ASSAY_PYTHON3}" cli_proof.py LABELS asan)
assay_script_test(NAME cli_reading COMMAND sh cli_reading.sh
  LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_records COMMAND sh cli_records.sh
  LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_rotate_kill
  COMMAND "${ASSAY_PYTHON3}" cli_rotate_kill.py LABELS extra TIMEOUT 600)
assay_script_test(NAME cli_scripts COMMAND "${ASSAY_PYTHON3}" cli_scripts.py)
assay_script_test(NAME cli_secrets
  COMMAND "${ASSAY_PYTHON3}" cli_secrets.py LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_short_ways
  COMMAND "${ASSAY_PYTHON3}" cli_short_ways.py)
assay_script_test(NAME cli_team_option
  COMMAND "${ASSAY_PYTHON3}" cli_team_option.py)
assay_script_test(NAME cli_terminal
  COMMAND "${ASSAY_PYTHON3}" cli_terminal.py LABELS extra TIMEOUT 300)
assay_script_test(NAME cli_typed
  COMMAND "${ASSAY_PYTHON3}" cli_typed.py TIMEOUT 300 LABELS asan)
assay_script_test(NAME cli_unfollowed
  COMMAND "${ASSAY_PYTHON3}" cli_unfollowed.py)
