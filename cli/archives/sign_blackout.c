/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_blackout.h"

#include "../render/effect_text.h"
#include "../render/json.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/confirm.h"
#include "batch_signer.h"
#include "formats/quote/phrases.h"
#include "store/captures/captures.h"
#include "store/desk/schedule.h"
#include "store/transfer/unsigned_write.h"
#include "system/array.h"
#include "web/desk/choices.h"
#include "workflow/import/erasure_marks.h"

#include <sodium.h>

static const struct {
    const char *name;
    const char *sentence;
} refusals[] = {
    [BLACKOUT_FINDS_NOTHING] =
        {"not-found",
         "no part of this check that your desk can change has these words. "
         "Only whole words are found, so give each form."},
    [BLACKOUT_FILE_IS_NO_PART] =
        {"no-part", "--file names a saved file that is not part of this check. "
                    "To list them: assay chain CLAIM"},
    [BLACKOUT_COVER_DOES_NOT_FIT] =
        {"no-cover", "--cover needs one picture of the check as its --file, "
                     "and must differ from it. It takes no --words."},
    [BLACKOUT_UNDECIDED] = {"undecided", nullptr},
    [BLACKOUT_NEEDS_EDITOR] =
        {"needs-editor", "the words are in published work or in a colleague's, "
                         "in this check or in one that shares a file with it. "
                         "Nothing was saved. Ask an editor."},
    [BLACKOUT_NEEDS_ROOT] =
        {"needs-root",
         "a published verdict has to be signed again, and yours would need a "
         "sign-off. Nothing was saved. Use the team's root key with --as. "
         "Until then: assay takedown CLAIM"},
};

static enum assay_err sign(void *context, struct store_draft *record,
                           struct assay_id *id_out)
{
    const struct cli_batch_signer *writer = context;
    const enum assay_err err = import_marks_leave_for(
        writer->batch, record->about, record->about_count);

    if (err != ASSAY_OK) {
        return err;
    }
    record->grant_id = writer->signer->grant;
    record->time_s = writer->context->now_s;
    return store_author_write(writer->batch, record,
                              writer->signer->secret->bytes, id_out, NULL);
}

/* Leaves the batch open, with the records if the black-out is allowed. */
static void begin(struct cli_batch_signer *writer, struct blackout *blackout)
{
    const struct assay_authority *by = NULL;

    writer->code = cli_context_batch(writer->context, &writer->batch);
    if (writer->code != CLI_DONE) {
        return;
    }
    struct store_view *view = store_batch_view(writer->batch);

    store_batch_widen(writer->batch);
    writer->before_lsn = store_view_last_lsn(view);
    writer->code = cli_builder_signer(view, writer->signer, &by);
    if (writer->code != CLI_DONE) {
        return;
    }
    blackout->ledger = writer->context->ledger;
    blackout->by = *by;
    blackout->choosing = cli_choices_begin(writer->context);
    blackout->sign = sign;
    blackout->context = writer;
    enum assay_err err = blackout_plan(blackout, view);

    if (err == ASSAY_OK && blackout->refusal == BLACKOUT_ALLOWED) {
        err = blackout_write(blackout, writer->batch);
    }
    blackout->context = NULL;
    if (err == ASSAY_E_LIMIT) {
        cli_report(
            "with its bars, a part of the check would be too long for a "
            "record. Nothing was saved. Shorten it by a correction first.");
        writer->code = CLI_REFUSED;
    }
    (void)cli_batch_ok(writer, err);
}

/* The browser has uploaded that picture. */
static bool read_cover(struct store_ledger *ledger, const json_t *given,
                       struct assay_capture *cover)
{
    const struct assay_bytes hex = fmt_doc_text(given, "sha256");

    cover->media_type = fmt_doc_text(given, "media_type");
    cover->size = (uint64_t)json_integer_value(json_object_get(given, "size"));
    return given == nullptr ||
           (cover->media_type.len > 0 && hex.len == 2 * sizeof(cover->sha256) &&
            sodium_hex2bin(cover->sha256, sizeof(cover->sha256),
                           (const char *)hex.data, hex.len, nullptr, nullptr,
                           nullptr) == 0 &&
            store_captures_has(ledger, cover->sha256));
}

static enum cli_exit read_request(struct cli_context *context,
                                  const json_t *request,
                                  struct blackout *blackout)
{
    const json_t *words = json_object_get(request, "words");
    const json_t *files = json_object_get(request, "files");
    enum cli_exit code = CLI_DONE;
    bool has_ids =
        fmt_doc_id(request, "claim", ASSAY_ID_CLAIM, blackout->claim.hash);

