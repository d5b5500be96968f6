/* SPDX-License-Identifier: Apache-2.0 */
#include "report.h"

#include <inttypes.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "formats/text/display.h"
#include "store/damaged.h"
#include "system/library.h"
#include "system/message.h"
#include "terminal/term.h"

/* What a message may be long: a path, an id and some words. */
#define MESSAGE_MAX 8192

/* Later lines of a message begin so far in. */
#define HANG_WIDTH 2

/* A line break in a command that a person is to copy would end it early. */
struct place {
    char last;       /* The last byte that is no blank. */
    bool is_command; /* Within such a command, */
    bool is_quoted;  /* and there within quotes. */
};

/* Where a message is on its way to standard error. */
struct message {
    struct cli_cells cells;
    size_t width; /* Columns of a line; SIZE_MAX: however long. */
    size_t column;
    struct place place;
};

static void move_past(struct place *place, const struct cli_cell *cell)
{
    const char byte = cell->bytes[cell->len - 1];

    if (place->is_command && byte == '\'' &&
        (place->is_quoted || place->last != '\\')) {
        place->is_quoted = !place->is_quoted;
    }
    if (cell->kind != CLI_CELL_SPACE) {
        place->last = byte;
    }
}

/* Whether a blank here is within a command, which ends with its sentence. */
static bool goes_on(struct place place)
{
    return place.is_quoted || (place.is_command && place.last != '.');
}

