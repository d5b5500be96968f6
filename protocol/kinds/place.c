/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of a place, which claims and sources share. */
#include "fields.h"

/* The keys of a place. */
enum {
    PLACE_URL = 1,
    PLACE_CAPTURE = 2,
    PLACE_EXACT = 3,
    PLACE_PREFIX = 4,
    PLACE_SUFFIX = 5,
    PLACE_TEXT_QUOTE = 8,
    PLACE_PAGE = 10,
    PLACE_MOMENT = 11,
    PLACE_SHOW = 12,
    PLACE_INTERVIEW = 13
};

enum { INTERVIEW_HOW = 1, INTERVIEW_WHO = 2, INTERVIEW_DATE = 3 };

/* The keys of a quote from a page's text. */
enum {
    QUOTE_RULE = 1,
    QUOTE_ROOT = 2,
    QUOTE_EXACT = 3,
    QUOTE_PREFIX = 4,
    QUOTE_SUFFIX = 5
};

const char *assay_show_name(enum assay_show show)
{
    static const char *const names[] = {NULL, "picture", "player"};

    return (unsigned)show <= ASSAY_SHOW_PLAYER ? names[show] : NULL;
}

const char *assay_interview_how_name(enum assay_interview_how how)
{
    static const char *const names[] = {NULL, "in-person", "phone", "written"};

    return (unsigned)how <= ASSAY_INTERVIEW_WRITTEN ? names[how] : NULL;
}

static void read_quote_field(struct assay_cbor_reader *value, uint64_t key,
                             struct assay_text_quote *quote, bool *has_root)
{
    switch (key) {
    case QUOTE_RULE:
        quote->rule = assay_cbor_read_uint(value);
        break;
    case QUOTE_ROOT:
        *has_root = true;
        assay_cbor_read_fixed(value, quote->root, sizeof(quote->root));
        break;
    case QUOTE_EXACT:
        quote->exact = assay_field_text(value, ASSAY_TEXT_MAX);
        break;
    case QUOTE_PREFIX:
        quote->prefix = assay_field_text(value, ASSAY_TEXT_MAX);
        break;
    case QUOTE_SUFFIX:
        quote->suffix = assay_field_text(value, ASSAY_TEXT_MAX);
        break;
    default:
        (void)assay_cbor_skip(value);
        break;
    }
}

static struct assay_text_quote read_text_quote(struct assay_cbor_reader *value)
{
    struct assay_text_quote quote;
    struct assay_cbor_map map = assay_cbor_read_map(value, ASSAY_RECORD_MAX);
    uint64_t key = 0;
    bool has_root = false;

    memset(&quote, 0, sizeof(quote));
    while (assay_cbor_next_key(value, &map, &key)) {
        read_quote_field(value, key, &quote, &has_root);
    }
    assay_field_require(value, quote.rule > 0, "rules are numbered from 1");
    assay_field_require(value, has_root, "a quote of a text has its root");
    assay_field_require(value, quote.exact.data != NULL,
                        "a quote of a text has an exact quote");
    return quote;
}

/* RECORDS 5.3: "If a place has its own exact, its text-quote MUST be ignored
 * unless both have the same exact, prefix and suffix." */
static bool fits_place(const struct assay_text_quote *quote,
                       const struct assay_place *place)
{
    return place->exact.data == NULL ||
           (assay_bytes_equal(quote->exact, place->exact) &&
            assay_bytes_equal(quote->prefix, place->prefix) &&
            assay_bytes_equal(quote->suffix, place->suffix));
}

static void read_added_quote(struct assay_cbor_reader *reader,
                             struct assay_place *place)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    struct assay_text_quote quote = read_text_quote(&value);

    if (assay_field_is_right(&value) && fits_place(&quote, place)) {
        place->text_quote = quote;
    }
}

static struct assay_interview read_interview(struct assay_cbor_reader *value)
{
    struct assay_interview interview = {0};
    struct assay_cbor_map map = assay_cbor_read_map(value, ASSAY_RECORD_MAX);
    uint64_t key = 0;

