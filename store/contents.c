/* SPDX-License-Identifier: Apache-2.0 */
#include "contents.h"

#include "system/aside.h"
#include "system/files.h"

#include <string.h>

#define PATH_ROW(path, fate) {path, fate},
static const struct store_content paths[] = {STORE_PATH_MAP(PATH_ROW)};

enum { TIME = 8, ID = 32, HEARD_KEY = 1 + ID + 1 + ID };

enum {
    REPAIR = STORE_BY_REPAIR,
    FOLDER = STORE_BY_ERASURES_FOLDER,
    EXPORT = STORE_BY_ERASURES_EXPORT,
    DESK = STORE_BY_DESK,
    LEAVING = STORE_BY_LEAVING_DESK,
    MIRROR = STORE_BY_MIRROR,
    RECOVERY = STORE_BY_RECOVERY,
    PAGES = STORE_BY_PAGES,
    HIDDEN = STORE_BY_HIDDEN_LIST,
    ROOM = REPAIR | MIRROR | PAGES /* For all that a reading room reads. */
};

/* The sorts of teams/heard.h. */
enum {
    AS_HIDDEN = 1 << 1,
    AS_RELEASED = 1 << 2,
    AS_ERASED = 1 << 3,
    AS_MARK = 1 << 4,
    AS_PARTNER = 1 << 5,
    AS_ALLIANCE = 1 << 6
};

/* The first row that fits a key counts. Mirrors of 0.6.0 refuse a sort that
 * they don't know, so no further row may get MIRROR. */
static const struct store_sort sorts[] = {
    {"trusted team", STORE_LOCAL_TRUST, ROOM | LEAVING, .key_len = ID,
     .value_min = TIME, .value_max = TIME},
    {"note on an erased row", STORE_LOCAL_ERASURE, REPAIR, .key_len = 8,
     .value_min = TIME + 1 + ID},
    {"wanted erasure", STORE_LOCAL_WANTED, 0, .key_len = ID + 8},
    {"saved page to delete", STORE_LOCAL_DROP, REPAIR, .key_len = ID},
    {"log with lost records", STORE_LOCAL_LOST, REPAIR, .key_len = ID},
    {"erasure", STORE_LOCAL_ERASED,
     REPAIR | MIRROR | FOLDER | EXPORT | DESK | RECOVERY, .key_len = ID,
     .has_counter = true, .decisions = AS_ERASED | AS_HIDDEN},
    {"count of erasures", STORE_LOCAL_WIPED, REPAIR, .key_len = 0},
    {"hiding", STORE_LOCAL_HIDDEN, ROOM | EXPORT | HIDDEN | DESK | RECOVERY,
     .key_len = ID, .value_min = TIME, .has_counter = true,
     .decisions = AS_HIDDEN},
    {"shown or omitted team", STORE_LOCAL_SHOWN,
     ROOM | EXPORT | HIDDEN | LEAVING | RECOVERY, .key_len = ID,
     .value_min = TIME},
    {"released page", STORE_LOCAL_RELEASED, ROOM | DESK, .key_len = ID,
     .value_min = TIME, .has_counter = true, .decisions = AS_RELEASED},
    /* With the notes of teams/room_notes.h. */
    {"confirmed site", STORE_LOCAL_DOMAIN, ROOM, .key_len = ID,
     .value_min = TIME},
    {"import mark", STORE_LOCAL_IMPORTED,
     REPAIR | FOLDER | EXPORT | DESK | RECOVERY, .key_len = 12,
     .value_min = ID + 8, .value_max = ID + 8, .decisions = AS_MARK},
    {"hosted desk", STORE_LOCAL_ACCESS, ROOM, .key_len = 1 + ID,
     .value_min = TIME + ID, .part = 1},
    {"configured desk", STORE_LOCAL_ACCESS, ROOM, .key_len = 1 + ID,
     .value_min = TIME + ID, .part = 5},
    {"room's address", STORE_LOCAL_ACCESS, ROOM, .key_len = 1 + ID,
     .value_min = TIME + ID, .part = 7},
    {"code or invitation", STORE_LOCAL_ACCESS, REPAIR | PAGES,
     .key_len = 1 + ID, .value_min = TIME + ID},
    {"partner", STORE_LOCAL_PARTNERS, ROOM | DESK | RECOVERY,
     .key_len = ID + 1 + ID, .part_at = ID, .part = 1, .decisions = AS_PARTNER},
    {"alliance", STORE_LOCAL_PARTNERS, ROOM | DESK | RECOVERY,
     .key_len = ID + 1 + ID, .part_at = ID, .part = 2,
     .decisions = AS_ALLIANCE},
    {"another desk's request", STORE_LOCAL_PARTNERS, REPAIR | PAGES,
     .key_len = ID + 1 + ID},
    {"undone hiding", STORE_LOCAL_UNDONE, ROOM | DESK, .key_len = 1 + ID,
     .value_min = TIME, .part = STORE_LOCAL_HIDDEN, .has_counter = true,
     .decisions = AS_HIDDEN},
    {"undone release", STORE_LOCAL_UNDONE,
     ROOM | EXPORT | HIDDEN | DESK | RECOVERY, .key_len = 1 + ID,
     .value_min = TIME, .part = STORE_LOCAL_RELEASED, .has_counter = true,
     .decisions = AS_RELEASED},
    {"count of decisions", STORE_LOCAL_HEARD, ROOM, .key_len = 1,
     .value_min = 8, .has_counter = true},
    {"waiting decision", STORE_LOCAL_HEARD, REPAIR | PAGES,
     .key_len = HEARD_KEY, .value_min = TIME, .part = 2},
    {"hiding from another node", STORE_LOCAL_HEARD, ROOM | DESK | RECOVERY,
     .key_len = HEARD_KEY, .value_min = TIME + 1, .part_at = 1 + ID, .part = 1,
     .has_counter = true, .decisions = AS_HIDDEN},
    {"other decision from another node", STORE_LOCAL_HEARD,
     REPAIR | PAGES | DESK, .key_len = STORE_ANY_LEN, .value_min = TIME,
     .decisions = AS_RELEASED | AS_ERASED | AS_MARK},
    {"move under way", STORE_LOCAL_MOVE, REPAIR | PAGES, .key_len = ID},
    {"mirror's role", STORE_LOCAL_MIRROR, REPAIR | PAGES, .key_len = 1,
     .value_min = 1, .value_max = 1},
    {"first node's desk", STORE_LOCAL_MIRROR, REPAIR | PAGES, .key_len = 1 + ID,
     .part = 1},
    {"first node's hidden page", STORE_LOCAL_MIRROR, ROOM, .key_len = 1 + ID,
     .part = 2},
    {"series of receipts", STORE_LOCAL_SERIES, REPAIR,
     .key_len = STORE_ANY_LEN},
    {"witnessed record", STORE_LOCAL_WITNESSED, REPAIR,
     .key_len = STORE_ANY_LEN},
    {"receipt", STORE_LOCAL_RECEIPTS, REPAIR, .key_len = STORE_ANY_LEN},
    {"note of a restore", STORE_LOCAL_RESTORED, REPAIR, .key_len = 1 + ID,
     .value_min = 1, .value_max = 1},
    {"proof of an awaited change", STORE_LOCAL_PROOFS, REPAIR,
     .key_len = ID + 1},
};

