/* SPDX-License-Identifier: Apache-2.0 */
#include "input.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "../interrupt.h"
#include "../report.h"
#include "../values.h"
#include "editor.h"
#include "formats/input/date.h"
#include "formats/input/typed_value.h"
#include "formats/text/characters.h"
#include "protocol/check.h"
#include "system/files.h"

/* What "-" stands for, once it was read. */
struct cli_standard {
    bool is_read;
    /* "-" until then: args borrows it. Decoding makes up to three bytes of one.
     */
    char text[3 * CLI_TYPED_MAX + 2];
};

static bool takes_text(const struct cli_command *command, const char *name)
{
    for (const struct cli_option *at = command->options;
         at != NULL && at->name != NULL; at++) {
        if (strcmp(at->name, name) == 0) {
            return at->value != NULL && strcmp(at->value, "TEXT") == 0;
        }
    }
    return false;
}

enum cli_exit cli_input_begin(const struct cli_command *command,
                              struct cli_args *args)
{
    size_t count = 0;
    size_t index = 0;

    for (size_t i = 0; i < args->option_count; i++) {
        if (args->values[i] != NULL && strcmp(args->values[i], "-") == 0 &&
            takes_text(command, args->names[i])) {
            index = i;
            count++;
        }
    }
    if (count == 0) {
        return CLI_DONE;
    }
    for (size_t i = 0; i < args->positional_count; i++) {
        count += strcmp(args->positionals[i], "-") == 0 ? 1U : 0U;
    }
    if (count > 1) {
        cli_report("- stands for standard input, which can be read only once, "
                   "but you gave it %zu times.",
                   count);
        return CLI_USAGE;
    }
    args->standard = calloc(1, sizeof(*args->standard));
    if (args->standard == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    args->standard->text[0] = '-';
    args->values[index] = args->standard->text;
    return CLI_DONE;
}

enum cli_exit cli_input_end(struct cli_args *args, enum cli_exit code)
{
    struct cli_standard *standard = args->standard;

    if (standard != NULL && standard->is_read && code != CLI_DONE &&
        isatty(STDIN_FILENO)) {
        cli_editor_keep(standard->text);
    }
    free(standard);
    args->standard = NULL;
    return code;
}

/* After Ctrl-C, text has what was typed until then. */
static enum assay_err read_all(char *text, size_t *len_out)
{
    struct assay_buffer typed = {0};
    struct cli_watch watch;

    cli_watch_begin(&watch, NULL);
    enum assay_err err = system_files_load(STDIN_FILENO, CLI_TYPED_MAX,
                                           watch.store.stop_fd, &typed);
    cli_interrupt_release();
    memcpy(text, assay_buffer_bytes(&typed).data, typed.len);
    *len_out = typed.len;
    assay_buffer_clear(&typed);
    return err;
}

/* Replaces the len bytes in text with the value of the option. */
static enum cli_exit convert_standard(const char *name, char *text, size_t len)
{
    char *decoded = NULL;
    enum cli_exit code = cli_values_decode(
        name, (struct assay_bytes){(const uint8_t *)text, len}, &decoded);

    if (code != CLI_DONE) {
        return code;
    }
    if (!cli_values_is_exact(name)) {
        fmt_chars_trim(decoded);
    }
    len = strlen(decoded);
    while (len > 0 && decoded[len - 1] == '\n') {
        len--;
    }
    memcpy(text, decoded, len);
    text[len] = '\0';
    free(decoded);
    return CLI_DONE;
}

static enum cli_exit read_standard(const char *name,
                                   struct cli_standard *standard)
{
    char *text = standard->text;
    size_t len = 0;

    if (isatty(STDIN_FILENO)) {
        cli_note("Type the text for --%s. To end it, press Ctrl-D on a line of "
                 "its own.",
                 name);
    }
    enum assay_err err = read_all(text, &len);
    standard->is_read = true;
    text[len] = '\0';
    if (err == ASSAY_E_STOPPED) {
        (void)fputs(isatty(STDIN_FILENO) ? "\n" : "", stderr);
        cli_report("interrupted. Nothing was signed.");
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the standard input for --%s is longer than %d bytes. A "
                   "text can have at most %d.",
                   name, CLI_TYPED_MAX, ASSAY_TEXT_MAX);
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? convert_standard(name, text, len)
                           : cli_report_err("standard input", err, NULL);
}

enum cli_exit cli_input_value(const struct cli_args *args, const char *name,
                              const char **value_out)
{
    struct cli_standard *standard = args->standard;
    const char *value = cli_args_value(args, name);
    enum cli_exit code = CLI_DONE;

    if (standard != NULL && value == standard->text && !standard->is_read) {
        code = read_standard(name, standard);
    }
    if (code == CLI_DONE) {
        *value_out = value;
    }
    return code;
}

static enum cli_exit check_text(const char *option_name, const char *text)
{
    struct fmt_remark remark;

