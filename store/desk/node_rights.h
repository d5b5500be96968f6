/* SPDX-License-Identifier: Apache-2.0 */
/*
 * node_rights.h - whose unsigned decisions a desk's nodes follow. Not
 * installed.
 */
#ifndef ASSAY_STORE_DESK_NODE_RIGHTS_H
#define ASSAY_STORE_DESK_NODE_RIGHTS_H

#include "../view.h"

enum store_node_right {
    STORE_NODE_OUTSIDE, /* Also after a failure. */
    STORE_NODE_FOLLOWS, /* Only a checker or an archivist has added it. */
    STORE_NODE_DECIDES  /* The root key or a present editor has. */
};

enum store_node_right store_node_right_in(struct store_view *view,
                                          const struct assay_id *desk,
                                          const struct assay_key *node);

#endif
