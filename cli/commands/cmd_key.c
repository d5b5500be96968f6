/* SPDX-License-Identifier: Apache-2.0 */
/* assay key: the keys of this ledger's folder. A secret is never printed. */
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/found.h"
#include "../write/input.h"
#include "formats/text/shell.h"
#include "store/keys/keyfile.h"

static struct assay_bytes bytes_of(const char *data, size_t len)
{
    return (struct assay_bytes){(const uint8_t *)data, len};
}

static void report_name(const char *name)
{
    cli_report(
        "\"%s\" can't be a key name. Use at most %d letters, digits, - _ and .",
        name, STORE_KEY_NAME_MAX);
}

static enum cli_exit run_new(struct cli_context *context,
                             const struct cli_args *args)
{
    const char *name = cli_args_value(args, "name");
    struct store_key_info info;
    char *passphrase = NULL;
    size_t len = 0;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE && !store_keyfile_is_name(name)) {
        report_name(name);
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE &&
        store_keyring_find(context->ledger, name, &info) == ASSAY_OK) {
        cli_report("there is already a key called \"%s\". Choose another name.",
                   name);
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE) {
        code = cli_found_passphrase(args, &passphrase, &len);
    }
    if (code == CLI_DONE) {
        code = cli_found_key(context, name, bytes_of(passphrase, len), &info);
    }
    sodium_free(passphrase);
    return code;
}

static bool is_usable(const struct store_key_info *info)
{
    static const struct assay_key none;

    return !assay_key_equal(&info->key, &none);
}

/* Puts the members of a key; of a file that cannot be used, its name. */
static void put_key(struct fmt_doc *doc, json_t *object,
                    const struct store_key_info *info)
{
    bool usable = is_usable(info);

    fmt_doc_put_word(doc, object, "name", info->name);
    fmt_doc_put_bool(doc, object, "is_usable", usable);
    fmt_doc_put_id(doc, object, "key", ASSAY_ID_KEY,
                   usable ? info->key.bytes : NULL);
    if (usable) {
        fmt_doc_put_time(doc, object, "made", info->made_s);
        fmt_doc_put_bool(doc, object, "is_encrypted", info->is_encrypted);
    } else {
        fmt_doc_put_null(doc, object, "made");
        fmt_doc_put_null(doc, object, "is_encrypted");
    }
}

static enum cli_exit print_json(const struct store_key_info *keys, size_t count)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-keys/1");
    json_t *list = fmt_doc_list(&doc);

    for (size_t i = 0; i < count; i++) {
        json_t *object = fmt_doc_object(&doc);

        put_key(&doc, object, &keys[i]);
        fmt_doc_add(&doc, list, object);
    }
    fmt_doc_put(&doc, document, "keys", list);
    return cli_doc_print(&doc, document);
}

static void print_unusable(const struct store_key_info *info)
{
    char head[STORE_KEY_NAME_MAX + 1];
    char advice[FMT_SHELL_WORD_MAX + 64];

    (void)snprintf(head, sizeof(head), "%-20s", info->name);
    (void)snprintf(advice, sizeof(advice),
                   "this key file cannot be used. See: assay key show %s",
                   fmt_shell_word(info->name).text);
    cli_term_entry(stdout, head, assay_bytes_of(advice));
}

static void print_line(const struct store_key_info *info)
{
    const char *kind = info->is_encrypted ? "passphrase" : "plain";
    char text[ASSAY_ID_TEXT_MAX];

    if (!is_usable(info)) {
        print_unusable(info);
        return;
    }
    assay_id_format(ASSAY_ID_KEY, info->key.bytes, text);
    if (cli_is_terminal(stdout)) {
        (void)printf("%-20s  %s\n  %s\n", info->name, kind, text);
    } else {
        (void)printf("%-20s %s %s\n", info->name, text, kind);
    }
}

static enum cli_exit run_list(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_key_info *keys = NULL;
    size_t count = 0;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    (void)args;
    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_keyring_list(context->ledger, &keys, &count);
    if (err != ASSAY_OK) {
        return cli_context_keys_err(context, NULL, err);
    }
    if (context->json) {
        code = print_json(keys, count);
    } else if (count == 0) {
        cli_note(
            "There is no key yet. Create one with: assay key new --name NAME");
    }
    for (size_t i = 0; i < count && !context->json; i++) {
        print_line(&keys[i]);
    }
    free(keys);
    return code == CLI_DONE && count == 0 ? CLI_NO : code;
}

static enum cli_exit run_show(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_key_info info;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code == CLI_DONE) {
        code =
            cli_context_one_key(context, cli_args_positional(args, 0), &info);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (context->json) {
        struct fmt_doc doc = {false};
        json_t *document = fmt_doc_begin(&doc, "assay-key/1");

        put_key(&doc, document, &info);
        return cli_doc_print(&doc, document);
    }
    print_line(&info);
    return CLI_DONE;
}

static enum cli_exit run_export(struct cli_context *context,
                                const struct cli_args *args)
{
    const char *path = cli_args_value(args, "output");
    struct store_key_info info;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code == CLI_DONE) {
        code =
            cli_context_one_key(context, cli_args_positional(args, 0), &info);
    }
    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_keyring_export(context->ledger, info.name, path);
    if (err != ASSAY_OK) {
        return cli_report_err(path, err, NULL);
    }
    cli_note(
        "%s contains the key %s%s. Anyone who has the file can sign with it.",
        path, info.name,
        info.is_encrypted ? ", protected by its passphrase"
                          : " without a passphrase");
    return CLI_DONE;
}

