/* SPDX-License-Identifier: Apache-2.0 */
/* What happens to each check of a thread, for people. */
#include "checks.h"

#include "../private_details.h"
#include "../render/chain_words.h"
#include "../render/record_text.h"
#include "../report.h"
#include "formats/text/display.h"
#include "present/json/fields.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "store/captures/captures.h"
#include "store/desk/stage.h"
#include "store/refs.h"
#include "system/array.h"

/* A saved post or excerpt is shown with its words. A longer file is named. */
#define FILE_SHOWN_MAX 2000

/* Of a claim in a line that only names it. */
#define CLAIM_WIDTH 48

struct writer {
    const struct cli_finish *finish;
    struct store_view *view;
    struct cli_term term;
};

static void put_claim(struct writer *writer,
                      const struct cli_finish_check *check, size_t width)
{
    struct store_row row;

    if (store_view_by_id(writer->view, &check->progress.claim, &row) ==
        ASSAY_OK) {
        cli_put_cut(&writer->term, CLI_BOLD, present_fields_gist(&row.record),
                    width);
    }
}

static void put_fate(struct writer *writer, const struct store_outcome *outcome)
{
    const uint64_t at_s = writer->finish->context->publishing.at_s;

    if (outcome->released_count == 0) {
        cli_put(&writer->term, CLI_PLAIN,
                "approved, but waits for another sign-off");
    } else if (at_s == 0) {
        cli_put(&writer->term, CLI_PLAIN, "published");
    } else {
        cli_put(&writer->term, CLI_PLAIN, "scheduled for ");
        cli_put_time(&writer->term, CLI_PLAIN, at_s);
    }
    if ((outcome->hints & STORE_HINT_MOVED) != 0) {
        cli_put(&writer->term, CLI_PLAIN, " in place of ");
        cli_put_time(&writer->term, CLI_PLAIN, outcome->ended_s);
    }
}

/* Returns its media type, which tells an editor nothing. */
static struct assay_bytes put_file(struct writer *writer,
                                   const struct assay_record *record)
{
    struct assay_capture capture;
    struct assay_bytes bytes;
    char size[FMT_SIZE_MAX];

    if (assay_capture_read(record->body, &capture, nullptr) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    cli_dot(&writer->term);
    if (capture.size <= FILE_SHOWN_MAX &&
        assay_ascii_has(capture.media_type, 0, "text/plain") &&
        store_captures_read(writer->finish->context->ledger, capture.sha256,
                            &bytes) == ASSAY_OK) {
        cli_put_text(&writer->term, CLI_PLAIN, bytes, CLI_PROSE);
        store_captures_release(bytes);
    } else {
        fmt_size(capture.size, size);
        cli_putf(&writer->term, CLI_WARN, "the whole file, %s", size);
    }
    return capture.media_type;
}

static void write_draft(struct writer *writer, struct store_row *row,
                        struct assay_bytes told)
{
    struct cli_term *term = &writer->term;
    const uint64_t kind = row->record.payload.kind;
    const char *word = cli_record_word(&row->record);
    struct store_item item;
    const bool has_item =
        store_item_fill(writer->view, row, true, &item) == ASSAY_OK;

    if (kind == ASSAY_KIND_CAPTURE) {
        cli_put_id(term, CLI_DIM, ASSAY_ID_CAPTURE, row->record.id.hash, 0);
        told = put_file(writer, &row->record);
    } else if (has_item &&
               (kind == ASSAY_KIND_LINK || kind == ASSAY_KIND_CARRY)) {
        cli_record_subject(term, writer->view, &item);
    } else {
        cli_put(term, CLI_PLAIN, assay_kind_name(kind));
    }
    if (word != nullptr) {
        cli_dot(term);
        cli_put(term, CLI_BOLD, word);
    }
    if (has_item &&
        (kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_ENDORSE)) {
        cli_rating_word(term, item.rating, item.word);
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, item.member_name, CLI_LINE);
    }
    cli_end(term);
    cli_record_other_texts(term, &row->record, told);
}

/* Any other kind comes last. */
static size_t place_of(uint64_t kind)
{
    static const uint64_t kinds[] = {ASSAY_KIND_CLAIM, ASSAY_KIND_VERDICT,
                                     ASSAY_KIND_SOURCE};
    size_t place = 0;

    while (place < sizeof(kinds) / sizeof(kinds[0]) && kinds[place] != kind) {
        place++;
    }
    return place;
}

