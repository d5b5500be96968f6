/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What differs between two configurations, and what may change under way.
 *
 * A reload that changes a setting of the HTTP server closes its open
 * connections. Of those settings, only listen needs a restart.
 */
#include "config_internal.h"

#include "protocol/check.h"

#include <stdlib.h>

/* The room for a key's text; 0 if its value is not text. */
static size_t text_size(const struct node_config_key *key)
{
    switch ((int)key->kind) {
    case NODE_CONFIG_PATH:
        return NODE_PATH_MAX;
    case NODE_CONFIG_SOCKET:
        return NODE_SOCKET_PATH_MAX;
    case NODE_CONFIG_TEXT:
    case NODE_CONFIG_URL:
    case NODE_CONFIG_SERVICE:
    case NODE_CONFIG_PROXY:
    case NODE_CONFIG_MAIL_SERVER:
    case NODE_CONFIG_MAIL_ADDRESS:
    case NODE_CONFIG_CONDITIONS:
        return NODE_TEXT_MAX;
    default:
        return 0;
    }
}

/* The bytes of a field that hold its value. */
static struct assay_bytes field_bytes(const struct node_config *config,
                                      const struct node_config_key *key)
{
    const void *field = (const char *)config + key->offset;
    const struct node_list *list = field;
    size_t item_size = node_config_item_size(key);

    if (item_size > 0) {
        ASSAY_CHECK(list->count == 0 || list->items != NULL);
        return (struct assay_bytes){list->items, list->count * item_size};
    }
    if (text_size(key) > 0) {
        return (struct assay_bytes){field, strlen(field)};
    }
    return (struct assay_bytes){field, sizeof(uint64_t)};
}

/* These have no padding, so that their bytes can be compared. */
_Static_assert(sizeof(struct node_endpoint) ==
                   NODE_HOST_MAX + 1 + sizeof(uint16_t),
               "an endpoint has padding");
_Static_assert(sizeof(struct node_address) ==
                   ASSAY_KEY_SIZE + sizeof(struct node_endpoint) +
                       NODE_FOLDER_MAX + 1 + sizeof(uint8_t) + sizeof(bool),
               "an address has padding");

bool node_config_is_same(const struct node_config *a,
                         const struct node_config *b,
                         const struct node_config_key *key)
{
    if (key->kind == NODE_CONFIG_ALLOW && a->allow_all != b->allow_all) {
        return false;
    }
    if (key->kind == NODE_CONFIG_ACCEPT && a->accept == NODE_ACCEPT_VOUCHED &&
        a->vouched_steps != b->vouched_steps) {
        return false;
    }
    return assay_bytes_equal(field_bytes(a, key), field_bytes(b, key));
}

static size_t field_size(const struct node_config_key *key)
{
    if (node_config_item_size(key) > 0) {
        return sizeof(struct node_list);
    }
    return text_size(key) > 0 ? text_size(key) : sizeof(uint64_t);
}

void node_config_keep(struct node_config *next, struct node_config *current,
                      void (*refused)(void *context,
                                      const struct node_config_key *key),
                      void *context)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        uint8_t *a = NODE_CONFIG_FIELD(next, &keys[i], uint8_t);
        uint8_t *b = NODE_CONFIG_FIELD(current, &keys[i], uint8_t);

        if (keys[i].is_live || node_config_is_same(next, current, &keys[i])) {
            continue;
        }
        /* Exchanged, so that each list keeps one owner. */
        for (size_t at = 0; at < field_size(&keys[i]); at++) {
            uint8_t byte = a[at];

            a[at] = b[at];
            b[at] = byte;
        }
        refused(context, &keys[i]);
    }
}

enum assay_err node_config_copy(struct node_config *to,
                                const struct node_config *from,
                                const char *section)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        const struct assay_bytes value = field_bytes(from, &keys[i]);
        const size_t item_size = node_config_item_size(&keys[i]);
        void *field = NODE_CONFIG_FIELD(to, &keys[i], void);

        if (value.len == 0 || strcmp(keys[i].section, section) != 0) {
            continue;
        }
        if (item_size > 0) {
            struct node_list *list = field;

            list->items = malloc(value.len);
            list->count = value.len / item_size;
            field = list->items;
        }
        if (field == NULL) {
            return ASSAY_E_NOMEM;
        }
        memcpy(field, value.data, value.len);
    }
    return ASSAY_OK;
}
