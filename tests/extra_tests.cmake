# SPDX-License-Identifier: Apache-2.0
# The tests that only ./test --all runs, beside those that build a released
# version. They get the label "extra". Each area keeps tests in ./test.
set(ASSAY_EXTRA_TESTS
  # These need packages of the group "extra" (tools/install_deps.sh).
  browser_desk_firefox
  cli_completion
  cli_hostile
  cli_reading
  install
  lints
  manual_recipes
  media_saving
  media_serving
  media_syncing
  media_uploading
  systemd
  verify_js_package

  # These check the source, not the programs.
  eslint
  http_openapi_valid
  tsc
  vendored_js

  # These take long.
  backup_volumes
  browser_addresses
  browser_desk_edits
  browser_desk_file
  browser_desk_full
  browser_desk_moving
  browser_guide
  browser_pages
  browser_private
  browser_verify
  browser_verify_texts
  chain_pages
  check
  cli_capture_archives
  cli_examples
  cli_forks
  cli_interrupt
  cli_keys_teams
  cli_mistakes
  cli_records
  cli_rotate_kill
  cli_secrets
  demo_ends
  desk_effects
  desk_guards
  desk_hostile
  desk_moving
  desk_own_nodes
  newsroom
  desk_work
  environment
  erasure_lasting
  faults_flips
  faults_sweep
  growth
  histories
  import
  lacking_tangled
  node_captures
  node_follows
  node_hostile
  node_hostile_crowds
  node_hostile_floods
  node_hostile_silence
  node_names
  node_sync
  proof_size
  prove
  reconcile_cost
  reconcile_random
  release_stored_d3d3196
  repair
  room_choices
  search_index
  session_put_off
  session_sync
  sim_flood
  sim_overlay
  validity_random
  verify_js_agreement
  verify_proofs
  writers)