    if (text[0] == '\0') {
        cli_report("--%s is empty. Nothing was saved.", option_name);
        return CLI_REFUSED;
    }
    if (strlen(text) > ASSAY_TEXT_MAX) {
        cli_report("--%s has %zu bytes, but a text can have at most %d. "
                   "Nothing was saved.",
                   option_name, strlen(text), ASSAY_TEXT_MAX);
        return CLI_REFUSED;
    }
    if (!fmt_typed_fits(text, FMT_TEXT_LONG, &remark)) {
        cli_report("--%s %s", option_name, remark.words);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* Lets a person make a text shorter, until it fits or is left as it was. */
static enum cli_exit shorten(const struct cli_args *args, struct cli_text *text)
{
    bool is_changed = true;

    while (is_changed && strlen(text->value) > ASSAY_TEXT_MAX &&
           cli_editor_can_hold(text->value)) {
        char *edited = NULL;
        enum cli_exit code = cli_editor_text(
            text->option, text->hint, text->value, &edited, &text->draft);

        if (code != CLI_DONE) {
            return code;
        }
        if (args->standard != NULL) {
            args->standard->text[0] = '\0'; /* The draft has it now. */
        }
        ASSAY_CHECK(edited != NULL);
        fmt_chars_trim(edited);
        is_changed = strcmp(edited, text->value) != 0;
        free(text->value);
        text->value = edited;
    }
    return CLI_DONE;
}

bool cli_input_is_given(const struct cli_args *args,
                        const struct cli_text *text)
{
    const char *value = cli_args_value(args, text->option);

    return value != NULL &&
           (args->standard == NULL || value != args->standard->text) &&
           (strlen(value) <= ASSAY_TEXT_MAX || !cli_editor_can_hold(value));
}

enum cli_exit cli_input_text(const struct cli_args *args, struct cli_text *text)
{
    const char *value = NULL;
    enum cli_exit code = cli_input_value(args, text->option, &value);

    if (code != CLI_DONE || (value == NULL && text->hint == NULL)) {
        return code;
    }
    if (value == NULL) {
        code = cli_editor_text(text->option, text->hint, NULL, &text->value,
                               &text->draft);
    } else {
        text->value = strdup(value);
        code = text->value == NULL
                   ? cli_report_err("memory", ASSAY_E_NOMEM, NULL)
                   : CLI_DONE;
    }
    if (code == CLI_DONE) {
        ASSAY_CHECK(text->value != NULL);
        fmt_chars_trim(text->value);
        code = shorten(args, text);
    }
    return code == CLI_DONE ? check_text(text->option, text->value) : code;
}

enum cli_exit cli_input_try_text(const struct cli_args *args,
                                 const char *option)
{
    struct cli_text text = {.option = option};
    const char *value = NULL;
    const enum cli_exit code = cli_input_value(args, option, &value);

    if (code != CLI_DONE || value == NULL ||
        (strlen(value) > ASSAY_TEXT_MAX && cli_editor_can_hold(value))) {
        return code;
    }
    return cli_input_text_end(&text, cli_input_text(args, &text));
}

enum cli_exit cli_input_text_end(struct cli_text *text, enum cli_exit code)
{
    free(text->value);
    text->value = NULL;
    code = cli_editor_end(text->draft, code);
    text->draft = NULL;
    return code;
}

enum cli_exit cli_input_time(const char *text, uint64_t *time_s_out)
{
    struct fmt_remark remark;
    char *strict = NULL;
    enum assay_err err =
        fmt_typed_convert(text, FMT_TEXT_TIME, &strict, &remark);

    if (err == ASSAY_E_MALFORMED) {
        cli_report("\"%s\" %s", text, remark.words);
        return CLI_USAGE;
    }
    if (err != ASSAY_OK) {
        return cli_report_err(text, err, NULL);
    }
    *time_s_out = fmt_date_seconds(strict);
    free(strict);
    return CLI_DONE;
}
