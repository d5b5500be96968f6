/* SPDX-License-Identifier: Apache-2.0 */
#include "sandboxed_catalog.h"

#include "system/array.h"
#include "system/files.h"
#include "system/library.h"
#include "system/sandbox.h"
#include "system/temporary.h"
#include "wacz.h"
#include "warc_read.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#define CHILD "assay-archive"
#define SPOOL_FD 3
#define PROGRESS_STEP (1024 * 1024)

enum message_type { PROGRESS, DAMAGE, ENTRY, TITLE, END };

/* Any bytes are a valid value of each member. */
union message {
    struct {
        uint64_t done;
        uint64_t total;
    } progress;
    char damage[FMT_READER_SENTENCE_SIZE];
    struct {
        uint8_t url_key[FMT_CATALOG_KEY_SIZE];
        uint8_t payload_key[FMT_CATALOG_KEY_SIZE];
        uint64_t offset;
        uint64_t len;
        uint64_t time_s;
        uint32_t kind;
        uint8_t is_in_spool;
        uint8_t is_revisit;
        uint8_t is_checked;
        uint8_t may_be_nested;
    } entry;
    char title[FMT_CATALOG_KEY_SIZE + ASSAY_TITLE_MAX + 1]; /* Its key first. */
    struct {
        uint64_t budget;
        uint32_t err;
        uint32_t missing; /* The library, after ASSAY_E_LIBRARY. */
        uint8_t is_signed;
        char software[FMT_CATALOG_SOFTWARE_MAX + 1];
        char refusal[FMT_READER_SENTENCE_SIZE];
    } end;
};

_Static_assert(sizeof(((union message *)NULL)->end) < sizeof(union message),
               "a zero follows each message");

struct head {
    uint32_t type;
    uint32_t len;
};

bool fmt_catalog_is_zip(struct fmt_span file)
{
    char first[2];

    return pread(file.fd, first, 2, 0) == 2 && memcmp(first, "PK", 2) == 0;
}

static enum assay_err read_here(struct fmt_catalog *catalog,
                                struct fmt_span file)
{
    return fmt_catalog_is_zip(file) ? fmt_wacz_read(catalog, file)
                                    : fmt_catalog_add(catalog, file);
}

static void send_message(enum message_type type, const void *message,
                         size_t len)
{
    const struct head head = {type, (uint32_t)len};
    uint8_t bytes[sizeof(head) + sizeof(union message)];

    memcpy(bytes, &head, sizeof(head));
    memcpy(bytes + sizeof(head), message, len);
    if (system_files_write(STDOUT_FILENO,
                           (struct assay_bytes){bytes, sizeof(head) + len}) !=
        ASSAY_OK) {
        _exit(EXIT_FAILURE);
    }
}

static bool send_progress(void *context, uint64_t done, uint64_t total)
{
    uint64_t *step = context;

    if (*step != done / PROGRESS_STEP) {
        const union message message = {.progress = {done, total}};

        *step = done / PROGRESS_STEP;
        send_message(PROGRESS, &message, sizeof(message.progress));
    }
    return true;
}

static void send_damage(void *context, const char *sentence)
{
    (void)context;
    send_message(DAMAGE, sentence, strlen(sentence));
}

static void send_entry(const struct fmt_entry *entry)
{
    union message message = {
        .entry = {.offset = entry->record.offset,
                  .len = entry->record.len,
                  .time_s = entry->time_s,
                  .kind = entry->kind,
                  .is_in_spool = entry->record.fd == SPOOL_FD,
                  .is_revisit = entry->is_revisit,
                  .is_checked = entry->is_checked,
                  .may_be_nested = entry->may_be_nested}};

    memcpy(message.entry.url_key, entry->url_key, FMT_CATALOG_KEY_SIZE);
    memcpy(message.entry.payload_key, entry->payload_key, FMT_CATALOG_KEY_SIZE);
    send_message(ENTRY, &message, sizeof(message.entry));
}

static void send_titles(json_t *titles)
{
    union message message;

    for (void *at = json_object_iter(titles); at != NULL;
         at = json_object_iter_next(titles, at)) {
        const json_t *title = json_object_iter_value(at);
        const size_t len = json_string_length(title);

        memcpy(message.title, json_object_iter_key(at), FMT_CATALOG_KEY_SIZE);
        memcpy(message.title + FMT_CATALOG_KEY_SIZE, json_string_value(title),
               len);
        send_message(TITLE, &message, FMT_CATALOG_KEY_SIZE + len);
    }
}

