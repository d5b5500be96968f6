# SPDX-License-Identifier: Apache-2.0
assay_test(NAME sandbox SOURCES test_sandbox.c LIBS assay_system)
set_source_files_properties(test_sandbox.c PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)
assay_test(NAME array SOURCES test_array.c LIBS assay_system)
assay_test(NAME proxy SOURCES test_proxy.c LIBS assay_system)
assay_test(NAME reason SOURCES test_reason.c LIBS assay_system)
assay_test(NAME system_files SOURCES test_files.c LIBS assay_folders assay_system)
assay_test(NAME system_message SOURCES test_message.c LIBS assay_system)
