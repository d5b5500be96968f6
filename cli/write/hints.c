/* SPDX-License-Identifier: Apache-2.0 */
#include "hints.h"

#include "../report.h"
#include "formats/text/display.h"

void cli_hints_tell_of_left(const struct store_outcome *outcome)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(assay_id_type_of_kind(outcome->left_kind), outcome->left.hash,
                 0, id);
    cli_note("The draft %s was scheduled, discarded or overtaken, so this edit "
             "leaves it alone. To edit that draft instead: assay edit %s",
             id, id);
}

void cli_hints_report(const struct store_outcome *outcome)
{
    char id[ASSAY_ID_TEXT_MAX];

    if ((outcome->hints & STORE_HINT_DRAFT_LEFT) != 0) {
        cli_hints_tell_of_left(outcome);
    } else if ((outcome->hints & STORE_HINT_OTHER_WORDING) != 0) {
        fmt_id_short(ASSAY_ID_CLAIM, outcome->newer_wording.hash, 0, id);
        cli_note("This claim has a corrected wording. See: assay chain %s", id);
    }
    if ((outcome->hints &
         (STORE_HINT_VERDICT_STAYS | STORE_HINT_JOINED_STAYS)) != 0) {
        fmt_id_short(ASSAY_ID_VERDICT, outcome->staying.hash, 0, id);
        cli_note("Your team has another current verdict on %s claim. To "
                 "withdraw it: assay retract %s",
                 (outcome->hints & STORE_HINT_VERDICT_STAYS) != 0 ? "this"
                                                                  : "a joined",
                 id);
    }
    if ((outcome->hints & STORE_HINT_NO_CAUSE) != 0) {
        cli_note("Readers are not told why the verdict changed. Next time, "
                 "add --correction TEXT for your own error, or --update "
                 "TEXT for new facts.");
    }
    if ((outcome->hints & STORE_HINT_SOURCE_DROPPED) != 0) {
        cli_note("A source is withdrawn or missing, and is not cited again.");
    }
    if ((outcome->hints & STORE_HINT_NOTE_LEFT_OUT) != 0) {
        cli_note(
            "Readers never saw the earlier version, so the note is left out.");
    }
}