static void send_catalog(const struct fmt_catalog *catalog, enum assay_err err)
{
    union message message = {.end = {.budget = catalog->reader.budget,
                                     .err = err,
                                     .missing = system_library_missing(),
                                     .is_signed = catalog->is_signed}};

    for (size_t i = 0; err == ASSAY_OK && i < catalog->count; i++) {
        send_entry(&catalog->entries[i]);
    }
    send_titles(catalog->titles);
    memcpy(message.end.software, catalog->software, sizeof(catalog->software));
    memcpy(message.end.refusal, catalog->reader.refusal,
           sizeof(message.end.refusal));
    send_message(END, &message, sizeof(message.end));
}

static int serve(void)
{
    const struct store_watch watch = {&(uint64_t){0}, send_progress, -1};
    const struct system_sandbox_limits limits = {.output_max =
                                                     FMT_READER_BUDGET_MAX};
    struct fmt_catalog catalog = {.count = 0};
    struct stat info;

    system_library_preload(SYSTEM_LIBRARY_ZLIB);
    system_library_preload(SYSTEM_LIBRARY_ZIP);
    if (system_sandbox_enter(limits) != ASSAY_OK ||
        fstat(STDIN_FILENO, &info) != 0) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    const struct fmt_span file = {STDIN_FILENO, 0, (uint64_t)info.st_size,
                                  &watch};

    (void)signal(SIGXFSZ, SIG_IGN);
    fmt_reader_init(&catalog.reader, file, send_damage, NULL);
    if (fstat(SPOOL_FD, &info) == 0 && S_ISREG(info.st_mode)) {
        catalog.reader.spool.fd = SPOOL_FD;
    }
    send_catalog(&catalog, read_here(&catalog, file));
    fmt_catalog_clear(&catalog);
    return EXIT_SUCCESS;
}

__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    if (argc == 1 && strcmp(argv[0], CHILD) == 0) {
        _exit(serve());
    }
}

/* Ctrl-C ends the child, too. */
static enum assay_err fail_child(struct fmt_reader *reader)
{
    struct pollfd stop = {store_watch_stop_fd(reader->watch), POLLIN, 0};

    if (poll(&stop, 1, 0) > 0) {
        return ASSAY_E_STOPPED;
    }
    fmt_reader_set_refusal(
        reader,
        "could not be read, because the program that reads it has ended early");
    return ASSAY_E_IO;
}

static enum assay_err receive(struct fmt_reader *reader, int fd, void *out,
                              size_t len)
{
    const int stop_fds[2] = {store_watch_stop_fd(reader->watch), -1};
    size_t got = 0;

    for (size_t done = 0; done < len; done += got) {
        if (system_files_read_some(fd, stop_fds, (uint8_t *)out + done,
                                   len - done, &got) != ASSAY_OK ||
            got == 0) {
            return fail_child(reader);
        }
    }
    return ASSAY_OK;
}

static enum assay_err take_entry(struct fmt_catalog *catalog,
                                 struct fmt_span file,
                                 const union message *message)
{
    if (catalog->count == FMT_CATALOG_MAX ||
        message->entry.kind > FMT_ENTRY_PICTURE ||
        message->entry.len > FMT_HTTP_HEAD_MAX + FMT_WARC_BLOCK_MAX) {
        return fail_child(&catalog->reader);
    }
    const int fd =
        message->entry.is_in_spool ? catalog->reader.spool.fd : file.fd;
    struct fmt_entry entry = {
        .record = {fd, message->entry.offset, message->entry.len, file.watch},
        .time_s = message->entry.time_s,
        .number = (uint32_t)catalog->count,
        .kind = (enum fmt_entry_kind)message->entry.kind,
        .is_revisit = message->entry.is_revisit != 0,
        .is_checked = message->entry.is_checked != 0,
        .may_be_nested = message->entry.may_be_nested != 0};

    memcpy(entry.url_key, message->entry.url_key, FMT_CATALOG_KEY_SIZE);
    memcpy(entry.payload_key, message->entry.payload_key, FMT_CATALOG_KEY_SIZE);
    return SYSTEM_ARRAY_PUSH(catalog->entries, catalog->count, &entry);
}

