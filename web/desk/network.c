/* SPDX-License-Identifier: Apache-2.0 */
#include "network.h"

#include "entries.h"
#include "present/json/network.h"
#include "run_assay.h"
#include "store/teams/separations.h"
#include "store/teams/ties.h"
#include "workflow/partners/request.h"

/* With --json, the commands say what is wrong with a link on their output. */
#define EXIT_MAX 4

static enum assay_err need_editor(struct web_desk_call *call)
{
    return call->me.role == ASSAY_ROLE_EDITOR
               ? ASSAY_OK
               : web_desk_refuse(call, WEB_FORBIDDEN,
                                 "Only an editor can choose partners.");
}

static bool is_for(const struct web_desk_call *call, const char *word)
{
    return assay_bytes_equal(fmt_doc_text(call->in, "for"),
                             assay_bytes_of(word));
}

static enum assay_err put_separations(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "separations");
    struct store_separation separation = {.lsn = 0};
    enum assay_err err;

    while ((err = store_separation_next(call->view, NULL, &separation)) ==
           ASSAY_OK) {
        if (assay_id_equal(&separation.ends.desk, &call->me.team)) {
            fmt_doc_add(&call->doc, list, web_entry_of(call, &separation.id));
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err web_desk_network(struct web_desk_call *call)
{
    const struct present_network_question question = {
        call->desk->ledger, call->view, &call->me.team, call->request->now_s};
    struct assay_alliance alliance;
    char link[ASSAY_URL_MAX + 1];

    fmt_doc_put(&call->doc, call->out, "roster",
                store_alliance_find(call->view, &call->me.team, &alliance) ==
                        ASSAY_OK
                    ? web_entry_of(call, &alliance.record.id)
                    : json_null());
    enum assay_err err = web_desk_room_link(call->desk->ledger, call->unmasked,
                                            &call->me.team, link);

    if (err == ASSAY_OK) {
        fmt_doc_put_word(&call->doc, call->out, "link",
                         link[0] != '\0' ? link : NULL);
        err = put_separations(call);
    }
    return err == ASSAY_OK
               ? present_network_put(&call->doc, call->out, &question)
               : err;
}

/* words has room for three more before its NULL. */
static enum assay_err run_with_link(struct web_desk_call *call,
                                    const char **words)
{
    const char *url = json_string_value(json_object_get(call->in, "url"));
    size_t count = 0;
    enum assay_err err = url == NULL ? ASSAY_E_MALFORMED : need_editor(call);

    while (words[count] != NULL) {
        count++;
    }
    if (call->room->allows_private) {
        words[count++] = "--allow-private";
    }
    words[count++] = "--";
    words[count] = url;
    if (err == ASSAY_OK) {
        err = web_desk_spend(call, WEB_COST_CAPTURE, 1);
    }
    return err == ASSAY_OK ? web_run_assay(call, words, EXIT_MAX) : err;
}

enum assay_err web_desk_link(struct web_desk_call *call)
{
    const char *words[7] = {"--json", "partner", "show"};

    return run_with_link(call, words);
}

enum assay_err web_desk_ask(struct web_desk_call *call)
{
    const bool joins = is_for(call, "alliance");
    const char *id = json_string_value(json_object_get(call->in, "id"));
    const char *words[10] = {"--json",
                             joins ? "alliance" : "partner",
                             joins ? "join" : "add",
                             "--once",
                             "--expect",
                             id};
    struct assay_id team;

    return (joins || is_for(call, "partner")) &&
                   fmt_doc_id(call->in, "id", ASSAY_ID_TEAM, team.hash)
               ? run_with_link(call, words)
               : ASSAY_E_MALFORMED;
}

static enum assay_err read_entry(struct web_desk_call *call,
                                 struct store_partner *entry)
{
    entry->desk = call->me.team;
    return fmt_doc_id(call->in, "id", ASSAY_ID_TEAM, entry->team.hash)
               ? need_editor(call)
               : ASSAY_E_MALFORMED;
}

enum assay_err web_desk_accept(struct web_desk_call *call)
{
    struct store_partner request = {.sort = STORE_PARTNER};
    enum assay_err err = read_entry(call, &request);

    if (err == ASSAY_OK && store_separation_ends(call->view, &request)) {
        return web_desk_refuse(call, WEB_STALE,
                               "An editor has ended this partnership. Retract "
                               "that separation first.");
    }

    return err == ASSAY_OK ? partners_request_accept(
                                 call->batch, call->request->now_s, request)
                           : err;
}

enum assay_err web_desk_part(struct web_desk_call *call)
{
    struct store_partner entry = {.sort = STORE_PARTNER};
    enum assay_err err = read_entry(call, &entry);

    if (err != ASSAY_OK) {
        return err;
    }
    if (is_for(call, "alliance")) {
        /* The desk's own entry overrules that of the whole ledger. */
        entry.sort = STORE_ALLIANCE;
        entry.is_ended = true;
        return store_partner_put(call->batch, &entry);
    }
    if (json_is_true(json_object_get(call->in, "is_request"))
            ? !partners_request_sort(fmt_doc_text(call->in, "for"), &entry.sort)
            : !is_for(call, "partner")) {
        return ASSAY_E_MALFORMED;
    }
    return assay_allow_not_found(store_partner_end(call->batch, &entry));
}
