/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_post.h"

#include "../report.h"
#include "formats/text/display.h"
#include "store/captures/capture_stage.h"
#include "store/desk/stage.h"
#include "store/lists.h"

static enum assay_relation relation_of(const struct cli_post *post)
{
    return post->is_private ? ASSAY_REL_EDITED_FROM : ASSAY_REL_POST_OF;
}

static bool is_same_post(const struct assay_record *record,
                         const struct assay_capture *post)
{
    struct assay_capture other;

    return record->body.data != NULL &&
           assay_capture_read(record->body, &other, NULL) == ASSAY_OK &&
           assay_bytes_equal(other.url, post->url) &&
           assay_bytes_equal(other.author, post->author) &&
           assay_bytes_equal(other.published, post->published) &&
           assay_post_origin_equal(&other.origin, &post->origin);
}

bool cli_post_find(struct store_view *view, const struct assay_id *team,
                   const struct cli_post *post, struct assay_id *id)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;

    memcpy(query.id.hash, post->capture.sha256, sizeof(query.id.hash));
    while (store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        if (assay_record_names(&row.record, relation_of(post), id) &&
            is_same_post(&row.record, &post->capture) &&
            store_stage_of(view, &row, &stage) == ASSAY_OK &&
            !stage.is_dropped && assay_id_equal(&stage.author->team, team)) {
            *id = row.record.id;
            return true;
        }
    }
    return false;
}

/* A post is as old as the copy of its thread. */
static void take_time(struct store_view *view, const struct assay_id *thread,
                      struct assay_capture *post)
{
    struct assay_capture whole;
    struct store_row row;

    if (store_view_by_id(view, thread, &row) == ASSAY_OK &&
        row.record.body.data != NULL &&
        assay_capture_read(row.record.body, &whole, NULL) == ASSAY_OK) {
        post->has_captured_at = whole.has_captured_at;
        post->captured_at_s = whole.captured_at_s;
    }
}

/* The capture is published with the record that quotes it, or not at all. */
static enum cli_exit put_unpublished(struct cli_context *context,
                                     struct store_batch *batch,
                                     const struct cli_signer *signer,
                                     struct store_draft *draft,
                                     struct assay_id *id_out)
{
    const size_t held_count = context->publishing.held_count;
    const enum cli_exit code =
        cli_signer_put(context, batch, signer, draft, id_out);

    context->publishing.held_count = held_count;
    return code;
}

static enum assay_err put_bytes(struct store_ledger *ledger,
                                const struct cli_post *post)
{
    struct store_capture_info info;

    if (post->file == NULL) {
        return store_captures_put_bytes(ledger, post->text);
    }
    return store_captures_put(ledger, fileno(post->file), post->capture.size,
                              &info);
}

enum cli_exit cli_post_put(struct cli_context *context,
                           struct store_batch *batch,
                           const struct cli_signer *signer,
                           const struct cli_post *post, struct assay_id *id)
{
    struct store_view *view = store_batch_view(batch);
    struct assay_capture capture = post->capture;
    struct cli_builder builder;

    if (cli_post_find(view, &signer->team, post, id)) {
        return CLI_DONE;
    }
    const enum assay_err err = context->effect.is_dry_run
                                   ? ASSAY_OK
                                   : put_bytes(context->ledger, post);

    if (err != ASSAY_OK) {
        return cli_report_err("saving the copy", err, NULL);
    }
    if (!post->is_private) {
        take_time(view, id, &capture);
    }
    cli_builder_begin(&builder, ASSAY_KIND_CAPTURE);
    (void)cli_builder_about(&builder, relation_of(post), id);
    assay_capture_write(&capture, builder.salt, &builder.writer);
    const enum cli_exit code = cli_builder_end(&builder);

    return code == CLI_DONE
               ? put_unpublished(context, batch, signer, &builder.store, id)
               : code;
}

enum cli_exit cli_original_put(struct cli_context *context,
                               struct store_batch *batch,
                               const struct cli_signer *signer,
                               struct store_draft *draft,
                               struct assay_id *id_out)
{
    struct cli_signer holder = *signer;

    holder.does_team_hold = true;
    return put_unpublished(context, batch, &holder, draft, id_out);
}

static void tell_of_attachments(const struct fmt_thread *thread)
{
    uint64_t count = 0;
    char number[FMT_NUMBER_MAX];

    for (size_t i = 0; i < thread->post_count; i++) {
        count += thread->posts[i].origin.attachment_count;
    }
    fmt_number(count, number);
    if (count > 0) {
        cli_note("%s attachment%s left out. To keep a picture or file, capture "
                 "it by itself.",
                 number, count == 1 ? " was" : "s were");
    }
}

void cli_thread_tell(const struct fmt_thread *thread)
{
    if (thread->failure != SYSTEM_FAILURE_NONE) {
        cli_note("The file's posts were not read. %s",
                 system_failure_message(thread->failure));
    }
    if (thread->service == NULL || thread->is_transcript) {
        return;
    }
    if (thread->post_count > 0 || thread->problem == NULL) {
        cli_note("%s: %zu post%s.", thread->service, thread->post_count,
                 thread->post_count == 1 ? "" : "s");
    }
    if (thread->missing_count > 0) {
        cli_note("%s%zu more %s missing from this copy.",
                 thread->is_missing_more ? "At least " : "",
                 thread->missing_count,
                 thread->missing_count == 1 ? "is" : "are");
    }
    tell_of_attachments(thread);
    if (thread->problem != NULL) {
        cli_note("%s", thread->problem);
    }
    if (thread->is_chat) {
        cli_note("A chat is private, so the file stays in your desk. Readers "
                 "get only the words that you quote, without the sender.");
    }
}
