/* SPDX-License-Identifier: Apache-2.0 */
#include "visibility.h"

#include "../report.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "protocol/rules/holding.h"
#include "store/desk/stage.h"
#include "system/files.h"

#include <fcntl.h>

/* In the ledger's folder, once the warning was given. */
#define TOLD_FILE "told-public"

/* What the records that a draft names mean for it. */
struct named {
    bool has_waiting;
    bool replaces_public;
};

static bool is_part_of_check(enum assay_kind kind)
{
    return kind == ASSAY_KIND_CAPTURE || kind == ASSAY_KIND_CLAIM ||
           kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_VERDICT;
}

/* Whoever fetches another team's record for the draft's sake needs the publish
 * record, too. Without it the words would wait there. */
static void name_release(struct store_view *view,
                         const struct assay_record *record,
                         struct store_draft *draft)
{
    struct assay_about about = {.relation = ASSAY_REL_RELEASED_BY};
    struct assay_validity *validity = NULL;

    if (draft->about_count + 1 < ASSAY_LIST_MAX &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_holding_release(store_view_logs(view), validity, record,
                              &about.id) == ASSAY_OK) {
        draft->about[draft->about_count++] = about;
    }
}

static enum cli_exit look_at(struct store_view *view,
                             const struct cli_signer *signer,
                             const struct assay_about *about,
                             struct store_draft *draft, struct named *named)
{
    struct store_stage stage = {.waits = false};
    struct store_row row;
    enum assay_err err = store_view_by_id(view, &about->id, &row);

    if (err == ASSAY_OK && assay_holding_is_marked(&row.record) &&
        !assay_kind_is_authority(row.record.payload.kind)) {
        err = store_stage_of(view, &row, &stage);
    }
    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND
                   ? CLI_DONE
                   : cli_report_err("reading the record", err, NULL);
    }
    if (draft->kind == ASSAY_KIND_RETRACT &&
        row.record.payload.kind == ASSAY_KIND_PUBLISH) {
        cli_report("publishing can't be undone. Withdraw the claim or the "
                   "verdict instead.");
        return CLI_REFUSED;
    }
    named->has_waiting |= stage.waits;
    named->replaces_public |=
        about->relation == ASSAY_REL_SUPERSEDES && !stage.waits;
    if (!stage.waits && stage.author != NULL &&
        !assay_id_equal(&stage.author->team, &signer->team)) {
        name_release(view, &row.record, draft);
    }
    return CLI_DONE;
}

enum cli_exit cli_visibility_mark(struct cli_context *context,
                                  struct store_view *view,
                                  const struct cli_signer *signer,
                                  struct store_draft *draft)
{
    struct cli_publishing *publishing = &context->publishing;
    const bool holds = signer->does_team_hold || publishing->at_s != 0;
    struct named named = {.has_waiting = false};

    for (size_t i = 0, count = draft->about_count; i < count; i++) {
        enum cli_exit code =
            look_at(view, signer, &draft->about[i], draft, &named);

        if (code != CLI_DONE) {
            return code;
        }
    }
    if (!named.has_waiting && !(holds && is_part_of_check(draft->kind))) {
        publishing->has_public |= is_part_of_check(draft->kind);
        cli_visibility_warn(context);
        return CLI_DONE;
    }
    if (named.replaces_public && signer->signoffs == 0 &&
        !publishing->is_asked) {
        cli_report("this verdict can't wait as a draft: it needs no sign-off, "
                   "so signing it replaces the published verdict. Add "
                   "--publish, or --at TIME.");
        return CLI_REFUSED;
    }
    if (draft->about_count == ASSAY_LIST_MAX) {
        cli_report("a draft can refer to at most %d others.",
                   ASSAY_LIST_MAX - 1);
        return CLI_REFUSED;
    }
    draft->about[draft->about_count++] =
        (struct assay_about){ASSAY_REL_HELD_FOR, signer->team};
    publishing->held_count += draft->kind == ASSAY_KIND_RETRACT ? 0U : 1U;
    return CLI_DONE;
}

enum cli_exit cli_visibility_find_public(struct store_view *view,
                                         const char *text,
                                         struct assay_id *id_out)
{
    struct store_stage stage;
    struct store_row row;
    enum cli_exit code = cli_context_record(view, text, 0, id_out);

    if (code == CLI_DONE &&
        store_stage_find(view, id_out, &row, &stage) == ASSAY_OK &&
        stage.waits && row.record.payload.kind != ASSAY_KIND_MEMBER) {
        cli_report("%s is not published, so no file was written. See: assay "
                   "list waiting",
                   text);
        return CLI_REFUSED;
    }
    return code;
}

void cli_visibility_warn(struct cli_context *context)
{
    int folder = -1;

    if (context->publishing.is_warned ||
        system_files_folder(AT_FDCWD, store_ledger_dir(context->ledger), false,
                            &folder) != ASSAY_OK) {
        return;
    }
    context->publishing.is_warned = true;
    int fd = openat(folder, TOLD_FILE, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                    S_IRUSR | S_IWUSR);
    if (fd >= 0) {
        cli_note(
            "This record will be public and stay so: anybody who gets this "
            "ledger's records can read it and keep a copy. For drafts that "
            "only your desk can read, see: assay help publish");
    }
    system_files_close(fd);
    system_files_close(folder);
}

void cli_visibility_tell(const struct cli_context *context)
{
    const struct cli_publishing *publishing = &context->publishing;
    const size_t count = publishing->released_count;
    char when[FMT_TIME_MAX];

    if (publishing->at_s != 0) {
        fmt_time_words(publishing->at_s, when);
        cli_note("%zu record%s will be published at %s, by any node of your "
                 "desk that runs then. Until then only your desk can read %s. "
                 "See: assay list waiting",
                 count, count == 1 ? "" : "s", when,
                 count == 1 ? "it" : "them");
    } else if (count > 0) {
        cli_note("Published %zu record%s. Anybody can read %s now.", count,
                 count == 1 ? "" : "s", count == 1 ? "it" : "them");
    } else if (publishing->held_count > 0) {
        cli_note("Not published: only your desk can read this. See: assay list "
                 "waiting");
    } else if (publishing->has_public && cli_is_terminal(stderr)) {
        cli_note(
            "Public: anybody who gets this ledger's records can read this.");
    }
}
