/* SPDX-License-Identifier: Apache-2.0 */
/* What the table of keys says to people: assayd.conf(5), and a sample. */
#include "config.h"

#include "scdoc.h"

static const char *const sections[][2] = {
    {"node", "The node itself."},
    {"network", "Connections to other nodes."},
    {"policy", "Which records the node keeps and passes on."},
    {"captures", "Saved copies of pages."},
    {"receipts", "Evidence of when a record existed."},
    {"mail", "Notices by mail."},
    {"backup", "Daily backups without systemd."},
    {"alarms", "How the node reports what is wrong."},
    {"metrics", "Monitoring."},
    {"http", "The reading room: pages, feeds and an API for the public."},
};

static void put_key(FILE *out, const struct node_config_key *key)
{
    (void)fputc('*', out);
    node_scdoc_put(out, key->name);
    (void)fputs("* = _", out);
    node_scdoc_put(out, key->value);
    (void)fputs("_\n\t", out);
    node_scdoc_put(out, key->help);
    if (key->preset[0] != '\0') {
        (void)fputs(" Default: ", out);
        node_scdoc_put(out, key->preset);
        (void)fputc('.', out);
    }
    (void)fputs(key->is_live ? "\n\n" : " A change needs a restart.\n\n", out);
}

void node_config_print_scdoc(FILE *out)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);
    const char *section = "";

    (void)fputs(
        "assayd.conf(5)\n\n# NAME\n\nassayd.conf - configuration of assayd, a "
        "node that exchanges fact\\-checks\n\n# SYNOPSIS\n\n*assayd* "
        "*\\-\\-config* _FILE_\n\n# DESCRIPTION\n\nThe file has sections in "
        "brackets, and lines of the form key = value.\n\nLines that begin with "
        "; or \\# are comments. So is the rest of a line after a blank and one "
        "of these signs, unless a digit follows the \\#.\n\nA value may stand "
        "in straight or curly quotation marks, which are not a part of it. "
        "Between them, ; and \\# are text. A value that begins with a "
        "quotation mark of its own needs marks of another kind around it. A "
        "title or path with a word such as \\#facts needs marks, too, and so "
        "does one that has more words after \\#, ; or //, since "
        "these could be a comment.\n\nSections, keys and keywords such as "
        "info may have capitals. Outside quotation marks, a no\\-break space "
        "is a blank. The file is UTF\\-8, or UTF\\-16 with a byte\\-order "
        "mark, and its lines may end as on Windows.\n\nValues in a list are "
        "separated by blanks or commas. A "
        "long list can continue on further lines that begin with blanks, or "
        "repeat the key.\n\nUnknown "
        "sections and keys are errors. To check a file without starting the "
        "node, run *assayd \\-\\-check\\-config*. To read a changed file "
        "without a restart, send the node a SIGHUP; if the file has an error, "
        "the old settings stay.\n\nThe service reads /etc/assay/assayd.conf, "
        "and "
        "then each file in /etc/assay/conf.d whose name ends in .conf, sorted "
        "by "
        "name. A key in a later file replaces the earlier value, also a whole "
        "list. Upgrades never change that folder, so put your own settings "
        "there.\n\nEach key can also be set by a variable: ASSAYD, the section "
        "and the key, in capitals and joined by underscores, such as "
        "ASSAYD_HTTP_URL or ASSAYD_CAPTURES_SIZE_MAX. A variable replaces the "
        "value from the files, and an option replaces both.\n\n",
        out);
    for (size_t i = 0; i < count; i++) {
        for (size_t at = 0; at < sizeof(sections) / sizeof(sections[0]); at++) {
            if (strcmp(section, keys[i].section) != 0 &&
                strcmp(sections[at][0], keys[i].section) == 0) {
                (void)fprintf(out, "# [%s]\n\n%s\n\n", sections[at][0],
                              sections[at][1]);
            }
        }
        section = keys[i].section;
        put_key(out, &keys[i]);
    }
    (void)fputs("# EXAMPLE\n\n```\n[node]\nledger = /var/lib/assay\n\n[network]"
                "\nlisten = [::]:7117\npeers = "
                "node1qqq...@desk.example.org:7117\n\n[policy]\naccept = "
                "vouched:1\n```\n\n# SEE ALSO\n\n*assayd*(8), *assay*(1)\n",
                out);
}

void node_config_print_sample(FILE *out)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);
    const char *section = "";

    (void)fputs("; The defaults. Remove a semicolon to change one; see "
                "assayd.conf(5).\n",
                out);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(section, keys[i].section) != 0) {
            (void)fprintf(out, "\n[%s]\n", keys[i].section);
        }
        section = keys[i].section;
        (void)fprintf(out, ";%s = %s\n", keys[i].name, keys[i].preset);
    }
}
