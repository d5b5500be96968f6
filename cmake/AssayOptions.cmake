# SPDX-License-Identifier: Apache-2.0
# assay_options carries our language level, warnings, hardening and sanitizers.
# Our targets link it PRIVATE, so that none of it reaches who embeds libassay.
include(CheckPIESupported)

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
check_pie_supported(LANGUAGES C)

add_library(assay_options INTERFACE)
target_compile_definitions(assay_options INTERFACE _POSIX_C_SOURCE=200809L)

# What ASSAY_CHECK prints is the same wherever the source was unpacked.
target_compile_options(assay_options INTERFACE
  "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")

# Nobody replaces our functions at run time. Without this promise, gcc inlines no
# public function in position-independent code.
target_compile_options(assay_options INTERFACE
  "$<$<NOT:$<CONFIG:Debug>>:-fno-semantic-interposition>")

# Libraries are bound at the start, so a call needs no stub that binds it later.
target_compile_options(assay_options INTERFACE "$<$<NOT:$<CONFIG:Debug>>:-fno-plt>")

include(AssayWarnings)
include(AssayHardening)
include(AssaySanitizers)
