/* SPDX-License-Identifier: Apache-2.0 */
#include "whole_feed.h"

#include "formats/text/json_dump.h"
#include "store/changes/changes.h"
#include "store/log.h"
#include "store/memo.h"
#include "store/public/visibility.h"
#include "system/array.h"
#include "system/files.h"
#include "workflow/export/claimreview.h"

#include <inttypes.h>
#include <sodium.h>

/* Making a section takes some milliseconds. */
#define SECTION_RECORDS 256

/* With more new records, finding what they change costs more than it spares. */
#define NEW_RECORDS_MAX 20000

/* What follows the last element in the JSON of a list, and of a feed. */
#define LIST_END "]\n"
#define FEED_END "]}\n"
#define DAMAGED_END "],\"description\":\"" EXPORT_FEED_DAMAGED "\"}\n"

#define MEMO_NAME_SIZE 96

/* A memo has this head, and then each section followed by its inputs. */
struct head {
    uint64_t checksum; /* Of all that follows it. */
    uint64_t generation;
    struct store_checkpoint checkpoint;
};

struct section {
    uint64_t key; /* The hash of its records' LSNs. */
    uint64_t offset;
    uint64_t len;
    uint64_t hash;
    uint64_t inputs_len;
};

struct feed {
    const struct present_room *room;
    struct store_view *view; /* With all bodies. */
    const struct assay_id *team;
    struct assay_buffer *body;
    struct head head;
    struct assay_buffer memo;
    char memo_name[MEMO_NAME_SIZE];
    int earlier_fd;
    struct assay_buffer earlier_memo;
    size_t earlier_at; /* Behind the last section that was found there. */
    struct store_changes changes; /* Since that memo; sorted. */
};

static uint64_t hash_of(struct assay_bytes bytes)
{
    static const uint8_t key[crypto_shorthash_KEYBYTES];
    uint64_t hash = 0;

    (void)crypto_shorthash((uint8_t *)&hash, bytes.data, bytes.len, key);
    return hash;
}

static uint64_t checksum_of(const struct assay_buffer *memo)
{
    return hash_of((struct assay_bytes){memo->data + sizeof(uint64_t),
                                        memo->len - sizeof(uint64_t)});
}

static bool load_memo(struct feed *feed)
{
    struct assay_buffer *memo = &feed->earlier_memo;

    if (!store_memo_load(feed->room->ledger, feed->memo_name, memo) ||
        memo->len < sizeof(feed->head)) {
        return false;
    }
    memcpy(&feed->head, memo->data, sizeof(feed->head));
    feed->earlier_at = sizeof(feed->head);
    return feed->head.checksum == checksum_of(memo);
}

static void save_memo(struct feed *feed)
{
    if (assay_buffer_err(&feed->memo) == ASSAY_OK) {
        const uint64_t checksum = checksum_of(&feed->memo);

        memcpy(feed->memo.data, &checksum, sizeof(checksum));
        store_memo_save(feed->room->ledger, feed->memo_name,
                        assay_buffer_bytes(&feed->memo));
    }
}

/* Leaves the earlier memo empty if nothing can be copied. */
static enum assay_err recall(struct feed *feed,
                             const struct web_earlier_file *earlier)
{
    struct stat info;

    (void)snprintf(feed->memo_name, MEMO_NAME_SIZE, "feed-%" PRIx64 "-%s",
                   hash_of(assay_bytes_of(earlier->name)), earlier->site);
    if (!load_memo(feed) || feed->head.generation != earlier->generation) {
        feed->head = (struct head){.generation = earlier->generation};
    }
    const enum assay_err err = store_changes_since(
        feed->view, &feed->head.checkpoint, NEW_RECORDS_MAX, &feed->changes);

    (void)system_array_unique(&feed->changes.inputs, sizeof(uint32_t),
                              store_inputs_compare);
    if (feed->changes.is_all ||
        system_files_open(earlier->folder, earlier->name, &feed->earlier_fd,
                          &info) != ASSAY_OK) {
        feed->earlier_memo.len = 0;
    }
    SYSTEM_ARRAY_ADD(&feed->memo, feed->head);
    return err;
}

