# SPDX-License-Identifier: Apache-2.0
# One test a source file of node/, in alphabetical order.
assay_test(NAME http_parts SOURCES test_http_parts.c LIBS assay_node)
assay_test(NAME node_allowed_commands SOURCES test_allowed_commands.c
  LIBS assay_node)
assay_test(NAME node_captures_fetch SOURCES test_captures.c
  LIBS assay_node assay_test_ledgers)
target_link_options(test_node_captures_fetch PRIVATE
  "LINKER:--wrap=clock_gettime")
assay_test(NAME node_captures_look SOURCES test_captures_look.c
  LIBS assay_node assay_test_ledgers)
assay_test(NAME node_config SOURCES test_config.c LIBS assay_node assay_folders)
assay_test(NAME node_control SOURCES test_control.c
  LIBS assay_node assay_test_ledgers)
target_link_options(test_node_control PRIVATE "LINKER:--wrap=calloc")
assay_test(NAME node_costs SOURCES test_costs.c LIBS assay_node)
assay_test(NAME node_dial SOURCES test_dial.c LIBS assay_node)
assay_test(NAME node_endpoint SOURCES test_endpoint.c LIBS assay_node)
assay_test(NAME node_follow SOURCES test_follow.c
  LIBS assay_node assay_test_ledgers)
assay_test(NAME node_http SOURCES test_http.c LIBS assay_node)
target_link_options(test_node_http PRIVATE "LINKER:--wrap=malloc")
assay_test(NAME node_ingest SOURCES test_ingest.c
  LIBS assay_node assay_test_ledgers LABELS tsan TIMEOUT 240)
assay_test(NAME node_lanes SOURCES test_lanes.c
  LIBS assay_node assay_test_ledgers LABELS tsan)
assay_test(NAME node_log SOURCES test_log.c LIBS assay_node)
assay_test(NAME node_metrics SOURCES test_metrics.c LIBS assay_node)
assay_test(NAME node_net SOURCES test_net.c LIBS assay_node)
assay_test(NAME node_notify SOURCES test_notify.c LIBS assay_node assay_folders)
assay_test(NAME node_options SOURCES test_options.c LIBS assay_node)
assay_test(NAME node_peer SOURCES test_peer.c stranger.c
  LIBS assay_node assay_channels assay_histories)
assay_test(NAME node_peers SOURCES test_peers.c houses.c
  LIBS assay_node assay_test_ledgers)
assay_test(NAME node_policy SOURCES test_policy.c
  LIBS assay_node assay_test_ledgers LABELS tsan)
assay_test(NAME node_redirect SOURCES test_redirect.c LIBS assay_node)
assay_test(NAME node_resolver SOURCES test_resolver.c LIBS assay_node
  LABELS tsan)
assay_test(NAME node_runner SOURCES test_runner.c LIBS assay_node LABELS tsan)
target_link_options(test_node_runner PRIVATE
  "LINKER:--wrap=node_clock_ms,--wrap=node_news_look,--wrap=store_workers_start")
