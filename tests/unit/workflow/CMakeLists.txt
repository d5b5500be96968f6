# SPDX-License-Identifier: Apache-2.0
assay_test(NAME public_address SOURCES test_public_address.c LIBS assay_workflow)

# These work on a real ledger. workflow/ has no key, so cli/ signs for them.
add_library(assay_test_desks STATIC desk.c desk.h full_check.c full_check.h)
target_link_libraries(assay_test_desks
  PRIVATE assay_options
  PUBLIC assay_cli assay_folders)
assay_test(NAME workflow_belonging SOURCES test_belonging.c
  LIBS assay_test_desks)
assay_test(NAME workflow_copies SOURCES test_copies.c
  LIBS assay_test_desks)
assay_test(NAME workflow_export SOURCES test_export.c
  LIBS assay_test_desks)
assay_test(NAME workflow_failed_reads SOURCES test_failed_reads.c
  LIBS assay_test_desks)
assay_test(NAME workflow_fields SOURCES test_fields.c
  LIBS assay_test_desks)
assay_test(NAME workflow_import_doubts SOURCES test_import_doubts.c
  LIBS assay_test_desks)
assay_test(NAME workflow_import_plan SOURCES test_import_plan.c
  LIBS assay_test_desks)
assay_test(NAME workflow_import_reasons SOURCES test_import_reasons.c
  LIBS assay_test_desks)
assay_test(NAME workflow_load SOURCES test_load.c
  LIBS assay_test_desks)
assay_test(NAME workflow_partners SOURCES test_partners.c
  LIBS assay_test_desks)
assay_test(NAME workflow_publish SOURCES test_publish.c
  LIBS assay_test_desks)
assay_test(NAME workflow_readers SOURCES test_readers.c
  LIBS assay_test_desks)
assay_test(NAME workflow_round_trip SOURCES test_round_trip.c
  LIBS assay_test_desks)
assay_use_features(test_workflow_round_trip)
assay_test(NAME workflow_takedown SOURCES test_takedown.c
  LIBS assay_test_desks)
assay_test(NAME workflow_website SOURCES test_website.c
  LIBS assay_test_desks)
assay_test(NAME website_sheet SOURCES test_sheet.c LIBS assay_workflow)
assay_test(NAME workflow_waiting_changes SOURCES test_waiting_changes.c
  LIBS assay_test_desks)
