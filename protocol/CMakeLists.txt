# SPDX-License-Identifier: Apache-2.0
# libassay: pure functions over bytes.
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
  kinds/team_texts.h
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
  receipts/receipt.h
  receipts/witness.h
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
  rules/publication.h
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

assay_library(assay_protocol)
# Others see these as "protocol/id.h", here and where they are installed.
target_sources(assay_protocol PUBLIC
  FILE_SET HEADERS
  BASE_DIRS "${PROJECT_SOURCE_DIR}"
  FILES ${ASSAY_PROTOCOL_HEADERS})
set_target_properties(assay_protocol PROPERTIES
  OUTPUT_NAME assay EXPORT_NAME protocol)
add_library(assay::protocol ALIAS assay_protocol)
target_link_libraries(assay_protocol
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
