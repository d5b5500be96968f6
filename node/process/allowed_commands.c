/* SPDX-License-Identifier: Apache-2.0 */
#include "allowed_commands.h"

#include "protocol/id.h"
#include "protocol/text.h"

#include <string.h>

#define FOR_DESK "--ledger LEDGER --team ID "

/* A word in capitals stands for a value, and one that ends with "=" for that
 * option with any value. */
static const struct {
    const char *start; /* These words come first, in this order. */
    const char *rest;  /* Any of these may follow. */
} commands[] = {
    {"backup --ledger LEDGER --all BACKUP", "--restic"},
    {"check --ledger LEDGER --background", ""},
    {FOR_DESK "capture --unsigned",
     "--max-bytes= --timeout= --browser --warc=- - URL"},
    {FOR_DESK "capture --text ID --pages", ""},
    {FOR_DESK "similar --json", "--limit= ID"},
    {FOR_DESK "imports prepare", ""},
    {FOR_DESK "imports visit",
     "--json --wait --seconds= --max-bytes= --archive URL"},
    {FOR_DESK "--json partner show", "--allow-private -- LINK"},
    {FOR_DESK "--json partner add --once --expect ID",
     "--allow-private -- LINK"},
    {FOR_DESK "--json alliance join --once --expect ID",
     "--allow-private -- LINK"},
};

static bool is(struct assay_bytes pattern, const char *word)
{
    return assay_bytes_equal(pattern, assay_bytes_of(word));
}

static bool matches(const struct node_own_folders *folders,
                    struct assay_bytes pattern, const char *word)
{
    struct assay_id_prefix id;

    if (is(pattern, "LEDGER")) {
        return strcmp(word, folders->ledger) == 0;
    }
    if (is(pattern, "BACKUP")) {
        return word[0] != '\0' && strcmp(word, folders->backup) == 0;
    }
    if (is(pattern, "ID")) {
        return assay_id_parse(assay_bytes_of(word), &id, NULL) == ASSAY_OK;
    }
    if (is(pattern, "URL")) {
        return assay_text_is_url(assay_bytes_of(word));
    }
    /* As a member has typed it. These commands never take it for a file. */
    if (is(pattern, "LINK")) {
        return word[0] != '-';
    }
    return pattern.data[pattern.len - 1] == '='
               ? strncmp(word, (const char *)pattern.data, pattern.len) == 0
               : is(pattern, word);
}

static struct assay_bytes take_pattern(const char **patterns)
{
    const struct assay_bytes pattern = {(const uint8_t *)*patterns,
                                        strcspn(*patterns, " ")};

    *patterns += pattern.len + strspn(*patterns + pattern.len, " ");
    return pattern;
}

static bool matches_any(const struct node_own_folders *folders,
                        const char *patterns, const char *word)
{
    while (*patterns != '\0') {
        if (matches(folders, take_pattern(&patterns), word)) {
            return true;
        }
    }
    return false;
}

static bool matches_command(const struct node_own_folders *folders, size_t row,
                            const char *const *words)
{
    for (const char *start = commands[row].start; *start != '\0'; words++) {
        if (*words == NULL || !matches(folders, take_pattern(&start), *words)) {
            return false;
        }
    }
    while (*words != NULL && matches_any(folders, commands[row].rest, *words)) {
        words++;
    }
    return *words == NULL;
}

bool node_command_is_allowed(const struct node_own_folders *folders,
                             const char *const *argv)
{
    for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
        if (strcmp(argv[0], "assay") == 0 &&
            matches_command(folders, i, argv + 1)) {
            return true;
        }
    }
    return false;
}