#define SORT_COUNT (sizeof(sorts) / sizeof(sorts[0]))

static bool fits(const struct store_sort *sort, struct assay_bytes key)
{
    if (sort->key_len == STORE_ANY_LEN) {
        return true;
    }
    return key.len == sort->key_len &&
           (sort->part == 0 || key.data[sort->part_at] == sort->part);
}

static bool covers(const char *upper, const char *lower)
{
    const size_t len = strlen(upper);

    return len > 0 && strncmp(lower, upper, len) == 0 &&
           (lower[len] == '\0' || lower[len] == '/' || upper[len - 1] == '-');
}

const struct store_content *store_contents_at(size_t index)
{
    return index < sizeof(paths) / sizeof(paths[0]) ? &paths[index] : NULL;
}

const struct store_content *store_contents_of_path(const char *path)
{
    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
        if (covers(paths[i].path, path)) {
            return &paths[i];
        }
    }
    return NULL;
}

const struct store_sort *store_contents_sort_at(size_t index)
{
    return index < SORT_COUNT ? &sorts[index] : NULL;
}

const struct store_sort *store_contents_of_tag(unsigned tag)
{
    for (size_t i = 0; i < SORT_COUNT; i++) {
        if (sorts[i].tag == tag) {
            return &sorts[i];
        }
    }
    return NULL;
}

const struct store_sort *store_contents_of_key(unsigned tag,
                                               struct assay_bytes key)
{
    for (size_t i = 0; i < SORT_COUNT; i++) {
        if (sorts[i].tag == tag && fits(&sorts[i], key)) {
            return &sorts[i];
        }
    }
    return NULL;
}

bool store_contents_carries(enum store_carrier carrier, unsigned tag,
                            struct assay_bytes key)
{
    const struct store_sort *sort = store_contents_of_key(tag, key);

    return sort != NULL && (sort->carriers & carrier) != 0;
}

bool store_contents_next_tag(enum store_carrier carrier,
                             enum store_local_tag *tag)
{
    for (size_t i = 0; i < SORT_COUNT; i++) {
        if (sorts[i].tag > *tag && (sorts[i].carriers & carrier) != 0) {
            *tag = sorts[i].tag;
            return true;
        }
    }
    return false;
}

bool store_contents_allow(const char *path)
{
    const char *slash = strrchr(path, '/');

    return strcmp(path, STORE_PATH_DB) == 0 ||
           strcmp(path, SYSTEM_FILES_VOLUME) == 0 ||
           system_aside_is_named(slash == NULL ? path : slash + 1) ||
           store_contents_of_path(path) != NULL;
}
