# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 4.4)

project(assay
  VERSION 0.7.0
  DESCRIPTION "A ledger of fact-checks that no single organisation owns"
  LANGUAGES C)

option(ASSAY_WERROR "Turn compiler warnings into errors" OFF)
option(ASSAY_FUZZ "Build the fuzzers with libFuzzer (clang only)" OFF)
option(ASSAY_TESTS "Build the tests (needs cmocka)" ${PROJECT_IS_TOP_LEVEL})
option(ASSAY_PROGRAMS "Build assay and assayd, not only the libraries"
  ${PROJECT_IS_TOP_LEVEL})
option(ASSAY_BENCH "Build the benchmarks" OFF)
set(ASSAY_SANITIZE "" CACHE STRING
  "Sanitizers to build with: 'address,undefined' or 'thread'")
option(ASSAY_SANITIZE_TRAP "Undefined behaviour traps, without a message" OFF)
if(ASSAY_TESTS OR ASSAY_BENCH OR ASSAY_FUZZ)
  set(ASSAY_PROGRAMS ON)
endif()

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/cmake")

include(AssayCompiler)
include(GNUInstallDirs)
include(AssayCcache)
include(AssayOptions)
include(AssayDependencies)
include(AssayLibrary)

add_subdirectory(protocol)
add_subdirectory(system)
add_subdirectory(store)
if(ASSAY_PROGRAMS)
  add_subdirectory(formats)
  add_subdirectory(search)
  add_subdirectory(workflow)
  add_subdirectory(present)
  add_subdirectory(web)
  add_subdirectory(cli)
  add_subdirectory(node)
endif()

if(ASSAY_TESTS)
  enable_testing()
endif()
if(ASSAY_TESTS OR ASSAY_BENCH OR ASSAY_FUZZ)
  add_subdirectory(tests)
endif()

# Help texts refer to these pages, and the pages to each other.
install(FILES README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md TYPE DOC
  COMPONENT programs)
install(DIRECTORY docs TYPE DOC COMPONENT programs)

include(AssayExport)
if(PROJECT_IS_TOP_LEVEL AND ASSAY_PROGRAMS)
  include(AssayPackage)
endif()
if(ASSAY_PROGRAMS)
  assay_print_features()
endif()
