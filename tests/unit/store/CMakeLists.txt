# SPDX-License-Identifier: Apache-2.0
# One test a source file of store/, in alphabetical order.
assay_test(NAME author SOURCES test_author.c LIBS assay_test_ledgers)
assay_test(NAME backup SOURCES test_backup.c LIBS assay_test_ledgers)
target_link_options(test_backup PRIVATE "LINKER:--wrap=linkat,--wrap=fsync")
assay_test(NAME batch SOURCES test_batch.c LIBS assay_test_ledgers TIMEOUT 120)
assay_test(NAME captures SOURCES test_captures.c LIBS assay_store assay_folders)
target_link_options(test_captures PRIVATE "LINKER:--wrap=read")
assay_test(NAME chain SOURCES test_chain.c LIBS assay_test_ledgers)
assay_test(NAME chain_pages SOURCES test_chain_pages.c LIBS assay_test_ledgers
  TIMEOUT 900 LABELS extra)
assay_test(NAME chain_places SOURCES test_chain_places.c
  LIBS assay_test_ledgers)
assay_test(NAME check SOURCES test_check.c LIBS assay_test_ledgers
  LABELS extra TIMEOUT 600)
assay_test(NAME check_records SOURCES test_check_records.c
  LIBS assay_test_ledgers LABELS tsan)
assay_test(NAME decisions SOURCES test_decisions.c LIBS assay_test_ledgers)
assay_test(NAME drop SOURCES test_drop.c LIBS assay_test_ledgers TIMEOUT 120)
assay_test(NAME entry SOURCES test_entry.c LIBS assay_test_ledgers)
assay_test(NAME erase SOURCES test_erase.c LIBS assay_test_ledgers)
assay_test(NAME export SOURCES test_export.c LIBS assay_test_ledgers)
assay_test(NAME failed_commit SOURCES test_failed_commit.c
  LIBS assay_test_ledgers)
assay_test(NAME follows SOURCES test_follows.c LIBS assay_test_ledgers)
assay_test(NAME growth SOURCES test_growth.c
  LIBS assay_children assay_test_ledgers LABELS extra)
assay_test(NAME histories SOURCES test_histories.c json_answer.c json_answer.h
  LIBS assay_test_ledgers assay_cli LABELS extra TIMEOUT 240)
assay_test(NAME import SOURCES test_import.c LIBS assay_test_ledgers TIMEOUT 240
  LABELS extra tsan)
assay_test(NAME incoming SOURCES test_incoming.c LIBS assay_test_ledgers)
assay_test(NAME intake SOURCES test_intake.c
  LIBS assay_test_ledgers LABELS tsan)
assay_test(NAME joining SOURCES test_joining.c LIBS assay_test_ledgers)
assay_test(NAME keyfile SOURCES test_keyfile.c LIBS assay_store)
target_link_options(test_keyfile PRIVATE
  "LINKER:--wrap=crypto_sign_seed_keypair"
  "LINKER:--wrap=crypto_scalarmult_curve25519_base")
assay_test(NAME keyring SOURCES test_keyring.c LIBS assay_store assay_folders)
assay_test(NAME late_reader SOURCES test_late_reader.c LIBS assay_test_ledgers)
target_link_options(test_late_reader PRIVATE
  "LINKER:--wrap=mdb_txn_id,--wrap=mdb_txn_abort")
assay_test(NAME ledger SOURCES test_ledger.c
  LIBS assay_children assay_test_ledgers)
assay_test(NAME making SOURCES test_making.c
  LIBS assay_children assay_test_ledgers)
assay_test(NAME mirror SOURCES test_mirror.c LIBS assay_test_ledgers)
assay_test(NAME node_key SOURCES test_node_key.c LIBS assay_store assay_folders)
assay_test(NAME pages SOURCES test_pages.c LIBS assay_test_ledgers)
assay_test(NAME peer_state SOURCES test_peer_state.c
  LIBS assay_store assay_folders)
assay_test(NAME proof_size
  SOURCES ../../bench/bench_proof.c ../../bench/machine.c
  LIBS assay_histories assay_store TIMEOUT 600 LABELS extra)
assay_test(NAME proof_tampered SOURCES test_proof_tampered.c
  LIBS assay_test_ledgers)
assay_test(NAME prove SOURCES test_prove.c LIBS assay_test_ledgers LABELS extra)
assay_test(NAME ranking SOURCES test_ranking.c LIBS assay_test_ledgers)
assay_test(NAME receipts SOURCES test_receipts.c LIBS assay_test_ledgers
  TIMEOUT 600)
assay_test(NAME repair SOURCES test_repair.c LIBS assay_test_ledgers TIMEOUT 240
  LABELS extra)
assay_test(NAME review SOURCES test_review.c LIBS assay_test_ledgers)
assay_test(NAME rows SOURCES test_rows.c LIBS assay_test_ledgers)
assay_test(NAME sequence SOURCES test_sequence.c LIBS assay_record_files)
assay_test(NAME sync_view SOURCES test_sync_view.c
  LIBS assay_exchange assay_test_ledgers)
assay_test(NAME tidy SOURCES test_tidy.c LIBS assay_children assay_test_ledgers
  TIMEOUT 240)
assay_test(NAME unit SOURCES test_unit.c LIBS assay_record_files)
assay_test(NAME upgrade SOURCES test_upgrade.c LIBS assay_test_ledgers)
assay_test(NAME view SOURCES test_view.c LIBS assay_test_ledgers)
assay_test(NAME waiting SOURCES test_waiting.c LIBS assay_record_files)
assay_test(NAME where SOURCES test_where.c LIBS assay_store)
assay_test(NAME wide_batch SOURCES test_wide_batch.c LIBS assay_test_ledgers
  LABELS tsan)
assay_test(NAME writer SOURCES test_writer.c LIBS assay_test_ledgers)
assay_test(NAME writers SOURCES test_writers.c
  LIBS assay_children assay_test_ledgers LABELS extra TIMEOUT 300)

# qemu 7 keeps memory for each map of a ledger, unless a limit makes it reuse the
# addresses. The limit also shifts them, and keyfile looks them up in /proc.
if(CMAKE_CROSSCOMPILING_EMULATOR)
  get_directory_property(tests TESTS)
  list(REMOVE_ITEM tests keyfile)
  set_property(TEST ${tests} APPEND PROPERTY ENVIRONMENT QEMU_RESERVED_VA=64G)
endif()
