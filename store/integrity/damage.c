/* SPDX-License-Identifier: Apache-2.0 */
#include "damage.h"

#include "../internal.h"
#include "../memo.h"
#include "database.h"
#include "losses.h"
#include "system/process.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

/* What an empty note means. */
#define UNREADABLE "The database can't be read to its end."

/* Far more than any check takes. */
#define CHECK_MAX_S (7 * 24 * 3600)

typedef enum assay_err (*check_fn)(struct store_ledger *ledger,
                                   const struct store_integrity_hooks *hooks,
                                   struct store_integrity_report *report_out);

struct finding {
    const struct store_integrity_hooks *hooks; /* They hear everything, too. */
    struct store_damage first;
};

static void on_problem(void *context, uint64_t lsn, const char *sentence)
{
    struct finding *finding = context;
    char *text = finding->first.text;

    if (text[0] == '\0' && lsn != 0) {
        (void)snprintf(text, STORE_DAMAGE_SIZE, "Record %" PRIu64 ": %s.", lsn,
                       sentence);
    } else if (text[0] == '\0') {
        (void)snprintf(text, STORE_DAMAGE_SIZE, "Found: %s.", sentence);
    }
    if (finding->hooks->problem != NULL) {
        finding->hooks->problem(finding->hooks->context, lsn, sentence);
    }
}

static bool on_progress(void *context, uint64_t done, uint64_t total)
{
    const struct finding *finding = context;
    const struct store_integrity_hooks *hooks = finding->hooks;

    return hooks->progress == NULL ||
           hooks->progress(hooks->context, done, total);
}

static enum assay_err find(struct store_ledger *ledger, check_fn check,
                           struct finding *finding,
                           struct store_integrity_report *report_out)
{
    const struct store_integrity_hooks hooks = {finding, on_problem,
                                                on_progress};

    return check(ledger, &hooks, report_out);
}

/* A file that can't be read for lack of rights or memory is not damaged. */
static bool is_damage(enum assay_err err, const struct finding *finding)
{
    return err == ASSAY_E_CORRUPT || err == ASSAY_E_NOT_FOUND ||
           ((err == ASSAY_OK || err == ASSAY_E_IO) &&
            finding->first.text[0] != '\0');
}

/* Prints the first problem, and exits with an error code. */
static int check_in_child(void *path)
{
    const struct store_integrity_hooks silent = {NULL, NULL, NULL};
    struct finding finding = {.hooks = &silent};
    struct store_integrity_report report;
    struct store_ledger *copy = NULL;

    (void)prctl(PR_SET_DUMPABLE, 0UL); /* A core file would have drafts. */
    enum assay_err err = store_ledger_open_copy(path, &copy);

    if (err == ASSAY_OK) {
        err = find(copy, store_integrity_database, &finding, &report);
    }
    store_ledger_close(copy);
    (void)!write(STDOUT_FILENO, finding.first.text, strlen(finding.first.text));
    return is_damage(err, &finding) ? ASSAY_E_CORRUPT : (int)err;
}

/* Exits with ASSAY_E_EXISTS if the earlier copy has what the later one lacks.
 */
