# SPDX-License-Identifier: Apache-2.0
# assayd: everything but main() is a library, so that tests reach it.
assay_library(assay_node)
assay_use_features(assay_node ZLIB ZSTD)
target_include_directories(assay_node PUBLIC "${PROJECT_SOURCE_DIR}")
target_compile_definitions(assay_node PRIVATE
  ASSAY_VERSION="${PROJECT_VERSION}")
target_link_libraries(assay_node
  PRIVATE PkgConfig::MICROHTTPD PkgConfig::OPENSSL
    "${ASSAY_WSLAY}"
  PUBLIC assay_web PkgConfig::UV)
set_source_files_properties(http/connections.c
  PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)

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

# Each program looks for the other beside itself, in the build folder too.
file(CREATE_LINK ../cli/assay "${PROJECT_BINARY_DIR}/node/assay" SYMBOLIC)
file(CREATE_LINK ../node/assayd "${PROJECT_BINARY_DIR}/cli/assayd" SYMBOLIC)
