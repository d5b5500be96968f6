/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_items.h - what the writer and the reader of a desk's file share. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_DESK_ITEMS_H
#define ASSAY_STORE_TRANSFER_DESK_ITEMS_H

#define STORE_DESK_FILE_FORMAT "assay-desk"
#define STORE_DESK_FILE_VERSION 1

/* An item is [type, bytes]. */
enum store_desk_item {
    STORE_DESK_END,
    STORE_DESK_RECORD,
    STORE_DESK_DECISIONS,
    STORE_DESK_PAGE
};

/* All of an item before its bytes. */
#define STORE_DESK_ITEM_HEAD_MAX 11

/* The head of a CBOR byte string is that of its length, with these bits. */
#define STORE_DESK_BYTES_TYPE 0x40U

#endif