    for (size_t i = 0; has_ids && i < json_array_size(files); i++) {
        struct assay_id id = {{0}};

        has_ids = fmt_doc_id(json_array_get(files, i), "id", ASSAY_ID_CAPTURE,
                             id.hash);
        SYSTEM_ARRAY_ADD(&blackout->files, id);
    }
    if (!has_ids) {
        cli_report("the request needs the whole ids of a claim and its files.");
        return CLI_USAGE;
    }
    if (!read_cover(context->ledger, json_object_get(request, "cover"),
                    &blackout->cover) ||
        web_choices_read(request, &context->effect.answers) != ASSAY_OK) {
        cli_report("the request's cover or answers can't be used.");
        return CLI_USAGE;
    }
    for (size_t i = 0; code == CLI_DONE && i < json_array_size(words); i++) {
        code = cli_blackout_add_words(
            blackout, json_string_value(json_array_get(words, i)));
    }
    return code;
}

static enum cli_exit print_answer(const struct cli_context *context,
                                  const struct blackout *blackout)
{
    struct fmt_doc doc = {false};
    json_t *answer = fmt_doc_object(&doc);

    fmt_doc_put_word(&doc, answer, "refusal", refusals[blackout->refusal].name);
    fmt_doc_put_id(&doc, answer, "claim", ASSAY_ID_CLAIM, blackout->claim.hash);
    fmt_doc_put(&doc, answer, "effect", json_incref(context->effect.found));
    fmt_doc_put(&doc, answer, "choices",
                web_choices_json(&doc, &context->effect.choices));
    return cli_doc_print(&doc, answer);
}

enum cli_exit cli_blackout_add_words(struct blackout *blackout,
                                     const char *words)
{
    if (blackout->words_count == CLI_BLACKOUT_PHRASES_MAX) {
        cli_report("black out at most %d names or numbers at once.",
                   CLI_BLACKOUT_PHRASES_MAX);
        return CLI_USAGE;
    }
    if (!blackout_add_words(blackout, assay_bytes_of(words))) {
        cli_report(
            "the words must have a letter or a digit, and at most %d bytes.",
            FMT_PHRASE_MAX);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum cli_exit cli_blackout_sign(struct cli_context *context,
                                const struct cli_signer *signer,
                                struct blackout *blackout)
{
    struct cli_batch_signer writer = {.context = context, .signer = signer};

    blackout->keeps_files = !context->effect.is_dry_run;
    context->effect.blackout = blackout;
    begin(&writer, blackout);
    if (writer.code == CLI_DONE && blackout->refusal == BLACKOUT_UNDECIDED) {
        writer.code =
            cli_choices_check(context, store_batch_view(writer.batch));
    }
    if (writer.code == CLI_DONE && blackout->refusal != BLACKOUT_ALLOWED) {
        const bool finds_nothing = blackout->refusal == BLACKOUT_FINDS_NOTHING;

        cli_report("%s", refusals[blackout->refusal].sentence);
        if (finds_nothing) {
            (void)cli_context_effect(context, writer.batch);
            cli_effect_text(stderr, store_batch_view(writer.batch),
                            context->effect.found, CLI_EFFECT_STAYS);
        }
        writer.code = finds_nothing ? CLI_NO : CLI_REFUSED;
    }
    if (writer.code == CLI_DONE) {
        (void)cli_batch_ok(
            &writer, store_schedule_give_back(writer.batch, writer.before_lsn));
    }
    writer.code = cli_context_batch_end(context, writer.batch, writer.code);
    context->effect.blackout = NULL;
    return writer.code;
}

enum cli_exit cli_blackout_prepare(struct cli_context *context,
                                   const json_t *request,
                                   const struct cli_signer *signer)
{
    struct cli_batch_signer writer = {.context = context, .signer = signer};
    struct blackout blackout = {
        .keeps_files = !json_is_true(json_object_get(request, "try"))};

    context->effect.is_wanted = true;
    context->effect.lang = json_string_value(json_object_get(request, "lang"));
    context->effect.blackout = &blackout;
    writer.code = read_request(context, request, &blackout);
    if (writer.code == CLI_DONE) {
        begin(&writer, &blackout);
    }
    if (writer.code == CLI_DONE && blackout.keeps_files &&
        blackout.refusal == BLACKOUT_ALLOWED) {
        (void)cli_batch_ok(
            &writer, store_unsigned_write(store_batch_view(writer.batch),
                                          writer.before_lsn, ASSAY_BYTES_NONE,
                                          context->unsigned_fd));
    }
    enum cli_exit code =
        cli_context_batch_end(context, writer.batch, writer.code);

    if (code == CLI_TRIED) {
        code = print_answer(context, &blackout);
    }
    cli_confirm_clear(context);
    context->effect.is_dry_run = true;
    blackout_clear(&blackout);
    return code;
}
