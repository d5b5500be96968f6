# SPDX-License-Identifier: Apache-2.0
assay_test(NAME public_address SOURCES test_public_address.c LIBS assay_workflow)
assay_test(NAME web_proxy SOURCES test_web_proxy.c LIBS assay_workflow)
