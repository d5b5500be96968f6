/* SPDX-License-Identifier: Apache-2.0 */
#include "values.h"

#include "formats/input/ago.h"
#include "formats/input/date.h"
#include "formats/input/typed_value.h"
#include "formats/text/characters.h"
#include "formats/text/display.h"
#include "formats/text/encoding.h"
#include "options.h"
#include "report.h"

#include "protocol/reading/ascii.h"
#include "store/url/senders.h"
#include "store/url/split.h"

#include <langinfo.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

/* Room for the name of an option, or for the word that stands for a value. */
#define WORD_MAX 96

#define HALF_YEAR_S ((time_t)183 * 86400)

/* Any other word in capitals is a text. */
static const struct {
    const char *words; /* Each between spaces. */
    enum fmt_option_form form;
} forms[] = {
    {" URL ", FMT_TEXT_URL},
    {" LANG TAG ", FMT_TEXT_LANG},
    {" DATE ", FMT_TEXT_DATE},
    {" TIME ", FMT_TEXT_TIME},
    {" RATING=WORD ", FMT_TEXT_PAIR},
    {" RATING RELATION STANDING ", FMT_TEXT_CHOICE},
    {" CAPTURE CLAIM DAYS ID K KEY LSN MOMENT N NODE NODE@HOST:PORT RECORD "
     "SECONDS "
     "SOURCE VERDICT NODE|URL NODE@HOST:PORT|NODE URL|NODE@HOST:PORT ",
     FMT_TEXT_CODE},
    /* Old claims can have spaces around a topic, so a search needs them. */
    {" TOPIC ", FMT_TEXT_EXACT},
};

static enum fmt_option_form form_of(const char *called)
{
    char wanted[WORD_MAX + sizeof("  ")];

    (void)snprintf(wanted, sizeof(wanted), " %s ", called);
    for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
        if (strstr(forms[i].words, wanted) != NULL) {
            return forms[i].form;
        }
    }
    return called[0] >= 'a' && called[0] <= 'z' ? FMT_TEXT_CHOICE
                                                : FMT_TEXT_LONG;
}

/* A mistyped file name must not be sent to the network, so a dot alone doesn't
 * make an address here. */
static bool is_meant_as_address(const char *value)
{
    const struct assay_bytes text = fmt_chars_trimmed(assay_bytes_of(value));
    const size_t pos = assay_ascii_at(text, 0) == '<' ? 1 : 0;

    return store_url_begins(text, pos) || assay_ascii_has(text, pos, "www.");
}

static bool may_be_id(const char *called)
{
    return strstr(called, "CLAIM") != NULL ||
           strstr(called, "RECORD") != NULL ||
           strstr(called, "TEAM|") != NULL || strstr(called, "NODE|") != NULL ||
           strstr(called, "URL|NODE") != NULL;
}

/* Where words or an id may stand, an address is one word that begins like one.
 */
static bool is_url(const char *called, const char *value)
{
    if (strcmp(called, "WORDS") == 0 || strstr(called, "TEXT|") != NULL ||
        strstr(called, "|DOI") != NULL || may_be_id(called)) {
        return is_meant_as_address(value) && strpbrk(value, " \n") == NULL;
    }
    return strstr(called, "URL") != NULL;
}

/* Paths stay as they are: any byte can be part of one. So does an address to
 * fetch that has a password: without it, the server would send another page. */
static bool is_path(const char *called, const char *value)
{
    if (strstr(called, "FILE") == NULL && strstr(called, "DIR") == NULL &&
        strstr(called, "PATH") == NULL) {
        return false;
    }
    return strchr(called, '|') == NULL || access(value, F_OK) == 0 ||
           (strstr(called, "URL") != NULL && strstr(called, "TEXT") == NULL &&
            !may_be_id(called) &&
            (!is_meant_as_address(value) ||
             store_url_split(assay_bytes_of(value)).user.len > 0));
}

/* The locale's old code page; or NULL. */
static const struct assay_charset *code_page()
{
    const char *name = nl_langinfo(CODESET);

    /* The "C" locale says nothing about bytes beyond ASCII. */
    return strcmp(name, "UTF-8") == 0 || strcmp(name, "ANSI_X3.4-1968") == 0
               ? nullptr
               : assay_charset_find(assay_bytes_of(name));
}

/* NULL if the value is to be taken as it is. */
static char *decode_by_locale(const char *value)
{
    const struct assay_bytes bytes = assay_bytes_of(value);
    const struct assay_charset *charset = code_page();
    struct fmt_remark unused;
    char *text = NULL;

    if (charset == NULL ||
        fmt_encoding_decode(bytes, charset, &text, &unused) != ASSAY_OK) {
        return NULL;
    }
    return text;
}

/* London is on UTC only in winter, so this looks at both halves of a year. */
static bool is_machine_on_utc(void)
{
    const time_t now = time(nullptr);
    const time_t times[] = {now, now + HALF_YEAR_S};
    char offset[sizeof("+0000")];
    struct tm parts;
    bool is_utc = true;

    tzset();
    for (size_t i = 0; is_utc && i < sizeof(times) / sizeof(times[0]); i++) {
        is_utc = localtime_r(&times[i], &parts) != nullptr &&
                 strftime(offset, sizeof(offset), "%z", &parts) > 0 &&
                 strcmp(offset + 1, "0000") == 0;
    }
    return is_utc;
}

/* A day alone has no zone either. */
static bool lacks_zone(const char *converted, const struct fmt_remark *remark)
{
    return strcmp(remark->words, FMT_DATE_NO_ZONE) == 0 ||
           (strchr(converted, 'T') == nullptr &&
            !fmt_date_is_seconds(converted));
}

