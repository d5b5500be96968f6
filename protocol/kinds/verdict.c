/* SPDX-License-Identifier: Apache-2.0 */
#include "verdict.h"

#include "../date.h"
#include "fields.h"
#include "ratings.h"

enum {
    VERDICT_RATING = 1,
    VERDICT_LABEL = 2,
    VERDICT_LANG = 3,
    VERDICT_RATIONALE = 4,
    VERDICT_REVIEW_URL = 5,
    VERDICT_PUBLISHED = 6,
    VERDICT_CHANGE = 7,
    VERDICT_HEADLINE = 8,
    VERDICT_FORMAT = 9
};

#define FORMAT_COMMONMARK 1

enum { CHANGE_CAUSE = 1, CHANGE_WHAT = 2 };

/* RECORDS 6.2: "A rating MUST be 1 (true), 2 (mostly-true), 3 (mixed), 4
 * (misleading), 5 (mostly-false), 6 (false), 7 (unproven), 8 (satire) or 9
 * (outdated)." */
static const struct {
    const char *name;
    int side;
} ratings[] = {
#define ROW(rating, name, side) [rating] = {name, side},
    ASSAY_RATING_MAP(ROW, , )};
_Static_assert(sizeof(ratings) / sizeof(ratings[0]) == ASSAY_RATING_COUNT + 1,
               "every rating has a row");

bool assay_rating_is_known(uint64_t rating)
{
    return rating >= 1 && rating <= ASSAY_RATING_COUNT;
}

const char *assay_rating_name(enum assay_rating rating)
{
    return assay_rating_is_known(rating) ? ratings[rating].name : "unknown";
}

int assay_rating_side(enum assay_rating rating)
{
    return assay_rating_is_known(rating) ? ratings[rating].side : 0;
}

enum assay_rating assay_rating_by_name(struct assay_bytes name)
{
    for (unsigned index = 1; index <= ASSAY_RATING_COUNT; index++) {
        if (assay_bytes_equal(name, assay_bytes_of(ratings[index].name))) {
            return (enum assay_rating)index;
        }
    }
    return (enum assay_rating)0;
}

const char *assay_cause_name(enum assay_cause cause)
{
    if (cause == ASSAY_CAUSE_NONE) {
        return NULL;
    }
    return cause == ASSAY_CAUSE_ERROR ? "error" : "new-facts";
}

static struct assay_change parse_change(struct assay_cbor_reader *value)
{
    struct assay_change change = {ASSAY_CAUSE_NONE, ASSAY_BYTES_NONE};
    struct assay_cbor_map map = assay_cbor_read_map(value, ASSAY_RECORD_MAX);
    uint64_t key = 0;

    while (assay_cbor_next_key(value, &map, &key)) {
        if (key == CHANGE_CAUSE) {
            /* RECORDS 6.2: "A cause MUST be 1 (the team's own error) or 2 (new
             * facts)." */
            change.cause = (enum assay_cause)assay_field_number(
                value, ASSAY_CAUSE_NEW_FACTS, "a cause is 1 or 2");
        } else if (key == CHANGE_WHAT) {
            change.what = assay_field_text(value, ASSAY_TEXT_MAX);
        } else {
            (void)assay_cbor_skip(value);
        }
    }
    assay_field_require(
        value, change.cause != ASSAY_CAUSE_NONE && change.what.data != NULL,
        "a change has a cause and a text");
    return change;
}

static void read_change(struct assay_cbor_reader *reader,
                        struct assay_verdict *verdict)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    struct assay_change change = parse_change(&value);

    if (assay_field_is_right(&value)) {
        verdict->change = change;
    }
}

static void read_published(struct assay_cbor_reader *reader,
                           struct assay_verdict *verdict)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    struct assay_bytes date = assay_field_date(&value);

    if (assay_field_is_right(&value)) {
        verdict->published = date;
    }
}

static void read_format(struct assay_cbor_reader *reader,
                        struct assay_verdict *verdict)
{
    struct assay_cbor_reader value = assay_field_added(reader);

    verdict->is_commonmark =
        assay_cbor_read_uint(&value) == FORMAT_COMMONMARK &&
        assay_field_is_right(&value);
}

