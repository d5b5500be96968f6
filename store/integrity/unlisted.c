/* SPDX-License-Identifier: Apache-2.0 */
#include "unlisted.h"

#include "../captures/capture_stage.h"
#include "../captures/file.h"
#include "../internal.h"
#include "../lists.h"
#include "../local.h"
#include "../teams/lost.h"
#include "system/files.h"
#include "system/listing.h"
#include "system/tree.h"

#include <limits.h>
#include <stdio.h>

struct finding {
    struct store_ledger *ledger;
    void (*tell)(void *context, const char *name);
    void *context;
};

/* prefix is empty, or a folder with its slash. */
static enum assay_err find_files(const struct finding *finding,
                                 const char *prefix)
{
    struct system_listing list = system_listing_open(
        finding->ledger->dir_fd, prefix[0] == '\0' ? "." : prefix);

    while (system_listing_next(&list)) {
        char path[PATH_MAX];

        (void)snprintf(path, sizeof(path), "%s%s", prefix, list.name);
        if (!store_contents_allow(path)) {
            finding->tell(finding->context, path);
        }
    }
    return system_listing_close(&list);
}

static enum assay_err find_tags(const struct finding *finding)
{
    struct store_view *view = NULL;
    const enum assay_err err =
        store_view_begin(finding->ledger, STORE_NOW, &view);

    for (unsigned tag = 0; err == ASSAY_OK && tag <= UINT8_MAX; tag++) {
        char name[sizeof("tag 255 of the table local")];
        struct assay_bytes key;
        struct assay_bytes value;

        if (store_contents_of_tag(tag) == NULL &&
            store_local_next(view, (enum store_local_tag)tag, ASSAY_BYTES_NONE,
                             &key, &value) == ASSAY_OK) {
            (void)snprintf(name, sizeof(name), "tag %u of the table local",
                           tag);
            finding->tell(finding->context, name);
        }
    }
    store_view_end(view);
    return err;
}

struct unsigned_search {
    struct finding finding;
    struct store_view *view;
    uint64_t before_s;
};

static enum assay_err tell_if_unsigned(void *context,
                                       const struct system_tree_entry *entry)
{
    const struct unsigned_search *search = context;
    uint8_t hash[ASSAY_HASH_SIZE];

    if (store_capture_hash_of(entry->path, hash) &&
        (uint64_t)entry->status.st_mtime < search->before_s &&
        store_unlisted_is_unsigned(search->view, hash)) {
        search->finding.tell(search->finding.context, entry->path);
    }
    return ASSAY_OK;
}

enum assay_err store_unlisted_find(struct store_ledger *ledger,
                                   void (*tell)(void *context,
                                                const char *name),
                                   void *context)
{
    const struct finding finding = {ledger, tell, context};
    enum assay_err err = find_files(&finding, "");

    if (err == ASSAY_OK) {
        err = find_files(&finding, STORE_PATH_DB "/");
    }
    return err == ASSAY_OK ? find_tags(&finding) : err;
}

/* After a repair, the capture may be among the records that are still lost. */
bool store_unlisted_is_unsigned(struct store_view *view,
                                const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_lost_log lost = {.record_count = 0};
    struct store_row row;
    uint64_t cursor = 0;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    return store_list_next(view, &query, &cursor, &row) == ASSAY_E_NOT_FOUND &&
           store_lost_next(view, &lost) == ASSAY_E_NOT_FOUND;
}

enum assay_err
store_unlisted_find_unsigned(struct store_ledger *ledger, uint64_t before_s,
                             void (*tell)(void *context, const char *name),
                             void *context)
{
    struct unsigned_search search = {{ledger, tell, context}, NULL, before_s};
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &search.view);

    if (err == ASSAY_OK) {
        err = system_tree_walk(ledger->dir_fd, STORE_PATH_CAPTURES,
                               tell_if_unsigned, &search);
    }
    store_view_end(search.view);
    return err;
}
