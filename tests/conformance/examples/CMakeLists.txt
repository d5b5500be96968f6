# SPDX-License-Identifier: Apache-2.0
# Rules that both C and JavaScript know, each against one file of examples.
assay_test(NAME examples_c SOURCES test_examples.c
  LIBS assay_formats assay_vectors)
assay_script_test(NAME examples_js COMMAND node examples.mjs)
assay_script_test(NAME examples_publishing COMMAND node publishing.mjs
  LABELS extra)

add_executable(print_reasons print_reasons.c)
target_include_directories(print_reasons PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(print_reasons PRIVATE assay_options assay_formats)
assay_script_test(NAME examples_reasons
  COMMAND node reasons.mjs $<TARGET_FILE:print_reasons> LABELS asan)
