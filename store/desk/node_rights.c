/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The unsigned decisions include orders to hide or erase, and the closing of a
 * report. A node's right is judged as of now, so once an editor adds a
 * checker's laptop, the other nodes carry out its earlier orders, too.
 */
#include "node_rights.h"

#include "protocol/rules/holding.h"

enum store_node_right store_node_right_in(struct store_view *view,
                                          const struct assay_id *desk,
                                          const struct assay_key *node)
{
    enum store_node_right right = STORE_NODE_OUTSIDE;
    struct assay_desk_node named = {.cursor = 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK && right != STORE_NODE_DECIDES) {
        err = assay_desk_next(store_view_logs(view), validity, desk, &named);
        if (err == ASSAY_OK && assay_key_equal(&named.key, node)) {
            right = named.by->role == ASSAY_ROLE_EDITOR ? STORE_NODE_DECIDES
                                                        : STORE_NODE_FOLLOWS;
        }
    }
    return right;
}
