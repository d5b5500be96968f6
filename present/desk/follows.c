/* SPDX-License-Identifier: Apache-2.0 */
#include "follows.h"

#include "formats/url/clean.h"
#include "notes.h"
#include "protocol/text.h"
#include "store/refs.h"

static bool read_note(struct store_view *view, struct store_row *row,
                      struct present_follow *follow)
{
    json_t *value = present_note_value(view, &follow->team, "follow", row);
    const bool is_follow = assay_record_is_on(&row->record, &follow->team) &&
                           present_follow_url(value, follow->url);

    follow->lsn = row->lsn;
    follow->received_s = row->received_s;
    follow->takes_archive = json_is_true(json_object_get(value, "archive"));
    json_decref(value);
    return is_follow;
}

size_t
present_follows_find(struct store_view *view, const struct assay_id *team,
                     struct present_follow follows_out[PRESENT_FOLLOWS_MAX])
{
    struct present_follow follow = {.team = *team};
    struct store_row row;
    uint64_t cursor = 0;
    size_t count = 0;

    while (store_refs_next(view, team, ASSAY_KIND_NOTE, &cursor, &row) ==
           ASSAY_OK) {
        size_t same = 0;

        if (!read_note(view, &row, &follow)) {
            continue;
        }
        while (same < count && strcmp(follows_out[same].url, follow.url) != 0) {
            same++;
        }
        /* It replaces a note with the same address, or else the oldest. */
        same %= PRESENT_FOLLOWS_MAX;
        if (same < count) {
            memmove(&follows_out[same], &follows_out[same + 1],
                    (--count - same) * sizeof(follow));
        }
        follows_out[count++] = follow;
    }
    return count;
}

bool present_follow_url(const json_t *object, char url_out[ASSAY_URL_MAX + 1])
{
    const struct assay_bytes url = fmt_doc_text(object, "url");

    if (!assay_text_is_url(url) || fmt_url_has_user(url)) {
        return false;
    }
    memcpy(url_out, url.data, url.len);
    url_out[url.len] = '\0';
    return true;
}
