/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Newer versions of restic keep retrying a repository that they can't reach, so
 * that failure may show only after many minutes.
 */
#include "restic.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/input/date.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "system/message.h"
#include "system/process.h"
#include "system/proxy.h"
#include "system/reason.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define WORDS_MAX 20

/* A first backup to a distant place can take days. */
#define RUN_MAX_S (7 * 24 * 3600)

/* A manifest has a line for each saved page. */
#define OUTPUT_MAX ((size_t)1 << 30)

#define FATAL "Fatal: "

static bool is_set(const char *variable)
{
    const char *value = getenv(variable);

    return value != NULL && value[0] != '\0';
}

static bool run(const char *const *argv, struct system_output *result)
{
    const struct system_process process = {.argv = argv, .fds = {-1}};
    struct cli_watch watch;

    cli_watch_begin(&watch, NULL);
    const struct system_limits limits = {.time_s = RUN_MAX_S,
                                         .output_len = OUTPUT_MAX,
                                         .stop_fd = watch.store.stop_fd};
    const bool is_done =
        !cli_interrupt_has_come() &&
        system_process_run(process, limits, result) == ASSAY_OK &&
        result->exit_code == 0;

    cli_watch_end(&watch);
    return is_done && !cli_interrupt_has_come();
}

/* The fatal error, else the first line. A full disk is only among the errors
 * that the fatal one counts. */
static struct assay_bytes cause_in(struct assay_bytes errors)
{
    const size_t full = assay_ascii_find(errors, 0, "no space left");
    struct assay_bytes cause = ASSAY_BYTES_NONE;

    if (full < errors.len) {
        return assay_bytes_of("the disk is full");
    }
    while (errors.len > 0) {
        const struct assay_bytes line =
            assay_ascii_trim(assay_ascii_line(&errors));

        if (line.len > strlen(FATAL) &&
            memcmp(line.data, FATAL, strlen(FATAL)) == 0) {
            return assay_ascii_slice(line, strlen(FATAL), line.len);
        }
        cause = cause.len == 0 ? line : cause;
    }
    return cause.len > 0 ? cause : assay_bytes_of("it gave no reason");
}

/* With --json, newer versions print their error as JSON, too. */
static void explain(struct cli_restic *restic, const char *command,
                    const struct system_output *result)
{
    const struct assay_bytes errors = assay_buffer_bytes(&result->errors);
    const size_t at = assay_ascii_find(errors, 0, "{\"message_type\"");
    json_t *error = at < errors.len ? json_loadb((const char *)errors.data + at,
                                                 errors.len - at, 0, NULL)
                                    : NULL;
    const char *message = json_string_value(json_object_get(error, "message"));
    const struct system_reason cause = system_reason_of(
        cause_in(message != NULL ? assay_bytes_of(message) : errors));

    if (result->exit_code == SYSTEM_EXIT_NOT_FOUND) {
        (void)cli_restic_fail(restic, "restic is not installed. Install it.");
    } else if (result->exit_code > SYSTEM_EXIT_SIGNAL) {
        (void)cli_restic_fail(restic,
                              "restic %s was ended by signal %d. See the "
                              "system's log for the cause.",
                              command, result->exit_code - SYSTEM_EXIT_SIGNAL);
    } else {
        (void)cli_restic_fail(restic, "restic %s failed: %s", command,
                              cause.text);
    }
    json_decref(error);
}

bool cli_restic_run(struct cli_restic *restic, const char *const *words)
{
    const char *argv[WORDS_MAX] = {"restic", "--quiet"};
    struct system_output result = {0};
    size_t count = 2;

    if (!is_set("RESTIC_CACHE_DIR")) {
        argv[count++] = "--no-cache";
    }
    for (size_t i = 0; words[i] != NULL; i++) {
        ASSAY_CHECK(count + 1 < WORDS_MAX);
        argv[count++] = words[i];
    }
    const bool is_done = run(argv, &result);

    if (!is_done) {
        explain(restic, words[0], &result);
    }
    assay_buffer_clear(&result.errors);
    assay_buffer_clear(&restic->output);
    restic->output = result.output;
    return is_done;
}

bool cli_restic_fail(struct cli_restic *restic, const char *format, ...)
{
    va_list values;

    va_start(values, format);
    system_message_format(restic->reason, sizeof(restic->reason), format,
                          values);
    va_end(values);
    return false;
}

