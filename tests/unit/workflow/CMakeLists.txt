# SPDX-License-Identifier: Apache-2.0
assay_test(NAME public_address SOURCES test_public_address.c LIBS assay_workflow)