static void write_drafts(struct writer *writer,
                         const struct cli_finish_check *check)
{
    const uint64_t *lsns = system_array_items(&check->plan.drafts);
    const size_t count = check->plan.drafts.len / sizeof(*lsns);
    struct store_row row;

    for (size_t place = 0; place <= place_of(ASSAY_KIND_CAPTURE); place++) {
        for (size_t i = 0; i < count; i++) {
            if (store_view_by_lsn(writer->view, lsns[i], &row) == ASSAY_OK &&
                place_of(row.record.payload.kind) == place) {
                cli_node_begin(&writer->term, false);
                write_draft(
                    writer, &row,
                    assay_id_equal(&row.record.id, &check->progress.claim)
                        ? present_fields_gist(&row.record)
                        : ASSAY_BYTES_NONE);
                cli_node_end(&writer->term);
            }
        }
    }
}

static void write_staying(struct writer *writer,
                          const struct cli_finish_check *check)
{
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(writer->view, &check->progress.claim,
                           ASSAY_KIND_SOURCE, &lsn, &row) == ASSAY_OK) {
        if (store_stage_of(writer->view, &row, &stage) == ASSAY_OK &&
            stage.waits && !stage.is_dropped &&
            assay_id_equal(&stage.author->team, &writer->finish->signer.team) &&
            !system_array_has(&check->plan.drafts, &lsn, sizeof(lsn),
                              system_array_compare_u64)) {
            cli_put_id(&writer->term, CLI_PLAIN, ASSAY_ID_SOURCE,
                       row.record.id.hash, 0);
            cli_put(&writer->term, CLI_PLAIN,
                    " is not cited, and stays in the desk.");
            cli_end(&writer->term);
        }
    }
}

static void write_block(struct writer *writer,
                        const struct cli_finish_check *check)
{
    struct cli_term *term = &writer->term;

    put_claim(writer, check, SIZE_MAX);
    cli_end(term);
    write_drafts(writer, check);
    cli_node_begin(term, true);
    cli_put(term, CLI_PLAIN,
            check->progress.is_change ? "This change will be " : "It will be ");
    put_fate(writer, &check->plan.outcome);
    cli_put(term, CLI_PLAIN, ".");
    cli_end(term);
    if (check->plan.note.len > 0) {
        cli_put(term, CLI_DIM, "your note: ");
        cli_put_text(term, CLI_PLAIN, assay_buffer_bytes(&check->plan.note),
                     CLI_PROSE);
        cli_end(term);
    }
    write_staying(writer, check);
    cli_node_end(term);
    cli_gap_line(term);
}

/* Why nothing of a check waits. */
static const char *const reasons[PRESENT_STEPS] = {
    [PRESENT_STEP_NOT_BEGUN] = "It is not begun.",
    [PRESENT_STEP_WRITING] = "It has no verdict yet.",
    [PRESENT_STEP_PUBLISHED] = "It is published already.",
    [PRESENT_STEP_ELSEWHERE] = "Only another desk has checked it.",
    [PRESENT_STEP_WITHDRAWN] = "It was withdrawn."};

/* Names the command for one check, which can ask and explain more. */
static void put_alone(struct writer *writer,
                      const struct cli_finish_check *check)
{
    const struct present_progress *progress = &check->progress;
    const bool has_verdict =
        !assay_id_equal(&progress->verdict, &(struct assay_id){});

    cli_putf(&writer->term, CLI_PLAIN, " To take it alone: assay %s ",
             progress->step == PRESENT_STEP_READY ? "publish" : "endorse");
    cli_put_id(&writer->term, CLI_PLAIN,
               has_verdict ? ASSAY_ID_VERDICT : ASSAY_ID_CLAIM,
               has_verdict ? progress->verdict.hash : progress->claim.hash, 0);
}