static enum cli_exit convert(struct cli_values *values, const char *subject,
                             enum fmt_option_form form, const char **value)
{
    struct fmt_remark remark;
    char *decoded = decode_by_locale(*value);
    enum assay_err err =
        fmt_typed_convert(decoded != NULL ? decoded : *value, form,
                          &values->items[values->count], &remark);

    free(decoded);
    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s %s", subject, remark.words);
        return CLI_USAGE;
    }
    if (err != ASSAY_OK) {
        return cli_report_err(subject, err, NULL);
    }
    const char *converted = values->items[values->count++];

    if (strcmp(subject, "--at") == 0 && lacks_zone(converted, &remark) &&
        !is_machine_on_utc()) {
        cli_report("--at needs an hour with its time zone. Write it like "
                   "2035-10-09T06:00:00-04:00, or end it with Z for UTC.");
        return CLI_USAGE;
    }
    if (remark.words[0] != '\0') {
        cli_note("%s %s", subject, remark.words);
    }
    /* Only a bare dash stands for standard input. */
    *value = strcmp(converted, "-") == 0 ? *value : converted;
    return CLI_DONE;
}

/* These take times that count back from now. In a time that is signed or
 * scheduled, "2h" could mean either direction. */
static bool looks_back(const char *option_name)
{
    return strcmp(option_name, "since") == 0 ||
           strcmp(option_name, "until") == 0 ||
           strcmp(option_name, "as-of") == 0;
}

static enum cli_exit convert_past(struct cli_values *values,
                                  const char *subject, const char **value)
{
    char absolute[FMT_TIME_MAX];
    uint64_t time_s = 0;
    const bool is_relative =
        fmt_ago_read(*value, (uint64_t)time(NULL), &time_s) &&
        fmt_time_rfc3339(time_s, absolute);
    const char *text = is_relative ? absolute : *value;
    const enum cli_exit code = convert(values, subject, FMT_TEXT_TIME, &text);

    if (code == CLI_DONE) {
        *value = values->items[values->count - 1];
    } else if (code == CLI_USAGE) {
        cli_note("You can also give today, yesterday, 30m, 2h, 7d or 4w.");
    }
    return code;
}

static void drop_senders(const char *option_name, char *text)
{
    if (cli_values_is_exact(option_name)) {
        return;
    }
    if (store_sender_find_code(assay_bytes_of(text), false).len > 0) {
        cli_note("An address in --%s " STORE_SENDER_LEFT_OUT, option_name);
    }
    store_sender_drop_in_text(text);
}

static enum cli_exit convert_option(struct cli_values *values,
                                    const struct cli_option *option,
                                    const char **value)
{
    char subject[WORD_MAX];

    if (*value == NULL || is_path(option->value, *value)) {
        return CLI_DONE;
    }
    (void)snprintf(subject, sizeof(subject), "--%s", option->name);
    if (looks_back(option->name)) {
        return convert_past(values, subject, value);
    }
    const enum cli_exit code =
        convert(values, subject,
                cli_values_is_exact(option->name) ? FMT_TEXT_EXACT
                                                  : form_of(option->value),
                value);

    if (code == CLI_DONE && (strcmp(option->value, "TEXT") == 0 ||
                             strcmp(option->value, "TITLE") == 0)) {
        drop_senders(option->name, values->items[values->count - 1]);
    }
    return code;
}

static enum cli_exit convert_positionals(struct cli_values *values,
                                         const char *usage,
                                         struct cli_args *args)
{
    char called[WORD_MAX] = "";
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < args->positional_count; i++) {
        const char **value = &args->positionals[i];

        usage += strspn(usage, " [].");
        size_t len = strcspn(usage, " [].");
        /* The last word of the usage stands for all further arguments. */
        if (len > 0) {
            (void)snprintf(called, sizeof(called), "%.*s", (int)len, usage);
            usage += len;
        }
        if (!is_path(called, *value)) {
            const enum fmt_option_form form =
                is_url(called, *value) ? FMT_TEXT_URL : form_of(called);
            const bool is_shared =
                store_sender_is_in_url(assay_bytes_of(*value));

            code = convert(values, is_shared ? "the address" : "the argument",
                           form, value);
        }
    }
    return code;
}

enum cli_exit cli_values_convert(struct cli_values *values,
                                 const struct cli_command *command,
                                 struct cli_args *args)
{
    enum cli_exit code = convert_positionals(values, command->arguments, args);

    for (size_t i = 0; code == CLI_DONE && i < args->option_count; i++) {
        code = convert_option(values, cli_options_find(command, args->names[i]),
                              &args->values[i]);
    }
    return code;
}

void cli_values_clear(struct cli_values *values)
{
    while (values->count > 0) {
        free(values->items[--values->count]);
    }
}

enum cli_exit cli_values_decode(const char *option_name,
                                struct assay_bytes bytes, char **text_out)
{
    struct fmt_remark remark;
    enum assay_err err =
        fmt_encoding_decode(bytes, code_page(), text_out, &remark);

    if (err == ASSAY_E_MALFORMED) {
        cli_report("the input for --%s %s", option_name, remark.words);
        return CLI_REFUSED;
    }
    if (err != ASSAY_OK) {
        return cli_report_err("memory", err, NULL);
    }
    fmt_chars_unify_lines(*text_out);
    drop_senders(option_name, *text_out);
    return CLI_DONE;
}

bool cli_values_is_exact(const char *option_name)
{
    return strcmp(option_name, "quote") == 0 ||
           strcmp(option_name, "prefix") == 0 ||
           strcmp(option_name, "suffix") == 0;
}
