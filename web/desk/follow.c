/* SPDX-License-Identifier: Apache-2.0 */
#include "follow.h"

#include "present/desk/follows.h"
#include "quota.h"
#include "run_assay.h"

/* The exit codes up to this one come with a report. */
#define EXIT_MAX 4

enum assay_err web_desk_visit(struct web_desk_call *call)
{
    struct present_follow follows[PRESENT_FOLLOWS_MAX];
    char url[ASSAY_URL_MAX + 1];
    bool takes_archive = json_is_true(json_object_get(call->in, "archive"));

    if (!present_follow_url(call->in, url)) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "This is not a web address that begins with https:// or http://.");
    }
    for (size_t i = present_follows_find(call->view, &call->me.team, follows);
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
