/* SPDX-License-Identifier: Apache-2.0 */
#include "answers.h"

#include "../internal.h"
#include "../memo.h"
#include "protocol/cbor.h"
#include "system/array.h"

#include <sodium.h>

#define PREFIX "delivery-"
#define NAME_SIZE (sizeof(PREFIX) + (size_t)2 * ASSAY_ID_SIZE)
#define FORMAT 1

/* More than one tracked record, or one node's answers, take in the memo. */
#define TRACKED_SIZE_MAX 96
#define NODE_SIZE_MAX (48 + STORE_TRACKED_MAX)

/* Every reader would read so many records again, so the memo says that they
 * were seen. */
#define UNSAVED_MAX 256

/* --- The lists */

/* count if it is not tracked. */
static size_t index_of(const struct store_answers *answers,
                       const struct assay_id *id)
{
    size_t index = 0;

    while (index < answers->count &&
           !assay_id_equal(&answers->tracked[index].id, id)) {
        index++;
    }
    return index;
}

static struct store_node_answers *find_node(const struct store_answers *answers,
                                            const struct assay_key *node)
{
    for (size_t i = 0; i < answers->node_count; i++) {
        if (assay_key_equal(&answers->nodes[i].node, node)) {
            return &answers->nodes[i];
        }
    }
    return NULL;
}

/* A node goes with its last answer. */
static void drop_oldest(struct store_answers *answers)
{
    size_t kept = 0;

    answers->count--;
    memmove(answers->tracked, answers->tracked + 1,
            answers->count * sizeof(*answers->tracked));
    for (size_t i = 0; i < answers->node_count; i++) {
        struct store_node_answers node = {.node = answers->nodes[i].node};

        memcpy(node.of, answers->nodes[i].of + 1, answers->count);
        if (sodium_is_zero(node.of, sizeof(node.of)) == 0) {
            answers->nodes[kept++] = node;
        }
    }
    answers->node_count = kept;
}

static enum assay_err add_tracked(struct store_answers *answers,
                                  const struct store_tracked *tracked)
{
    if (answers->count == STORE_TRACKED_MAX) {
        drop_oldest(answers);
    }
    return SYSTEM_ARRAY_PUSH(answers->tracked, answers->count, tracked);
}

/* --- The memo */

static void name_of(const struct assay_id *team, char name_out[NAME_SIZE])
{
    memcpy(name_out, PREFIX, sizeof(PREFIX));
    sodium_bin2hex(name_out + strlen(PREFIX), NAME_SIZE - strlen(PREFIX),
                   team->hash, ASSAY_ID_SIZE);
}

static bool read_tracked(struct assay_cbor_reader *reader,
                         struct store_answers *answers)
{
    struct store_tracked tracked;

    assay_cbor_read_fixed(reader, tracked.id.hash, ASSAY_ID_SIZE);
    assay_cbor_read_fixed(reader, tracked.claim.hash, ASSAY_ID_SIZE);
    const uint64_t sort = assay_cbor_read_uint(reader);

    tracked.sort = (enum store_tracked_sort)sort;
    tracked.since_s = assay_cbor_read_uint(reader);
    return reader->err == ASSAY_OK && sort <= STORE_TRACKED_REMOVAL &&
           add_tracked(answers, &tracked) == ASSAY_OK;
}

static bool read_node(struct assay_cbor_reader *reader,
                      struct store_answers *answers)
{
    struct store_node_answers node = {.of = {0}};

    assay_cbor_read_fixed(reader, node.node.bytes, sizeof(node.node.bytes));
    assay_cbor_read_fixed(reader, node.of, answers->count);
    for (size_t i = 0; i < answers->count; i++) {
        if (node.of[i] > STORE_ANSWER_HAS) {
            return false;
        }
    }
    return reader->err == ASSAY_OK &&
           SYSTEM_ARRAY_PUSH(answers->nodes, answers->node_count, &node) ==
               ASSAY_OK;
}

static bool read_memo(struct assay_bytes content, struct store_answers *answers)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, content);
    bool is_right = assay_cbor_read_uint(&reader) == FORMAT;

    answers->seen_lsn = assay_cbor_read_uint(&reader);
    assay_cbor_read_fixed(&reader, answers->seen.hash, ASSAY_ID_SIZE);
    const uint64_t count = assay_cbor_read_uint(&reader);
    const uint64_t node_count = assay_cbor_read_uint(&reader);

    is_right = is_right && count <= STORE_TRACKED_MAX;
    for (uint64_t i = 0; is_right && i < count; i++) {
        is_right = read_tracked(&reader, answers);
    }
    for (uint64_t i = 0; is_right && i < node_count; i++) {
        is_right = read_node(&reader, answers);
    }
    return is_right && assay_cbor_reader_finish(&reader, NULL) == ASSAY_OK;
}

static void write_id(struct assay_cbor_writer *writer, const uint8_t *bytes)
{
    assay_cbor_write_bytes(writer, (struct assay_bytes){bytes, ASSAY_ID_SIZE});
}

