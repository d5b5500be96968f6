# SPDX-License-Identifier: Apache-2.0
# What tests of several folders share, in alphabetical order.
add_library(assay_cbor_copy STATIC cbor_copy.c cbor_copy.h)
target_include_directories(assay_cbor_copy PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_cbor_copy
  PRIVATE assay_options
  PUBLIC assay_protocol)

add_library(assay_channels STATIC channel_pair.c channel_pair.h)
target_include_directories(assay_channels PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_channels
  PRIVATE assay_options
  PUBLIC assay_protocol)

add_library(assay_exchange STATIC exchange.c exchange.h)
target_include_directories(assay_exchange PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_exchange
  PRIVATE assay_options
  PUBLIC assay_protocol)

add_library(assay_histories STATIC
  history.c history.h history_random.c memledger.c memledger.h
  memview.c memview.h oracle.c oracle.h
  reading.c reading.h)
target_include_directories(assay_histories PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_histories
  PRIVATE assay_options
  PUBLIC assay_protocol)

add_library(assay_pairs STATIC pair.c pair.h)
target_link_libraries(assay_pairs
  PRIVATE assay_options
  PUBLIC assay_histories)

add_library(assay_record_files STATIC record_file.c record_file.h)
target_link_libraries(assay_record_files
  PRIVATE assay_options
  PUBLIC assay_histories assay_store)

add_library(assay_samples STATIC
  record_json.c record_json.h samples.c samples.h)
target_include_directories(assay_samples PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_samples
  PRIVATE assay_options
  PUBLIC assay_protocol PkgConfig::JANSSON)

add_library(assay_synthetic STATIC synthetic.c synthetic.h)
target_include_directories(assay_synthetic PUBLIC
  "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
target_link_libraries(assay_synthetic
  PRIVATE assay_options
  PUBLIC assay_protocol)

# These need cmocka, which fuzzers and benchmarks do without.
if(ASSAY_TESTS)
  add_library(assay_children STATIC child.c child.h)
  target_include_directories(assay_children PUBLIC
    "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(assay_children
    PRIVATE assay_options
    PUBLIC assay_protocol PkgConfig::CMOCKA)

  add_library(assay_folders STATIC folder.c folder.h)
  target_include_directories(assay_folders PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(assay_folders
    PRIVATE assay_options
    PUBLIC PkgConfig::CMOCKA)

  add_library(assay_stories STATIC story.c story.h)
  target_include_directories(assay_stories PUBLIC
    "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(assay_stories
    PRIVATE assay_options
    PUBLIC assay_protocol PkgConfig::CMOCKA)

  add_library(assay_test_ledgers STATIC
    raw_table.c raw_table.h test_ledger.c test_ledger.h)
  target_link_libraries(assay_test_ledgers
    PRIVATE assay_options
    PUBLIC assay_folders assay_record_files assay_store)

  add_library(assay_towns STATIC town.c town.h)
  target_link_libraries(assay_towns
    PRIVATE assay_options
    PUBLIC assay_stories)

  add_library(assay_vectors STATIC vectors.c vectors.h)
  target_include_directories(assay_vectors PUBLIC
    "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  target_compile_definitions(assay_vectors PRIVATE
    "ASSAY_TEST_VECTORS=\"${PROJECT_SOURCE_DIR}/tests/vectors\"")
  target_link_libraries(assay_vectors
    PRIVATE assay_options
    PUBLIC assay_protocol PkgConfig::JANSSON PkgConfig::CMOCKA)
endif()

if(ASSAY_SANITIZE STREQUAL "thread")
  target_sources(assayd PRIVATE tsan_close.c)
endif()
