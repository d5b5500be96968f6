/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_capture.h"

#include "../interrupt.h"
#include "../render/stale.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/choices.h"
#include "../write/originals.h"
#include "../write/same_file.h"
#include "../write/sign_post.h"
#include "formats/text/display.h"
#include "messages.h"
#include "present/desk/same_bytes.h"
#include "store/desk/stale.h"
#include "workflow/capture/hollow_page.h"
#include "workflow/capture/live_page.h"
#include "workflow/capture/saved_thread.h"
#include "workflow/capture/web_archive.h"

#include <stdio.h>

struct run {
    const struct cli_capture_input *input;
    struct cli_context *context;
    const struct cli_signer *signer;
    struct assay_id *id_out;
    bool is_file;
    bool is_live;
    bool has_told; /* What becomes of an archive's pages. */
    struct cli_watch watch;
    struct cli_builder builder;
    struct fmt_thread thread; /* Of the page that is being taken. */
    struct assay_id ids[CAPTURE_PART_COUNT];
    enum cli_exit code;
};

static enum cli_exit build(struct run *run, const struct capture_saved *saved,
                           size_t part)
{
    struct cli_builder *builder = &run->builder;

    cli_builder_begin(builder, ASSAY_KIND_CAPTURE);
    if (part != CAPTURE_DOCUMENT) {
        const size_t owner =
            part == CAPTURE_SCREEN ? CAPTURE_PICTURE : CAPTURE_DOCUMENT;

        (void)cli_builder_about(builder, ASSAY_REL_BELONGS_TO,
                                &run->ids[owner]);
    }
    assay_capture_write(&saved->parts[part], builder->salt, &builder->writer);
    return cli_builder_end(builder);
}

static enum cli_exit print_unsigned(struct run *run,
                                    const struct capture_saved *saved)
{
    const struct assay_bytes *body = &run->builder.store.body;

    for (size_t part = 0; part < CAPTURE_PART_COUNT; part++) {
        const enum cli_exit code =
            saved->has[part] ? build(run, saved, part) : CLI_DONE;

        if (code != CLI_DONE) {
            return code;
        }
        for (size_t i = 0; saved->has[part] && i < body->len; i++) {
            (void)printf("%s%02x", part > 0 && i == 0 ? " " : "",
                         body->data[i]);
        }
    }
    (void)putchar('\n');
    return cli_report_output();
}

static enum cli_exit give_id(const struct run *run, const struct assay_id *id)
{
    if (run->id_out != NULL) {
        *run->id_out = *id;
        return CLI_DONE;
    }
    cli_print_id(ASSAY_ID_CAPTURE, id->hash);
    return cli_report_output();
}

static void describe(const struct run *run, const struct capture_saved *saved)
{
    static const char *const names[] = {
        [CAPTURE_WARC] = "the server's answers as a WARC file",
        [CAPTURE_PICTURE] = "a picture of the page",
        [CAPTURE_SCREEN] = "its first screen, for readers"};
    const struct assay_capture *document = &saved->parts[CAPTURE_DOCUMENT];
    char id[ASSAY_ID_TEXT_MAX];
    char size[FMT_SIZE_MAX];

    fmt_size(document->size, size);
    cli_note("Saved %.*s: %s, %.*s.", (int)document->url.len,
             document->url.data, size, (int)document->media_type.len,
             document->media_type.data);
    for (size_t part = CAPTURE_WARC; part < CAPTURE_PART_COUNT; part++) {
        if (saved->has[part] && !saved->is_one_of_many) {
            fmt_id_short(ASSAY_ID_CAPTURE, run->ids[part].hash, 0, id);
            fmt_size(saved->parts[part].size, size);
            cli_note("Saved %s: %s, %s.", names[part], size, id);
        }
    }
}

