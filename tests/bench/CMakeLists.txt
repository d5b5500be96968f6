# SPDX-License-Identifier: Apache-2.0
# Figures, not promises: nothing here is run by ctest.
assay_bench(NAME protocol SOURCES bench_protocol.c channel_costs.c machine.c
  LIBS assay_channels assay_samples Threads::Threads)

assay_bench(NAME ledger SOURCES bench_ledger.c generate.c machine.c
  LIBS assay_store Threads::Threads)

assay_bench(NAME http SOURCES bench_http.c generate.c machine.c
  LIBS assay_store PkgConfig::MICROHTTPD)

assay_bench(NAME proof SOURCES bench_proof.c machine.c
  LIBS assay_histories assay_store)

assay_bench(NAME quotes SOURCES bench_quotes.c machine.c LIBS assay_store)

assay_bench(NAME search SOURCES bench_search.c machine.c LIBS assay_search)

assay_bench(NAME gossip SOURCES bench_gossip.c LIBS assay_sim)

add_subdirectory(sync)
