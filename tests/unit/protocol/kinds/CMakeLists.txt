# SPDX-License-Identifier: Apache-2.0
# One test a source file of protocol/kinds/, in alphabetical order.
assay_test(NAME added_keys SOURCES test_added_keys.c LIBS assay_samples)
assay_test(NAME capture SOURCES test_capture.c LIBS assay_samples)
assay_test(NAME claim SOURCES test_claim.c LIBS assay_samples)
assay_test(NAME roster SOURCES test_roster.c LIBS assay_samples)
assay_test(NAME source SOURCES test_source.c LIBS assay_samples)
assay_test(NAME team SOURCES test_team.c LIBS assay_samples)
assay_test(NAME team_texts SOURCES test_team_texts.c LIBS assay_samples)
assay_test(NAME verdict SOURCES test_verdict.c LIBS assay_samples)
