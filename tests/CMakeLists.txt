# SPDX-License-Identifier: Apache-2.0
include(AssayTesting)

# The store's tests look at its tables, and damage them.
add_compile_definitions(STORE_INTERNALS)

# For tests that compile a program with our libraries, which may need the runtime
# of a sanitizer or of gcov.
string(REGEX MATCH "--coverage" ASSAY_RUNTIME_FLAG "${CMAKE_C_FLAGS_DEBUG}")
if(ASSAY_SANITIZE)
  set(ASSAY_RUNTIME_FLAG "-fsanitize=${ASSAY_SANITIZE}")
  add_compile_definitions(TEST_IS_SANITIZED)
endif()
if(CMAKE_CROSSCOMPILING_EMULATOR)
  add_compile_definitions(TEST_IS_EMULATED)
endif()

add_subdirectory(support)
add_subdirectory(sim)
if(ASSAY_TESTS)
  add_subdirectory(driver)
  add_subdirectory(source)
  add_subdirectory(unit)
  add_subdirectory(conformance)
  add_subdirectory(integration)
  add_subdirectory(browser)
  add_subdirectory(stories)
  add_subdirectory(install)
  add_subdirectory(releases)
endif()
if(ASSAY_TESTS OR ASSAY_FUZZ)
  add_subdirectory(fuzz)
endif()
if(ASSAY_BENCH)
  add_subdirectory(bench)
endif()
