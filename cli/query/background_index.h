/* SPDX-License-Identifier: Apache-2.0 */
/*
 * background_index.h - leaves a long piece of indexing to another process.
 */
#ifndef ASSAY_CLI_QUERY_BACKGROUND_INDEX_H
#define ASSAY_CLI_QUERY_BACKGROUND_INDEX_H

#include "store/view.h"

/* True if the index is far behind the view, and a process now works on it. */
bool cli_index_in_background(struct store_ledger *ledger,
                             const struct store_view *view);

#endif
