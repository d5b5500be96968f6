/* SPDX-License-Identifier: Apache-2.0 */
#include "hints.h"

#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "formats/text/shell.h"
#include "options.h"
#include "protocol/id.h"
#include "protocol/id_prefix.h"
#include "protocol/kind.h"
#include "protocol/limits.h"
#include "report.h"

#define OTHER_WAYS "To compare all five ways: assay help remove"

/* Words that people try, and what does the job here. */
struct hint {
    const char *words; /* Separated by blanks. */
    const char *advice;
};

/* For records, also after "claim", "source" or "verdict". */
static const struct hint record_hints[] = {
    {"edit change correct fix modify update",
     "To change a check: assay edit CLAIM. To reword only a claim: assay claim "
     "correct CLAIM. To replace a verdict: assay verdict add CLAIM. To "
     "withdraw "
     "a record: assay retract RECORD"},
    {"undo withdraw revert",
     "To withdraw a record of your team: assay retract RECORD. " OTHER_WAYS},
    {"delete remove rm del",
     "To withdraw a record of your team: assay retract RECORD. To remove a "
     "record's text from this ledger: assay erase RECORD. " OTHER_WAYS},
    {"unpublish depublish",
     "To keep a check from readers: assay takedown CLAIM. " OTHER_WAYS},
    {"redact",
     "To remove words from a check: assay blackout CLAIM. " OTHER_WAYS},
    {"share send push",
     "To approve a colleague's verdict for publication: assay endorse VERDICT. "
     "To send records to another node: assay sync NODE@HOST:PORT"},
    {"find", "To find a claim: assay search WORDS"},
    {"proof", "To write a claim's proof: assay prove CLAIM"},
    {"approve sign signoff", "To approve a verdict: assay endorse VERDICT"},
    {"object dispute reply", "To object to a record: assay challenge RECORD"},
};

static const struct hint other_hints[] = {
    {"ls claims", "To list claims: assay list claims"},
    {"sources", "To list sources: assay list sources"},
    {"verdicts", "To list verdicts: assay list verdicts"},
    {"captures", "To list captures: assay list captures"},
    {"teams", "To list teams: assay team list"},
    {"keys", "To list keys: assay key list"},
    {"save archive fetch", "To save a copy of a page: assay capture URL"},
    {"add new create",
     "To add a claim: assay claim add. For other things, see: assay help"},
    {"start serve node daemon", "To run a node: assayd"},
    {"version", "To see the version: assay --version"},
};

/* Second words that people try in a group of commands. */
static const struct {
    const char *groups;
    struct hint hint;
} group_hints[] = {
    {"claim", {"list ls all", "To list claims: assay list claims"}},
    {"source", {"list ls all", "To list sources: assay list sources"}},
    {"verdict", {"list ls all", "To list verdicts: assay list verdicts"}},
    {"claim", {"show", "To show a claim with its verdicts: assay chain CLAIM"}},
    {"source verdict", {"show", "To show a record: assay show RECORD"}},
    {"key", {"add create generate", "To create a key: assay key new"}},
    {"key team",
     {"delete remove revoke",
      "To remove a member or a key from your team: assay team revoke KEY"}},
    {"team", {"create new init", "To create a team: assay team found"}},
    {"team",
     {"add", "To add a member by a link: assay team invite. By their key: "
             "assay team member KEY"}},
    {"team", {"edit rename", "To change a team: assay team profile"}},
    {"peer", {"list ls show", "To list peers: assay peers"}},
};

/* Whether a word is among others that blanks separate. */
static bool is_among(const char *word, const char *words)
{
    const size_t len = strlen(word);

    while (*words != '\0') {
        size_t next = strcspn(words, " ");

        if (next == len && strncmp(words, word, len) == 0) {
            return true;
        }
        words += next + (words[next] == ' ' ? 1 : 0);
    }
    return false;
}

static const char *advice_on(const char *word, const struct hint *hints,
                             size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (is_among(word, hints[i].words)) {
            return hints[i].advice;
        }
    }
    return NULL;
}

static const char *advice_on_record(const char *word)
{
    return advice_on(word, record_hints,
                     sizeof(record_hints) / sizeof(record_hints[0]));
}

static const char *advice_in_group(const char *name, const char *sub)
{
    for (size_t i = 0; i < sizeof(group_hints) / sizeof(group_hints[0]); i++) {
        if (is_among(name, group_hints[i].groups) &&
            is_among(sub, group_hints[i].hint.words)) {
            return group_hints[i].hint.advice;
        }
    }
    return is_among(name, "claim source verdict") ? advice_on_record(sub)
                                                  : NULL;
}

/* The word that was probably meant: a command's first word or, with a group,
 * the second word of one of its commands. NULL where none is near. */
static const char *nearest_word(const struct cli_commands *commands,
                                const char *group, const char *typed)
{
    const char *nearest = NULL;
    size_t best = CLI_NO_TYPO;

    for (size_t i = 0; i < commands->count; i++) {
        const struct cli_command *command = commands->all[i].command;
        const char *word = group == NULL ? command->name : command->sub;

        if (word == NULL ||
            (group != NULL && strcmp(group, command->name) != 0)) {
            continue;
        }
        size_t distance = cli_options_typo(typed, word);
        if (distance < best) {
            best = distance;
            nearest = word;
        }
    }
    return nearest;
}