static int compare_in_child(void *context)
{
    const struct store_damage_copies *copies = context;
    struct store_ledger *earlier = NULL;
    struct store_ledger *later = NULL;
    struct store_view *view = NULL;
    uint64_t count = 0;

    (void)prctl(PR_SET_DUMPABLE, 0UL);
    enum assay_err err = store_ledger_open_copy(copies->earlier, &earlier);

    if (err == ASSAY_OK) {
        err = store_ledger_open_copy(copies->later, &later);
    }
    if (err == ASSAY_OK) {
        err = store_view_begin(later, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        err = store_losses_count(view, earlier, &count);
    }
    store_view_end(view);
    store_ledger_close(later);
    store_ledger_close(earlier);
    return count > 0 ? ASSAY_E_EXISTS : (int)err;
}

static enum assay_err err_of_exit(int code)
{
    switch (code - SYSTEM_EXIT_SIGNAL) {
    case SIGSEGV:
    case SIGBUS:
    case SIGFPE:
    case SIGABRT:
        return ASSAY_E_CORRUPT;
    default:
        return code < SYSTEM_EXIT_CANNOT_RUN ? (enum assay_err)code
                                             : ASSAY_E_BUSY;
    }
}

/* Returns the child's error code. The caller clears the result. */
static enum assay_err run_child(struct store_ledger *ledger,
                                int (*in_child)(void *), void *context,
                                struct system_output *result)
{
    const struct system_process process = {
        .fds = {-1}, .in_child = in_child, .context = context};
    const struct system_limits limits = {
        .time_s = CHECK_MAX_S,
        .output_len = SIZE_MAX,
        .stop_fd = store_watch_stop_fd(ledger->watch)};
    enum assay_err err = system_process_run(process, limits, result);

    if (err == ASSAY_OK) {
        err = store_watch_tell(ledger->watch, 0, 0);
    }
    return err == ASSAY_OK ? err_of_exit(result->exit_code) : err;
}

static enum assay_err check_copy(struct store_ledger *ledger, const char *path)
{
    char own_path[PATH_MAX];
    struct system_output result = {0};

    (void)snprintf(own_path, sizeof(own_path), "%s", path);
    const enum assay_err err =
        run_child(ledger, check_in_child, own_path, &result);

    if (err == ASSAY_E_CORRUPT) {
        store_memo_replace(ledger, STORE_MEMO_DAMAGE,
                           assay_buffer_bytes(&result.output));
    }
    system_output_clear(&result);
    return err;
}

static enum assay_err check_original(struct store_ledger *ledger)
{
    const struct store_watch *watch = ledger->watch;
    const struct store_integrity_hooks hooks = {
        .context = watch != NULL ? watch->context : NULL,
        .progress = watch != NULL ? watch->goes_on : NULL};
    struct finding finding = {.hooks = &hooks};
    struct store_integrity_report report;
    const enum assay_err err =
        find(ledger, store_integrity_database, &finding, &report);

    if (!is_damage(err, &finding)) {
        return err;
    }
    store_damage_note(ledger, finding.first.text);
    return ASSAY_E_CORRUPT;
}

bool store_damage_read(struct store_ledger *ledger,
                       struct store_damage *damage_out)
{
    struct assay_buffer memo = {0};
    const bool is_noted = store_memo_load(ledger, STORE_MEMO_DAMAGE, &memo);
    const struct assay_bytes text =
        memo.len > 0 ? assay_buffer_bytes(&memo) : assay_bytes_of(UNREADABLE);

    if (is_noted) {
        (void)snprintf(damage_out->text, STORE_DAMAGE_SIZE, "%.*s",
                       (int)text.len, (const char *)text.data);
    }
    assay_buffer_clear(&memo);
    return is_noted;
}

void store_damage_note(struct store_ledger *ledger, const char *text)
{
    store_memo_replace(ledger, STORE_MEMO_DAMAGE, assay_bytes_of(text));
}

enum assay_err store_damage_check(struct store_ledger *ledger, bool is_sliced,
                                  const struct store_integrity_hooks *hooks,
                                  struct store_integrity_report *report_out)
{
    struct finding finding = {.hooks = hooks};
    const enum assay_err err = find(
        ledger, is_sliced ? store_integrity_in_slices : store_integrity_test,
        &finding, report_out);

    if (is_damage(err, &finding)) {
        store_damage_note(ledger, finding.first.text);
    } else if (err == ASSAY_OK && !is_sliced) {
        store_memo_remove(ledger, STORE_MEMO_DAMAGE);
    }
    return err;
}

enum assay_err store_damage_check_copy(struct store_ledger *ledger,
                                       const char *path)
{
    const enum assay_err err = check_copy(ledger, path);

    return err == ASSAY_OK || err == ASSAY_E_CORRUPT || err == ASSAY_E_STOPPED
               ? err
               : check_original(ledger);
}

enum assay_err store_damage_may_replace(struct store_ledger *ledger,
                                        struct store_damage_copies copies,
                                        bool *may_out)
{
    struct system_output result = {0};
    const enum assay_err err =
        run_child(ledger, compare_in_child, &copies, &result);

    system_output_clear(&result);
    *may_out = err == ASSAY_OK || err == ASSAY_E_NOT_FOUND;
    return err == ASSAY_E_STOPPED ? err : ASSAY_OK;
}
