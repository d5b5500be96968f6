# SPDX-License-Identifier: Apache-2.0
# libassay: pure functions over bytes.
set(ASSAY_PROTOCOL_HEADERS
  authority.h
  bytes.h
  err.h
  id.h
  kind_numbers.h
  kinds/check_fields.h
  limits.h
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
