/* SPDX-License-Identifier: Apache-2.0 */
#include "team_option.h"

#include "formats/text/characters.h"
#include "protocol/id_prefix.h"
#include "report.h"
#include "store/chain/item.h"
#include "store/teams/follows.h"
#include "store/view_rules.h"

#include <stdlib.h>

static bool names_team(struct store_view *view, const char *text,
                       const struct assay_id *team)
{
    const struct assay_bytes given = assay_bytes_of(text);
    struct assay_id_prefix prefix;

    if (assay_id_parse(given, &prefix, NULL) == ASSAY_OK) {
        return assay_id_matches(&prefix, team->hash);
    }
    return assay_bytes_equal(fmt_chars_trimmed(store_team_name(view, team)),
                             given);
}

/* Prints nothing. A ledger that can't be opened has no desk. */
static bool names_only_desk(const char *folder, const char *text)
{
    struct store_ledger *ledger = NULL;
    struct store_view *view = NULL;
    struct store_teams own = {NULL, 0};
    bool is_only = false;

    if (store_ledger_open(folder, STORE_READ, &ledger, NULL) == ASSAY_OK &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_own_teams(ledger, view, &own) == ASSAY_OK) {
        is_only = own.count == 1 && names_team(view, text, own.ids);
    }
    store_teams_clear(&own);
    store_view_end(view);
    store_ledger_close(ledger);
    return is_only;
}

enum cli_exit cli_team_option_check(struct cli_context *context,
                                    const struct cli_command *command)
{
    const char *space = command->sub == NULL ? "" : " ";
    const char *sub = command->sub == NULL ? "" : command->sub;

    if (context->team_option == NULL || command->team == CLI_TEAM_HEEDED ||
        command->team == CLI_TEAM_NEEDLESS) {
        return CLI_DONE;
    }
    char *folder = cli_context_folder(context);
    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    const bool is_only = names_only_desk(folder, context->team_option);
    free(folder);
    if (is_only) {
        return CLI_DONE;
    }
    cli_report("\"assay %s%s%s\" works on the whole ledger, and can't be "
               "limited to one team. Nothing was done. If you mean the whole "
               "ledger, leave out --team.",
               command->name, space, sub);
    return CLI_USAGE;
}

enum cli_exit cli_team_filter_read(const struct cli_context *context,
                                   struct store_view *view,
                                   struct cli_team_filter *filter_out)
{
    filter_out->is_set = context->team_option != NULL;
    return filter_out->is_set
               ? cli_context_team(view, context->team_option, &filter_out->team)
               : CLI_DONE;
}

enum assay_err cli_team_filter_passes(const struct cli_team_filter *filter,
                                      struct store_view *view,
                                      const struct assay_record *record,
                                      bool *passes_out)
{
    const struct assay_authority *authority = NULL;

    if (!filter->is_set) {
        *passes_out = true;
        return ASSAY_OK;
    }
    enum assay_err err = store_view_authority(
        view,
        assay_kind_is_root(record->payload.kind) ? &record->id
                                                 : &record->payload.auth,
        &authority);
    if (err == ASSAY_OK) {
        *passes_out = authority != NULL &&
                      assay_id_equal(&authority->team, &filter->team);
    }
    return err;
}

static enum cli_exit take_only_desk(const struct store_teams *own,
                                    struct assay_id *desk_out)
{
    if (own->count == 1) {
        *desk_out = own->ids[0];
        return CLI_DONE;
    }
    if (own->count == 0) {
        cli_report("this ledger has no desk yet. Create one with: assay desk");
        return CLI_NO;
    }
    cli_report("this ledger has %zu desks. Name one with --team. See: assay "
               "team list",
               own->count);
    return CLI_USAGE;
}

enum cli_exit cli_team_option_desk(struct cli_context *context,
                                   struct store_view *view,
                                   struct assay_id *desk_out)
{
    struct store_teams own = {NULL, 0};
    enum cli_exit code =
        cli_context_own_teams(context, view, &own.ids, &own.count);

    if (code == CLI_DONE) {
        code = context->team_option == NULL
                   ? take_only_desk(&own, desk_out)
                   : cli_context_team(view, context->team_option, desk_out);
    }
    if (code == CLI_DONE && !store_teams_have(&own, desk_out)) {
        cli_report("%s is not a desk of this ledger. See: assay team list",
                   context->team_option);
        code = CLI_NO;
    }
    store_teams_clear(&own);
    return code;
}
