/* SPDX-License-Identifier: Apache-2.0 */
#include "check_view.h"

#include "entries.h"
#include "present/json/chain.h"
#include "present/json/cited.h"
#include "present/json/delivery.h"
#include "present/readers/checked_file.h"
#include "present/readers/reports.h"
#include "present/readers/shown.h"
#include "protocol/kinds/ratings.h"
#include "similar.h"
#include "store/delivery/cut_off.h"
#include "store/presented/markup.h"
#include "store/presented/read.h"
#include "store/publish/same_verdict.h"
#include "store/teams/profile.h"
#include "workflow/export/claimreview.h"

/* A member has to see all sources before they are published. */
#define PAGE_MAX 1000

/* Pages of one check, and the verdicts that are listed for each. */
static constexpr size_t CITED_PAGES_MAX = 50;
static constexpr size_t CITED_VERDICTS_MAX = 10;

static void add_notes(struct web_desk_call *call, const struct assay_id *on,
                      json_t *list)
{
    web_entries_add_notes(call, on, list);
    web_entries_add_draft(call, on, list);
}

static void put_notes(struct web_desk_call *call,
                      const struct store_check *check,
                      const struct store_wordings *wordings)
{
    json_t *notes = web_desk_list(call, call->out, "notes");

    for (size_t at = check->statement_count; at-- > 0;) {
        const struct store_statement *on = &check->statements[at];

        if (assay_joining_index(&wordings->all, &on->item->id) >=
            wordings->all.count) {
            continue;
        }
        for (size_t i = 0; i < on->verdict_count; i++) {
            add_notes(call, &on->verdicts[i].item.id, notes);
        }
        add_notes(call, &on->item->id, notes);
    }
}

static void put_findings(struct web_desk_call *call,
                         const struct store_check *check)
{
    const json_t *parts = json_object_get(call->out, "parts");

    web_entry_put_finding(call, call->out, check);
    for (size_t i = 0; i < json_array_size(parts); i++) {
        web_entry_put_finding(call, json_array_get(parts, i), check->parts[i]);
    }
}

static enum assay_err add_keepable(struct web_desk_call *call,
                                   const struct store_verdict *verdict,
                                   json_t *list)
{
    const struct store_item *item = &verdict->item;
    enum store_same_verdict answer = STORE_SAME_REMOVED;
    enum assay_err err = ASSAY_OK;

    if (verdict->is_current && web_desk_is_ours(call, &item->row->record)) {
        err = store_same_verdict_check(call->unmasked, &call->me.team,
                                       &item->id, &answer);
    }
    if (answer == STORE_SAME_ALLOWED) {
        json_t *entry = fmt_doc_object(&call->doc);

        fmt_doc_put_id(&call->doc, entry, "id", ASSAY_ID_VERDICT,
                       item->id.hash);
        fmt_doc_add(&call->doc, list, entry);
    }
    return err;
}

static enum assay_err put_keepable(struct web_desk_call *call,
                                   const struct store_check *check)
{
    json_t *list = web_desk_list(call, call->out, "keepable");
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *on = &check->statements[at];

        if (!on->is_outdated && on->shown == on->newest) {
            continue;
        }
        for (size_t i = 0; err == ASSAY_OK && i < on->verdict_count; i++) {
            err = add_keepable(call, &on->verdicts[i], list);
        }
    }
    return err;
}

/* A new verdict is signed with the team's word for its rating. */
static enum assay_err put_words(struct web_desk_call *call)
{
    struct assay_profile profile = {0};
    json_t *words = fmt_doc_object(&call->doc);
    enum assay_err err =
        store_team_profile(call->view, &call->me.team, &profile);

    for (int i = 1; err == ASSAY_OK && i <= ASSAY_RATING_COUNT; i++) {
        if (profile.words[i].len > 0) {
            fmt_doc_put_text(&call->doc, words,
                             assay_rating_name((enum assay_rating)i),
                             profile.words[i]);
        }
    }
    fmt_doc_put(&call->doc, call->out, "words", words);
    return err;
}

static enum assay_err put_wordings(struct web_desk_call *call,
                                   const struct store_wordings *wordings)
{
    struct assay_id published;
    struct store_row row;
    enum assay_err err = store_view_by_id(call->view, &wordings->current, &row);

    /* For another desk's claim, the answer would come from its drafts. */
    if (err == ASSAY_OK) {
        err = web_desk_is_ours(call, &row.record)
                  ? store_wordings_public(call->view, &wordings->current,
                                          &published)
                  : ASSAY_E_NOT_FOUND;
    }
    fmt_doc_put_id(&call->doc, call->out, "current", ASSAY_ID_CLAIM,
                   wordings->current.hash);
    fmt_doc_put_id(&call->doc, call->out, "last_published", ASSAY_ID_CLAIM,
                   err == ASSAY_OK ? published.hash : NULL);
    web_entry_put_hidden(call, call->out, &wordings->current);
    web_entries_put_rewordings(call, wordings);
    web_entries_put_takedowns(call, err == ASSAY_OK ? &published
                                                    : &wordings->current);
    return assay_allow_not_found(err);
}