    while (assay_cbor_next_key(value, &map, &key)) {
        if (key == INTERVIEW_HOW) {
            interview.how = (enum assay_interview_how)assay_field_number(
                value, ASSAY_INTERVIEW_WRITTEN, "how is 1, 2 or 3");
        } else if (key == INTERVIEW_WHO) {
            interview.who = assay_field_text(value, ASSAY_NAME_MAX);
        } else if (key == INTERVIEW_DATE) {
            interview.date = assay_field_date(value);
        } else {
            (void)assay_cbor_skip(value);
        }
    }
    assay_field_require(value,
                        interview.how != ASSAY_INTERVIEW_NONE &&
                            interview.who.data != NULL,
                        "an interview says how, and with whom");
    return interview;
}

/* Reads the value of one of the keys from 10 on. */
static void read_detail(struct assay_cbor_reader *value, uint64_t key,
                        struct assay_place *place)
{
    /* RECORDS 5.3: "page MUST be from 1 to 1 000 000, moment at most 1 000 000,
     * and show 1 or 2." */
    if (key == PLACE_PAGE) {
        place->page = (uint32_t)assay_field_number(value, ASSAY_POSITION_MAX,
                                                   "a page is too high");
        assay_field_require(value, place->page > 0, "pages begin at 1");
    } else if (key == PLACE_MOMENT) {
        place->has_moment = true;
        place->moment_s = (uint32_t)assay_field_number(
            value, ASSAY_POSITION_MAX, "a moment is too late");
    } else if (key == PLACE_SHOW) {
        place->show = (enum assay_show)assay_field_number(
            value, ASSAY_SHOW_PLAYER, "show is 1 or 2");
        assay_field_require(value, place->show != ASSAY_SHOW_NOTHING,
                            "show is 1 or 2");
    } else {
        place->interview = read_interview(value);
    }
}

static void read_added_detail(struct assay_cbor_reader *reader, uint64_t key,
                              struct assay_place *place)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    struct assay_place with = *place;

    read_detail(&value, key, &with);
    if (assay_field_is_right(&value)) {
        *place = with;
    }
}

bool assay_field_place(struct assay_cbor_reader *reader, uint64_t key,
                       struct assay_place *place)
{
    switch (key) {
    case PLACE_URL:
        place->url = assay_field_url(reader);
        return true;
    case PLACE_CAPTURE:
        place->has_capture = true;
        assay_cbor_read_fixed(reader, place->capture.hash, ASSAY_ID_SIZE);
        return true;
    case PLACE_EXACT:
        place->exact = assay_field_text(reader, ASSAY_TEXT_MAX);
        return true;
    case PLACE_PREFIX:
        place->prefix = assay_field_text(reader, ASSAY_TEXT_MAX);
        return true;
    case PLACE_SUFFIX:
        place->suffix = assay_field_text(reader, ASSAY_TEXT_MAX);
        return true;
    case PLACE_TEXT_QUOTE:
        read_added_quote(reader, place);
        return true;
    case PLACE_PAGE:
    case PLACE_MOMENT:
    case PLACE_SHOW:
    case PLACE_INTERVIEW:
        read_added_detail(reader, key, place);
        return true;
    default:
        return false;
    }
}

void assay_field_place_end(struct assay_cbor_reader *reader,
                           const struct assay_place *place)
{
    /* RECORDS 5.3: "A place MUST have a url or a capture." */
    assay_field_require(reader, place->url.data != NULL || place->has_capture,
                        "a place must have a URL or a capture");
    /* RECORDS 5.3: "A place MUST NOT have a prefix or suffix without exact." */
    assay_field_require(
        reader,
        place->exact.data != NULL ||
            (place->prefix.data == NULL && place->suffix.data == NULL),
        "a prefix or suffix needs an exact quote");
}

/* Whether anything of a quote is given, so that half a quote is refused. */
static bool has_text_quote(const struct assay_place *place)
{
    return place->text_quote.rule > 0 || place->text_quote.exact.data != NULL;
}

