# SPDX-License-Identifier: Apache-2.0
# Rules that both C and JavaScript know, each against one file of examples.
assay_test(NAME examples_c SOURCES test_examples.c
  LIBS assay_formats assay_vectors)
assay_script_test(NAME examples_js COMMAND node examples.mjs)
assay_script_test(NAME examples_publishing COMMAND node publishing.mjs)
