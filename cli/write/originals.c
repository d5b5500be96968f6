/* SPDX-License-Identifier: Apache-2.0 */
/*
 * workflow/capture/file_kind.h says which files stay in the desk. A claim or
 * source then names a copy of the quoted words. A waiting file that has such a
 * copy stays an original whenever it is named again, or a file with the same
 * bytes is saved.
 */
#include "originals.h"

#include "../report.h"
#include "confirm.h"
#include "file_question.h"
#include "formats/text/display.h"
#include "store/captures/captures.h"
#include "store/desk/gate.h"
#include "store/lists.h"
#include "store/refs.h"

/* What earlier records have made of a file. */
struct uses {
    bool is_named;   /* By a claim, a source or a post; it goes with them. */
    bool has_copy;   /* Any capture with edited-from. */
    bool has_edited; /* One that is not merely converted, or a still. */
    struct assay_id copy; /* The newest. */
};

static bool is_derived(const struct assay_record *copy)
{
    struct assay_capture capture;

    return copy->body.data != NULL &&
           assay_capture_read(copy->body, &capture, NULL) == ASSAY_OK &&
           capture.derived != ASSAY_DERIVED_NONE;
}

static bool is_named_by(struct store_view *view, const struct assay_id *id,
                        enum assay_kind kind)
{
    struct store_row row;
    uint64_t lsn = 0;

    return store_refs_next(view, id, kind, &lsn, &row) == ASSAY_OK;
}

static struct uses uses_of(struct store_view *view, const struct assay_id *id)
{
    struct uses uses = {.is_named = is_named_by(view, id, ASSAY_KIND_CLAIM) ||
                                    is_named_by(view, id, ASSAY_KIND_SOURCE)};
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        uses.is_named |= assay_record_names(&row.record, ASSAY_REL_POST_OF, id);
        if (assay_record_names(&row.record, ASSAY_REL_EDITED_FROM, id)) {
            uses.has_copy = true;
            uses.has_edited |= !is_derived(&row.record);
            uses.copy = row.record.id;
        }
    }
    return uses;
}

/* Whether the same bytes wait as an original, and have never gone out. */
static bool is_kept(struct store_view *view, const struct assay_capture *file,
                    bool does_team_hold)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct assay_capture earlier;
    struct store_row row;
    uint64_t lsn = 0;
    bool has_original = false;
    bool is_public = false;

    memcpy(query.id.hash, file->sha256, ASSAY_HASH_SIZE);
    while (!is_public &&
           store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        if (capture_file_is(&row.record, &earlier) &&
            store_gate_shows(view, STORE_ANYBODY, &row.record, &is_public) ==
                ASSAY_OK) {
            has_original |=
                !does_team_hold || uses_of(view, &row.record.id).has_copy;
        }
    }
    return has_original && !is_public;
}

enum cli_exit cli_original_recognise(struct cli_context *context,
                                     const struct assay_capture *capture,
                                     bool does_team_hold,
                                     struct capture_file *file)
{
    struct store_view *view = NULL;

    if (!file->is_local || capture_file_stays(file) ||
        !capture_file_may_be_chat(capture->media_type)) {
        return CLI_DONE;
    }
    const enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && is_kept(view, capture, does_team_hold)) {
        file->kind = CAPTURE_KEPT;
    }
    store_view_end(view);
    return code;
}

/* The desk app says nothing about a file that is dropped there. */
static bool is_dropped(const struct assay_capture *capture)
{
    return capture->url.len == 0 && !capture->has_captured_at;
}

static bool has_posts(const struct fmt_thread *thread)
{
    return thread->service != NULL && !thread->is_transcript;
}

static enum cli_exit refuse_original(const struct assay_id *id,
                                     const struct uses *uses)
{
    char original[ASSAY_ID_TEXT_MAX];
    char copy[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, id->hash, 0, original);
    fmt_id_short(ASSAY_ID_CAPTURE, uses->copy.hash, 0, copy);
    cli_report("--capture: that file is a private original, which the check "
               "would publish. Name its copy %s. If all of the original may go "
               "out, first run: assay publish %s",
               copy, original);
    return CLI_REFUSED;
}

/* Whoever named the file before has chosen to send it. */
static enum cli_exit ask(struct cli_statement *statement,
                         const struct assay_capture *capture,
                         const struct capture_file *file,
                         const struct uses *uses)
{
    const struct cli_args *args = statement->args;

    if (!file->is_local || uses->is_named || !cli_confirm_asks(args) ||
        cli_args_has(args, "dry-run")) {
        return CLI_DONE;
    }
    return cli_file_ask(statement->context, capture, file);
}

/* Where nothing else waits, a local file waits because it is meant to stay. */
static bool is_original(const struct cli_statement *statement,
                        const struct assay_capture *capture,
                        const struct cli_posts *posts, const struct uses *uses)
{
    return capture_file_stays(&posts->file) || uses->has_copy ||
           (posts->file.is_local && is_kept(statement->view, capture, true)) ||
           cli_original_is_dropped_thread(capture, &posts->thread) ||
           (!statement->signer.does_team_hold &&
            (posts->file.is_local || has_posts(&posts->thread)));
}

bool cli_original_is_dropped_thread(const struct assay_capture *capture,
                                    const struct fmt_thread *thread)
{
    return is_dropped(capture) && has_posts(thread);
}

enum cli_exit cli_original_examine(struct cli_statement *statement,
                                   const struct store_row *row,
                                   struct cli_posts *posts)
{
    struct cli_context *context = statement->context;
    struct assay_capture capture;

    if (!capture_file_is(&row->record, &capture)) {
        return CLI_DONE;
    }
    const struct uses uses = uses_of(statement->view, &row->record.id);

    if (!capture_file_may_be_chat(capture.media_type)) {
        return uses.has_edited ? refuse_original(&row->record.id, &uses)
                               : CLI_DONE;
    }
    if (posts->file.is_local &&
        !store_captures_has(context->ledger, capture.sha256)) {
        cli_report("--capture: that file is unpublished and not on this node. "
                   "It may be a private chat, which the check would publish. "
                   "Sync first, or use the node that has the file.");
        return CLI_REFUSED;
    }
    posts->url = capture.url;
    posts->is_original = is_original(statement, &capture, posts, &uses);
    const enum cli_exit code =
        posts->is_original ? CLI_DONE
                           : ask(statement, &capture, &posts->file, &uses);

    posts->is_original |= context->file_answer == CLI_FILE_KEPT;
    return code;
}

enum cli_exit cli_original_check_whole(struct cli_statement *statement,
                                       const struct store_row *row)
{
    struct assay_capture capture;

    if (!capture_file_is(&row->record, &capture) ||
        capture_file_may_be_chat(capture.media_type)) {
        return CLI_DONE;
    }
    const struct uses uses = uses_of(statement->view, &row->record.id);
    const struct capture_file file = {.is_local = capture.tool.len == 0};
    const bool is_signers = memcmp(&row->record.key, &statement->signer.key.key,
                                   sizeof(row->record.key)) == 0;

    /* --show makes the same records as the desk app, whose keys stay in the
     * browser. Only the key tells a member's own capture from its originals. */
    if (uses.has_copy && !uses.is_named && is_dropped(&capture) &&
        !is_signers) {
        return refuse_original(&row->record.id, &uses);
    }
    return ask(statement, &capture, &file, &uses);
}
