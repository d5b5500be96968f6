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
#define HELP "Get help"

/* In the order of the help: name, group, is_common. Each is defined in
 * cmd_<name>.c, or in cmd_<name>_<sub>.c where those of one name are long. */
/* clang-format off */
#define CLI_COMMAND_MAP(X) \
    X(desk_open, DESK, true) \
    X(desk_code, DESK, false) \
    X(desk_add, DESK, false) \
    X(desk_list, DESK, false) \
    X(desk_remove, DESK, false) \
    X(desk_backup, DESK, false) \
    X(desk_restore, DESK, false) \
    X(init, TEAM, true) \
    X(key_new, TEAM, false) \
    X(key_list, TEAM, false) \
    X(key_show, TEAM, false) \
    X(key_export, TEAM, false) \
    X(key_import, TEAM, false) \
    X(key_passphrase, TEAM, false) \
    X(team_found, TEAM, true) \
    X(team_invite, TEAM, true) \
    X(team_join, TEAM, true) \
    X(team_member, TEAM, false) \
    X(team_list, TEAM, false) \
    X(team_show, TEAM, false) \
    X(team_profile, TEAM, false) \
    X(team_revoke, TEAM, false) \
    X(team_rotate, TEAM, false) \
    X(team_vouch, TEAM, false) \
    X(name_set, TEAM, false) \
    X(name_remove, TEAM, false) \
    X(inbox, FIND, true) \
    X(search, FIND, true) \
    X(similar, FIND, true) \
    X(thread, FIND, true) \
    X(chain, FIND, true) \
    X(list, FIND, true) \
    X(show, FIND, false) \
    X(log, FIND, false) \
    X(stats, FIND, false) \
    X(capture, WRITE, true) \
    X(claim_add, WRITE, true) \
    X(claim_correct, WRITE, false) \
    X(source_add, WRITE, true) \
    X(verdict_add, WRITE, true) \
    X(verdict_review, WRITE, false) \
    X(edit, WRITE, false) \
    X(endorse, WRITE, true) \
    X(publish, WRITE, true) \
    X(retract, WRITE, true) \
    X(blackout, WRITE, false) \
    X(takedown, WRITE, false) \
    X(import, FILES, true) \
    X(imports_list, FILES, false) \
    X(imports_show, FILES, false) \
    X(imports_visit, FILES, false) \
    X(imports_prepare, FILES, false) \
    X(export, FILES, false) \
    X(load, FILES, false) \
    X(prove, FILES, true) \
    X(verify, FILES, true) \
    X(partner_add, OTHERS, true) \
    X(partner_show, OTHERS, false) \
    X(partner_list, OTHERS, false) \
    X(partner_accept, OTHERS, false) \
    X(partner_remove, OTHERS, false) \
    X(alliance_join, OTHERS, false) \
    X(alliance_leave, OTHERS, false) \
    X(trust_add, OTHERS, true) \
    X(trust_list, OTHERS, false) \
    X(trust_remove, OTHERS, false) \
    X(sync, OTHERS, true) \
    X(matches, OTHERS, false) \
    X(link, OTHERS, false) \
    X(challenge, OTHERS, false) \
    X(carry, OTHERS, false) \
    X(open, ROOM, true) \
    X(site, ROOM, false) \
    X(hide, ROOM, false) \
    X(room_list, ROOM, false) \
    X(room_show, ROOM, false) \
    X(room_omit, ROOM, false) \
    X(room_release, ROOM, false) \
    X(room_confirm, ROOM, false) \
    X(room_reports, ROOM, false) \
    X(host_setup, HOST, false) \
    X(host_invite, HOST, false) \
    X(host_adopt, HOST, false) \
    X(host_list, HOST, false) \
    X(host_close, HOST, false) \
    X(host_open, HOST, false) \
    X(host_remove, HOST, false) \
    X(status, UPKEEP, false) \
    X(peers, UPKEEP, false) \
    X(peer_add, UPKEEP, false) \
    X(peer_remove, UPKEEP, false) \
    X(follow, UPKEEP, false) \
    X(model_use, UPKEEP, false) \
    X(model_status, UPKEEP, false) \
    X(model_off, UPKEEP, false) \
    X(files_move, UPKEEP, false) \
    X(files_status, UPKEEP, false) \
    X(backup, UPKEEP, false) \
    X(restore, UPKEEP, false) \
    X(resume, UPKEEP, false) \
    X(check, UPKEEP, false) \
    X(erase, UPKEEP, false) \
    X(erasures_list, UPKEEP, false) \
    X(erasures_export, UPKEEP, false) \
    X(erasures_import, UPKEEP, false) \
    X(help, HELP, false) \
    X(completion, HELP, false)
/* clang-format on */

#define DECLARE(name, ...) extern const struct cli_command cli_cmd_##name;
CLI_COMMAND_MAP(DECLARE)

#define ROW(name, group, is_common) {&cli_cmd_##name, group, is_common},
static const struct cli_listed all[] = {CLI_COMMAND_MAP(ROW)};

const struct cli_commands cli_commands = {all, sizeof(all) / sizeof(all[0])};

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