static enum assay_err take_title(struct fmt_catalog *catalog, const char *text)
{
    if (catalog->titles == NULL) {
        catalog->titles = json_object();
    }
    return catalog->title_count++ <= FMT_CATALOG_TITLES_MAX &&
                   json_object_setn_new_nocheck(
                       catalog->titles, text, FMT_CATALOG_KEY_SIZE,
                       json_string(text + FMT_CATALOG_KEY_SIZE)) == 0
               ? ASSAY_OK
               : fail_child(&catalog->reader);
}

static enum assay_err take_end(struct fmt_catalog *catalog,
                               const union message *message)
{
    struct fmt_reader *reader = &catalog->reader;

    if (message->end.budget < reader->budget) {
        reader->budget = message->end.budget;
    }
    catalog->is_signed = message->end.is_signed != 0;
    fmt_catalog_set_software(catalog, assay_bytes_of(message->end.software));
    memcpy(reader->refusal, message->end.refusal, sizeof(reader->refusal) - 1);
    if (message->end.err == ASSAY_E_LIBRARY &&
        message->end.missing < SYSTEM_LIBRARY_COUNT) {
        return system_library_fail((enum system_library)message->end.missing);
    }
    switch (message->end.err) {
    case ASSAY_OK:
    case ASSAY_E_MALFORMED:
    case ASSAY_E_LIMIT:
    case ASSAY_E_NOMEM:
    case ASSAY_E_FULL:
        return (enum assay_err)message->end.err;
    default:
        return ASSAY_E_IO;
    }
}

static enum assay_err take(struct fmt_catalog *catalog, struct fmt_span file,
                           uint32_t type, const union message *message)
{
    struct fmt_reader *reader = &catalog->reader;

    switch (type) {
    case PROGRESS:
        return store_watch_tell(reader->watch, message->progress.done,
                                message->progress.total);
    case DAMAGE:
        reader->tell(reader->context, message->damage);
        return ++reader->damage_count <= FMT_READER_DAMAGE_MAX
                   ? ASSAY_OK
                   : fail_child(reader);
    case ENTRY:
        return take_entry(catalog, file, message);
    case TITLE:
        return take_title(catalog, message->title);
    case END:
        return take_end(catalog, message);
    default:
        return fail_child(reader);
    }
}

/* A message's last byte stays zero, so each of its texts has an end. */
static enum assay_err take_all(struct fmt_catalog *catalog,
                               struct fmt_span file, int fd)
{
    struct head head = {PROGRESS, 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && head.type != END) {
        union message message;

        memset(&message, 0, sizeof(message));
        err = receive(&catalog->reader, fd, &head, sizeof(head));
        if (err == ASSAY_OK) {
            err = head.len < sizeof(message)
                      ? receive(&catalog->reader, fd, &message, head.len)
                      : fail_child(&catalog->reader);
        }
        if (err == ASSAY_OK) {
            err = take(catalog, file, head.type, &message);
        }
    }
    return err;
}

static enum assay_err read_in_child(struct fmt_catalog *catalog,
                                    struct fmt_span file)
{
    const char *const argv[] = {CHILD, NULL};
    int *spool = &catalog->reader.spool.fd;
    int ends[2];

    if (pipe(ends) != 0) {
        return ASSAY_E_NOMEM;
    }
    /* An archive that is not packed needs none. */
    if (system_temporary_file(spool) != ASSAY_OK) {
        *spool = -1;
    }
    const pid_t pid = system_sandbox_start(
        (struct system_process){.kind = SYSTEM_CHILD_SANDBOXED_SELF,
                                .argv = argv,
                                .fds = {file.fd, ends[1], -1, *spool},
                                .fd_count = SPOOL_FD + 1,
                                .orphan_signal = SIGKILL});

    system_files_close(ends[1]);
    const enum assay_err err = take_all(catalog, file, ends[0]);

    (void)system_process_stop(pid, SIGKILL);
    system_files_close(ends[0]);
    return err;
}

enum assay_err fmt_sandboxed_catalog_read(struct fmt_catalog *catalog,
                                          struct fmt_span file)
{
    const enum assay_err err = system_sandbox_probe() == ASSAY_OK
                                   ? read_in_child(catalog, file)
                                   : read_here(catalog, file);

    if (err == ASSAY_OK) {
        fmt_catalog_finish(catalog);
    }
    return err;
}
