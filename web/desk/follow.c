/* SPDX-License-Identifier: Apache-2.0 */
#include "follow.h"

#include "formats/url/clean.h"
#include "notes.h"
#include "protocol/text.h"
#include "quota.h"
#include "run_assay.h"
#include "store/refs.h"

/* The exit codes up to this one come with a report. */
#define EXIT_MAX 4

/* The command would take anything but an address for an option. */
static bool read_url(const json_t *object, char url_out[ASSAY_URL_MAX + 1])
{
    const struct assay_bytes url = fmt_doc_text(object, "url");

    if (!assay_text_is_url(url) || fmt_url_has_user(url)) {
        return false;
    }
    memcpy(url_out, url.data, url.len);
    url_out[url.len] = '\0';
    return true;
}

static bool read_note(struct store_view *view, struct store_row *row,
                      struct web_follow *follow)
{
    json_t *value = web_note_value(view, &follow->team, "follow", row);
    const bool is_follow = assay_record_is_on(&row->record, &follow->team) &&
                           read_url(value, follow->url);

    follow->lsn = row->lsn;
    follow->received_s = row->received_s;
    follow->takes_archive = json_is_true(json_object_get(value, "archive"));
    json_decref(value);
    return is_follow;
}

size_t web_follows_find(struct store_view *view, const struct assay_id *team,
                        struct web_follow follows_out[WEB_FOLLOWS_MAX])
{
    struct web_follow follow = {.team = *team};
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
        same %= WEB_FOLLOWS_MAX;
        if (same < count) {
            memmove(&follows_out[same], &follows_out[same + 1],
                    (--count - same) * sizeof(follow));
        }
        follows_out[count++] = follow;
    }
    return count;
}

enum assay_err web_desk_visit(struct web_desk_call *call)
{
    struct web_follow follows[WEB_FOLLOWS_MAX];
    char url[ASSAY_URL_MAX + 1];
    bool takes_archive = json_is_true(json_object_get(call->in, "archive"));

    if (!read_url(call->in, url)) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "This is not a web address that begins with https:// or http://.");
    }
    for (size_t i = web_follows_find(call->view, &call->me.team, follows);
         i-- > 0;) {
        takes_archive |=
            follows[i].takes_archive && strcmp(follows[i].url, url) == 0;
    }
    const enum assay_err err = web_desk_spend(call, WEB_COST_CAPTURE, 1);

    if (err != ASSAY_OK) {
        return err;
    }
    web_desk_end_view(call);
    const struct web_quota_option limit = web_quota_option(
        web_quota_visit_room(call->desk->quotas, &call->me.team));
    /* The last request and the bookkeeping come on top of the seconds. */
    const char *const words[] = {"imports",
                                 "visit",
                                 "--json",
                                 "--wait",
                                 "--seconds=40",
                                 limit.text,
                                 url,
                                 takes_archive ? "--archive" : NULL,
                                 NULL};
    return web_run_assay(call, words, EXIT_MAX);
}
