/* SPDX-License-Identifier: Apache-2.0 */
#include "reading.h"

#include "../capture/page_title.h"
#include "formats/feeds/listing.h"
#include "formats/tables/detect_format.h"
#include "protocol/hash.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"

/* A page of this size has no menus, so all its words are about itself. */
#define NOTICE_SIZE_MAX 1024

static void add_text(struct assay_hasher *hasher, const char *text)
{
    assay_hasher_add(
        hasher, (struct assay_bytes){(const uint8_t *)text, strlen(text) + 1});
}

static void add_row(struct assay_hasher *hasher, const struct fmt_row *row)
{
    for (size_t i = 0; i <= row->count; i++) {
        const char *cell = i < row->count ? row->cells[i] : row->problem;

        /* Empty cells don't count, so that a new column changes nothing. */
        if (cell != NULL && cell[0] != '\0') {
            add_text(hasher, cell);
        }
    }
    assay_hasher_add(hasher, assay_bytes_of("\n"));
}

static void add_extras(struct website_reading *reading,
                       const struct fmt_table *table, const struct fmt_row *row)
{
    static const enum fmt_field details[] = {
        FMT_FIELD_SPEAKER, FMT_FIELD_SOURCES, FMT_FIELD_APPEARANCES};
    struct assay_bytes rest =
        assay_bytes_of(reading->link_count == 0 ? row->links : NULL);

    for (size_t i = 0; i < sizeof(details) / sizeof(details[0]); i++) {
        const struct assay_bytes cell =
            assay_bytes_of(fmt_table_cell(table, row, details[i]));

        reading->details += cell.len > 0 ? website_text_print(cell) : 0;
    }
    if (row->corrections != NULL) {
        reading->corrections +=
            website_text_print(assay_bytes_of(row->corrections));
    }
    while (rest.len > 0 && reading->link_count < FMT_TABLE_LINKS_MAX) {
        const uint64_t link = website_text_print(assay_ascii_line(&rest));

        reading->links[reading->link_count++] = link;
        reading->extras += link;
    }
}

static void add_texts(struct assay_hasher *hasher,
                      const struct fmt_table *table, const struct fmt_row *row)
{
    static const enum fmt_field fields[] = {
        FMT_FIELD_TITLE, FMT_FIELD_RATIONALE, FMT_FIELD_PUBLISHED,
        FMT_FIELD_LANG};

    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        add_text(hasher, fmt_table_cell_or_page(table, row, fields[i]));
    }
}

static bool has_challenge_words(struct assay_bytes text)
{
    static const char *const phrases[] = {
        "just a moment",         "one moment, please",     "attention required",
        "checking your browser", "you are human",          "are you a robot",
        "access denied",         "under maintenance",      "for maintenance",
        "scheduled maintenance", "maintenance mode",       "be back soon",
        "be right back",         "temporarily unavailable"};

    for (size_t i = 0; i < sizeof(phrases) / sizeof(phrases[0]); i++) {
        if (assay_ascii_contains(text, phrases[i])) {
            return true;
        }
    }
    return assay_ascii_is(text, "maintenance");
}

/* An article about such things has a date or a description. Pages in other
 * words are recognised by their number: see absences.c. */
static bool is_challenge(const struct fmt_table *table, struct assay_bytes page)
{
    const struct fmt_row *row = table->rows;

    return table->row_count == 1 && row->is_bare &&
           fmt_table_cell(table, row, FMT_FIELD_PUBLISHED)[0] == '\0' &&
           fmt_table_cell(table, row, FMT_FIELD_RATIONALE)[0] == '\0' &&
           (has_challenge_words(assay_bytes_of(row->page_title)) ||
            (page.len <= NOTICE_SIZE_MAX && has_challenge_words(page)));
}

uint64_t website_text_print(struct assay_bytes text)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(text.len > 0 ? text : assay_bytes_of(""), hash);
    return website_print(hash);
}

struct website_reading website_read_table(const struct fmt_table *table,
                                          struct assay_bytes url)
{
    const uint64_t key = website_key(url);
    struct website_reading reading = {.print = 0};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;
    struct assay_hasher texts;

    assay_hasher_init(&hasher);
    assay_hasher_init(&texts);
    for (size_t i = 0; i < table->row_count; i++) {
        const struct fmt_row *row = &table->rows[i];
        const bool is_own =
            !row->is_bare && website_key(assay_bytes_of(fmt_table_cell(
                                 table, row, FMT_FIELD_URL))) == key;

        if (i == 0) {
            reading.published_s = fmt_listing_time(assay_bytes_of(
                fmt_table_cell(table, row, FMT_FIELD_PUBLISHED)));
            reading.title = website_text_print(assay_bytes_of(row->page_title));
        }
        if (i == 0 || (is_own && !reading.has_own_review)) {
            reading.claim = website_text_print(
                assay_bytes_of(fmt_table_cell(table, row, FMT_FIELD_CLAIM)));
        }
        if (!row->is_bare) {
            add_extras(&reading, table, row);
            reading.review_count++;
        }
        reading.has_password |= row->has_password;
        reading.age.stated_s = row->modified_s > reading.age.stated_s
                                   ? row->modified_s
                                   : reading.age.stated_s;
        add_row(&hasher, row);
        add_texts(&texts, table, row);
        reading.has_own_review |= is_own;
    }
    assay_hasher_end(&hasher, hash);
    reading.print = website_print(hash);
    assay_hasher_end(&texts, hash);
    reading.texts = website_print(hash);
    reading.extras = (reading.extras + reading.corrections) >> 1 | 1;
    return reading;
}

struct website_reading website_read_page(struct website_run *run,
                                         const struct website_answer *answer)
{
    const struct assay_bytes page = assay_buffer_bytes(&answer->body);
    struct fmt_table table;

    fmt_table_init(&table);
    fmt_table_add_page(
        &table, answer->url, page,
        capture_charset(fmt_http_field(answer->head, "content-type")));
    struct website_reading reading =
        website_read_table(&table, assay_bytes_of(answer->url));
    const uint64_t stated_s = reading.age.stated_s;

    reading.age = workflow_age_of_head(answer->head, website_now_s());
    reading.age.stated_s = stated_s;
    if (table.err != ASSAY_OK ||
        (table.row_count == 0 && assay_ascii_contains(page, "claimreviewed"))) {
        reading.print = 0;
    }
    if (table.err == ASSAY_E_NOMEM) {
        run->err = table.err;
    }
    reading.is_challenge = is_challenge(&table, page);
    fmt_table_clear(&table);
    return reading;
}

bool website_reading_takes_back(const struct website_reading *now,
                                const struct website_reading *before)
{
    for (size_t i = 0; i < before->link_count; i++) {
        bool is_kept = false;

        for (size_t k = 0; k < now->link_count; k++) {
            is_kept |= now->links[k] == before->links[i];
        }
        if (!is_kept) {
            return true;
        }
    }
    return now->corrections != before->corrections;
}