static void write_memo(struct assay_cbor_writer *writer,
                       const struct store_answers *answers)
{
    assay_cbor_write_uint(writer, FORMAT);
    assay_cbor_write_uint(writer, answers->seen_lsn);
    write_id(writer, answers->seen.hash);
    assay_cbor_write_uint(writer, answers->count);
    assay_cbor_write_uint(writer, answers->node_count);
    for (size_t i = 0; i < answers->count; i++) {
        write_id(writer, answers->tracked[i].id.hash);
        write_id(writer, answers->tracked[i].claim.hash);
        assay_cbor_write_uint(writer, answers->tracked[i].sort);
        assay_cbor_write_uint(writer, answers->tracked[i].since_s);
    }
    for (size_t i = 0; i < answers->node_count; i++) {
        write_id(writer, answers->nodes[i].node.bytes);
        assay_cbor_write_bytes(
            writer, (struct assay_bytes){answers->nodes[i].of, answers->count});
    }
}

/* After a restore or a repair, the numbers may belong to other records. A view
 * that is older than the memo looks at the whole week again, too. */
static uint64_t trusted_lsn(const struct store_answers *answers,
                            struct store_view *view)
{
    struct store_row row;

    return store_view_by_lsn(view, answers->seen_lsn, &row) == ASSAY_OK &&
                   assay_id_equal(&row.record.id, &answers->seen)
               ? answers->seen_lsn
               : 0;
}

static bool is_whole(const struct store_view *view)
{
    return view->as_of_s == STORE_NOW && !view->is_batch &&
           view->mask.picks == nullptr;
}

static bool is_as_loaded(struct store_ledger *ledger, const char *name,
                         const struct assay_buffer *loaded)
{
    struct assay_buffer content = {0};

    (void)store_memo_load(ledger, name, &content);
    const bool is_same = assay_bytes_equal(assay_buffer_bytes(&content),
                                           assay_buffer_bytes(loaded));

    assay_buffer_clear(&content);
    return is_same;
}

enum assay_err store_answers_load(struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct assay_id *team, uint64_t now_s,
                                  struct store_answers *answers_out)
{
    struct assay_buffer content = {0};
    char name[NAME_SIZE];
    bool has_new = false;

    *answers_out = (struct store_answers){.count = 0};
    name_of(team, name);
    if (store_memo_load(ledger, name, &content) &&
        !read_memo((struct assay_bytes){content.data, content.len},
                   answers_out)) {
        store_answers_clear(answers_out);
    }
    answers_out->team = *team;
    const enum assay_err err =
        store_answers_update(answers_out, view, now_s, &has_new);

    /* Without a node, nobody else would. A node's newer answers must stay. */
    if (err == ASSAY_OK && answers_out->unsaved_count > UNSAVED_MAX &&
        is_whole(view) && is_as_loaded(ledger, name, &content)) {
        store_answers_save(ledger, answers_out);
    }
    assay_buffer_clear(&content);
    return err;
}

enum assay_err store_answers_update(struct store_answers *answers,
                                    struct store_view *view, uint64_t now_s,
                                    bool *has_new_out)
{
    struct store_tracked_search search = {.team = &answers->team,
                                          .after_lsn =
                                              trusted_lsn(answers, view),
                                          .now_s = now_s};
    struct store_row last;
    enum assay_err err = store_tracked_find(view, &search);
    const struct store_tracked *found = system_array_items(&search.found);

    for (size_t i = 0; err == ASSAY_OK && i < search.found.len / sizeof(*found);
         i++) {
        if (index_of(answers, &found[i].id) == answers->count) {
            err = add_tracked(answers, &found[i]);
            answers->has_changed = true;
            *has_new_out = true;
        }
    }
    if (err == ASSAY_OK &&
        store_view_by_lsn(view, store_view_last_lsn(view), &last) == ASSAY_OK) {
        answers->seen_lsn = last.lsn;
        answers->seen = last.record.id;
        answers->unsaved_count += search.read_count;
        answers->has_changed |= answers->unsaved_count > UNSAVED_MAX;
    }
    assay_buffer_clear(&search.found);
    return err;
}

const struct store_node_answers *
store_answers_of(const struct store_answers *answers,
                 const struct assay_key *node)
{
    return find_node(answers, node);
}

void store_answers_set(struct store_answers *answers,
                       const struct assay_key *node, const struct assay_id *id,
                       enum store_answer answer)
{
    const struct store_node_answers unknown = {.node = *node};
    const size_t index = index_of(answers, id);

    if (index == answers->count ||
        (find_node(answers, node) == NULL &&
         SYSTEM_ARRAY_PUSH(answers->nodes, answers->node_count, &unknown) !=
             ASSAY_OK)) {
        return;
    }
    uint8_t *stored = &find_node(answers, node)->of[index];

    if (*stored != STORE_ANSWER_HAS && *stored != answer) {
        *stored = (uint8_t)answer;
        answers->has_changed = true;
    }
}

void store_answers_save(struct store_ledger *ledger,
                        struct store_answers *answers)
{
    const size_t size = (answers->count + 1) * TRACKED_SIZE_MAX +
                        answers->node_count * NODE_SIZE_MAX;
    uint8_t *room = malloc(size);
    struct assay_cbor_writer writer;
    struct assay_bytes content;
    char name[NAME_SIZE];

    if (room == NULL) {
        return;
    }
    assay_cbor_writer_init(&writer, room, size);
    write_memo(&writer, answers);
    name_of(&answers->team, name);
    if (assay_cbor_writer_finish(&writer, &content) == ASSAY_OK) {
        store_memo_replace(ledger, name, content);
    }
    answers->has_changed = false;
    answers->unsaved_count = 0;
    free(room);
}

void store_answers_clear(struct store_answers *answers)
{
    free(answers->tracked);
    free(answers->nodes);
    *answers = (struct store_answers){.count = 0};
}
