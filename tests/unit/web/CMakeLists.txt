# SPDX-License-Identifier: Apache-2.0
# tests/browser/ tests whole pages.
assay_test(NAME html_writer SOURCES test_html.c LIBS assay_web LABELS tsan)
assay_test(NAME page_words SOURCES test_words.c LIBS assay_web)
assay_test(NAME match_cache SOURCES test_match_cache.c
  LIBS assay_web assay_test_ledgers)
