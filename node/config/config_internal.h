/* SPDX-License-Identifier: Apache-2.0 */
/*
 * config_internal.h - what the files of the configuration share.
 */
#ifndef ASSAY_NODE_CONFIG_CONFIG_INTERNAL_H
#define ASSAY_NODE_CONFIG_CONFIG_INTERNAL_H

#include "config.h"

/* Beyond this many steps everyone vouches for everyone. */
#define NODE_VOUCHED_STEPS_MAX 8

/* The field of a key. */
#define NODE_CONFIG_FIELD(config, key, type)                                   \
    ((type *)(void *)((char *)(config) + (key)->offset))

/* The size of an item where a key is a list; else 0. */
size_t node_config_item_size(const struct node_config_key *key);

#endif
