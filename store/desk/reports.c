/* SPDX-License-Identifier: Apache-2.0 */
#include "reports.h"

#include "../internal.h"
#include "../teams/heard.h"
#include "system/array.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/listing.h"
#include "system/lock.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#define NAME_LEN (STORE_REPORT_NAME_SIZE - 1)

/* The file beside a report that has its turn, unless that is 0. */
#define TURN ".turn"
#define TURN_NAME_SIZE (NAME_LEN + sizeof(TURN))

/* The ending of the file with the traces of a claim's closed reports. */
#define CLOSED ".closed"
#define CLOSED_NAME_SIZE (ASSAY_ID_TEXT_MAX + sizeof(CLOSED))

/* Open and closed ones that are taken from other nodes: a working life's. */
#define TAKEN_MAX 50000

/* Opens a team's folder, locked until it is closed. */
static enum assay_err open_box(struct store_ledger *ledger,
                               const struct assay_id *team, bool makes,
                               int *box_out)
{
    char name[ASSAY_ID_TEXT_MAX];
    int all = -1;
    enum assay_err err =
        system_files_folder(ledger->dir_fd, STORE_PATH_REPORTS, makes, &all);

    assay_id_format(ASSAY_ID_TEAM, team->hash, name);
    if (err == ASSAY_OK) {
        err = system_files_folder(all, name, makes, box_out);
    }
    if (err == ASSAY_OK) {
        (void)system_lock_wait(*box_out, SYSTEM_LOCK_EXCLUSIVE);
    }
    if (err == ASSAY_OK && makes) {
        (void)futimens(all, nullptr); /* That wakes a node's notices. */
    }
    system_files_close(all);
    return err;
}

static bool number_of(const char *name, const char *ending,
                      uint64_t *number_out)
{
    if (strspn(name, "0123456789abcdef") != NAME_LEN ||
        strcmp(name + NAME_LEN, ending) != 0) {
        return false;
    }
    *number_out = strtoull(name, NULL, 16);
    return true;
}

static void name_turn(uint64_t number, char name_out[TURN_NAME_SIZE])
{
    store_report_name(number, name_out);
    memcpy(name_out + NAME_LEN, TURN, sizeof(TURN));
}

static void name_traces(const struct assay_id *claim,
                        char name_out[CLOSED_NAME_SIZE])
{
    assay_id_format(ASSAY_ID_CLAIM, claim->hash, name_out);
    memcpy(name_out + strlen(name_out), CLOSED, sizeof(CLOSED));
}

static enum assay_err list(int box, bool with_closed,
                           struct assay_buffer *numbers)
{
    struct system_listing files = system_listing_open(box, ".");

    while (system_listing_next(&files)) {
        uint64_t number = 0;

        if (number_of(files.name, "", &number) ||
            (with_closed && number_of(files.name, TURN, &number))) {
            SYSTEM_ARRAY_ADD(numbers, number);
        }
    }
    if (system_listing_close(&files) != ASSAY_OK) {
        return files.err;
    }
    (void)system_array_unique(numbers, sizeof(uint64_t),
                              system_array_compare_u64);
    return assay_buffer_err(numbers);
}

/* ASSAY_E_LIMIT if the box has max reports already. */
static enum assay_err check_room(int box, bool with_closed, size_t max)
{
    struct assay_buffer numbers = {0};
    const enum assay_err err = list(box, with_closed, &numbers);
    const size_t count = numbers.len / sizeof(uint64_t);

    assay_buffer_clear(&numbers);
    return err == ASSAY_OK && count >= max ? ASSAY_E_LIMIT : err;
}

static enum assay_err load(int box, const char *name,
                           struct assay_buffer *memory)
{
    struct stat status;
    int fd = -1;
    enum assay_err err = system_files_open(box, name, &fd, &status);

    memory->len = 0;
    if (err == ASSAY_OK) {
        err = system_files_load(fd, STORE_REPORT_SIZE_MAX, -1, memory);
    }
    system_files_close(fd);
    return err == ASSAY_E_LIMIT ? ASSAY_E_NOT_FOUND : err; /* It is damaged. */
}

static enum assay_err load_traces(int box, const char *name,
                                  struct assay_buffer *lines)
{
    struct assay_buffer memory = {0};
    const enum assay_err err = load(box, name, &memory);

    if (err == ASSAY_OK) {
        assay_buffer_add(lines, assay_buffer_bytes(&memory));
    }
    assay_buffer_clear(&memory);
    return err == ASSAY_OK ? assay_buffer_err(lines)
                           : assay_allow_not_found(err);
}

