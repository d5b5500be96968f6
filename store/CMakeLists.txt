# SPDX-License-Identifier: Apache-2.0
# The ledger in LMDB. One line a file, in alphabetical order.
set(ASSAY_STORE_SOURCES
  arrivals/unit.c
  arrivals/unit.h
  arrivals/waiting.c
  arrivals/waiting.h
  arrivals/writer.c
  arrivals/writer.h
  captures/cache.c
  captures/cache.h
  captures/capture_stage.c
  captures/capture_stage.h
  captures/captures.c
  captures/captures_walk.c
  captures/incoming.c
  captures/incoming_folder.c
  captures/page.c
  captures/page.h
  chain/answer.c
  chain/answer.h
  chain/arena.c
  chain/arena.h
  chain/chain.c
  chain/chain_findings.c
  chain/chain_findings.h
  chain/chain_joined.c
  chain/chain_places.c
  chain/chain_replies.c
  chain/chain_sources.c
  chain/chain_verdicts.c
  chain/chain_walk.h
  chain/id_map.c
  chain/id_map.h
  chain/item.c
  chain/item.h
  chain/picture.c
  chain/picture.h
  check/check.c
  check/check_frontier.c
  check/check_indexes.c
  check/check_indexes.h
  check/check_internal.h
  check/check_records.c
  check/check_records.h
  check/losses.c
  check/losses.h
  check/mend.c
  check/mend.h
  check/page_reader.c
  check/page_reader.h
  check/repair.c
  check/salvage.c
  check/salvage.h
  check/swap.c
  check/swap.h
  desk/gate.c
  desk/imports.c
  desk/schedule.c
  desk/imports.h
  desk/schedule.h
  desk/stage.c
  desk/stage.h
  desk/stale.c
  desk/stale.h
  endings.c
  endings.h
  entry.c
  entry.h
  environment.c
  environment.h
  erased.c
  erased.h
  erasure/list.c
  erasure/list.h
  erasure/list_backup.c
  erasure/list_file.c
  erasure/tidy.c
  erasure/tidy.h
  erasure/wipe.c
  erasure/wipe.h
  errors.c
  files.c
  files.h
  folder.c
  frontier.c
  frontier.h
  guard.c
  guard.h
  index.c
  index.h
  internal.h
  keys/keyfile.c
  keys/keyfile.h
  keys/keyfile_disk.c
  keys/keyring.c
  keys/node_key.c
  ledger.c
  library.c
  library.h
  lists.c
  local.c
  local.h
  log.c
  making.c
  making.h
  page_form.c
  page_form.h
  pages.c
  pages.h
  peers/blob_view.c
  peers/standing_log.c
  peers/standing_log.h
  peers/sync_view.c
  refs.c
  rows.c
  rows.h
  teams/choices.c
  teams/choices.h
  teams/drop.c
  teams/drop_plan.c
  teams/drop_plan.h
  teams/follows.c
  teams/hosted.c
  teams/hosted.h
  teams/lately.c
  teams/lately.h
  teams/lost.c
  teams/lost.h
  teams/profile.c
  teams/profile.h
  teams/seats.c
  teams/seats.h
  teams/slips.c
  teams/slips.h
  teams/trust.c
  transfer/backup.c
  transfer/belongings.c
  transfer/belongings.h
  transfer/bundle.c
  transfer/bundle.h
  transfer/evidence.c
  transfer/evidence.h
  transfer/export.c
  transfer/export_file.c
  transfer/export_file.h
  transfer/export_record.c
  transfer/fresh.c
  transfer/fresh.h
  transfer/import.c
  transfer/intake.c
  transfer/intake.h
  transfer/lsn_set.c
  transfer/lsn_set.h
  transfer/prove.c
  transfer/prove.h
  transfer/restore.h
  transfer/sequence.c
  transfer/sequence.h
  view.c
  view_rules.c
  watch.c
  where.c
  workers.c
  workers.h
  write/author.c
  write/batch.c
  write/batch_internal.h
  write/batch_logs.c
  write/erase.c
  write/erase_aside.c
  write/erase_aside.h
  write/erase_bytes.c
  write/erase_list.c
  write/erase_list.h
  write/erase_wishes.c
  write/place.c
  write/recheck.c
  write/recheck.h
)
set(ASSAY_STORE_HEADERS
  captures/captures.h
  captures/incoming.h
  chain/chain.h
  check/check.h
  desk/gate.h
  keys/keyring.h
  keys/node_key.h
  ledger.h
  lists.h
  log.h
  peers/blob_view.h
  peers/sync_view.h
  refs.h
  teams/drop.h
  teams/follows.h
  teams/trust.h
  transfer/transfer.h
  view.h
  watch.h
  where.h
  write/author.h
  write/batch.h
)

add_library(assay_store STATIC ${ASSAY_STORE_SOURCES})
target_sources(assay_store PUBLIC
  FILE_SET HEADERS
  BASE_DIRS "${PROJECT_SOURCE_DIR}"
  FILES ${ASSAY_STORE_HEADERS})
set_target_properties(assay_store PROPERTIES EXPORT_NAME store)
add_library(assay::store ALIAS assay_store)
target_link_libraries(assay_store
  PRIVATE $<BUILD_INTERFACE:assay_options>
  PUBLIC assay_protocol PkgConfig::LMDB Threads::Threads)

install(TARGETS assay_store EXPORT assay
  ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT library
  FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assay"
    COMPONENT library)

# For nftw.
set_source_files_properties(making.c PROPERTIES
  COMPILE_DEFINITIONS _XOPEN_SOURCE=700)

# Search is for the two programs. It is a library of its own and not installed,
# so that users of the store need nothing more to link.
add_library(assay_search STATIC
  catalog/catalog.c
  catalog/catalog.h
  catalog/claims.c
  catalog/claims.h
  catalog/fields.c
  catalog/fields.h
  catalog/follow.c
  catalog/follow.h
  catalog/listings.c
  catalog/listings.h
  catalog/postings.c
  catalog/postings.h
  catalog/sql.c
  catalog/sql.h
  catalog/texts.c
  catalog/texts.h
  catalog/upkeep.c
  catalog/upkeep.h
  catalog/wording.c
  catalog/wording.h
  search/candidates.c
  search/candidates.h
  search/hits.c
  search/hits.h
  search/judge.c
  search/judge.h
  search/pattern.c
  search/pattern.h
  search/search.c
  search/search.h
  search/sieve.c
  search/sieve.h
  search/snippet.c
  search/snippet.h
  similar/difference.c
  similar/difference.h
  similar/matches.c
  similar/matches.h
  similar/ranking.c
  similar/ranking.h
  similar/similar.c
  similar/similar.h
  words/address.c
  words/address.h
  words/array.h
  words/stems.c
  words/stems.h
  words/terms.c
  words/terms.h
  words/words.c
  words/words.h
)
target_include_directories(assay_search SYSTEM PRIVATE
  ${SQLITE_INCLUDE_DIRS} ${ASSAY_STEMMER_INCLUDE})
target_link_libraries(assay_search
  PRIVATE assay_options ${ASSAY_UNISTRING}
  PUBLIC assay_store)