/* Whether a command begins here that a person is to copy: "See: assay help". */
static bool begins_command(const struct cli_cells *cells, char last)
{
    static const char *const names[] = {"assay ", "assayd ",   "chmod ",
                                        "chown ", "restic ",   "runuser ",
                                        "sudo ",  "systemctl "};
    const char *text = (const char *)cells->text.data + cells->pos;
    const size_t len = cells->text.len - cells->pos;

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (last == ':' && len > strlen(names[i]) &&
            strncmp(text, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Columns up to where the next line may begin: behind the word, or behind the
 * sentence where that is a command. cells is a copy, which is used up. */
static size_t width_ahead(struct cli_cells cells, struct place place)
{
    struct cli_cell cell;
    size_t width = 0;

    while (cli_cells_next(&cells, &cell) && cell.kind != CLI_CELL_BREAK &&
           (cell.kind != CLI_CELL_SPACE || goes_on(place))) {
        width += cell.width;
        move_past(&place, &cell);
        if (cell.kind == CLI_CELL_WIDE && !place.is_command) {
            break;
        }
    }
    return width;
}

static void begin_line(struct message *message, size_t indent)
{
    (void)fprintf(stderr, "\n%*s", (int)indent, "");
    message->column = indent;
}

/* Whether a line ends here, instead of the blank or before the ideograph. */
static bool ends_line(struct message *message, const struct cli_cell *cell)
{
    struct place *place = &message->place;

    if (cell->kind == CLI_CELL_WIDE) {
        return !place->is_command &&
               message->column + cell->width > message->width;
    }
    if (cell->kind != CLI_CELL_SPACE || goes_on(*place)) {
        return false;
    }
    place->is_command = begins_command(&message->cells, place->last);
    return message->column > HANG_WIDTH &&
           message->column + 1 + width_ahead(message->cells, *place) >
               message->width;
}

/* Writes text behind the columns of a prefix so that no terminal obeys it and
 * nothing is buried in it; its lines stay lines. On a terminal it is wrapped.
 */
static void write_harmless(const char *text, size_t column)
{
    const struct cli_look look = cli_look_of(stderr);
    struct message message = {
        .cells = {.text = assay_bytes_of(text),
                  .form = CLI_TEXT,
                  .is_utf8 = look.is_utf8},
        .width = cli_is_terminal(stderr) ? look.width : SIZE_MAX,
        .column = column,
    };
    struct cli_charset charset;
    struct cli_cell cell;

    cli_charset_open(&charset);
    while (cli_cells_next(&message.cells, &cell)) {
        if (cell.kind == CLI_CELL_BREAK) {
            begin_line(&message, 0);
            message.place.is_quoted = false;
            message.place.is_command =
                message.place.last == '&' ||
                begins_command(&message.cells, message.place.last);
            continue;
        }
        if (ends_line(&message, &cell)) {
            begin_line(&message, HANG_WIDTH);
            if (cell.kind == CLI_CELL_SPACE) {
                continue;
            }
        }
        (void)fwrite(cell.bytes, 1, cell.len, stderr);
        message.column += cell.width;
        move_past(&message.place, &cell);
    }
    cli_charset_close(&charset);
}

static void say(const char *prefix, const char *format, va_list values)
    __attribute__((format(printf, 2, 0)));

static void say(const char *prefix, const char *format, va_list values)
{
    char message[MESSAGE_MAX]; /* There may be no memory left to ask for. */

    system_message_format(message, sizeof(message), format, values);
    (void)fputs(prefix, stderr);
    write_harmless(message, strlen(prefix));
    (void)fputc('\n', stderr);
}

void cli_report(const char *format, ...)
{
    va_list values;

    va_start(values, format);
    say("assay: ", format, values);
    va_end(values);
}

void cli_note(const char *format, ...)
{
    va_list values;

    va_start(values, format);
    say("", format, values);
    va_end(values);
}

/* A pipe's other end tells that nobody reads any more by an error on ours. */
static bool has_reader(void)
{
    struct pollfd output = {.fd = STDOUT_FILENO};

    return poll(&output, 1, 0) <= 0 ||
           (output.revents & (POLLERR | POLLHUP)) == 0;
}

enum cli_exit cli_report_output(void)
{
    if (fflush(stdout) == 0 && ferror(stdout) == 0) {
        return CLI_DONE;
    }
    if (!has_reader()) {
        return CLI_UNREAD;
    }
    cli_report("standard output cannot be written to.");
    return CLI_ENVIRONMENT;
}

enum cli_exit cli_exit_of(enum assay_err err)
{
    switch (err) {
    case ASSAY_OK:
        return CLI_DONE;
    case ASSAY_E_NOT_FOUND:
    case ASSAY_E_AMBIGUOUS:
        return CLI_NO;
    case ASSAY_E_TRUNCATED:
    case ASSAY_E_MALFORMED:
    case ASSAY_E_LIMIT:
    case ASSAY_E_SIGNATURE:
    case ASSAY_E_KEY:
    case ASSAY_E_TAG:
    case ASSAY_E_PEER:
    case ASSAY_E_BODY:
    case ASSAY_E_REFUSED:
    case ASSAY_E_AUTH:
    case ASSAY_E_SEQ:
    case ASSAY_E_PREV:
    case ASSAY_E_EARLY:
    case ASSAY_E_FROZEN:
    case ASSAY_E_PROOF:
        return CLI_REFUSED;
    case ASSAY_E_STOPPED:
        return CLI_INTERRUPTED;
    case ASSAY_E_EXISTS:
    case ASSAY_E_VERSION:
    case ASSAY_E_PASSPHRASE:
    case ASSAY_E_UNSAFE:
    case ASSAY_E_ACCESS:
    case ASSAY_E_READONLY:
    case ASSAY_E_FULL:
    case ASSAY_E_IO:
    case ASSAY_E_NOMEM:
    case ASSAY_E_CORRUPT:
    case ASSAY_E_BUSY:
    case ASSAY_E_LIBRARY:
    case ASSAY_E_REMOTE:
        return CLI_ENVIRONMENT;
    }
    return CLI_ENVIRONMENT;
}

/* What to do next, where there is something. */
static const struct {
    enum assay_err err;
    const char *advice;
} advice[] = {
    {ASSAY_E_FULL, " Free some space and run the command again. Nothing that "
                   "was saved is lost."},
    {ASSAY_E_CORRUPT, " To see what is wrong: assay check"},
    {ASSAY_E_VERSION, " Install a newer version of assay."},
    {ASSAY_E_PASSPHRASE, " Type it when asked, or put it in a file and name "
                         "the file in ASSAY_PASSPHRASE_FILE."},
    {ASSAY_E_PROOF, " To read it: assay verify FILE. To write a file that can "
                    "be imported: assay export"},
    {ASSAY_E_BUSY,
     " Try again in a moment. Containers that share a ledger must "
     "also share a PID namespace."},
    {ASSAY_E_AUTH, " To see who can sign for a team: assay team show TEAM"},
};

static const char *advice_of(enum assay_err err)
{
    for (size_t i = 0; i < sizeof(advice) / sizeof(advice[0]); i++) {
        if (advice[i].err == err) {
            return advice[i].advice;
        }
    }
    return "";
}

/* The rule, where it says more than the phrase that stands before it. */
static const char *rule_beside(enum assay_err err, const char *rule)
{
    return rule == NULL || strcmp(rule, assay_err_phrase(err)) == 0 ? "" : rule;
}

enum cli_exit cli_report_err(const char *what, enum assay_err err,
                             const struct assay_fault *fault)
{
    const char *rule = rule_beside(err, fault == NULL ? NULL : fault->rule);

    if (err == ASSAY_E_LIBRARY) {
        cli_report("%s.", system_library_phrase(err));
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_IO && ferror(stdout) != 0) {
        return cli_report_output();
    }
    cli_report("%s: %s%s%s%s.%s", what, assay_err_phrase(err),
               rule[0] == '\0' ? "" : " (", rule, rule[0] == '\0' ? "" : ")",
               advice_of(err));
    return cli_exit_of(err);
}

void cli_report_refused(void *context, uint64_t offset,
                        const struct assay_id *id, enum assay_err err,
                        const char *rule)
{
    char text[ASSAY_ID_TEXT_MAX] = "the record";

    (void)context;
    rule = rule_beside(err, rule);
    if (id != NULL) {
        assay_id_format(ASSAY_ID_RECORD, id->hash, text);
    }
    cli_report("%s at byte %" PRIu64 ": %s%s%s%s", text, offset,
               assay_err_phrase(err), rule[0] == '\0' ? "" : " (", rule,
               rule[0] == '\0' ? "" : ")");
}

static void report_damaged_record(const struct store_damaged_record *record)
{
    const bool is_on_claim =
        record->kind == ASSAY_KIND_VERDICT || record->kind == ASSAY_KIND_SOURCE;
    char name[ASSAY_ID_TEXT_MAX] = "unreadable";
    char on[ASSAY_ID_TEXT_MAX] = "";

    if (record->is_readable) {
        fmt_id_short(assay_id_type_of_kind(record->kind), record->id.hash, 0,
                     name);
    }
    if (!assay_id_equal(&record->on, &record->id)) {
        fmt_id_short(is_on_claim ? ASSAY_ID_CLAIM : ASSAY_ID_RECORD,
                     record->on.hash, 0, on);
    }
    cli_note("  record %" PRIu64 " (%s%s%s)", record->lsn, name,
             on[0] == '\0' ? "" : ", on ", on);
}

void cli_report_damaged(const struct store_damaged *damaged)
{
    if (damaged->count == 0) {
        return;
    }
    cli_note("The ledger is damaged. This may leave out what depends on %s%zu "
             "record%s:",
             damaged->count == STORE_DAMAGED_MAX ? "at least " : "",
             damaged->count, damaged->count == 1 ? "" : "s");
    for (size_t i = 0; i < damaged->count; i++) {
        report_damaged_record(&damaged->list[i]);
    }
    cli_note("To repair the ledger, run: assay check --repair");
}