/* A source that is a draft would be withheld, too. */
static enum assay_err put_withheld(struct web_desk_call *call,
                                   const struct store_check *check)
{
    json_t *list = web_desk_list(call, call->out, "withheld_files");
    struct store_visibility room = {.ledger = call->desk->ledger,
                                    .view = call->unmasked,
                                    .team = &call->me.team};
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *on = &check->statements[at];

        for (size_t i = 0; i < on->source_count; i++) {
            const struct store_place *place = &on->sources[i].place;

            if (present_shown_suits(place->place.show,
                                    place->about.media_type) &&
                present_checked_file_of(&room, check, place) ==
                    PRESENT_CHECKED_PERHAPS) {
                assay_id_format(ASSAY_ID_CAPTURE, place->capture->id.hash, id);
                fmt_doc_add(&call->doc, list, json_string(id));
            }
        }
    }
    const enum assay_err err = room.err;

    store_visibility_clear(&room);
    return err;
}

/* A member can work on the check even if search is unavailable. */
static void put_cited(struct web_desk_call *call,
                      const struct store_check *check)
{
    const struct search_asker asker = web_desk_asker(call);
    json_t *pages = fmt_doc_object(&call->doc);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < check->tree.live_count &&
                       json_object_size(pages) < CITED_PAGES_MAX;
         i++) {
        const struct assay_bytes url =
            store_place_url(&check->tree.entries[i].source->place);
        const struct search_cited cited = search_cited_page(url);
        const char *name = search_cited_name(&cited);
        struct present_cited page = {
            .doc = &call->doc, .view = call->view, .limit = CITED_VERDICTS_MAX};

        if (url.len > 0 && json_object_get(pages, name) == nullptr) {
            err = present_cited_json(&page, &asker, &cited);
            fmt_doc_put(&call->doc, pages, name, page.document);
        }
    }
    fmt_doc_put(&call->doc, call->out, "cited", pages);
}

static enum assay_err put_closed_reports(struct web_desk_call *call,
                                         const struct store_wordings *wordings)
{
    json_t *list = web_desk_list(call, call->out, "closed_reports");
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < wordings->all.count; i++) {
        err = present_reports_list_closed(call->view, &call->me.team,
                                          &wordings->all.claims[i].id, list);
    }
    return err;
}

static enum assay_err put_delivery(struct web_desk_call *call,
                                   const struct assay_id *claim)
{
    const struct store_delivery_question question = {
        .ledger = call->desk->ledger,
        .view = call->unmasked,
        .desk = &call->me.team,
        .now_s = call->request->now_s};
    struct store_delivery delivery;
    const enum assay_err err =
        store_delivery_of_check(&question, claim, &delivery);

    fmt_doc_put(&call->doc, call->out, "delivery",
                present_delivery_json(&call->doc, call->view, &delivery));
    fmt_doc_put_bool(&call->doc, call->out, "is_cut_off",
                     store_check_is_cut_off(&question, claim));
    store_delivery_clear(&delivery);
    return err;
}

static enum assay_err find_wordings(struct web_desk_call *call,
                                    struct store_wordings *wordings_out)
{
    struct assay_id claim;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "id"), claim.hash);

    return err == ASSAY_OK
               ? present_desk_wordings(web_desk_of(call), &claim, wordings_out)
               : err;
}

enum assay_err web_desk_chain(struct web_desk_call *call)
{
    const struct store_check_options options = {.page_max = PAGE_MAX,
                                                .check_captures = true};
    struct store_viewer members = web_entries_viewer(call);
    struct store_check *check = NULL;
    struct store_wordings wordings;
    enum assay_err err = find_wordings(call, &wordings);

    members.ledger = call->desk->ledger;
    if (err == ASSAY_OK) {
        err = store_check_read(&members, &wordings.all.claims[0].id, &options,
                               &check);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    store_check_find_all_markup(call->view, check);
    json_decref(call->out);
    call->out = present_chain_json(&call->doc, check);
    put_findings(call, check);
    put_notes(call, check, &wordings);
    put_cited(call, check);
    web_entries_put_waiting_parts(call, call->out, check);
    err = put_keepable(call, check);
    if (err == ASSAY_OK) {
        err = put_withheld(call, check);
    }
    store_check_free(check);
    if (err == ASSAY_OK) {
        err = put_wordings(call, &wordings);
    }
    if (err == ASSAY_OK) {
        err = put_words(call);
    }
    if (err == ASSAY_OK) {
        err = web_entries_put_reports(call, &wordings);
    }
    if (err == ASSAY_OK) {
        err = put_closed_reports(call, &wordings);
    }
    if (err == ASSAY_OK) {
        err = put_delivery(call, &wordings.current);
    }
    return err == ASSAY_OK ? web_entries_put_waiting(call, &wordings) : err;
}

enum assay_err web_desk_versions(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "drafts");
    struct store_wordings wordings;
    enum assay_err err = find_wordings(call, &wordings);

    for (size_t i = err == ASSAY_OK ? wordings.all.count : 0; i-- > 0;) {
        web_entries_add_drafts(call, &wordings.all.claims[i].id, list);
    }
    return err;
}

enum assay_err web_desk_notes(struct web_desk_call *call)
{
    struct store_row row;
    enum assay_err err = web_desk_row(call, &row);

    if (err == ASSAY_OK) {
        add_notes(call, &row.record.id,
                  web_desk_list(call, call->out, "notes"));
    }
    return err;
}

enum assay_err web_desk_markup(struct web_desk_call *call)
{
    const struct export_review_address address = {.room_url =
                                                      call->own.room.url};
    struct store_row row;
    json_t *markup = NULL;
    enum assay_err err = web_desk_row(call, &row);

    if (err == ASSAY_OK) {
        err = export_claimreview(call->view, &row.record.id, &address, &markup);
    }
    if (markup != NULL) {
        fmt_doc_put(&call->doc, call->out, "markup", markup);
    }
    return err;
}
