# SPDX-License-Identifier: Apache-2.0
# The ledger in LMDB.
set(ASSAY_STORE_HEADERS
  acts/acts.h
  acts/choosing.h
  chain/check_state.h
  chain/event_kind.h
  keys/secret.h
  ledger.h
  public/check.h
  refusal.h
  write/draft.h
)

assay_library(assay_store)
target_sources(assay_store PRIVATE $<TARGET_OBJECTS:assay_files>)
target_sources(assay_store PUBLIC
  FILE_SET HEADERS
  BASE_DIRS "${PROJECT_SOURCE_DIR}"
  FILES ${ASSAY_STORE_HEADERS})
target_compile_definitions(assay_store PRIVATE STORE_INTERNALS)
set_target_properties(assay_store PROPERTIES EXPORT_NAME store)
add_library(assay::store ALIAS assay_store)
target_link_libraries(assay_store
  PUBLIC assay_protocol PkgConfig::LMDB Threads::Threads)

install(TARGETS assay_store EXPORT assay
  ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}" COMPONENT library
  FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/assay"
    COMPONENT library)
