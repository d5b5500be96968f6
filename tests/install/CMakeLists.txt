# SPDX-License-Identifier: Apache-2.0
# Building and installing. The other folders here are stages of .ci/.
add_subdirectory(building)
add_subdirectory(container)
add_subdirectory(library)
add_subdirectory(systemd)
if(CMAKE_CROSSCOMPILING_EMULATOR MATCHES "aarch64")
  add_subdirectory(arm64)
endif()