static void read_field(struct assay_cbor_reader *reader, uint64_t key,
                       struct assay_verdict *verdict)
{
    switch (key) {
    case VERDICT_RATING:
        verdict->rating = assay_field_rating(reader);
        break;
    case VERDICT_LABEL:
        verdict->label = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case VERDICT_LANG:
        verdict->lang = assay_field_lang(reader);
        break;
    case VERDICT_RATIONALE:
        verdict->rationale = assay_field_text(reader, ASSAY_TEXT_MAX);
        break;
    case VERDICT_REVIEW_URL:
        verdict->review_url = assay_field_url(reader);
        break;
    case VERDICT_PUBLISHED:
        read_published(reader, verdict);
        break;
    case VERDICT_CHANGE:
        read_change(reader, verdict);
        break;
    case VERDICT_HEADLINE:
        verdict->headline = assay_field_added_title(reader);
        break;
    case VERDICT_FORMAT:
        read_format(reader, verdict);
        break;
    default:
        (void)assay_cbor_skip(reader);
        break;
    }
}

enum assay_err assay_verdict_read(struct assay_bytes body,
                                  struct assay_verdict *out,
                                  struct assay_fault *fault_out)
{
    struct assay_verdict verdict;
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    memset(&verdict, 0, sizeof(verdict));
    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        read_field(&reader, key, &verdict);
    }
    assay_field_require(&reader, verdict.rating != 0,
                        "a verdict must have a rating");
    assay_field_require(&reader, verdict.rationale.data != NULL,
                        "a verdict must have a rationale");

    enum assay_err err = assay_cbor_reader_finish(&reader, fault_out);
    if (err == ASSAY_OK) {
        *out = verdict;
    }
    return err;
}

static void write_published(struct assay_cbor_writer *writer,
                            struct assay_bytes date)
{
    if (date.data == NULL) {
        return;
    }
    assay_cbor_write_uint(writer, VERDICT_PUBLISHED);
    size_t start = writer->len;
    assay_cbor_write_text(writer, date);

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)assay_field_date(&value);
    assay_field_insist(writer, &value);
}

static void write_change(struct assay_cbor_writer *writer,
                         const struct assay_change *change)
{
    if (change->what.data == NULL) {
        return;
    }
    assay_cbor_write_uint(writer, VERDICT_CHANGE);
    size_t start = writer->len;
    assay_cbor_write_map(writer, 2);
    assay_cbor_write_uint(writer, CHANGE_CAUSE);
    assay_cbor_write_uint(writer, change->cause);
    assay_field_write_text(writer, CHANGE_WHAT, change->what);

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)parse_change(&value);
    assay_field_insist(writer, &value);
}

void assay_verdict_write(const struct assay_verdict *verdict,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer)
{
    assay_field_write_begin(writer,
                            1 + assay_field_given(verdict->label) +
                                assay_field_given(verdict->lang) +
                                assay_field_given(verdict->rationale) +
                                assay_field_given(verdict->review_url) +
                                assay_field_given(verdict->published) +
                                assay_field_given(verdict->change.what) +
                                assay_field_given(verdict->headline) +
                                (verdict->is_commonmark ? 1U : 0U),
                            salt);
    assay_cbor_write_uint(writer, VERDICT_RATING);
    assay_cbor_write_uint(writer, (uint64_t)verdict->rating);
    assay_field_write_text(writer, VERDICT_LABEL, verdict->label);
    assay_field_write_text(writer, VERDICT_LANG, verdict->lang);
    assay_field_write_text(writer, VERDICT_RATIONALE, verdict->rationale);
    assay_field_write_text(writer, VERDICT_REVIEW_URL, verdict->review_url);
    write_published(writer, verdict->published);
    write_change(writer, &verdict->change);
    assay_field_write_added_title(writer, VERDICT_HEADLINE, verdict->headline);
    if (verdict->is_commonmark) {
        assay_cbor_write_uint(writer, VERDICT_FORMAT);
        assay_cbor_write_uint(writer, FORMAT_COMMONMARK);
    }
}
