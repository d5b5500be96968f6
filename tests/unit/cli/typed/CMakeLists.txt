# SPDX-License-Identifier: Apache-2.0
# What people type and save, and how their scripts are shown.
assay_test(NAME cells SOURCES test_cells.c LIBS assay_cli)
assay_test(NAME encoding SOURCES test_encoding.c LIBS assay_cli)
assay_test(NAME typed SOURCES test_typed.c LIBS assay_cli)