/* "team" alone, or with a word that no command of the group has. */
static void report_group(const struct cli_commands *commands, const char *name,
                         const char *sub)
{
    if (sub == NULL || sub[0] == '-') {
        cli_report("\"%s\" needs another word after it. See: assay help %s",
                   name, name);
        return;
    }
    const char *advice = advice_in_group(name, sub);
    const char *nearest = nearest_word(commands, name, sub);

    if (advice != NULL) {
        cli_report("there is no command \"%s %s\". %s", name, sub, advice);
    } else if (nearest != NULL) {
        cli_report("there is no command \"%s %s\". Did you mean \"%s %s\"?",
                   name, sub, name, nearest);
    } else {
        cli_report("there is no command \"%s %s\". See: assay help %s", name,
                   sub, name);
    }
}

enum cli_exit cli_hint_command(const struct cli_commands *commands,
                               const char *name, const char *sub)
{
    const char *nearest = nearest_word(commands, NULL, name);
    const char *advice = advice_on_record(name);

    if (advice == NULL) {
        advice = advice_on(name, other_hints,
                           sizeof(other_hints) / sizeof(other_hints[0]));
    }
    if (nearest != NULL && strcmp(nearest, name) == 0) {
        report_group(commands, name, sub);
    } else if (advice != NULL) {
        cli_report("there is no command \"%s\". %s", name, advice);
    } else if (nearest != NULL) {
        cli_report("there is no command \"%s\". Did you mean \"%s\"?", name,
                   nearest);
    } else {
        cli_report("there is no command \"%s\". See: assay help", name);
    }
    return CLI_USAGE;
}

const char *cli_hint_list(uint64_t kind)
{
    switch (kind) {
    case ASSAY_KIND_CLAIM:
        return "list claims";
    case ASSAY_KIND_SOURCE:
        return "list sources";
    case ASSAY_KIND_VERDICT:
        return "list verdicts";
    case ASSAY_KIND_CAPTURE:
        return "list captures";
    case ASSAY_KIND_FOUND:
        return "team list";
    default:
        return "log";
    }
}

static void report_file(const char *path, uint64_t kind)
{
    if (kind == ASSAY_KIND_CAPTURE) {
        cli_report("%s is a file, and an id is needed here. To store the file "
                   "and get its id: assay capture %s",
                   path, fmt_shell_word(path).text);
    } else {
        cli_report("%s is a file, and an id is needed here. To check an "
                   "exported file: assay verify %s\nTo add its records to this "
                   "ledger: assay import %s",
                   path, fmt_shell_word(path).text, fmt_shell_word(path).text);
    }
}

static void report_address(const char *url, uint64_t kind)
{
    if (kind == ASSAY_KIND_CAPTURE) {
        cli_report("%s is a web address, and an id is needed here. To cite the "
                   "page without a saved copy, use --url. To save the page and "
                   "get its id: assay capture %s",
                   url, fmt_shell_word(url).text);
    } else if (kind == ASSAY_KIND_SOURCE) {
        cli_report("%s is a web address, and a source's id is needed here. To "
                   "see the ids: assay chain %s",
                   url, fmt_shell_word(url).text);
    } else {
        cli_report("%s is a web address, and an id is needed here. To find its "
                   "claims: assay search %s\nTo add a claim from that page: "
                   "assay claim add --url %s",
                   url, fmt_shell_word(url).text, fmt_shell_word(url).text);
    }
}

bool cli_hint_begins_as_id(const char *text)
{
    static const enum assay_id_type types[] = {
        ASSAY_ID_RECORD,  ASSAY_ID_CLAIM, ASSAY_ID_SOURCE, ASSAY_ID_VERDICT,
        ASSAY_ID_CAPTURE, ASSAY_ID_TEAM,  ASSAY_ID_KEY,    ASSAY_ID_NODE};

    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        const char *name = assay_id_type_name(types[i]);
        const size_t len = strlen(name);

        if (strncasecmp(text, name, len) == 0 && text[len] == '1') {
            return true;
        }
    }
    return false;
}

enum cli_exit cli_hint_id(const char *text, uint64_t kind, enum assay_err err)
{
    struct stat file;

    if (strstr(text, "://") != NULL) {
        report_address(text, kind);
    } else if (cli_hint_begins_as_id(text) && err == ASSAY_E_TRUNCATED) {
        cli_report("\"%s\" is too short. Give at least %d characters after "
                   "%.*s.",
                   text, ASSAY_ID_SHORT_MIN, (int)strcspn(text, "1") + 1, text);
    } else if (cli_hint_begins_as_id(text)) {
        cli_report("there is a typo in \"%s\". Copy the id again, or list what "
                   "is here: assay %s",
                   text, cli_hint_list(kind));
    } else if (stat(text, &file) == 0 && S_ISREG(file.st_mode)) {
        report_file(text, kind);
    } else {
        cli_report("\"%s\" is not an id. Ids look like claim1qxy... To see "
                   "them: assay %s",
                   text, cli_hint_list(kind));
    }
    return CLI_USAGE;
}
