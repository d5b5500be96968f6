# SPDX-License-Identifier: Apache-2.0
# assayd: everything but main() is a library, so that tests reach it. One line
# a file, in alphabetical order.
set(ASSAY_NODE_SOURCES
  captures/captures.c
  captures/captures.h
  captures/captures_fetch.c
  captures/captures_internal.h
  captures/captures_look.c
  captures/captures_look.h
  config/config.c
  config/config.h
  config/config_change.c
  config/config_internal.h
  config/config_keys.c
  config/config_page.c
  config/config_value.c
  config/endpoint.c
  config/endpoint.h
  config/network.c
  config/network.h
  config/scdoc.c
  config/scdoc.h
  http/cache.c
  http/cache.h
  http/clients.c
  http/clients.h
  http/compress.c
  http/compress.h
  http/connections.c
  http/connections.h
  http/exchange.c
  http/exchange.h
  http/front.c
  http/front.h
  http/headers.c
  http/headers.h
  http/hosts.c
  http/hosts.h
  http/reply.c
  http/reply.h
  http/request.c
  http/request.h
  http/server.c
  http/server.h
  http/target.c
  http/target.h
  http/workers.c
  http/workers.h
  ingest/follow.c
  ingest/follow.h
  ingest/indexing.c
  ingest/indexing.h
  ingest/ingest.c
  ingest/ingest.h
  ingest/ingest_internal.h
  ingest/ingest_tell.c
  ingest/tidy.c
  ingest/tidy.h
  net/costs.c
  net/costs.h
  net/dial.c
  net/dial.h
  net/listener.c
  net/listener.h
  net/net.c
  net/net.h
  net/peer.c
  net/peer.h
  net/peer_in.c
  net/peer_internal.h
  net/peer_out.c
  net/peer_tell.c
  net/resolver.c
  net/resolver.h
  net/spare.c
  net/spare.h
  node.c
  node.h
  once.c
  once.h
  operator/control.c
  operator/control.h
  operator/control_socket.c
  operator/control_socket.h
  operator/http.c
  operator/http.h
  operator/metrics.c
  operator/metrics.h
  operator/ticket.c
  operator/ticket.h
  options.c
  options.h
  overview.c
  overview.h
  page.c
  page.h
  pause.c
  pause.h
  peers/broadcast.c
  peers/broadcast.h
  peers/captured.c
  peers/links.c
  peers/links.h
  peers/missing.c
  peers/missing.h
  peers/neighbours.c
  peers/neighbours.h
  peers/peers.c
  peers/peers.h
  peers/peers_internal.h
  peers/publishing.c
  peers/publishing.h
  peers/records.c
  peers/records.h
  peers/status.c
  peers/waits.c
  peers/waits.h
  policy/policy.c
  policy/policy.h
  policy/policy_named.c
  policy/policy_named.h
  policy/policy_sets.c
  policy/policy_sets.h
  process/clock.c
  process/clock.h
  process/errand.c
  process/errand.h
  process/files.c
  process/files.h
  process/lock.c
  process/lock.h
  process/log.c
  process/log.h
  process/notify.c
  process/notify.h
  process/passphrase.c
  process/passphrase.h
  ready.c
  ready.h
  requests.c
  requests.h
  room.c
  room.h
)

add_library(assay_node STATIC ${ASSAY_NODE_SOURCES})
target_include_directories(assay_node PUBLIC "${PROJECT_SOURCE_DIR}")
target_compile_definitions(assay_node PRIVATE
  ASSAY_VERSION="${PROJECT_VERSION}")
target_link_libraries(assay_node
  PRIVATE assay_options PkgConfig::INIH PkgConfig::MICROHTTPD
  PUBLIC assay_web PkgConfig::UV)

add_executable(assayd main.c)
target_compile_definitions(assayd PRIVATE ASSAY_VERSION="${PROJECT_VERSION}")
target_link_libraries(assayd PRIVATE assay_options assay_node)

# The manual pages come from the program's own tables.
if(ASSAY_SCDOC)
  set(generated "${CMAKE_CURRENT_BINARY_DIR}")
  set(ASSAY_NODE_MAN_PAGES "${generated}/assayd.8" "${generated}/assayd.conf.5")
  add_custom_command(
    OUTPUT ${ASSAY_NODE_MAN_PAGES}
    COMMAND sh -c "\"$1\" --scdoc >assayd.8.scd && \"$1\" --scdoc-conf >assayd.conf.5.scd && \"$2\" <assayd.8.scd >assayd.8 && \"$2\" <assayd.conf.5.scd >assayd.conf.5"
      sh $<TARGET_FILE:assayd> "${ASSAY_SCDOC}"
    WORKING_DIRECTORY "${generated}"
    BYPRODUCTS "${generated}/assayd.8.scd" "${generated}/assayd.conf.5.scd"
    DEPENDS assayd VERBATIM)
  add_custom_target(assay_node_documents ALL DEPENDS ${ASSAY_NODE_MAN_PAGES})
  install(FILES "${generated}/assayd.8"
    DESTINATION "${CMAKE_INSTALL_MANDIR}/man8" COMPONENT programs)
  install(FILES "${generated}/assayd.conf.5"
    DESTINATION "${CMAKE_INSTALL_MANDIR}/man5" COMPONENT programs)
endif()

# A configuration to begin with: every key with its default, commented out.
set(conf "${CMAKE_CURRENT_BINARY_DIR}/assayd.conf")
add_custom_command(OUTPUT "${conf}"
  COMMAND sh -c "\"$1\" --sample-config >\"$2\"" sh $<TARGET_FILE:assayd>
    "${conf}"
  DEPENDS assayd VERBATIM)
add_custom_target(assay_node_conf ALL DEPENDS "${conf}")

# The units name the files as they are installed. Where systemd is not in use
# they are in nobody's way.
configure_file(systemd/install.cmake.in install_service.cmake @ONLY)
install(SCRIPT "${CMAKE_CURRENT_BINARY_DIR}/install_service.cmake"
  COMPONENT programs)

install(TARGETS assayd
  RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT programs)
