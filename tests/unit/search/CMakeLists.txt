# SPDX-License-Identifier: Apache-2.0
assay_test(NAME search_words SOURCES test_words.c
  LIBS assay_search assay_test_ledgers)
assay_test(NAME search_full_text SOURCES test_full_text.c
  LIBS assay_search assay_test_ledgers)
assay_test(NAME search_ranking SOURCES test_ranking.c
  LIBS assay_search assay_test_ledgers)
assay_test(NAME search_threads SOURCES test_threads.c
  LIBS assay_search assay_test_ledgers LABELS tsan TIMEOUT 240)
