/* SPDX-License-Identifier: Apache-2.0 */
/*
 * transfers.h - desks' files on their way out or in, and imports that are being
 * signed, kept from one call to the next. Works on any thread.
 */
#ifndef ASSAY_WEB_DESK_TRANSFERS_H
#define ASSAY_WEB_DESK_TRANSFERS_H

#include "store/transfer/desk_file.h"

#include <pthread.h>

/* At one time. The one that was idle longest makes room. */
#define WEB_TRANSFERS_MAX 16

struct web_transfer {
    struct assay_id owner; /* An editor's grant, or a hash that stands for one
                              or for a code. */
    uint64_t seen_s;
    int fd; /* Of a file without a name. */

    struct store_desk_file file;
    uint64_t spooled;                    /* The bytes of file that are in fd. */
    struct store_desk_file_place before; /* Its last piece. */

    bool is_restoring; /* The upload is over. */
    struct store_desk_restore restore;

    size_t signed_len; /* Of an unsigned write: up to where it is signed. */

    /* Of an uploaded video, whose file fd is. */
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size;
    uint64_t hashed;
    struct assay_hasher hasher;
};

struct web_transfers {
    pthread_mutex_t lock;
    struct web_transfer *list[WEB_TRANSFERS_MAX];
};

/* Makes an empty file without a name in the ledger's folder, whose disk is the
 * one that is meant for drafts. The codes of files. */
ASSAY_MUST_CHECK
enum assay_err web_transfer_file(struct store_ledger *ledger, int *fd_out);

/* Makes one with such a file. Also ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_transfer_new(struct store_ledger *ledger,
                                const struct assay_id *owner,
                                struct web_transfer **transfer_out);

/* Accepts NULL. */
void web_transfer_free(struct web_transfer *transfer);

/* transfers must be zeros. */
void web_transfers_init(struct web_transfers *transfers);
void web_transfers_clear(struct web_transfers *transfers);

/* Hands over an owner's transfer, or NULL. */
struct web_transfer *web_transfers_take(struct web_transfers *transfers,
                                        const struct assay_id *owner);

/* Takes a transfer, in place of any other of its owner. */
void web_transfers_keep(struct web_transfers *transfers,
                        struct web_transfer *transfer, uint64_t now_s);

/* Frees those that were given up. */
void web_transfers_sweep(struct web_transfers *transfers, uint64_t now_s);

#endif
