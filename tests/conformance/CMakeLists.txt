# SPDX-License-Identifier: Apache-2.0
# Our C against other implementations of the same rules.
add_subdirectory(examples)
add_subdirectory(interop)
add_subdirectory(reading)
add_subdirectory(verify)