static void tell_of_stale(const struct run *run)
{
    struct store_view *view = NULL;
    struct store_row row;

    if (store_view_begin(run->context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_view_by_id(view, &run->ids[CAPTURE_DOCUMENT], &row) == ASSAY_OK &&
        store_stale_find_cause(view, row.lsn - 1) == ASSAY_OK) {
        cli_stale_name(run->context, view, &run->signer->team, row.lsn - 1);
    }
    store_view_end(view);
}

static bool is_original(const struct run *run)
{
    return !run->is_live && !run->input->is_whole;
}

static bool stays_in_desk(const struct run *run)
{
    return is_original(run) || run->thread.is_chat;
}

/* A claim or source that saves its file tells of the original itself. */
static void tell_of_file(struct run *run, const struct capture_saved *saved)
{
    const bool waits =
        run->signer->does_team_hold || run->signer->holds_unfinished;

    if (!saved->is_one_of_many || run->thread.is_chat) {
        cli_thread_tell(&run->thread);
    }
    if (run->is_live || run->thread.is_chat || run->id_out != NULL ||
        run->has_told) {
        return;
    }
    run->has_told = true;
    if (is_original(run)) {
        cli_original_tell(waits ? "--whole to the claim or source" : "--whole");
    } else if (waits) {
        cli_note("The file waits. To publish all of it with a check, add "
                 "--whole to the claim or source, too.");
    }
}

static enum cli_exit keep_apart(const struct run *run,
                                struct store_batch *batch)
{
    struct store_act act;

    cli_act_begin(run->context, batch, run->signer, &act);
    present_same_bytes_keep_apart(&act, &run->ids[CAPTURE_DOCUMENT]);
    return cli_context_err(run->context, act.err);
}

/* Signs all parts, or none. */
static enum cli_exit sign(struct run *run, const struct capture_saved *saved)
{
    struct cli_context *context = run->context;
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    const uint64_t before_lsn = store_view_last_lsn(store_batch_view(batch));

    for (size_t part = 0; code == CLI_DONE && part < CAPTURE_PART_COUNT;
         part++) {
        if (!saved->has[part]) {
            continue;
        }
        code = build(run, saved, part);
        if (code == CLI_DONE && stays_in_desk(run)) {
            code = cli_original_put(context, batch, run->signer,
                                    &run->builder.store, &run->ids[part]);
        } else if (code == CLI_DONE) {
            code = cli_signer_put(context, batch, run->signer,
                                  &run->builder.store, &run->ids[part]);
        }
    }
    if (code == CLI_DONE && run->input->is_apart) {
        code = keep_apart(run, batch);
    }
    if (code == CLI_DONE) {
        code = cli_choices_guard(context, &(struct store_act){.batch = batch},
                                 before_lsn);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    if (!run->is_file) {
        describe(run, saved);
    }
    tell_of_file(run, saved);
    if (!saved->is_one_of_many) {
        tell_of_stale(run);
    }
    return give_id(run, &run->ids[CAPTURE_DOCUMENT]);
}

static void warn_if_hollow(const struct run *run,
                           const struct capture_saved *saved)
{
    const enum capture_hollow hollow = capture_hollow_of(
        run->context->ledger, &saved->parts[CAPTURE_DOCUMENT]);

    if (hollow == CAPTURE_CONSENT || saved->asks_for_consent) {
        cli_capture_note(CAPTURE_NOTE_CONSENT, "", 0);
    } else if (hollow == CAPTURE_FORWARDS) {
        cli_capture_note(CAPTURE_NOTE_ONLY_FORWARDS, "", 0);
    } else if (hollow == CAPTURE_EMPTY) {
        cli_capture_note(saved->has[CAPTURE_PICTURE]
                             ? CAPTURE_NOTE_EMPTY_IN_BROWSER
                             : CAPTURE_NOTE_EMPTY,
                         "", 0);
    }
}

static enum cli_exit reuse_or_sign(struct run *run,
                                   const struct capture_saved *saved)
{
    const struct cli_capture_input *input = run->input;
    const struct cli_same_file file = {
        .capture = &saved->parts[CAPTURE_DOCUMENT],
        .is_original = stays_in_desk(run),
        .is_for_excerpt = stays_in_desk(run) && run->id_out != NULL};
    struct assay_id id;
    const enum cli_exit code =
        run->is_file && input->may_reuse && !input->is_apart
            ? cli_same_file_find(run->context, run->signer, file, &id)
            : CLI_NO;

    if (code != CLI_DONE) {
        return code == CLI_NO ? sign(run, saved) : code;
    }
    if (run->context->session == NULL) {
        cli_note("Another check quotes this file, so readers will see that "
                 "both are from one text. To prevent that, use --apart.");
    }
    return give_id(run, &id);
}

static enum cli_exit check_and_sign(struct run *run,
                                    const struct capture_saved *saved)
{
    const struct cli_capture_input *input = run->input;
    const enum cli_exit code =
        input->check == NULL
            ? CLI_DONE
            : input->check(input->context, &saved->parts[CAPTURE_DOCUMENT],
                           &run->thread);

    return code == CLI_DONE ? reuse_or_sign(run, saved) : code;
}

static bool take(void *context, const struct capture_saved *saved)
{
    const struct assay_bytes url = saved->parts[CAPTURE_DOCUMENT].url;
    struct run *run = context;

    cli_watch_end(&run->watch);
    const struct assay_capture *warc =
        saved->has[CAPTURE_WARC] ? &saved->parts[CAPTURE_WARC] : NULL;
    enum assay_err err = ASSAY_OK;

    if (saved->earlier == NULL && run->signer->secret != NULL) {
        err = capture_file_read(run->context->ledger,
                                &saved->parts[CAPTURE_DOCUMENT], warc,
                                &run->thread);
    }
    if (err != ASSAY_OK) {
        run->code = cli_report_err("reading the posts", err, NULL);
    } else if (saved->earlier != NULL) {
        cli_note("%.*s was saved before.", (int)url.len, url.data);
        run->code = give_id(run, saved->earlier);
    } else {
        run->code = run->signer->secret != NULL ? check_and_sign(run, saved)
                                                : print_unsigned(run, saved);
    }
    if (run->code == CLI_DONE && run->is_live && run->thread.service == NULL) {
        warn_if_hollow(run, saved);
    }
    fmt_thread_clear(&run->thread);
    return run->code == CLI_DONE;
}

static void show_note(void *context, enum capture_note note,
                      const char *subject, uint64_t number)
{
    struct run *run = context;

    /* Nobody gets an original. Without a secret, another program decides. */
    if (note == CAPTURE_NOTE_SENDER_IN_PAGE && is_original(run) &&
        run->signer->secret != NULL) {
        return;
    }
    cli_watch_end(&run->watch);
    cli_capture_note(note, subject, number);
}

enum cli_exit cli_capture_run(struct cli_context *context,
                              const struct cli_signer *signer,
                              struct capture_job job,
                              struct cli_capture_input input)
{
    struct run run = {.input = &input,
                      .context = context,
                      .signer = signer,
                      .id_out = input.id_out,
                      .is_live = input.fd < 0,
                      .is_file = input.fd >= 0 && !input.is_web_archive};
    enum capture_reason reason;

    job.ledger = context->ledger;
    job.team = signer->team;
    job.now_s = context->now_s;
    job.watch = &run.watch.store;
    job.context = &run;
    job.note = show_note;
    job.take = take;
    cli_watch_begin(&run.watch, run.is_file ? "bytes stored" : "bytes read");
    if (run.is_file) {
        reason = capture_save_file(&job, input.name, input.fd);
    } else {
        reason = input.is_web_archive
                     ? capture_web_archive(&job, input.name, input.fd)
                     : capture_live_page(&job, input.name);
    }
    cli_watch_end(&run.watch);
    return reason == CAPTURE_NOT_TAKEN ? run.code
                                       : cli_capture_report(&job, reason);
}