/* Sections keep their order, so the search goes on where it last ended. */
static bool find_earlier(struct feed *feed, uint64_t key,
                         struct section *section_out,
                         struct assay_bytes *inputs_out)
{
    const struct assay_buffer *memo = &feed->earlier_memo;

    for (size_t at = feed->earlier_at;
         at + sizeof(*section_out) <= memo->len;) {
        memcpy(section_out, memo->data + at, sizeof(*section_out));
        at += sizeof(*section_out);
        if (section_out->inputs_len > memo->len - at) {
            return false;
        }
        *inputs_out =
            (struct assay_bytes){memo->data + at, section_out->inputs_len};
        at += inputs_out->len;
        if (section_out->key == key) {
            feed->earlier_at = at;
            return true;
        }
    }
    return false;
}

static bool has_changed(const struct feed *feed, struct assay_bytes inputs)
{
    uint32_t input;

    for (size_t at = 0; at + sizeof(input) <= inputs.len; at += sizeof(input)) {
        memcpy(&input, inputs.data + at, sizeof(input));
        if (system_array_has(&feed->changes.inputs, &input, sizeof(input),
                             store_inputs_compare)) {
            return true;
        }
    }
    return false;
}

/* Fills in the section's offset. */
static void append(struct feed *feed, struct section section,
                   const uint8_t *text, struct assay_bytes inputs)
{
    struct assay_buffer *body = feed->body;

    if (section.len > 0 && body->data[body->len - 1] != '[') {
        assay_buffer_add_byte(body, ',');
    }
    section.offset = body->len;
    assay_buffer_add(body, (struct assay_bytes){text, section.len});
    SYSTEM_ARRAY_ADD(&feed->memo, section);
    assay_buffer_add(&feed->memo, inputs);
}

static bool copy_section(struct feed *feed, uint64_t key)
{
    struct section section;
    struct assay_bytes inputs;
    size_t len = 0;

    if (!find_earlier(feed, key, &section, &inputs) ||
        has_changed(feed, inputs)) {
        return false;
    }
    uint8_t *text = malloc(section.len + 1);
    const bool is_same =
        text != NULL &&
        system_files_read_at(feed->earlier_fd, section.offset, text,
                             section.len, &len) == ASSAY_OK &&
        hash_of((struct assay_bytes){text, len}) == section.hash;

    if (is_same) {
        append(feed, section, text, inputs);
    }
    free(text);
    return is_same;
}

/* A visit remembers what it has read, and would not note it again. So each
 * section has its own. */
static enum assay_err write_list(const struct feed *feed,
                                 const struct export_feed_records *records,
                                 struct assay_buffer *list)
{
    struct present_visit visit;
    json_t *elements = NULL;
    enum assay_err err = present_visit_begin_on(&visit, feed->room, feed->view);

    if (err == ASSAY_OK) {
        err = export_datafeed_elements(visit.view, records, &elements);
    }
    if (err == ASSAY_OK) {
        fmt_json_dump(elements, FMT_JSON_COMPACT, list);
        err = present_visit_err(&visit);
    }
    json_decref(elements);
    present_visit_end(&visit);
    return err == ASSAY_OK ? assay_buffer_err(list) : err;
}

