# SPDX-License-Identifier: Apache-2.0
# The command line: everything but main() is a library, so that tests reach it.
# One line a file, in alphabetical order.
set(ASSAY_CLI_SOURCES
  archive/buffer.c
  archive/buffer.h
  archive/catalog.c
  archive/catalog.h
  archive/decoder.c
  archive/decoder.h
  archive/digest.c
  archive/digest.h
  archive/exchange.c
  archive/exchange.h
  archive/intake.c
  archive/intake.h
  archive/span.c
  archive/span.h
  archive/unpack.c
  archive/unpack.h
  archive/wacz.c
  archive/wacz.h
  archive/warc_gzip.c
  archive/warc_gzip.h
  archive/warc_read.c
  archive/warc_read.h
  archive/warc_write.c
  archive/warc_write.h
  archive/zip.c
  archive/zip.h
  args.c
  args.h
  checks/cells.c
  checks/cells.h
  checks/change.c
  checks/change.h
  checks/earlier.c
  checks/earlier.h
  checks/entries.c
  checks/entries.h
  checks/exporting.c
  checks/exporting.h
  checks/files.c
  checks/files.h
  checks/finding.c
  checks/finding.h
  checks/identity.c
  checks/identity.h
  checks/importing.c
  checks/importing.h
  checks/job.c
  checks/job.h
  checks/known.c
  checks/known.h
  checks/map_file.c
  checks/map_file.h
  checks/members.c
  checks/members.h
  checks/pen.c
  checks/pen.h
  checks/pictured.c
  checks/pictured.h
  checks/plan.c
  checks/plan.h
  checks/refusals.c
  checks/refusals.h
  checks/release.c
  checks/release.h
  checks/repeats.c
  checks/repeats.h
  checks/rows_out.c
  checks/rows_out.h
  checks/signing.c
  checks/signing.h
  checks/summary.c
  checks/summary.h
  checks/summary_json.c
  checks/tally.c
  checks/tally.h
  checks/undo.c
  checks/undo.h
  checks/whole.c
  checks/whole.h
  choices.c
  choices.h
  client.c
  client.h
  command.h
  commands.c
  commands/cmd_backup.c
  commands/cmd_capture.c
  commands/cmd_carry.c
  commands/cmd_chain.c
  commands/cmd_challenge.c
  commands/cmd_check.c
  commands/cmd_claim.c
  commands/cmd_claim_correct.c
  commands/cmd_completion.c
  commands/cmd_desk.c
  commands/cmd_desk_open.c
  commands/cmd_endorse.c
  commands/cmd_erase.c
  commands/cmd_erasures.c
  commands/cmd_export.c
  commands/cmd_follow.c
  commands/cmd_help.c
  commands/cmd_hide.c
  commands/cmd_import.c
  commands/cmd_imports.c
  commands/cmd_init.c
  commands/cmd_key.c
  commands/cmd_link.c
  commands/cmd_list.c
  commands/cmd_load.c
  commands/cmd_log.c
  commands/cmd_matches.c
  commands/cmd_name.c
  commands/cmd_open.c
  commands/cmd_peer.c
  commands/cmd_peers.c
  commands/cmd_prove.c
  commands/cmd_publish.c
  commands/cmd_restore.c
  commands/cmd_retract.c
  commands/cmd_room.c
  commands/cmd_room_confirm.c
  commands/cmd_room_list.c
  commands/cmd_room_reports.c
  commands/cmd_search.c
  commands/cmd_show.c
  commands/cmd_similar.c
  commands/cmd_site.c
  commands/cmd_source.c
  commands/cmd_stats.c
  commands/cmd_status.c
  commands/cmd_sync.c
  commands/cmd_team_found.c
  commands/cmd_team_list.c
  commands/cmd_team_member.c
  commands/cmd_team_profile.c
  commands/cmd_team_revoke.c
  commands/cmd_team_rotate.c
  commands/cmd_team_show.c
  commands/cmd_team_vouch.c
  commands/cmd_trust.c
  commands/cmd_verdict.c
  commands/cmd_verdict_review.c
  commands/cmd_verify.c
  context.c
  context.h
  erasing.c
  erasing.h
  help.c
  help.h
  hints.c
  hints.h
  interrupt.c
  interrupt.h
  library.c
  library.h
  manifest/load.h
  manifest/load_files.c
  manifest/load_quotes.c
  manifest/load_records.c
  manifest/load_signers.c
  manifest/manifest.c
  manifest/manifest.h
  manifest/manifest_internal.h
  manifest/manifest_reader.c
  manifest/manifest_reader.h
  manifest/manifest_refs.c
  once.c
  once.h
  options.h
  output_file.c
  output_file.h
  pictures/copies.c
  pictures/copies.h
  pictures/decode.c
  pictures/decode.h
  pictures/plane.c
  pictures/plane.h
  pictures/print.c
  pictures/print.h
  pictures/print_likeness.c
  quote/advice.c
  quote/advice.h
  quote/confined.c
  quote/confined.h
  quote/difference.c
  quote/difference.h
  quote/fold.c
  quote/fold.h
  quote/matches.c
  quote/matches.h
  quote/pdf.c
  quote/pdf.h
  quote/quote.c
  quote/quote.h
  render/chain_words.c
  render/chain_words.h
  render/diag.c
  render/diag.h
  render/hits.c
  render/hits.h
  render/json.c
  render/json.h
  render/logs.c
  render/logs.h
  render/paging.c
  render/paging.h
  render/record_lines.c
  render/record_text.c
  render/record_text.h
  render/render_dot.c
  render/render_dot.h
  render/render_state.c
  render/render_tree.c
  render/render_tree.h
  render/render_tree_parts.c
  render/render_tree_parts.h
  render/render_tree_standing.c
  render/render_tree_verdict.c
  render/stale.c
  render/stale.h
  render/waiting.c
  render/waiting.h
  repair/local_node.c
  repair/local_node.h
  repair/repair.c
  repair/repair.h
  report.c
  report.h
  room_node.c
  room_node.h
  spool.c
  spool.h
  static_room.c
  static_room.h
  tables/csv.c
  tables/csv.h
  tables/dates.c
  tables/dates.h
  tables/dictionary.c
  tables/dictionary.h
  tables/file.c
  tables/file.h
  tables/lists.c
  tables/lists.h
  tables/loose.c
  tables/loose.h
  tables/loose_text.c
  tables/loose_text.h
  tables/map.c
  tables/map.h
  tables/markup.c
  tables/markup.h
  tables/microdata.c
  tables/microdata.h
  tables/sheet.c
  tables/sheet.h
  tables/table.c
  tables/table.h
  tables/vocabulary.c
  tables/vocabulary.h
  temporary.c
  temporary.h
  terminal/cells.c
  terminal/cells.h
  terminal/key.c
  terminal/key.h
  terminal/lines.c
  terminal/lines.h
  terminal/progress.c
  terminal/progress.h
  terminal/spelling.c
  terminal/spelling.h
  terminal/term.c
  terminal/term.h
  typed/address.c
  typed/address.h
  typed/characters.c
  typed/characters.h
  typed/clock.c
  typed/clock.h
  typed/date.c
  typed/date.h
  typed/date_words.c
  typed/date_words.h
  typed/day.c
  typed/day.h
  typed/encoding.c
  typed/encoding.h
  typed/remark.c
  typed/remark.h
  typed/typed.c
  typed/typed.h
  values.c
  values.h
  verify/bodiless.c
  verify/bodiless.h
  verify/proof_text.c
  verify/scratch.c
  verify/scratch.h
  verify/verify.h
  verify/verify_all.c
  verify/verify_file.c
  verify/verify_proof.c
  verify/verify_proof.h
  verify/verify_record.c
  web/archived.c
  web/archived.h
  web/archived_page.c
  web/archived_page.h
  web/browser.c
  web/browser.h
  web/chromium.c
  web/chromium.h
  web/devtools.c
  web/devtools.h
  web/fetch.c
  web/fetch.h
  web/keep.c
  web/keep.h
  web/libcurl.c
  web/libcurl.h
  web/page.c
  web/page.h
  web/proxy.c
  web/proxy.h
  web/reach.c
  web/reach.h
  web/tab.c
  web/tab.h
  web/viewer.c
  web/viewer.h
  write/choosing.c
  write/choosing.h
  write/draft.c
  write/draft.h
  write/draft_place.c
  write/draft_text.c
  write/editor.c
  write/editor.h
  write/holding.c
  write/holding.h
  write/input.c
  write/input.h
  write/media_type.c
  write/media_type.h
  write/passphrase.c
  write/profile.c
  write/publication.c
  write/publication.h
  write/root_keys.c
  write/root_keys.h
  write/signer.c
  write/signer.h
  write/sniff.c
  write/sniff.h
  write/statement.c
  write/statement.h
  write/taking_back.c
  write/taking_back.h
  write/targets.c
  write/targets.h
  write/team.c
  write/team.h
)
if(ASSAY_CLI_SOURCES)
  add_library(assay_cli STATIC ${ASSAY_CLI_SOURCES})
  target_include_directories(assay_cli PUBLIC "${PROJECT_SOURCE_DIR}")
  target_include_directories(assay_cli SYSTEM PRIVATE ${ON_DEMAND_INCLUDE_DIRS})
  target_link_libraries(assay_cli
    PRIVATE assay_options PkgConfig::NETTLE Threads::Threads
      ${ASSAY_UNISTRING}
      PkgConfig::IDN2
    PUBLIC assay_web)
  set_source_files_properties(web/fetch.c PROPERTIES
    COMPILE_DEFINITIONS "ASSAY_VERSION=\"${PROJECT_VERSION}\"")
  set_source_files_properties(checks/files.c checks/importing.c
    output_file.c spool.c quote/confined.c PROPERTIES
    COMPILE_DEFINITIONS _GNU_SOURCE)

  add_executable(assay main.c)
  target_compile_definitions(assay PRIVATE ASSAY_VERSION="${PROJECT_VERSION}")
  target_link_libraries(assay PRIVATE assay_options assay_cli)

  # What man and the shells read comes from the program's own table of commands.
  set(generated "${CMAKE_CURRENT_BINARY_DIR}")
  set(ASSAY_CLI_BASH_COMPLETIONS "${generated}/completion/bash/assay")
  set(ASSAY_CLI_ZSH_COMPLETIONS "${generated}/completion/zsh/_assay")
  file(MAKE_DIRECTORY "${generated}/completion/bash"
    "${generated}/completion/zsh")
  add_custom_command(
    OUTPUT "${ASSAY_CLI_BASH_COMPLETIONS}" "${ASSAY_CLI_ZSH_COMPLETIONS}"
    COMMAND sh -c "\"$1\" completion bash >\"$2\"" sh $<TARGET_FILE:assay>
      "${ASSAY_CLI_BASH_COMPLETIONS}"
    COMMAND sh -c "\"$1\" completion zsh >\"$2\"" sh $<TARGET_FILE:assay>
      "${ASSAY_CLI_ZSH_COMPLETIONS}"
    DEPENDS assay VERBATIM)
  find_program(ASSAY_SCDOC scdoc)
  mark_as_advanced(ASSAY_SCDOC)
  if(ASSAY_SCDOC)
    set(ASSAY_CLI_MAN_PAGES "${generated}/assay.1")
    add_custom_command(
      OUTPUT "${ASSAY_CLI_MAN_PAGES}"
      COMMAND sh -c "\"$1\" help --scdoc >\"$2\"" sh $<TARGET_FILE:assay>
        "${generated}/assay.1.scd"
      COMMAND sh -c "\"$1\" <\"$2\" >\"$3\"" sh "${ASSAY_SCDOC}"
        "${generated}/assay.1.scd" "${ASSAY_CLI_MAN_PAGES}"
      BYPRODUCTS "${generated}/assay.1.scd"
      DEPENDS assay VERBATIM)
  else()
    message(STATUS "scdoc was not found: no manual page is made")
  endif()
  add_custom_target(assay_documents ALL DEPENDS ${ASSAY_CLI_MAN_PAGES}
    "${ASSAY_CLI_BASH_COMPLETIONS}" "${ASSAY_CLI_ZSH_COMPLETIONS}")

  install(TARGETS assay
    RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT programs)
  install(FILES ${ASSAY_CLI_MAN_PAGES}
    DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT programs)
  install(FILES ${ASSAY_CLI_BASH_COMPLETIONS}
    DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
    COMPONENT programs)
  # Debian's zsh does not look for site-functions below /usr.
  install(CODE [[
    set(ASSAY_ZSH_FOLDER site-functions)
    if(CMAKE_INSTALL_PREFIX STREQUAL "/usr" AND EXISTS /etc/debian_version)
      set(ASSAY_ZSH_FOLDER vendor-completions)
    endif()]] COMPONENT programs)
  install(FILES ${ASSAY_CLI_ZSH_COMPLETIONS}
    DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/\${ASSAY_ZSH_FOLDER}"
    COMPONENT programs)
endif()