static void put_refusal(struct writer *writer,
                        const struct cli_finish_check *check)
{
    const enum store_refusal refusal = check->plan.outcome.refusal;
    const char *reason = reasons[check->progress.step];
    struct cli_term *term = &writer->term;

    if (refusal == STORE_REFUSAL_NOTHING_WAITS && reason != nullptr) {
        cli_put(term, CLI_PLAIN, reason);
    } else if (refusal == STORE_REFUSAL_NOTHING_WAITS) {
        cli_put(term, CLI_PLAIN, store_refusal_sentence(refusal));
        put_alone(writer, check);
    } else if (refusal == STORE_REFUSAL_COVERED) {
        cli_put(term, CLI_PLAIN, "It is taken down or hidden.");
    } else if (refusal == STORE_REFUSAL_SCHEDULED) {
        cli_put(term, CLI_PLAIN, "It is scheduled for ");
        cli_put_time(term, CLI_PLAIN, check->plan.outcome.scheduled_s);
        cli_put(term, CLI_PLAIN, ".");
    } else if (refusal == STORE_REFUSAL_RESERVED_DRAFT) {
        cli_put(term, CLI_PLAIN, "Its schedule was cancelled or has stopped.");
        put_alone(writer, check);
    } else if (refusal == STORE_REFUSAL_UNDECIDED) {
        cli_put(term, CLI_PLAIN, "It has what your desk has blacked out.");
        put_alone(writer, check);
    } else {
        cli_put(term, CLI_PLAIN, store_refusal_sentence(refusal));
    }
}

static void write_reason(struct writer *writer,
                         const struct cli_finish_check *check)
{
    put_claim(writer, check, CLAIM_WIDTH);
    cli_end(&writer->term);
    cli_node_begin(&writer->term, true);
    if (check->is_left_out) {
        cli_put(&writer->term, CLI_PLAIN, "You have left it out.");
    } else if (check->obstacle != nullptr) {
        cli_put(&writer->term, CLI_PLAIN, check->obstacle);
    } else {
        put_refusal(writer, check);
    }
    cli_end(&writer->term);
    cli_node_end(&writer->term);
}

/* Writes the checks that go, or the others, each after its number. */
static void write_each(struct writer *writer, bool goes)
{
    for (size_t i = 0; i < writer->finish->count; i++) {
        const struct cli_finish_check *check = &writer->finish->checks[i];

        if (check->goes == goes && !check->goes_with_whole) {
            cli_putf(&writer->term, CLI_BOLD, "%zu. ", i + 1);
            (goes ? write_block : write_reason)(writer, check);
        }
    }
}

/* A line begins with the id that cancels a schedule, or else the claim's. */
static void write_signed(struct writer *writer)
{
    const bool schedules = writer->finish->context->publishing.at_s != 0;

    for (size_t i = 0; i < writer->finish->count; i++) {
        const struct cli_finish_check *check = &writer->finish->checks[i];

        if (check->goes) {
            cli_unwrap(&writer->term);
            cli_put_id(&writer->term, CLI_PLAIN,
                       schedules ? ASSAY_ID_RECORD : ASSAY_ID_CLAIM,
                       schedules ? check->plan.outcome.schedule.hash
                                 : check->progress.claim.hash,
                       0);
            cli_dot(&writer->term);
            put_fate(writer, &check->plan.outcome);
            cli_dot(&writer->term);
            put_claim(writer, check, CLAIM_WIDTH);
            cli_end(&writer->term);
        }
    }
}

enum cli_exit cli_finish_print(const struct cli_finish *finish, FILE *out,
                               enum cli_finish_form form)
{
    struct writer writer = {.finish = finish};
    const enum cli_exit code =
        cli_context_view(finish->context, STORE_NOW, &writer.view);

    if (code != CLI_DONE) {
        return code;
    }
    cli_term_open(&writer.term, out, nullptr);
    if (form == CLI_FINISH_PREVIEW) {
        write_each(&writer, true);
    }
    if (form == CLI_FINISH_SIGNED) {
        write_signed(&writer);
    } else if (finish->staying_count > 0) {
        cli_put(&writer.term, CLI_PLAIN, "These checks stay as they are:");
        cli_end(&writer.term);
        write_each(&writer, false);
    }
    cli_term_close(&writer.term);
    (void)fflush(out);
    store_view_end(writer.view);
    for (size_t i = 0; form != CLI_FINISH_SIGNED && i < finish->count; i++) {
        if (finish->checks[i].goes) {
            cli_private_details_tell(finish->checks[i].plan.warnings);
        }
    }
    return CLI_DONE;
}