bool cli_restic_list(struct cli_restic *restic)
{
    if (!cli_restic_run(restic, CLI_WORDS("snapshots", "--no-lock", "--json",
                                          CLI_RESTIC_HOST))) {
        return false;
    }
    json_decref(restic->snapshots);
    restic->snapshots = json_loadb((const char *)restic->output.data,
                                   restic->output.len, JSON_DECODE_ANY, NULL);
    return restic->snapshots != NULL ||
           cli_restic_fail(restic, "restic's list of backups can't be read.");
}

/* Leaves out the fraction of a second. */
static bool read_time(const char *text, struct cli_snapshot *snapshot)
{
    const size_t len = strcspn(text, ".");
    char date[FMT_DATE_MAX];
    struct fmt_remark unused;

    (void)snprintf(snapshot->time, sizeof(snapshot->time), "%.*s%s", (int)len,
                   text, text + len + strspn(text + len, ".0123456789"));
    if (!fmt_date_read(snapshot->time, date, &unused)) {
        return false;
    }
    snapshot->time_s = fmt_date_seconds(date);
    return true;
}

static bool has_tag(const json_t *snapshot, const char *wanted)
{
    const json_t *tags = json_object_get(snapshot, "tags");

    for (size_t i = 0; i < json_array_size(tags); i++) {
        const char *tag = json_string_value(json_array_get(tags, i));

        if (tag != NULL && strcmp(tag, wanted) == 0) {
            return true;
        }
    }
    return false;
}

bool cli_restic_snapshot(const struct cli_restic *restic, size_t index,
                         struct cli_snapshot *snapshot_out)
{
    const size_t count = json_array_size(restic->snapshots);
    json_t *entry = index < count
                        ? json_array_get(restic->snapshots, count - 1 - index)
                        : NULL;
    const char *made = NULL;
    const char *second = NULL;
    json_t *paths = NULL;

    if (entry == NULL ||
        json_unpack(entry, "{s:s, s:s, s:o}", "id", &snapshot_out->id, "time",
                    &made, "paths", &paths) != 0 ||
        !read_time(made, snapshot_out) ||
        json_unpack(paths, "[s]", &snapshot_out->folder) != 0) {
        return false;
    }
    snapshot_out->follows_restore = has_tag(entry, CLI_RESTIC_RESTORED);
    second = json_string_value(json_array_get(paths, 1));
    if (second != NULL &&
        strcmp(snapshot_out->folder, STORE_SERVICE_SETTINGS) == 0) {
        snapshot_out->folder = second;
    }
    return true;
}

enum cli_exit cli_restic_end(struct cli_restic *restic, bool is_done)
{
    assay_buffer_clear(&restic->output);
    json_decref(restic->snapshots);
    restic->snapshots = NULL;
    if (cli_interrupt_has_come()) {
        cli_report("interrupted. Earlier backups are still whole.");
        return CLI_INTERRUPTED;
    }
    if (!is_done) {
        cli_report("%s", restic->reason);
    }
    return is_done ? CLI_DONE : CLI_ENVIRONMENT;
}

const char *cli_restic_repository(void)
{
    return is_set("RESTIC_REPOSITORY") ? getenv("RESTIC_REPOSITORY") : NULL;
}

bool cli_restic_has_password(void)
{
    return is_set("RESTIC_PASSWORD") || is_set("RESTIC_PASSWORD_FILE") ||
           is_set("RESTIC_PASSWORD_COMMAND");
}

/* An operator may have added lines, so a shell reads the file. */
void cli_restic_load_variables(void)
{
    static const char script[] =
        "set -a; . " CLI_RESTIC_VARIABLES "; exec env -0";
    struct system_output result = {0};
    const size_t len =
        run(CLI_WORDS("sh", "-c", script), &result) ? result.output.len : 0;

    for (size_t at = 0; at < len && result.output.data[len - 1] == '\0';) {
        char *name = (char *)result.output.data + at;
        char *equals = strchr(name, '=');

        at += strlen(name) + 1;
        if (equals != NULL) {
            *equals = '\0';
            (void)setenv(name, equals + 1, 1);
        }
    }
    system_output_clear(&result);
}

void cli_restic_share_proxy(void)
{
    const char *proxy = getenv(SYSTEM_PROXY_VARIABLE);

    if (proxy != NULL && !is_set("https_proxy")) {
        (void)setenv("HTTPS_PROXY", proxy, 0);
    }
}
