/* SPDX-License-Identifier: Apache-2.0 */
#include "table.h"

#include <string.h>

#define DESK "Work in the browser, and share drafts"
#define TEAM "Set up a desk on the command line"
#define FIND "Find what is known"
#define WRITE "Write and publish a check"
#define FILES "Bring checks in and out"
#define OTHERS "Work with other desks"
#define ROOM "Show checks to readers"
#define HOST "Host desks on a server"
#define UPKEEP "Look after a ledger and its node"
#define BY_HAND "Trust and connect by hand"
#define HELP "Get help"

/* In the order of the help: name and group. Each is defined in
 * cmd_<name>.c, or in cmd_<name>_<sub>.c where those of one name are long. */
/* clang-format off */
#define CLI_COMMAND_MAP(X) \
    X(desk_open, DESK) \
    X(desk_code, DESK) \
    X(desk_add, DESK) \
    X(desk_list, DESK) \
    X(desk_remove, DESK) \
    X(desk_backup, DESK) \
    X(desk_restore, DESK) \
    X(init, TEAM) \
    X(key_new, TEAM) \
    X(key_list, TEAM) \
    X(key_show, TEAM) \
    X(key_export, TEAM) \
    X(key_import, TEAM) \
    X(key_passphrase, TEAM) \
    X(team_found, TEAM) \
    X(team_invite, TEAM) \
    X(team_join, TEAM) \
    X(team_member, TEAM) \
    X(team_list, TEAM) \
    X(team_show, TEAM) \
    X(team_profile, TEAM) \
    X(team_revoke, TEAM) \
    X(team_rotate, TEAM) \
    X(team_vouch, TEAM) \
    X(name_set, TEAM) \
    X(name_remove, TEAM) \
    X(inbox, FIND) \
    X(search, FIND) \
    X(similar, FIND) \
    X(thread, FIND) \
    X(chain, FIND) \
    X(cited, FIND) \
    X(list, FIND) \
    X(show, FIND) \
    X(log, FIND) \
    X(stats, FIND) \
    X(capture, WRITE) \
    X(claim_add, WRITE) \
    X(claim_correct, WRITE) \
    X(source_add, WRITE) \
    X(verdict_add, WRITE) \
    X(verdict_review, WRITE) \
    X(edit, WRITE) \
    X(endorse, WRITE) \
    X(publish, WRITE) \
    X(retract, WRITE) \
    X(blackout, WRITE) \
    X(takedown, WRITE) \
    X(import, FILES) \
    X(imports_list, FILES) \
    X(imports_show, FILES) \
    X(imports_visit, FILES) \
    X(imports_prepare, FILES) \
    X(export, FILES) \
    X(load, FILES) \
    X(prove, FILES) \
    X(verify, FILES) \
    X(partner_add, OTHERS) \
    X(partner_show, OTHERS) \
    X(partner_list, OTHERS) \
    X(partner_accept, OTHERS) \
    X(partner_remove, OTHERS) \
    X(alliance_join, OTHERS) \
    X(alliance_leave, OTHERS) \
    X(sync, OTHERS) \
    X(matches, OTHERS) \
    X(link, OTHERS) \
    X(challenge, OTHERS) \
    X(carry, OTHERS) \
    X(open, ROOM) \
    X(site, ROOM) \
    X(hide, ROOM) \
    X(room_list, ROOM) \
    X(room_show, ROOM) \
    X(room_omit, ROOM) \
    X(room_release, ROOM) \
    X(room_confirm, ROOM) \
    X(room_reports, ROOM) \
    X(host_setup, HOST) \
    X(host_invite, HOST) \
    X(host_adopt, HOST) \
    X(host_list, HOST) \
    X(host_close, HOST) \
    X(host_open, HOST) \
    X(host_remove, HOST) \
    X(status, UPKEEP) \
    X(peers, UPKEEP) \
    X(follow, UPKEEP) \
    X(model_use, UPKEEP) \
    X(model_status, UPKEEP) \
    X(model_off, UPKEEP) \
    X(files_move, UPKEEP) \
    X(files_status, UPKEEP) \
    X(backup, UPKEEP) \
    X(restore, UPKEEP) \
    X(resume, UPKEEP) \
    X(check, UPKEEP) \
    X(erase, UPKEEP) \
    X(erasures_list, UPKEEP) \
    X(erasures_export, UPKEEP) \
    X(erasures_import, UPKEEP) \
    X(trust_add, BY_HAND) \
    X(trust_list, BY_HAND) \
    X(trust_remove, BY_HAND) \
    X(peer_add, BY_HAND) \
    X(peer_remove, BY_HAND) \
    X(help, HELP) \
    X(completion, HELP)
/* clang-format on */

#define DECLARE(name, ...) extern const struct cli_command cli_cmd_##name;
CLI_COMMAND_MAP(DECLARE)

#define ROW(name, group) {&cli_cmd_##name, group},
static const struct cli_listed all[] = {CLI_COMMAND_MAP(ROW)};

/* The day's work, then setting up. One screen has no room for more. */
static const struct cli_command *const daily[] = {
    &cli_cmd_inbox,      &cli_cmd_search,      &cli_cmd_chain,
    &cli_cmd_list,       &cli_cmd_capture,     &cli_cmd_claim_add,
    &cli_cmd_source_add, &cli_cmd_verdict_add, &cli_cmd_edit,
    &cli_cmd_endorse,    &cli_cmd_publish,     &cli_cmd_retract,
    &cli_cmd_import,     &cli_cmd_sync,        &cli_cmd_open,
    &cli_cmd_desk_open,  &cli_cmd_init,        &cli_cmd_team_invite,
    &cli_cmd_team_join,  &cli_cmd_partner_add};

const struct cli_commands cli_commands = {
    all, sizeof(all) / sizeof(all[0]), daily, sizeof(daily) / sizeof(daily[0])};

const struct cli_command *cli_commands_find(const char *name, const char *sub)
{
    for (size_t i = 0; i < cli_commands.count; i++) {
        const struct cli_command *command = cli_commands.all[i].command;

        if (strcmp(command->name, name) == 0 &&
            (command->sub == NULL ||
             (sub != NULL && strcmp(command->sub, sub) == 0))) {
            return command;
        }
    }
    return NULL;
}
