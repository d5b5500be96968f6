# SPDX-License-Identifier: Apache-2.0
# libassay: pure functions over bytes. One line a file, in alphabetical order.
set(ASSAY_PROTOCOL_SOURCES
  bech32m.c
  bech32m.h
  buffer.c
  cbor.c
  cbor_head.c
  cbor_head.h
  cbor_skip.c
  cbor_write.c
  channel/channel.c
  channel/noise.c
  channel/noise_cipher.c
  check.c
  date.c
  err.c
  gossip/broadcast.c
  gossip/membership.c
  gossip/membership_internal.h
  gossip/membership_links.c
  gossip/membership_messages.c
  gossip/membership_passive.c
  gossip/seen.c
  gossip/seen.h
  hash.c
  hash.h
  id.c
  id_table.c
  id_table.h
  key.c
  kind.c
  kind_row.h
  kinds/body.c
  kinds/capture.c
  kinds/claim.c
  kinds/fields.c
  kinds/fields.h
  kinds/plan.c
  kinds/plan.h
  kinds/source.c
  kinds/team.c
  kinds/verdict.c
  messages/blob.c
  messages/control.c
  messages/gossip.c
  messages/hello.c
  messages/message.c
  messages/peers.c
  messages/sync.c
  messages/sync_entries.c
  messages/transfer.c
  proof/proof.c
  proof/proof_form.h
  proof/proof_read.c
  proof/proof_read.h
  proof/proof_set.c
  proof/proof_set.h
  proof/proof_write.c
  proof/proof_write.h
  random.c
  reading/ascii.c
  reading/ascii.h
  reading/charset.c
  reading/charset.h
  reading/declaration.c
  reading/declaration.h
  reading/decoders.c
  reading/decoders.h
  reading/document.c
  reading/document.h
  reading/elements.c
  reading/elements.h
  reading/headers.c
  reading/headers.h
  reading/html.c
  reading/html.h
  reading/lines.c
  reading/lines.h
  reading/mime.c
  reading/mime.h
  reading/mime_encodings.c
  reading/mime_encodings.h
  reading/open_elements.c
  reading/open_elements.h
  reading/reading.c
  reading/references.c
  reading/references.h
  reading/subtitles.c
  reading/subtitles.h
  reading/tokenizer.c
  reading/tokenizer.h
  record/envelope.c
  record/envelope.h
  record/grant.c
  record/links.c
  record/record.c
  record/record_payload.c
  record/record_seal.c
  rules/ancestry.c
  rules/ancestry_internal.h
  rules/basis.c
  rules/endorsement.c
  rules/grants.c
  rules/grants_internal.h
  rules/holding.c
  rules/joining.c
  rules/joint.c
  rules/names.c
  rules/nearest.c
  rules/nearest.h
  rules/path.c
  rules/path.h
  rules/profile.c
  rules/quote.c
  rules/retraction.c
  rules/review.c
  rules/roots.c
  rules/roots_internal.h
  rules/sighting.c
  rules/standing.c
  rules/team_name.c
  rules/validity.c
  session/session.c
  session/session_ask.c
  session/session_blob.c
  session/session_bucket.c
  session/session_bucket.h
  session/session_fetch.c
  session/session_internal.h
  session/session_life.c
  session/session_queue.c
  session/session_serve.c
  session/session_sync.c
  sync/frontier.c
  sync/lacking.c
  sync/lacking.h
  sync/reconcile.c
  sync/reconcile_compare.c
  sync/reconcile_forks.c
  sync/reconcile_internal.h
  sync/reconcile_send.c
  sync/reconcile_teams.c
  sync/reconcile_write.c
  text.c
)
set(ASSAY_PROTOCOL_HEADERS
  buffer.h
  bytes.h
  cbor.h
  channel/channel.h
  channel/noise.h
  check.h
  date.h
  err.h
  gossip/broadcast.h
  gossip/membership.h
  gossip_limits.h
  id.h
  key.h
  kind.h
  kinds/body.h
  kinds/capture.h
  kinds/claim.h
  kinds/source.h
  kinds/team.h
  kinds/verdict.h
  limits.h
  messages/blob.h
  messages/control.h
  messages/gossip.h
  messages/hello.h
  messages/message.h
  messages/peers.h
  messages/sync.h
  messages/transfer.h
  proof/proof.h
  random.h
  reading/reading.h
  record/grant.h
  record/links.h
  record/record.h
  rules/ancestry.h
  rules/basis.h
  rules/endorsement.h
  rules/holding.h
  rules/joining.h
  rules/joint.h
  rules/logview.h
  rules/names.h
  rules/profile.h
  rules/quote.h
  rules/retraction.h
  rules/review.h
  rules/sighting.h
  rules/standing.h
  rules/team_name.h
  rules/validity.h
  session/blobview.h
  session/session.h
  sync/frontier.h
  sync/reconcile.h
  sync/syncview.h
  sync_limits.h
  text.h
)

add_library(assay_protocol STATIC ${ASSAY_PROTOCOL_SOURCES})
# Others see these as "protocol/id.h", here and where they are installed.
target_sources(assay_protocol PUBLIC
  FILE_SET HEADERS
  BASE_DIRS "${PROJECT_SOURCE_DIR}"
  FILES ${ASSAY_PROTOCOL_HEADERS})
set_target_properties(assay_protocol PROPERTIES
  OUTPUT_NAME assay EXPORT_NAME protocol)
add_library(assay::protocol ALIAS assay_protocol)
target_link_libraries(assay_protocol
  PRIVATE $<BUILD_INTERFACE:assay_options>
  PUBLIC PkgConfig::SODIUM PkgConfig::NETTLE PkgConfig::CBOR)

install(TARGETS assay_protocol EXPORT assay
  ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT library
  FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assay"
    COMPONENT library)

# The prefix is told from where the file lies, so that an installed tree may be
# moved, and a package may be built in a folder of its own.
file(RELATIVE_PATH ASSAY_PC_PREFIX
  "${CMAKE_INSTALL_FULL_LIBDIR}/pkgconfig" "${CMAKE_INSTALL_PREFIX}")
string(REGEX REPLACE "/$" "" ASSAY_PC_PREFIX "${ASSAY_PC_PREFIX}")
configure_file(assay.pc.in assay.pc @ONLY)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/assay.pc"
  DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig" COMPONENT library)
