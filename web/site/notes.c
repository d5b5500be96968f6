/* SPDX-License-Identifier: Apache-2.0 */
#include "notes.h"

#include "store/memo.h"
#include "system/array.h"
#include "system/files.h"

#define PIECE_SIZE ((size_t)256 << 10)

/* The file has the notes, the number of paths, and each path: this head, its
 * inputs and links, and its text with zeros up to a multiple of four. */
struct head {
    uint64_t stamp;
    uint32_t input_count;
    uint32_t link_count;
    uint16_t text_size;
    uint8_t is_file;
    uint8_t is_listed;
    uint32_t is_current;
    uint64_t hash;
};

/* NULL if the rest is too short. */
static const void *take(struct assay_bytes *rest, size_t len)
{
    const uint8_t *data = rest->data;

    if (len > rest->len) {
        return NULL;
    }
    *rest = (struct assay_bytes){data + len, rest->len - len};
    return data;
}

static bool take_copy(struct assay_bytes *rest, void *out, size_t len)
{
    const void *data = take(rest, len);

    if (data != NULL) {
        memcpy(out, data, len);
    }
    return data != NULL;
}

static bool read_path(struct assay_bytes *rest, uint32_t count,
                      struct web_paths *paths)
{
    struct head head;

    if (!take_copy(rest, &head, sizeof(head))) {
        return false;
    }
    const uint32_t *inputs = take(rest, head.input_count * sizeof(*inputs));
    const uint32_t *links = take(rest, head.link_count * sizeof(*links));
    const char *text = take(rest, head.text_size * sizeof(uint32_t));

    if (inputs == NULL || links == NULL || text == NULL ||
        head.text_size == 0 ||
        text[head.text_size * sizeof(uint32_t) - 1] != '\0' ||
        !web_path_is_plain(text)) {
        return false;
    }
    struct web_path *path = web_paths_append(paths, text, (uint32_t)head.hash);

    if (path == NULL) {
        return false;
    }
    for (size_t i = 0; i < head.link_count; i++) {
        if (links[i] >= count) {
            return false;
        }
    }
    path->inputs = (struct web_numbers){inputs, head.input_count};
    path->links = (struct web_numbers){links, head.link_count};
    path->stamp = head.stamp;
    path->is_file = head.is_file != 0;
    path->is_listed = head.is_listed != 0;
    path->is_current = head.is_current != 0;
    return true;
}

bool web_notes_load(struct store_ledger *ledger, const char *name,
                    struct web_notes *notes, struct web_paths *paths,
                    struct assay_bytes *memory_out)
{
    bool is_whole = store_memo_map(ledger, name, memory_out);
    struct assay_bytes rest = *memory_out;
    uint32_t count = 0;

    is_whole = is_whole && take_copy(&rest, notes, sizeof(*notes)) &&
               take_copy(&rest, &count, sizeof(count));
    for (uint32_t i = 0; is_whole && i < count; i++) {
        is_whole = read_path(&rest, count, paths);
    }
    if (!is_whole) {
        web_paths_clear(paths);
    }
    return is_whole;
}

static void add_numbers(struct assay_buffer *out, struct web_numbers numbers)
{
    assay_buffer_add(out,
                     (struct assay_bytes){(const uint8_t *)numbers.list,
                                          numbers.count * sizeof(uint32_t)});
}

static void write_path(const struct web_path *path, const uint32_t *renumbered,
                       struct assay_buffer *out)
{
    static const uint8_t zeros[sizeof(uint32_t)];
    const struct assay_bytes text = assay_bytes_of(path->text);
    const struct head head = {.stamp = path->stamp,
                              .input_count = path->inputs.count,
                              .link_count = path->links.count,
                              .text_size =
                                  (uint16_t)(text.len / sizeof(zeros) + 1),
                              .is_file = path->is_file,
                              .is_listed = path->is_listed,
                              .is_current = path->is_current,
                              .hash = path->hash};

    SYSTEM_ARRAY_ADD(out, head);
    add_numbers(out, path->inputs);
    const size_t first_link = out->len / sizeof(uint32_t);

    add_numbers(out, path->links);
    uint32_t *numbers = system_array_items(out);

    for (size_t i = first_link; i < out->len / sizeof(*numbers); i++) {
        numbers[i] = renumbered[numbers[i]];
    }
    assay_buffer_add(out, text);
    assay_buffer_add(out, (struct assay_bytes){
                              zeros, sizeof(zeros) - text.len % sizeof(zeros)});
}

void web_notes_save(struct store_ledger *ledger, const char *name,
                    const struct web_notes *notes,
                    const struct web_paths *paths)
{
    uint32_t *renumbered =
        calloc(web_paths_count(paths) + 1, sizeof(*renumbered));
    const int fd = renumbered == NULL ? -1 : store_memo_create(ledger, name);
    struct assay_buffer out = {0};
    uint32_t count = 0;

    for (size_t i = 0; fd >= 0 && i < web_paths_count(paths); i++) {
        renumbered[i] = web_paths_at(paths, i)->is_reached ? count++ : 0;
    }
    SYSTEM_ARRAY_ADD(&out, *notes);
    SYSTEM_ARRAY_ADD(&out, count);
    /* Notes that are cut short don't load. */
    bool goes_on = fd >= 0;

    for (size_t i = 0; goes_on && i < web_paths_count(paths); i++) {
        if (web_paths_at(paths, i)->is_reached) {
            write_path(web_paths_at(paths, i), renumbered, &out);
        }
        if (out.len >= PIECE_SIZE || i + 1 == web_paths_count(paths)) {
            goes_on =
                assay_buffer_err(&out) == ASSAY_OK &&
                system_files_write(fd, assay_buffer_bytes(&out)) == ASSAY_OK;
            out.len = 0;
        }
    }
    system_files_close(fd);
    assay_buffer_clear(&out);
    free(renumbered);
}