/* Says why a file could not be taken in under that name, or under its own. */
static enum cli_exit say_not_imported(const char *path, const char *name,
                                      enum assay_err err)
{
    if (err == ASSAY_E_EXISTS) {
        cli_report("there is already a key with that name. Choose another with "
                   "--name NAME.");
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s does not exist.", path);
        return CLI_ENVIRONMENT;
    }
    if (name != NULL && !store_keyfile_is_name(name)) {
        report_name(name);
        return CLI_USAGE;
    }
    if (err == ASSAY_E_TRUNCATED || err == ASSAY_E_MALFORMED ||
        err == ASSAY_E_LIMIT) {
        cli_report("%s is not a key file from assay key export.", path);
        return CLI_REFUSED;
    }
    return cli_report_err(path, err, NULL);
}

static enum cli_exit run_import(struct cli_context *context,
                                const struct cli_args *args)
{
    const char *path = cli_args_positional(args, 0);
    const char *name = cli_args_value(args, "name");
    struct store_key_info info;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err =
        store_keyring_import(context->ledger, path, name, &info);
    if (err != ASSAY_OK) {
        return say_not_imported(path, name, err);
    }
    cli_print_id(ASSAY_ID_KEY, info.key.bytes);
    cli_note("The key was imported as %s.", info.name);
    return CLI_DONE;
}

static enum cli_exit run_passphrase(struct cli_context *context,
                                    const struct cli_args *args)
{
    struct store_key_info info;
    char prompt[STORE_KEY_NAME_MAX + 32];
    char *old = NULL;
    char *new = NULL;
    size_t old_len = 0;
    size_t new_len = 0;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code =
            cli_context_one_key(context, cli_args_positional(args, 0), &info);
    }
    if (code == CLI_DONE && info.is_encrypted) {
        (void)snprintf(prompt, sizeof(prompt),
                       "Current passphrase for the key %s", info.name);
        code =
            cli_input_passphrase(prompt, CLI_PASSPHRASE_HELD, &old, &old_len);
    }
    if (code == CLI_DONE && !cli_args_has(args, "remove")) {
        code = cli_input_passphrase("New passphrase",
                                    info.is_encrypted ? CLI_PASSPHRASE_CHANGED
                                                      : CLI_PASSPHRASE_SET,
                                    &new, &new_len);
    }
    if (code == CLI_DONE && new_len == 0 && !cli_args_has(args, "remove")) {
        cli_report("the new passphrase is empty. To store the key without a "
                   "passphrase, use --remove.");
        code = CLI_USAGE;
    }
    if (code == CLI_DONE) {
        enum assay_err err = store_keyring_set_passphrase(
            context->ledger, info.name, bytes_of(old, old_len),
            bytes_of(new, new_len));

        code =
            err == ASSAY_OK ? CLI_DONE : cli_report_err(info.name, err, NULL);
    }
    sodium_free(old);
    sodium_free(new);
    return code;
}

#define WHICH_KEY                                                              \
    "If KEY is left out, it is the key of --as, or the only key there is."

static const struct cli_option new_options[] = {
    {"name", "NAME", "a name for the key", true, false},
    {"no-passphrase", NULL, "store the key without a passphrase", false, false},
    {0},
};
static const struct cli_option export_options[] = {
    {"output", "FILE", "the file to write; -o is short for --output", true,
     false},
    {0},
};
static const struct cli_option import_options[] = {
    {"name", "NAME", "a new name for the key (default: the name in the file)",
     false, false},
    {0},
};
static const struct cli_option passphrase_options[] = {
    {"remove", NULL, "store the key without a passphrase", false, false},
    {0},
};

const struct cli_command cli_cmd_key_new = {
    .name = "key",
    .sub = "new",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Create a key to sign with.",
    .arguments = "",
    .options = new_options,
    .details = "Prints the key's public part, which others may know. On a "
               "terminal, it asks for a passphrase; an empty one stores the "
               "key without protection. Elsewhere, ASSAY_NEW_PASSPHRASE_FILE "
               "or ASSAY_PASSPHRASE_FILE names a file with the passphrase.",
    .example = "assay key new --name ann",
    .run = run_new,
};
const struct cli_command cli_cmd_key_list = {
    .name = "key",
    .sub = "list",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "List the keys in this ledger's folder.",
    .arguments = "",
    .example = "assay key list",
    .run = run_list,
};
const struct cli_command cli_cmd_key_show = {
    .name = "key",
    .sub = "show",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show a key's name and public part.",
    .arguments = "[KEY]",
    .positional_max = 1,
    .details = WHICH_KEY,
    .example = "assay key show ann",
    .run = run_show,
};
const struct cli_command cli_cmd_key_export = {
    .name = "key",
    .sub = "export",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Copy a key to a file, to back it up or move it.",
    .arguments = "[KEY]",
    .positional_max = 1,
    .options = export_options,
    .details = "The file contains the secret key, protected by its passphrase "
               "if it has one. An existing file is not overwritten. " WHICH_KEY,
    .example = "assay key export ann.next-qxyz9k2m -o /media/stick/spare.key",
    .run = run_export,
};
const struct cli_command cli_cmd_key_import = {
    .name = "key",
    .sub = "import",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Add a key from an exported file.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .options = import_options,
    .example = "assay key import /media/stick/spare.key",
    .run = run_import,
};
const struct cli_command cli_cmd_key_passphrase = {
    .name = "key",
    .sub = "passphrase",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Change, set or remove a key's passphrase.",
    .arguments = "[KEY]",
    .positional_max = 1,
    .options = passphrase_options,
    .details = "On a terminal, it asks for the passphrases. Elsewhere, "
               "ASSAY_PASSPHRASE_FILE names a file with the current one, and "
               "ASSAY_NEW_PASSPHRASE_FILE a file with the new one. To store "
               "the key without a passphrase, use --remove. " WHICH_KEY,
    .example = "assay key passphrase ann",
    .run = run_passphrase,
};