static enum assay_err load_all_traces(int box, struct assay_buffer *lines)
{
    struct system_listing files = system_listing_open(box, ".");

    while (system_listing_next(&files)) {
        const char *ending = strchr(files.name, '.');

        if (ending != NULL && strcmp(ending, CLOSED) == 0) {
            files.err = load_traces(box, files.name, lines);
        }
    }
    return system_listing_close(&files);
}

/* The last whole lines that fit into a file. */
static struct assay_bytes newest_of(struct assay_bytes lines)
{
    size_t at = 0;

    while (at < lines.len && (lines.len - at > STORE_REPORT_SIZE_MAX ||
                              (at > 0 && lines.data[at - 1] != '\n'))) {
        at++;
    }
    return (struct assay_bytes){lines.data + at, lines.len - at};
}

static enum assay_err read_report(int box, struct store_report *report,
                                  struct assay_buffer *memory)
{
    char name[TURN_NAME_SIZE];

    name_turn(report->number, name);
    enum assay_err err = load(box, name, memory);
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    report->turn =
        memory->len == sizeof(uint64_t) ? store_get_u64(memory->data) : 0;
    store_report_name(report->number, name);
    err = load(box, name, memory);
    report->is_open = err == ASSAY_OK;
    report->bytes =
        report->is_open ? assay_buffer_bytes(memory) : ASSAY_BYTES_NONE;
    return err == ASSAY_E_NOT_FOUND && report->turn > 0 ? ASSAY_OK : err;
}

/* The turn comes last. So a crash never closes a report that nobody has read,
 * and a full disk doesn't keep one from being closed. */
static enum assay_err write_report(int box, const struct store_report *report)
{
    char name[TURN_NAME_SIZE];
    uint8_t turn[sizeof(uint64_t)];
    enum assay_err err = ASSAY_OK;

    store_report_name(report->number, name);
    if (report->is_open) {
        err = system_aside_replace(box, name, report->bytes);
    } else if (unlinkat(box, name, 0) != 0 && errno != ENOENT) {
        err = system_files_err(errno);
    }
    name_turn(report->number, name);
    store_put_u64(turn, report->turn);
    return err == ASSAY_OK && report->turn > 0
               ? system_aside_replace(box, name,
                                      (struct assay_bytes){turn, sizeof(turn)})
               : err;
}

static struct store_decision decision_of(const struct store_report *report)
{
    return (struct store_decision){
        .at_s = report->turn, .is_on = report->is_open, .value = report->bytes};
}

void store_report_name(uint64_t number, char name_out[STORE_REPORT_NAME_SIZE])
{
    (void)snprintf(name_out, STORE_REPORT_NAME_SIZE, "%016" PRIx64, number);
}

bool store_report_number(const char *name, uint64_t *number_out)
{
    return number_of(name, "", number_out);
}

enum assay_err store_reports_numbers(struct store_ledger *ledger,
                                     const struct assay_id *team,
                                     bool with_closed,
                                     struct assay_buffer *numbers)
{
    int box = -1;
    enum assay_err err = open_box(ledger, team, false, &box);

    if (err == ASSAY_OK) {
        err = list(box, with_closed, numbers);
    }
    system_files_close(box);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_reports_get(struct store_ledger *ledger,
                                 const struct assay_id *team,
                                 struct store_report *report,
                                 struct assay_buffer *memory)
{
    int box = -1;
    enum assay_err err = open_box(ledger, team, false, &box);

    if (err == ASSAY_OK) {
        err = read_report(box, report, memory);
    }
    system_files_close(box);
    return err;
}

enum assay_err store_reports_add(struct store_ledger *ledger,
                                 const struct assay_id *team, uint64_t number,
                                 struct assay_bytes bytes)
{
    struct store_report held = {.number = number};
    struct assay_buffer memory = {0};
    int box = -1;
    enum assay_err err = open_box(ledger, team, true, &box);

