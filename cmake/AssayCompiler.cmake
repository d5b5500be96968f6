# SPDX-License-Identifier: Apache-2.0
# Refuses a compiler that lacks parts of C23. tools/check_tools.sh has the same
# versions.
if((CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_C_COMPILER_VERSION VERSION_LESS 16) OR
   (CMAKE_C_COMPILER_ID STREQUAL "Clang" AND CMAKE_C_COMPILER_VERSION VERSION_LESS 22))
  message(FATAL_ERROR "Assay needs GCC 16 or clang 22, but ${CMAKE_C_COMPILER} "
    "is version ${CMAKE_C_COMPILER_VERSION}. Name a newer compiler in CC, and "
    "try again with an empty build folder.")
endif()
