# SPDX-License-Identifier: Apache-2.0
# One test a source file of protocol/, in alphabetical order.
assay_test(NAME ancestry SOURCES test_ancestry.c LIBS assay_histories)
assay_test(NAME bech32m SOURCES test_bech32m.c LIBS assay_vectors)
assay_test(NAME body SOURCES test_body.c LIBS assay_samples)
assay_test(NAME broadcast SOURCES test_broadcast.c LIBS assay_protocol)
assay_test(NAME broadcast_stories SOURCES test_broadcast_stories.c
  LIBS assay_towns)
assay_test(NAME cbor SOURCES test_cbor.c LIBS assay_protocol)
assay_test(NAME cbor_skip SOURCES test_cbor_skip.c LIBS assay_protocol)
assay_test(NAME cbor_vectors SOURCES test_cbor_vectors.c
  LIBS assay_cbor_copy assay_vectors)
assay_test(NAME cbor_write SOURCES test_cbor_write.c LIBS assay_protocol)
assay_test(NAME control SOURCES test_control.c LIBS assay_protocol)
assay_test(NAME channel SOURCES test_channel.c LIBS assay_channels)
assay_test(NAME channel_frames SOURCES test_channel_frames.c
  LIBS assay_channels)
assay_test(NAME channel_nomem SOURCES test_channel_nomem.c LIBS assay_channels)
target_link_options(test_channel_nomem PRIVATE
  "LINKER:--wrap=malloc,--wrap=calloc")
assay_test(NAME channel_vectors SOURCES test_channel_vectors.c
  LIBS assay_channels assay_vectors)
assay_test(NAME cose SOURCES test_cose.c LIBS assay_vectors)
assay_test(NAME envelope SOURCES test_envelope.c LIBS assay_samples)
assay_test(NAME err SOURCES test_err.c LIBS assay_protocol)
assay_test(NAME frontier SOURCES test_frontier.c LIBS assay_protocol)
assay_test(NAME golden SOURCES test_golden.c LIBS assay_samples)
assay_test(NAME grant SOURCES test_grant.c LIBS assay_samples)
assay_test(NAME hash SOURCES test_hash.c LIBS assay_vectors)
assay_test(NAME holding SOURCES test_holding.c desk.c desk.h
  LIBS assay_histories)
assay_test(NAME id SOURCES test_id.c LIBS assay_protocol)
assay_test(NAME id_table SOURCES test_id_table.c LIBS assay_protocol)
assay_test(NAME key SOURCES test_key.c LIBS assay_vectors)
target_link_options(test_key PRIVATE
  "LINKER:--wrap=crypto_scalarmult_ed25519_noclamp")
assay_test(NAME kind SOURCES test_kind.c LIBS assay_protocol)
assay_test(NAME lacking SOURCES test_lacking.c LIBS assay_histories)
assay_test(NAME lacking_tangled SOURCES test_lacking_tangled.c
  LIBS assay_histories LABELS extra)
assay_test(NAME links SOURCES test_links.c LIBS assay_protocol)
assay_test(NAME membership SOURCES test_membership.c member_kit.c member_kit.h
  LIBS assay_protocol)
assay_test(NAME membership_stories SOURCES test_membership_stories.c
  member_play.c member_play.h LIBS assay_sim assay_stories)
assay_test(NAME membership_walks SOURCES test_membership_walks.c member_kit.c
  member_kit.h LIBS assay_protocol)
assay_test(NAME message SOURCES test_message.c LIBS assay_protocol)
assay_test(NAME noise SOURCES test_noise.c LIBS assay_vectors)
assay_test(NAME quote SOURCES test_quote.c
  LIBS assay_protocol PkgConfig::JANSSON)
assay_test(NAME random SOURCES test_random.c LIBS assay_protocol)
assay_test(NAME reading_sighting SOURCES test_sighting.c LIBS assay_protocol)
assay_test(NAME reconcile SOURCES test_reconcile.c
  reconcile_desk.c reconcile_desk.h LIBS assay_exchange assay_histories)
assay_test(NAME reconcile_cost SOURCES test_reconcile_cost.c
  LIBS assay_exchange assay_synthetic LABELS extra)
assay_test(NAME reconcile_hostile SOURCES test_reconcile_hostile.c
  reconcile_desk.c reconcile_desk.h
  LIBS assay_exchange assay_histories assay_synthetic)
assay_test(NAME reconcile_nomem SOURCES test_reconcile_nomem.c
  reconcile_desk.c reconcile_desk.h LIBS assay_exchange assay_histories)
target_link_options(test_reconcile_nomem PRIVATE
  "LINKER:--wrap=malloc,--wrap=calloc,--wrap=realloc")
assay_test(NAME reconcile_random SOURCES test_reconcile_random.c
  LIBS assay_exchange assay_histories LABELS extra)
assay_test(NAME reconcile_stories
  SOURCES test_reconcile_stories.c message_text.c message_text.h
  session_play.c session_play.h
  LIBS assay_pairs assay_sim assay_stories)
assay_test(NAME receipt SOURCES test_receipt.c LIBS assay_histories)
assay_test(NAME record SOURCES test_record.c LIBS assay_samples)
assay_test(NAME seen SOURCES test_seen.c LIBS assay_protocol)
assay_test(NAME session SOURCES test_session.c LIBS assay_pairs)
assay_test(NAME session_blob SOURCES test_session_blob.c LIBS assay_pairs)
assay_test(NAME session_bucket SOURCES test_session_bucket.c LIBS assay_protocol)
assay_test(NAME session_fetch SOURCES test_session_fetch.c LIBS assay_pairs)
assay_test(NAME session_flow
  SOURCES test_session_flow.c session_desk.c session_desk.h
  LIBS assay_pairs)
assay_test(NAME session_memory SOURCES test_session_memory.c
  LIBS assay_histories)
target_link_options(test_session_memory PRIVATE
  "LINKER:--wrap=malloc,--wrap=calloc,--wrap=realloc,--wrap=free")
assay_test(NAME session_put_off SOURCES test_session_put_off.c
  sync_scene.c sync_scene.h LIBS assay_pairs LABELS extra)
assay_test(NAME session_random SOURCES test_session_random.c LIBS assay_pairs)
assay_test(NAME session_serve
  SOURCES test_session_serve.c session_desk.c session_desk.h
  LIBS assay_pairs)
assay_test(NAME session_stories
  SOURCES test_session_stories.c message_text.c message_text.h
  session_play.c session_play.h
  LIBS assay_pairs assay_sim assay_stories)
assay_test(NAME session_sync SOURCES test_session_sync.c
  sync_scene.c sync_scene.h LIBS assay_pairs LABELS extra)
assay_test(NAME standing SOURCES test_standing.c LIBS assay_protocol)
assay_test(NAME text SOURCES test_text.c LIBS assay_protocol)
assay_test(NAME utf8 SOURCES test_utf8.c LIBS assay_protocol)
assay_test(NAME validity SOURCES test_validity.c desk.c desk.h
  LIBS assay_histories)
assay_test(NAME validity_endings SOURCES test_validity_endings.c desk.c desk.h
  LIBS assay_histories)
assay_test(NAME validity_nomem SOURCES test_validity_nomem.c
  LIBS assay_histories)
target_link_options(test_validity_nomem PRIVATE
  "LINKER:--wrap=malloc,--wrap=calloc,--wrap=realloc")
assay_test(NAME validity_random SOURCES test_validity_random.c
  LIBS assay_histories LABELS extra)

add_subdirectory(kinds)
add_subdirectory(messages)