static bool has_detail(const struct assay_place *place, uint64_t key)
{
    const struct assay_interview *interview = &place->interview;

    switch (key) {
    case PLACE_PAGE:
        return place->page > 0;
    case PLACE_MOMENT:
        return place->has_moment;
    case PLACE_SHOW:
        return place->show != ASSAY_SHOW_NOTHING;
    default:
        return interview->how != ASSAY_INTERVIEW_NONE ||
               interview->who.data != NULL || interview->date.data != NULL;
    }
}

size_t assay_field_place_count(const struct assay_place *place)
{
    size_t count =
        assay_field_given(place->url) + (place->has_capture ? 1U : 0U) +
        assay_field_given(place->exact) + assay_field_given(place->prefix) +
        assay_field_given(place->suffix) + (has_text_quote(place) ? 1U : 0U);

    for (uint64_t key = PLACE_PAGE; key <= PLACE_INTERVIEW; key++) {
        count += has_detail(place, key) ? 1U : 0U;
    }
    return count;
}

void assay_field_write_place(struct assay_cbor_writer *writer,
                             const struct assay_place *place)
{
    assay_field_write_text(writer, PLACE_URL, place->url);
    if (place->has_capture) {
        assay_cbor_write_uint(writer, PLACE_CAPTURE);
        assay_cbor_write_bytes(
            writer, (struct assay_bytes){place->capture.hash, ASSAY_ID_SIZE});
    }
    assay_field_write_text(writer, PLACE_EXACT, place->exact);
    assay_field_write_text(writer, PLACE_PREFIX, place->prefix);
    assay_field_write_text(writer, PLACE_SUFFIX, place->suffix);
}

void assay_field_write_text_quote(struct assay_cbor_writer *writer,
                                  const struct assay_place *place)
{
    const struct assay_text_quote *quote = &place->text_quote;

    if (!has_text_quote(place)) {
        return;
    }
    assay_cbor_write_uint(writer, PLACE_TEXT_QUOTE);
    size_t start = writer->len;
    assay_cbor_write_map(writer, 2 + assay_field_given(quote->exact) +
                                     assay_field_given(quote->prefix) +
                                     assay_field_given(quote->suffix));
    assay_cbor_write_uint(writer, QUOTE_RULE);
    assay_cbor_write_uint(writer, quote->rule);
    assay_cbor_write_uint(writer, QUOTE_ROOT);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){quote->root, sizeof(quote->root)});
    assay_field_write_text(writer, QUOTE_EXACT, quote->exact);
    assay_field_write_text(writer, QUOTE_PREFIX, quote->prefix);
    assay_field_write_text(writer, QUOTE_SUFFIX, quote->suffix);

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)read_text_quote(&value);
    assay_field_require(&value, fits_place(quote, place),
                        "both quotes of a place have the same words");
    assay_field_insist(writer, &value);
}

static void write_detail(struct assay_cbor_writer *writer, uint64_t key,
                         const struct assay_place *place)
{
    const struct assay_interview *interview = &place->interview;

    if (key == PLACE_PAGE) {
        assay_cbor_write_uint(writer, place->page);
    } else if (key == PLACE_MOMENT) {
        assay_cbor_write_uint(writer, place->moment_s);
    } else if (key == PLACE_SHOW) {
        assay_cbor_write_uint(writer, place->show);
    } else {
        assay_cbor_write_map(writer, 1 + assay_field_given(interview->who) +
                                         assay_field_given(interview->date));
        assay_cbor_write_uint(writer, INTERVIEW_HOW);
        assay_cbor_write_uint(writer, interview->how);
        assay_field_write_text(writer, INTERVIEW_WHO, interview->who);
        assay_field_write_text(writer, INTERVIEW_DATE, interview->date);
    }
}

void assay_field_write_place_details(struct assay_cbor_writer *writer,
                                     const struct assay_place *place)
{
    for (uint64_t key = PLACE_PAGE; key <= PLACE_INTERVIEW; key++) {
        if (has_detail(place, key)) {
            struct assay_place read = {0};

            assay_cbor_write_uint(writer, key);
            size_t start = writer->len;
            write_detail(writer, key, place);

            struct assay_cbor_reader value = assay_field_written(writer, start);
            read_detail(&value, key, &read);
            assay_field_insist(writer, &value);
        }
    }
}
