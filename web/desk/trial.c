/* SPDX-License-Identifier: Apache-2.0 */
#include "trial.h"

#include "../html/finding.h"
#include "../html/messages.h"
#include "../pages/answer.h"
#include "present/effect/effect.h"
#include "store/chain/wordings.h"
#include "write_records.h"

/* How often other writers may get between a trial and its write. */
#define TRIALS_MAX 8

struct outcome {
    bool wants_page;
    json_t *effect;
    uint64_t commits; /* Of the ledger that was tried. */
};

static bool is_foreign(struct web_desk_call *call, const struct assay_id *id)
{
    struct store_row row;

    return store_view_by_id(call->view, id, &row) == ASSAY_OK &&
           !web_desk_is_ours(call, &row.record);
}

/* An effect lists the drafts of its subject's team. */
static enum assay_err read_request(struct web_desk_call *call, const json_t *in,
                                   struct assay_id *subject,
                                   struct present_effect_request *request_out)
{
    const json_t *named = json_object_get(in, "subject");
    const json_int_t at_s = json_integer_value(json_object_get(in, "at"));
    const bool has_subject = named != NULL && !json_is_null(named);

    if (at_s < 0 || at_s > UINT32_MAX ||
        (has_subject && web_desk_id(named, subject->hash) != ASSAY_OK)) {
        return ASSAY_E_MALFORMED;
    }
    if (has_subject && is_foreign(call, subject)) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "The subject is another desk's record.");
    }
    *request_out = (struct present_effect_request){
        .room = &call->own.room,
        .write_headline = web_finding_plain,
        .lang = json_string_value(json_object_get(in, "lang")),
        .subject = has_subject ? subject : NULL,
        .at_s = (uint64_t)at_s};
    return ASSAY_OK;
}

/* A record may name a neighbour's schedule, whose hour is a secret. */
static void drop_foreign_schedules(struct web_desk_call *call, json_t *effect)
{
    json_t *list = json_object_get(effect, "schedules");
    struct assay_id id;

    for (size_t i = json_array_size(list); i-- > 0;) {
        const json_t *text = json_object_get(json_array_get(list, i), "id");

        if (web_desk_id(text, id.hash) != ASSAY_OK || is_foreign(call, &id)) {
            (void)json_array_remove(list, i);
        }
    }
}

static enum assay_err render(struct web_desk_call *call,
                             struct store_view *view,
                             const struct assay_id *claim,
                             struct web_response *response)
{
    const struct web_language language =
        web_language_find(json_string_value(json_object_get(call->in, "lang")));
    char id[ASSAY_ID_TEXT_MAX];
    char path[WEB_LOCATION_SIZE];
    const struct web_request request = {
        .method = "GET", .path = path, .now_s = call->request->now_s};
    struct present_visit visit;
    enum assay_err err = present_visit_begin_on(&visit, &call->own.room, view);

    if (err != ASSAY_OK) {
        return err;
    }
    assay_id_format(ASSAY_ID_CLAIM, claim->hash, id);
    (void)snprintf(path, sizeof(path), "/%sclaim/%s/", language.folder, id);
    err = web_pages_answer(&visit, &request, response);
    err = err == ASSAY_OK ? present_visit_err(&visit) : err;
    present_visit_end(&visit);
    return err == ASSAY_OK ? assay_buffer_err(&response->body) : err;
}

/* Puts the page of the wording that readers would have, if there is one. */
static enum assay_err put_page(struct web_desk_call *call,
                               struct store_view *after)
{
    struct web_response response = {.status = 0};
    struct assay_id claim;
    struct assay_id shown;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "page"), claim.hash);

    if (err == ASSAY_OK) {
        err = store_wordings_public(after, &claim, &shown);
    }
    if (err == ASSAY_OK) {
        err = render(call, after, &shown, &response);
    }
    if (err == ASSAY_OK && response.status == 200) {
        fmt_doc_put_text(&call->doc, call->out, "page",
                         assay_buffer_bytes(&response.body));
    }
    web_response_clear(&response);
    return assay_allow_not_found(err);
}

static enum assay_err compare(struct web_desk_call *call,
                              const struct present_effect_request *request,
                              struct outcome *outcome)
{
    struct store_trial trial;
    enum assay_err err = store_trial_begin(call->batch, &trial);

    if (err == ASSAY_OK) {
        err = present_effect_of(&trial, request, &outcome->effect);
    }
    if (err == ASSAY_OK && outcome->wants_page) {
        err = put_page(call, trial.after);
    }
    store_trial_end(&trial);
    return err;
}

/* The caller owns the outcome's effect, also after an error. */
static enum assay_err try_out(struct web_desk_call *call, const json_t *in,
                              struct outcome *outcome)
{
    struct present_effect_request request;
    struct assay_id subject;
    enum assay_err err = web_desk_begin_batch(call);

    if (err != ASSAY_OK) {
        return err;
    }
    outcome->commits = store_view_commits(call->view);
    err = read_request(call, in, &subject, &request);
    if (err == ASSAY_OK) {
        err = web_desk_write_unsigned(call, json_object_get(in, "records"));
    }
    if (err == ASSAY_OK) {
        err = compare(call, &request, outcome);
    }
    web_desk_abort_batch(call);
    return err;
}

static enum assay_err check_agreed(struct web_desk_call *call,
                                   const json_t *agreed, uint64_t *commits_out)
{
    struct outcome outcome = {.wants_page = false};
    enum assay_err err = try_out(call, agreed, &outcome);

    if (err == ASSAY_OK &&
        !json_equal(json_object_get(agreed, "digest"),
                    json_object_get(outcome.effect, "digest"))) {
        err = web_desk_refuse(call, WEB_CHANGED,
                              "The check has changed since its effect was "
                              "shown. Read it again.");
    }
    *commits_out = outcome.commits;
    json_decref(outcome.effect);
    return err;
}

enum assay_err web_desk_effect(struct web_desk_call *call)
{
    struct outcome outcome = {
        .wants_page = json_is_string(json_object_get(call->in, "page"))};

    fmt_doc_put_null(&call->doc, call->out, "page");
    web_desk_end_view(call);
    enum assay_err err = try_out(call, call->in, &outcome);
    if (err == ASSAY_OK) {
        err = web_desk_begin_view(call);
    }
    if (err == ASSAY_OK) {
        drop_foreign_schedules(call, outcome.effect);
        fmt_doc_put(&call->doc, call->out, "effect",
                    json_incref(outcome.effect));
    }
    json_decref(outcome.effect);
    return err;
}

enum assay_err web_desk_begin_agreed(struct web_desk_call *call,
                                     const json_t *agreed)
{
    for (int i = 0; i < TRIALS_MAX; i++) {
        uint64_t commits = 0;
        enum assay_err err = check_agreed(call, agreed, &commits);

        if (err == ASSAY_OK) {
            err = web_desk_begin_batch(call);
        }
        if (err != ASSAY_OK || store_view_commits(call->view) == commits) {
            return err;
        }
        web_desk_abort_batch(call);
    }
    return ASSAY_E_BUSY;
}
