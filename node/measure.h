/* SPDX-License-Identifier: Apache-2.0 */
/* measure.h - collects the node's figures for its page of metrics. */
#ifndef ASSAY_NODE_MEASURE_H
#define ASSAY_NODE_MEASURE_H

#include "operator/http.h"

/* The hook of the operator's HTTP server; context is the struct node. */
void node_measure_answer(void *context, const char *path,
                         struct node_http_answer *answer);

#endif
