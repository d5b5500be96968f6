# SPDX-License-Identifier: Apache-2.0
# One fuzzer a door through which other people's bytes come in, in
# alphabetical order. Most name single files of cli/, web/ and node/, so that
# tools/fuzz.sh need not compile all of those.
if(NOT ASSAY_FUZZ)
  # The main function where libFuzzer does not bring one.
  add_library(assay_replay OBJECT replay_main.c)
  target_link_libraries(assay_replay PRIVATE assay_options)
endif()
add_library(assay_sample_room STATIC requests.c requests.h sample_room.c
  sample_room.h scratch_ledger.c scratch_ledger.h ../../node/http/target.c)
target_link_libraries(assay_sample_room
  PRIVATE assay_options
  PUBLIC assay_histories assay_web)

assay_fuzzer(NAME bucket SOURCES fuzz_bucket.c LIBS assay_workflow)
assay_fuzzer(NAME cbor SOURCES fuzz_cbor.c LIBS assay_cbor_copy)
assay_fuzzer(NAME channel SOURCES fuzz_channel.c LIBS assay_channels)
assay_fuzzer(NAME decisions SOURCES fuzz_decisions.c LIBS assay_store)
assay_fuzzer(NAME desk_calls SOURCES fuzz_desk_calls.c LIBS assay_sample_room)
assay_fuzzer(NAME desk_file SOURCES fuzz_desk_file.c
  scratch_ledger.c scratch_ledger.h LIBS assay_store)
assay_fuzzer(NAME feed SOURCES fuzz_feed.c LIBS assay_formats)
assay_fuzzer(NAME gossip SOURCES fuzz_gossip.c LIBS assay_protocol)
assay_fuzzer(NAME http SOURCES fuzz_http.c ../../node/config/network.c
  ../../node/http/headers.c ../../node/http/hosts.c ../../node/http/target.c
  ../../web/request.c LIBS assay_formats)
assay_fuzzer(NAME id SOURCES fuzz_id.c LIBS assay_protocol)
assay_fuzzer(NAME import SOURCES fuzz_import.c LIBS assay_store)
assay_fuzzer(NAME manifest SOURCES fuzz_manifest.c ../../cli/args.c
  ../../cli/manifest/manifest.c ../../cli/manifest/manifest_reader.c
  ../../cli/manifest/manifest_refs.c ../../cli/report.c
  ../../cli/terminal/cells.c ../../cli/terminal/look.c
  ../../cli/terminal/spelling.c ../../cli/terminal/term.c
  LIBS assay_workflow)
assay_fuzzer(NAME marks SOURCES fuzz_marks.c LIBS assay_sample_room)
assay_fuzzer(NAME mirror SOURCES fuzz_mirror.c
  scratch_ledger.c scratch_ledger.h LIBS assay_store)
assay_fuzzer(NAME proof SOURCES fuzz_proof.c LIBS assay_protocol)
assay_fuzzer(NAME quote SOURCES fuzz_quote.c LIBS assay_protocol)
assay_fuzzer(NAME reading SOURCES fuzz_reading.c LIBS assay_formats)
assay_fuzzer(NAME reconcile SOURCES fuzz_reconcile.c LIBS assay_histories)
assay_fuzzer(NAME record SOURCES fuzz_record.c LIBS assay_protocol)
assay_fuzzer(NAME robots SOURCES fuzz_robots.c LIBS assay_formats)
assay_fuzzer(NAME routes SOURCES fuzz_routes.c LIBS assay_sample_room)
assay_fuzzer(NAME session SOURCES fuzz_session.c LIBS assay_histories)
assay_fuzzer(NAME table SOURCES fuzz_table.c LIBS assay_workflow)
assay_fuzzer(NAME thread SOURCES fuzz_thread.c LIBS assay_workflow)
assay_fuzzer(NAME timestamp SOURCES fuzz_timestamp.c LIBS assay_workflow)
target_compile_definitions(fuzz_timestamp PRIVATE
  "AUTHORITY_FILE=\"${CMAKE_CURRENT_SOURCE_DIR}/corpus/timestamp/authority.pem\"")
assay_fuzzer(NAME typed SOURCES fuzz_typed.c ../../cli/terminal/spelling.c
  LIBS assay_formats)
assay_fuzzer(NAME warc SOURCES fuzz_warc.c archive.c archive.h
  LIBS assay_formats)
assay_fuzzer(NAME websocket SOURCES fuzz_websocket.c
  ../../node/config/endpoint.c ../../node/net/websocket.c
  ../../node/process/clock.c
  LIBS assay_workflow PkgConfig::OPENSSL PkgConfig::UV "${ASSAY_WSLAY}")
assay_fuzzer(NAME zip SOURCES fuzz_zip.c archive.c archive.h
  LIBS assay_formats)
