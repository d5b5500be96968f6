/* SPDX-License-Identifier: Apache-2.0 */
#include "sandboxed.h"

#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "system/files.h"
#include "system/library.h"
#include "system/sandbox.h"
#include "transfer.h"
#include "unread.h"

#include <stdlib.h>
#include <unistd.h>

/* The largest pasted page takes half a second, the largest chat a few. */
#define PAGE_MAX_S 30
#define ZIP_MAX_S 300

enum { BYTES, MEDIA_TYPE, URL, WARC, PART_COUNT };

/* The parts follow it. */
struct order {
    size_t lens[PART_COUNT];
    enum fmt_file_origin origin;
    bool wants_only_posts;
    bool wants_look; /* At a ZIP file's members, and no thread. */
};

/* A thread may follow it. */
struct answer {
    uint32_t err;
    uint32_t missing; /* The library, after ASSAY_E_LIBRARY. */
    uint32_t has_closed;
};

static void work(struct assay_bytes input, struct assay_buffer *output)
{
    struct assay_bytes parts[PART_COUNT];
    struct fmt_thread thread = {0};
    struct order order;
    bool has_closed = false;
    size_t at = sizeof(order);

    memcpy(&order, input.data, sizeof(order));
    for (size_t i = 0; i < PART_COUNT; at += order.lens[i++]) {
        parts[i] = order.lens[i] == 0
                       ? ASSAY_BYTES_NONE
                       : (struct assay_bytes){input.data + at, order.lens[i]};
    }
    const struct fmt_thread_file file = {.bytes = parts[BYTES],
                                         .media_type = parts[MEDIA_TYPE],
                                         .url = parts[URL],
                                         .warc = parts[WARC],
                                         .origin = order.origin,
                                         .wants_only_posts =
                                             order.wants_only_posts};
    const enum assay_err err = order.wants_look
                                   ? fmt_zip_look(file.bytes, &has_closed)
                                   : fmt_thread_read(&file, &thread);
    const struct answer answer = {err, system_library_missing(), has_closed};

    assay_buffer_add(
        output, (struct assay_bytes){(const uint8_t *)&answer, sizeof(answer)});
    fmt_transfer_write(&thread, output);
    fmt_thread_clear(&thread);
}

static int serve(void)
{
    struct assay_buffer input = {0};
    struct assay_buffer output = {0};

    if (system_files_load(STDIN_FILENO, SYSTEM_SANDBOX_MEMORY_MAX, -1,
                          &input) != ASSAY_OK ||
        input.len < sizeof(struct order)) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    if (assay_ascii_has(assay_buffer_bytes(&input), sizeof(struct order),
                        "pk")) {
        system_library_preload(SYSTEM_LIBRARY_ZIP);
    }
    if (system_sandbox_enter(SYSTEM_SANDBOX_OWN_OUTPUT_MAX) != ASSAY_OK) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    work(assay_buffer_bytes(&input), &output);
    return !output.has_failed &&
                   system_files_write(STDOUT_FILENO,
                                      assay_buffer_bytes(&output)) == ASSAY_OK
               ? EXIT_SUCCESS
               : EXIT_FAILURE;
}

__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    if (argc == 1 && strcmp(argv[0], FMT_SANDBOXED_CHILD) == 0) {
        _exit(serve());
    }
}

static enum assay_err err_of(const struct answer *answer)
{
    if (answer->err == ASSAY_E_LIBRARY &&
        answer->missing < SYSTEM_LIBRARY_COUNT) {
        return system_library_fail((enum system_library)answer->missing);
    }
    switch (answer->err) {
    case ASSAY_OK:
    case ASSAY_E_LIMIT:
    case ASSAY_E_NOT_FOUND:
    case ASSAY_E_TRUNCATED:
        return (enum assay_err)answer->err;
    case ASSAY_E_NOMEM:
        return ASSAY_E_LIMIT; /* The sandbox's own. */
    default:
        return ASSAY_E_MALFORMED;
    }
}

/* Returns the error of the sandbox, not that of the reader. */
static enum assay_err ask(const struct fmt_thread_file *file, bool wants_look,
                          struct answer *answer_out,
                          struct fmt_thread *thread_out)
{
    struct order order;
    const struct assay_bytes input[1 + PART_COUNT] = {
        {(const uint8_t *)&order, sizeof(order)},
        [1 + BYTES] = file->bytes,
        [1 + MEDIA_TYPE] = file->media_type,
        [1 + URL] = file->url,
        [1 + WARC] = file->warc};
    const unsigned time_max_s =
        assay_ascii_has(file->bytes, 0, "pk\3\4") ? ZIP_MAX_S : PAGE_MAX_S;
    struct system_output result = {0};

    memset(&order, 0, sizeof(order)); /* The padding, too. */
    order.origin = file->origin;
    order.wants_only_posts = file->wants_only_posts;
    order.wants_look = wants_look;
    for (size_t i = 0; i < PART_COUNT; i++) {
        order.lens[i] = input[1 + i].len;
    }
    enum assay_err err =
        system_sandbox_restart(FMT_SANDBOXED_CHILD, file->is_abandoned, input,
                               1 + PART_COUNT, time_max_s, &result);

    if (err == ASSAY_OK && result.output.len < sizeof(*answer_out)) {
        err = ASSAY_E_MALFORMED;
    }
    if (err == ASSAY_OK) {
        memcpy(answer_out, result.output.data, sizeof(*answer_out));
        err = fmt_transfer_read(
            (struct assay_bytes){result.output.data + sizeof(*answer_out),
                                 result.output.len - sizeof(*answer_out)},
            thread_out);
    }
    system_output_clear(&result);
    return err;
}

enum assay_err fmt_sandboxed_thread_read(const struct fmt_thread_file *file,
                                         struct fmt_thread *thread_out)
{
    struct answer answer = {0};

    if (system_sandbox_probe() != ASSAY_OK) {
        return fmt_thread_read(file, thread_out);
    }
    *thread_out = (struct fmt_thread){0};
    enum assay_err err = ask(file, false, &answer, thread_out);

    if (err == ASSAY_OK) {
        err = err_of(&answer);
    } else {
        fmt_thread_clear(thread_out);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOMEM &&
        thread_out->problem == NULL) {
        thread_out->problem =
            err == ASSAY_E_LIMIT
                ? "The file is too large to read."
                : "The program that reads this file has ended early.";
    }
    assay_hash(file->bytes, thread_out->sha256);
    return err;
}

enum assay_err fmt_sandboxed_zip_look(struct assay_bytes zip,
                                      bool *has_closed_out)
{
    struct fmt_thread none = {0};
    struct answer answer = {0};

    if (system_sandbox_probe() != ASSAY_OK) {
        return fmt_zip_look(zip, has_closed_out);
    }
    const enum assay_err err =
        ask(&(struct fmt_thread_file){.bytes = zip}, true, &answer, &none);

    fmt_thread_clear(&none);
    *has_closed_out = answer.has_closed != 0;
    return err == ASSAY_OK ? err_of(&answer) : err;
}
