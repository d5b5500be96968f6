/* SPDX-License-Identifier: Apache-2.0 */
#include "same_verdict.h"

#include "../report.h"
#include "formats/text/display.h"
#include "store/desk/stage.h"
#include "store/fact_check/date.h"
#include "store/publish/same_verdict.h"

#define DAY_S 86400

static enum cli_exit copy_evidence(struct cli_statement *statement,
                                   const struct assay_payload *earlier)
{
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < earlier->about_count; i++) {
        const struct assay_about *about = &earlier->about[i];
        struct store_stage stage;
        struct store_row row;

        if (about->relation == ASSAY_REL_RESTS_ON) {
            code = cli_builder_about(&statement->builder, ASSAY_REL_RESTS_ON,
                                     &about->id);
        } else if (about->relation != ASSAY_REL_CITES) {
            continue;
        } else if (store_stage_find(statement->view, &about->id, &row,
                                    &stage) == ASSAY_OK &&
                   !stage.is_dropped) {
            code = cli_builder_about(&statement->builder, ASSAY_REL_CITES,
                                     &about->id);
        } else {
            cli_note(
                "A source is withdrawn or missing, and is not cited again.");
        }
    }
    return code;
}

/* A correction that readers have had stays in the history; it is no new one. */
static void write_body(struct cli_statement *statement,
                       const struct store_item *earlier,
                       struct assay_verdict verdict)
{
    const uint64_t dated_s = store_date_of(earlier).time_s;
    char day[FMT_TIME_MAX];

    if (earlier->publication.was_public) {
        verdict.change = (struct assay_change){.cause = ASSAY_CAUSE_NONE};
        if (verdict.published.len == 0 &&
            dated_s / DAY_S < statement->context->now_s / DAY_S &&
            fmt_time_rfc3339(dated_s, day)) {
            day[strlen("YYYY-MM-DD")] = '\0';
            verdict.published = assay_bytes_of(day);
        }
    }
    assay_verdict_write(&verdict, statement->builder.salt,
                        &statement->builder.writer);
}

enum cli_exit cli_same_verdict_copy(struct cli_statement *statement,
                                    const struct assay_id *earlier)
{
    struct assay_verdict verdict;
    struct store_item item;
    struct store_row row;
    enum store_same_verdict answer = STORE_SAME_REMOVED;
    enum assay_err err = store_item_find(statement->view, earlier, &row, &item);

    if (err == ASSAY_OK) {
        err = store_same_verdict_check(statement->view, &statement->signer.team,
                                       earlier, &answer);
    }
    if (err != ASSAY_OK) {
        return cli_report_err("reading the earlier verdict", err, NULL);
    }
    if (answer == STORE_SAME_UNDER_REVIEW) {
        cli_report("the earlier verdict is under review. End that with assay "
                   "verdict review --end, or write a new one with --rating.");
        return CLI_REFUSED;
    }
    if (answer == STORE_SAME_REMOVED ||
        assay_verdict_read(row.record.body, &verdict, NULL) != ASSAY_OK) {
        cli_report("the earlier verdict is erased, hidden or taken down. Write "
                   "a new one with --rating.");
        return CLI_REFUSED;
    }
    write_body(statement, &item, verdict);
    const enum cli_exit code = copy_evidence(statement, &row.record.payload);
    return code == CLI_DONE ? cli_builder_end(&statement->builder) : code;
}
