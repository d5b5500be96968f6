/* SPDX-License-Identifier: Apache-2.0 */
#include "sandboxed.h"

#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "system/helper.h"
#include "system/library.h"
#include "transfer.h"

/* The largest pasted page takes half a second, the largest chat a few. */
#define PAGE_MAX_S 30
#define ZIP_MAX_S 300

enum { BYTES, MEDIA_TYPE, URL, WARC, PART_COUNT };

/* The parts follow it. */
struct order {
    size_t lens[PART_COUNT];
    enum fmt_file_origin origin;
    bool wants_only_posts;
};

static void preload(struct assay_bytes input)
{
    if (assay_ascii_has(input, sizeof(struct order), "pk")) {
        system_library_preload(SYSTEM_LIBRARY_ZIP);
    }
}

/* Prints a thread. */
static enum assay_err work(struct assay_bytes input,
                           struct assay_buffer *output)
{
    struct assay_bytes parts[PART_COUNT];
    struct fmt_thread thread = {0};
    struct order order;
    size_t at = sizeof(order);

    if (input.len < sizeof(order)) {
        return ASSAY_E_MALFORMED;
    }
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
    const enum assay_err err = fmt_thread_read(&file, &thread);

    fmt_transfer_write(&thread, output);
    fmt_thread_clear(&thread);
    return err;
}

static const struct system_helper helper = {.name = FMT_SANDBOXED_CHILD,
                                            .limits.output_max =
                                                SYSTEM_SANDBOX_OWN_OUTPUT_MAX,
                                            .preload = preload,
                                            .work = work};

__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    system_helper_serve(&helper, argc, argv);
}

static enum assay_err ask(const struct fmt_thread_file *file,
                          struct assay_buffer *output_out,
                          enum system_failure *failure_out)
{
    struct order order;
    const struct assay_bytes parts[1 + PART_COUNT] = {
        {(const uint8_t *)&order, sizeof(order)},
        [1 + BYTES] = file->bytes,
        [1 + MEDIA_TYPE] = file->media_type,
        [1 + URL] = file->url,
        [1 + WARC] = file->warc};
    const unsigned time_max_s =
        assay_ascii_has(file->bytes, 0, "pk\3\4") ? ZIP_MAX_S : PAGE_MAX_S;
    const struct system_sandbox_input input = {parts, 1 + PART_COUNT,
                                               time_max_s, file->is_abandoned};

    memset(&order, 0, sizeof(order)); /* The padding, too. */
    order.origin = file->origin;
    order.wants_only_posts = file->wants_only_posts;
    for (size_t i = 0; i < PART_COUNT; i++) {
        order.lens[i] = parts[1 + i].len;
    }
    return system_helper_run(&helper, &input, output_out, failure_out);
}

/* A reader that fails prints a thread, too, which names the problem. */
static enum assay_err read_in_child(const struct fmt_thread_file *file,
                                    struct fmt_thread *thread_out)
{
    struct assay_buffer output;
    enum system_failure failure;
    const enum assay_err err = ask(file, &output, &failure);
    enum assay_err transfer_err = ASSAY_OK;

    *thread_out = (struct fmt_thread){
        .problem = system_failure_message(failure), .failure = failure};
    if (err == ASSAY_OK || output.len > 0) {
        transfer_err =
            fmt_transfer_read(assay_buffer_bytes(&output), thread_out);
    }
    assay_buffer_clear(&output);
    if (transfer_err != ASSAY_OK) {
        fmt_thread_clear(thread_out);
        return transfer_err;
    }
    return err;
}

enum assay_err fmt_sandboxed_thread_read(const struct fmt_thread_file *file,
                                         struct fmt_thread *thread_out)
{
    if (system_sandbox_probe() != ASSAY_OK) {
        return fmt_thread_read(file, thread_out);
    }
    const enum assay_err err = read_in_child(file, thread_out);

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
