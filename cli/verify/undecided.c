/* SPDX-License-Identifier: Apache-2.0 */
#include "undecided.h"

#include "../report.h"
#include "formats/text/display.h"

#include <stdio.h>

struct tally {
    const struct store_check *check; /* NULL: any claim counts. */
    struct cli_undecided undecided;
};

static void count(void *context, const struct store_undecided *found)
{
    struct tally *tally = context;
    struct cli_undecided *undecided = &tally->undecided;
    char missing[ASSAY_ID_TEXT_MAX];
    char claim[ASSAY_ID_TEXT_MAX];

    if ((tally->check != NULL &&
         !store_check_has(tally->check, &found->claim)) ||
        undecided->count++ > 0) {
        return;
    }
    undecided->missing = found->missing;
    fmt_id_short(ASSAY_ID_RECORD, found->missing.hash, 0, missing);
    fmt_id_short(ASSAY_ID_CLAIM, found->claim.hash, 0, claim);
    (void)snprintf(undecided->sentence, sizeof(undecided->sentence),
                   "the text of a team's settings (%s) is missing, so it is "
                   "unknown which verdict on %s is current",
                   missing, claim);
}

enum assay_err cli_undecided_find(struct store_ledger *ledger,
                                  struct cli_undecided *undecided_out)
{
    struct tally tally = {.check = NULL};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_undecided_each(view, count, &tally);
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        *undecided_out = tally.undecided;
    }
    return err;
}

void cli_undecided_warn(const struct cli_undecided *undecided)
{
    if (undecided->count > 0) {
        cli_report("%s. Import a complete file, or run: assay sync",
                   undecided->sentence);
    }
}

void cli_undecided_warn_of(struct store_view *view,
                           const struct store_check *check)
{
    struct tally tally = {.check = check};

    if (store_undecided_each(view, count, &tally) == ASSAY_OK) {
        cli_undecided_warn(&tally.undecided);
    }
}