static enum assay_err make_section(struct feed *feed, uint64_t key,
                                   const struct export_feed_records *records)
{
    struct store_inputs inputs = {.list = {0}};
    struct assay_buffer list = {0};

    (void)store_inputs_into(&inputs);
    const enum assay_err err = write_list(feed, records, &list);

    store_inputs_end(&inputs);
    if (err == ASSAY_OK) {
        const struct assay_bytes text = {list.data + 1,
                                         list.len - strlen("[" LIST_END)};
        const struct section section = {.key = key,
                                        .len = text.len,
                                        .hash = hash_of(text),
                                        .inputs_len = inputs.list.len};

        append(feed, section, text.data, assay_buffer_bytes(&inputs.list));
    }
    assay_buffer_clear_for(&inputs.list, &feed->memo);
    assay_buffer_clear(&list);
    return err;
}

/* ASSAY_E_NOT_FOUND at the log's end. */
static enum assay_err add_section(struct feed *feed, uint64_t log_lsn,
                                  struct store_log_cursor *cursor)
{
    uint64_t lsns[SECTION_RECORDS];
    struct export_feed_records records = {feed->team, feed->room->url, lsns, 0};
    enum assay_err err = ASSAY_OK;

    while (records.count < SECTION_RECORDS &&
           (err = store_log_step(feed->view, log_lsn, cursor)) == ASSAY_OK) {
        lsns[records.count++] = cursor->lsn;
    }
    if (records.count == 0 || assay_allow_not_found(err) != ASSAY_OK) {
        return err;
    }
    const uint64_t key = hash_of((struct assay_bytes){
        (const uint8_t *)lsns, records.count * sizeof(*lsns)});

    return copy_section(feed, key) ? ASSAY_OK
                                   : make_section(feed, key, &records);
}

static enum assay_err add_logs(struct feed *feed)
{
    const struct store_log_query query = {.team = feed->team};
    struct store_log log;
    uint64_t log_lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next_of(feed->view, &query, &log_lsn, &log)) ==
               ASSAY_OK) {
        struct store_log_cursor cursor = {0, 0};

        while (err == ASSAY_OK) {
            err = add_section(feed, log_lsn, &cursor);
        }
        err = assay_allow_not_found(err);
    }
    return assay_allow_not_found(err);
}

static enum assay_err write_feed(struct feed *feed, struct store_view *masked)
{
    json_t *empty = NULL;
    enum assay_err err = export_datafeed(masked, feed->team, NULL, &empty);

    if (err == ASSAY_OK) {
        fmt_json_dump(empty, FMT_JSON_COMPACT, feed->body);
        err = assay_buffer_err(feed->body);
    }
    if (err == ASSAY_OK) {
        feed->body->len -= strlen(FEED_END);
        err = add_logs(feed);
        const bool is_whole = store_damaged_met(masked)->count == 0;

        assay_buffer_add(feed->body,
                         assay_bytes_of(is_whole ? FEED_END : DAMAGED_END));
    }
    json_decref(empty);
    return err == ASSAY_OK ? assay_buffer_err(feed->body) : err;
}

enum assay_err web_whole_feed_write(struct present_visit *visit,
                                    const struct assay_id *team,
                                    const struct web_earlier_file *earlier,
                                    struct assay_buffer *body)
{
    struct feed feed = {.room = visit->room,
                        .view = visit->visibility->view,
                        .team = team,
                        .body = body,
                        .earlier_fd = -1};

    /* The file as a whole reads too many records to note each. */
    store_inputs_note(STORE_INPUT_CHECKS);
    store_inputs_note(STORE_INPUT_BODILESS);
    struct store_inputs *inputs = store_inputs_into(NULL);
    enum assay_err err = earlier != NULL ? recall(&feed, earlier) : ASSAY_OK;

    if (err == ASSAY_OK) {
        err = write_feed(&feed, visit->view);
    }
    if (err == ASSAY_OK && earlier != NULL &&
        present_visit_damaged(visit)->count == 0) {
        save_memo(&feed);
    }
    (void)store_inputs_into(inputs);
    system_files_close(feed.earlier_fd);
    assay_buffer_clear(&feed.changes.inputs);
    assay_buffer_clear(&feed.earlier_memo);
    assay_buffer_clear(&feed.memo);
    return err;
}
