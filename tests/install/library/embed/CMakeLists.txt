# SPDX-License-Identifier: Apache-2.0
# A program of somebody else, which uses Assay's libraries: as they are
# installed, or from a git repository, at a commit.
#
#   cmake -S tests/install/library/embed -B FOLDER [-D ASSAY_GIT=URL -D ASSAY_COMMIT=ID]
cmake_minimum_required(VERSION 4.4)
project(embed LANGUAGES C)

if(ASSAY_GIT)
  include(FetchContent)
  FetchContent_Declare(assay
    GIT_REPOSITORY "${ASSAY_GIT}" GIT_TAG "${ASSAY_COMMIT}")
  FetchContent_MakeAvailable(assay)
else()
  # Programs that were written for 0.6 must find later versions.
  find_package(assay 0.6 REQUIRED)
endif()

add_executable(embed embed.c)
target_link_libraries(embed PRIVATE assay::store)
