/* SPDX-License-Identifier: Apache-2.0 */
#include "former.h"

#include "../optional_ledger.h"
#include "../report.h"
#include "../terminal/term.h"
#include "store/chain/item.h"
#include "system/array.h"
#include "workflow/partners/ask_former.h"

void cli_former_tell(const struct cli_context *context)
{
    struct store_view *view = NULL;

    if (store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_former_settings(view).is_off) {
        cli_note(
            "With ask-former-partners = no, your node won't learn of their "
            "later corrections. Pages that use their checks say so.");
    } else {
        cli_note("Where your checks use theirs, your node goes on asking their "
                 "public site for corrections and removals, as any reader may. "
                 "To stop that, set ask-former-partners = no in the node's "
                 "section [network].");
    }
    store_view_end(view);
}

static const char *outcome_words(const struct partners_asking *asking)
{
    if (asking->is_behind && asking->is_off) {
        return " is not asked for corrections. Pages that use its checks say "
               "so.";
    }
    if (asking->is_behind) {
        return " could not be asked for corrections. Pages that use its checks "
               "say so.";
    }
    return asking->change_count > 0
               ? " has changed checks that are in use here. See: assay inbox"
               : ": no new corrections were found.";
}

static void tell_outcome(const struct partners_asking *asking,
                         const struct store_former *former)
{
    struct store_former_state state = {.team = former->team};
    struct store_view *view = NULL;
    struct cli_term term;

    const bool is_news = asking->is_behind || asking->change_count > 0 ||
                         (asking->has_asked && former->was_tied);

    if (!is_news ||
        store_view_begin(asking->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    cli_term_open(&term, stderr, NULL);
    cli_put_text(&term, CLI_PLAIN, store_team_name(view, &former->team),
                 CLI_LINE);
    cli_put(&term, CLI_PLAIN, outcome_words(asking));
    if (asking->is_behind && asking->has_asked &&
        store_former_state_get(view, &state) == ASSAY_OK &&
        state.room[0] != '\0') {
        cli_put(&term, CLI_PLAIN, " The next sync tries again at ");
        cli_put_text(&term, CLI_PLAIN, assay_bytes_of(state.room), CLI_LINE);
    }
    cli_end(&term);
    cli_term_close(&term);
    store_view_end(view);
}

enum cli_former_outcome cli_former_ask(const struct cli_context *context)
{
    struct partners_formers found = {};
    struct partners_asking asking = {.ledger =
                                         cli_optional_ledger_write(context),
                                     .now_s = context->now_s,
                                     .found = &found};
    bool has_asked = false;
    bool is_behind = false;

    if (asking.ledger == NULL) {
        return CLI_FORMER_NONE_ASKED;
    }
    enum assay_err err =
        partners_former_find(asking.ledger, asking.now_s, &found);
    const struct store_former *formers = system_array_items(&found.teams);
    const size_t count = found.teams.len / sizeof(*formers);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = partners_former_ask(&asking, &formers[i]);
        if (err == ASSAY_OK) {
            tell_outcome(&asking, &formers[i]);
            has_asked |= asking.has_asked;
            is_behind |= asking.is_behind;
        }
    }
    if (err != ASSAY_OK && count > 0) {
        cli_note("Other desks were not asked for corrections: %s.",
                 assay_err_phrase(err));
    }
    assay_buffer_clear(&asking.dead);
    partners_formers_clear(&found);
    store_ledger_close(asking.ledger);
    if (is_behind) {
        return CLI_FORMER_BEHIND;
    }
    return has_asked ? CLI_FORMER_ANSWERED : CLI_FORMER_NONE_ASKED;
}