    if (err == ASSAY_OK) {
        err = check_room(box, false, STORE_REPORTS_OPEN_MAX);
    }
    if (err == ASSAY_OK) {
        err = read_report(box, &held, &memory);
    }
    if (box >= 0 && !held.is_open &&
        (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND)) {
        const uint64_t turn = held.turn == 0 ? 0 : held.turn + 1;

        err = write_report(box,
                           &(struct store_report){number, turn, true, bytes});
    }
    assay_buffer_clear(&memory);
    system_files_close(box);
    return err == ASSAY_E_LIMIT ? ASSAY_E_BUSY : err;
}

enum assay_err store_reports_close(struct store_ledger *ledger,
                                   const struct assay_id *team, uint64_t number)
{
    struct store_report held = {.number = number};
    struct assay_buffer memory = {0};
    int box = -1;
    enum assay_err err = open_box(ledger, team, false, &box);

    if (err == ASSAY_OK) {
        err = read_report(box, &held, &memory);
    }
    if (err == ASSAY_OK) {
        const struct store_report closed = {.number = number,
                                            .turn = held.turn + 1};

        err = held.is_open ? write_report(box, &closed) : ASSAY_E_NOT_FOUND;
    }
    assay_buffer_clear(&memory);
    system_files_close(box);
    return err;
}

enum assay_err store_reports_add_trace(struct store_ledger *ledger,
                                       const struct assay_id *team,
                                       const struct assay_id *claim,
                                       struct assay_bytes line)
{
    struct assay_buffer lines = {0};
    char name[CLOSED_NAME_SIZE];
    int box = -1;
    enum assay_err err = open_box(ledger, team, false, &box);

    name_traces(claim, name);
    if (err == ASSAY_OK) {
        err = load_traces(box, name, &lines);
    }
    if (err == ASSAY_OK) {
        assay_buffer_add(&lines, line);
        err = assay_buffer_err(&lines);
    }
    if (err == ASSAY_OK) {
        err = system_aside_replace(box, name,
                                   newest_of(assay_buffer_bytes(&lines)));
    }
    assay_buffer_clear(&lines);
    system_files_close(box);
    return err;
}

enum assay_err store_reports_traces(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_id *claim,
                                    struct assay_buffer *lines)
{
    char name[CLOSED_NAME_SIZE];
    int box = -1;
    enum assay_err err = open_box(ledger, team, false, &box);

    if (err == ASSAY_OK && claim != NULL) {
        name_traces(claim, name);
        err = load_traces(box, name, lines);
    } else if (err == ASSAY_OK) {
        err = load_all_traces(box, lines);
    }
    system_files_close(box);
    return assay_allow_not_found(err);
}

enum assay_err store_reports_take(struct store_ledger *ledger,
                                  const struct assay_id *team,
                                  const struct store_report *theirs)
{
    struct store_report ours = {.number = theirs->number};
    struct assay_buffer memory = {0};
    bool is_later = true;
    int box = -1;
    enum assay_err err = open_box(ledger, team, true, &box);

    if (err == ASSAY_OK) {
        err = read_report(box, &ours, &memory);
    }
    if (err == ASSAY_OK) {
        const struct store_decision both[] = {decision_of(theirs),
                                              decision_of(&ours)};

        is_later = store_decision_is_later(&both[0], &both[1]);
    } else if (err == ASSAY_E_NOT_FOUND && box >= 0) {
        /* Each of a desk's nodes may have its fill of open ones. */
        err = theirs->is_open
                  ? check_room(box, false, (size_t)4 * STORE_REPORTS_OPEN_MAX)
                  : check_room(box, true, TAKEN_MAX);
    }
    if (err == ASSAY_OK && is_later) {
        err = write_report(box, theirs);
    }
    assay_buffer_clear(&memory);
    system_files_close(box);
    return err;
}

struct timespec store_reports_changed(struct store_ledger *ledger,
                                      const struct assay_id *team)
{
    char path[sizeof(STORE_PATH_REPORTS) + ASSAY_ID_TEXT_MAX] =
        STORE_PATH_REPORTS "/";
    struct stat status;

    assay_id_format(ASSAY_ID_TEAM, team->hash,
                    path + sizeof(STORE_PATH_REPORTS));
    return fstatat(ledger->dir_fd, path, &status, 0) == 0
               ? status.st_mtim
               : (struct timespec){0, 0};
}

enum assay_err store_reports_drop(struct store_ledger *ledger,
                                  const struct assay_id *team)
{
    int box = -1;
    const enum assay_err err = open_box(ledger, team, false, &box);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    struct system_listing files = system_listing_open(box, ".");
    while (system_listing_next(&files)) {
        if (files.name[0] != '.' && unlinkat(box, files.name, 0) != 0) {
            files.err = system_files_err(errno);
        }
    }
    system_files_close(box);
    return system_listing_close(&files);
}
