/* SPDX-License-Identifier: Apache-2.0 */
#include "waiting.h"

#include "present/desk/desk.h"
#include "present/item_id.h"
#include "present/json/waiting.h"
#include "record_text.h"
#include "store/damaged.h"
#include "store/refs.h"

static void put_schedule(struct cli_term *term,
                         const struct store_schedule *schedule)
{
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];

    fmt_time_words(schedule->at_s, when);
    fmt_id_short(ASSAY_ID_RECORD, schedule->id.hash, 0, id);
    if (schedule->state == STORE_SCHEDULE_SET) {
        cli_putf(term, CLI_PLAIN,
                 "is scheduled, and waits for its hour, %s; a desk node must "
                 "be running then",
                 when);
    } else if (schedule->is_restored) {
        cli_putf(term, CLI_WARN,
                 "won't go out at %s: this scheduled publication is from a "
                 "backup, and may have been cancelled since. To confirm it, an "
                 "editor cancels it and schedules it again",
                 when);
    } else {
        cli_putf(
            term, CLI_WARN,
            "won't go out at %s: the check has changed, or its author's key "
            "is no longer valid. Until it is cancelled, a computer that "
            "has not synced may still publish it",
            when);
    }
    cli_end(term);
    cli_putf(term, CLI_PLAIN, "to cancel: assay retract %s", id);
}

/* The current wording, if the record is a verdict on a draft that was reworded:
 * that verdict never goes out. */
static bool find_new_wording(struct store_view *view,
                             const struct store_item *item,
                             char id[ASSAY_ID_TEXT_MAX])
{
    const struct present_desk desk = {
        .team = item->validity.authority->team, .view = view, .unmasked = view};
    struct present_wording wording = {};

    (void)present_desk_find_wording(&desk, item->row, &wording);
    fmt_id_short(ASSAY_ID_CLAIM, wording.current.hash, 0, id);
    return wording.is_stranded;
}

static bool has_damaged_verdict(struct store_view *view,
                                const struct assay_record *record)
{
    struct store_fence fence = store_fence_begin(view);
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err =
        record->payload.kind == ASSAY_KIND_CLAIM ? ASSAY_OK : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK) {
        err =
            store_refs_next(view, &record->id, ASSAY_KIND_VERDICT, &lsn, &row);
    }
    return store_fence_end(&fence, assay_allow_not_found(err)) ==
           ASSAY_E_NOT_FOUND;
}

static void put_reason(struct cli_term *term,
                       const struct present_waiting *entry)
{
    const size_t lacking = entry->approvals.lacking;
    char id[ASSAY_ID_TEXT_MAX];

    present_item_id(&entry->item, 0, id);
    if (entry->schedule.state != STORE_SCHEDULE_OVER) {
        put_schedule(term, &entry->schedule);
    } else if (lacking > 0) {
        cli_putf(term, CLI_PLAIN, "waits for %zu sign-off%s", lacking,
                 lacking == 1 ? "" : "s");
    } else {
        cli_putf(term, CLI_PLAIN, "waits for%s: assay publish %s",
                 entry->item.row->record.payload.kind == ASSAY_KIND_CLAIM
                     ? " a verdict, or for"
                     : "",
                 id);
    }
    for (size_t i = 0; i < entry->editor_count; i++) {
        cli_put(term, CLI_PLAIN, i == 0 ? " by " : " or ");
        cli_put_text(term, CLI_PLAIN, entry->editors[i], CLI_LINE);
    }
    cli_end(term);
    if (entry->schedule.state == STORE_SCHEDULE_OVER &&
        entry->earlier_at_s != 0) {
        char when[FMT_TIME_MAX];

        fmt_time_words(entry->earlier_at_s, when);
        cli_putf(term, CLI_PLAIN,
                 "is not scheduled; an earlier schedule was for %s", when);
        cli_end(term);
    }
    if (entry->item.row->record.payload.kind == ASSAY_KIND_IMPORT) {
        cli_putf(term, CLI_PLAIN, "to read its checks: assay imports show %s",
                 id);
        cli_end(term);
    }
}

struct listing {
    struct cli_page *page;
    bool names_desk;
    const struct present_thread_work *thread;
};

static void put_text(const struct listing *listing,
                     const struct present_waiting *entry)
{
    struct cli_page *page = listing->page;
    struct cli_term *term = &page->term;
    char since[FMT_TIME_MAX];
    char claim[ASSAY_ID_TEXT_MAX];

    fmt_time_words(entry->item.row->record.payload.time_s, since);
    cli_record_subject(term, page->view, &entry->item);
    cli_node_begin(term, true);
    cli_putf(term, CLI_PLAIN, "since %s", since);
    if (listing->names_desk) {
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, entry->item.team_name, CLI_LINE);
    }
    if (entry->item.member_name.data != NULL) {
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, entry->item.member_name, CLI_LINE);
    }
    cli_dot(term);
    cli_putf(term, CLI_PLAIN, "%zu record%s", entry->record_count,
             entry->record_count == 1 ? "" : "s");
    cli_end(term);
    if (find_new_wording(page->view, &entry->item, claim)) {
        cli_putf(
            term, CLI_WARN,
            "is on an earlier wording; sign it again: assay verdict add %s",
            claim);
        cli_end(term);
    } else if (has_damaged_verdict(page->view, &entry->item.row->record)) {
        cli_put(term, CLI_WARN,
                "has a damaged verdict; first run: assay check --repair");
        cli_end(term);
    } else {
        put_reason(term, entry);
    }
    cli_node_end(term);
}

static void put_entry(void *context, const struct present_waiting *entry)
{
    const struct listing *listing = context;
    struct cli_page *page = listing->page;

    if (listing->thread != NULL &&
        !present_thread_work_has(listing->thread, page->view,
                                 *entry->item.row)) {
        return;
    }
    page->count++;
    if (page->list == NULL) {
        put_text(listing, entry);
        return;
    }
    json_t *record = fmt_doc_object(&page->doc);
    present_record_put_whole(&page->doc, record, page->view, &entry->item);
    present_waiting_put(&page->doc, record, entry);
    fmt_doc_add(&page->doc, page->list, record);
}

struct mixing {
    const struct assay_authority *first;
    bool is_mixed;
};

static void note_team(void *context, const struct present_waiting *entry)
{
    struct mixing *mixing = context;
    const struct assay_authority *by = entry->item.validity.authority;

    if (mixing->first == NULL) {
        mixing->first = by;
    } else if (by != NULL && !assay_id_equal(&by->team, &mixing->first->team)) {
        mixing->is_mixed = true;
    }
}

enum assay_err cli_waiting_list(struct cli_page *page,
                                const struct assay_id *team,
                                const struct present_thread_work *thread)
{
    struct mixing mixing = {NULL, false};

    if (team == NULL && page->list == NULL) {
        enum assay_err err = present_waiting_each(
            page->view, NULL, PRESENT_WAITING_IMPORTS, note_team, &mixing);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    page->if_empty =
        thread != NULL
            ? "No drafts of this thread are waiting."
            : "No drafts are waiting in this ledger. Colleagues' drafts "
              "reach it only if it is a desk node. See: assay desk list";
    return present_waiting_each(
        page->view, team,
        thread != NULL ? PRESENT_WAITING_CHECKS : PRESENT_WAITING_IMPORTS,
        put_entry, &(struct listing){page, mixing.is_mixed, thread});
}
