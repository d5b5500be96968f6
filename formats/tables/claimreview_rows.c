/* SPDX-License-Identifier: Apache-2.0 */
#include "claimreview_rows.h"

#include "../feeds/listing.h"
#include "../fields/fact_check.h"
#include "cell_kinds.h"
#include "posts.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "vocabulary.h"

#define PATHS_MAX 4

/* Ratings or reviewed items of one review that are looked at. */
#define OUTER_MAX 8

/* Many reviews can point to one text, so cells may be larger than the file. */
#define GROWTH_MAX 4

/* A key of the review, and a key of the object there; or NULL. */
struct path {
    const char *outer;
    const char *inner;
};

/* Where each field may be, the best place first. */
static const struct path schema_paths[FMT_FIELD_COUNT][PATHS_MAX] = {
    [FMT_FIELD_CLAIM] = {{"claimreviewed", NULL}, {"itemreviewed", "text"}},
    [FMT_FIELD_WORD] = {{"reviewrating", "alternatename"},
                        {"reviewrating", NULL}},
    [FMT_FIELD_URL] = {{"url", NULL}, {"mainentityofpage", NULL}},
    [FMT_FIELD_PUBLISHED] = {{"datepublished", NULL}, {"datecreated", NULL}},
    [FMT_FIELD_DESK] = {{"publisher", NULL}, {"author", NULL}},
    [FMT_FIELD_SPEAKER] = {{"itemreviewed", "author"}},
    [FMT_FIELD_SAID] = {{"itemreviewed", "datepublished"}},
    [FMT_FIELD_APPEARANCES] = {{"itemreviewed", "firstappearance"},
                               {"itemreviewed", "appearance"},
                               {"itemreviewed", "url"},
                               {"itemreviewed", "sameas"}},
    [FMT_FIELD_TITLE] = {{"headline", NULL}, {"name", NULL}},
    [FMT_FIELD_RATIONALE] = {{"reviewbody", NULL},
                             {"reviewrating", "ratingexplanation"},
                             {"description", NULL}},
    [FMT_FIELD_SOURCES] = {{"citation", NULL}},
    [FMT_FIELD_TOPICS] = {{"itemreviewed", "keywords"}, {"keywords", NULL}},
    [FMT_FIELD_LANG] = {{"inlanguage", "alternatename"}, {"inlanguage", NULL}},
    [FMT_FIELD_CLAIM_LANG] = {{"itemreviewed", "inlanguage"}},
    [FMT_FIELD_STATUS] = {{"creativeworkstatus", NULL}},
    [FMT_FIELD_RATING] = {{"reviewrating", "identifier"}},
};

static const struct path api_claim_paths[FMT_FIELD_COUNT][PATHS_MAX] = {
    [FMT_FIELD_CLAIM] = {{"text", NULL}},
    [FMT_FIELD_SPEAKER] = {{"claimant", NULL}},
    [FMT_FIELD_SAID] = {{"claimdate", NULL}},
};

static const struct path api_review_paths[FMT_FIELD_COUNT][PATHS_MAX] = {
    [FMT_FIELD_WORD] = {{"textualrating", NULL}},
    [FMT_FIELD_URL] = {{"url", NULL}},
    [FMT_FIELD_PUBLISHED] = {{"reviewdate", NULL}},
    [FMT_FIELD_DESK] = {{"publisher", NULL}, {"publisher", "site"}},
    [FMT_FIELD_TITLE] = {{"title", NULL}},
    [FMT_FIELD_LANG] = {{"languagecode", NULL}},
};

/* Any value may be one thing or a list of things. */
static size_t count_of(const json_t *value)
{
    return json_is_array(value) ? json_array_size(value) : value != NULL;
}

static const json_t *item_of(struct fmt_markup *markup, const json_t *value,
                             size_t index)
{
    const json_t *item =
        json_is_array(value) ? json_array_get(value, index) : value;
    const char *id = json_string_value(json_object_get(item, "@id"));
    const size_t bare_size = json_object_get(item, "@type") != NULL ? 2 : 1;
    const json_t *node =
        id != NULL && json_object_size(item) == bare_size
            ? fmt_nodes_find(&markup->nodes, id, markup->review,
                             &markup->is_unclear)
            : NULL;

    return node != NULL ? node : item;
}

/* The text of a thing, or its name or address. */
static struct assay_bytes text_of(const json_t *thing, size_t field)
{
    const bool is_address = field == FMT_FIELD_URL ||
                            field == FMT_FIELD_APPEARANCES ||
                            field == FMT_FIELD_SOURCES;
    const json_t *inner = json_object_get(thing, is_address ? "url" : "name");

    thing = inner != NULL ? inner : thing;
    thing = json_is_array(thing) ? json_array_get(thing, 0) : thing;
    inner = json_object_get(thing, "@value");
    if (inner == NULL && is_address) {
        inner = json_object_get(thing, "@id");
    }
    thing = inner != NULL ? inner : thing;
    /* Elsewhere, a number is what a template put in for lack of a text. */
    if (json_is_object(thing) &&
        (field == FMT_FIELD_WORD || field == FMT_FIELD_PUBLISHED ||
         field == FMT_FIELD_SAID || field == FMT_FIELD_TOPICS)) {
        thing = json_object_get(thing, FMT_LENIENT_JSON_NUMBER);
    }
    const char *text = json_is_string(thing) ? json_string_value(thing) : "";
    const struct assay_bytes trimmed = assay_ascii_trim(
        (struct assay_bytes){(const uint8_t *)text, json_string_length(thing)});
    return field == FMT_FIELD_RATIONALE && fmt_cell_is_number(trimmed)
               ? assay_bytes_of("")
               : trimmed;
}

/* A list gets each text as a line, another field only the first text. */
static void gather(struct fmt_markup *markup, const json_t *value, size_t field)
{
    const bool has_addresses =
        field == FMT_FIELD_APPEARANCES || field == FMT_FIELD_SOURCES;
    const bool is_list =
        has_addresses || (field == FMT_FIELD_TOPICS && json_is_array(value));

    for (size_t i = 0;
         i < count_of(value) && (is_list || markup->list.len == 0) &&
         markup->list.len <= markup->budget;
         i++) {
        const struct assay_bytes text =
            text_of(item_of(markup, value, i), field);

        assay_buffer_add(&markup->list, text);
        if (is_list && text.len > 0) {
            assay_buffer_add_byte(&markup->list, '\n');
        }
    }
}

static void follow(struct fmt_markup *markup, const json_t *object,
                   const struct path *path, size_t field)
{
    const json_t *outer = json_object_get(object, path->outer);

    if (path->inner == NULL) {
        gather(markup, outer, field);
        return;
    }
    for (size_t i = 0; i < count_of(outer) && i < OUTER_MAX; i++) {
        gather(markup, json_object_get(item_of(markup, outer, i), path->inner),
               field);
    }
}

/* Some desks give the post in place of the speaker's profile. */
static void gather_posts(struct fmt_markup *markup, const json_t *review)
{
    const json_t *claim =
        item_of(markup, json_object_get(review, "itemreviewed"), 0);
    const json_t *speaker =
        item_of(markup, json_object_get(claim, "author"), 0);
    const json_t *same = json_object_get(speaker, "sameas");

    for (size_t i = 0; i < count_of(same) && i < OUTER_MAX; i++) {
        const struct assay_bytes url =
            text_of(item_of(markup, same, i), FMT_FIELD_APPEARANCES);

        if (url.len <= ASSAY_URL_MAX && fmt_posts_is_post(url)) {
            assay_buffer_add(&markup->list, url);
            assay_buffer_add_byte(&markup->list, '\n');
        }
    }
}

/* Templates put the checker in where they know no speaker. */
static void drop_author(struct fmt_markup *markup, const json_t *object,
                        const char **cells)
{
    const bool was_unclear = markup->is_unclear;

    markup->list.len = 0;
    follow(markup, object, &(struct path){"author", NULL}, FMT_FIELD_SPEAKER);
    markup->is_unclear = was_unclear;
    if (assay_bytes_equal(assay_buffer_bytes(&markup->list),
                          assay_bytes_of(cells[FMT_FIELD_SPEAKER]))) {
        cells[FMT_FIELD_SPEAKER] = "";
    }
}

static void fill(struct fmt_markup *markup, const json_t *object,
                 const struct path paths[FMT_FIELD_COUNT][PATHS_MAX],
                 const char **cells)
{
    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        const bool was_unclear = markup->is_unclear;

        markup->list.len = 0;
        for (size_t i = 0; i < PATHS_MAX && paths[field][i].outer != NULL;
             i++) {
            follow(markup, object, &paths[field][i], field);
        }
        if (field == FMT_FIELD_APPEARANCES) {
            gather_posts(markup, object);
        }
        /* Pages describe their desk and themselves several times over. */
        if (field != FMT_FIELD_WORD && field != FMT_FIELD_SPEAKER) {
            markup->is_unclear = was_unclear;
        }
        if (markup->list.len > markup->budget) {
            fmt_table_refuse(markup->table,
                             "refers to the same long texts too often. Split "
                             "it into several files.");
            markup->list.len = 0;
        }
        markup->budget -= markup->list.len;
        if (cells[field] == NULL || markup->list.len > 0) {
            cells[field] = fmt_table_keep(markup->table,
                                          assay_buffer_bytes(&markup->list));
        }
    }
    drop_author(markup, object, cells);
}

static size_t line_of(struct fmt_markup *markup, const uint8_t *place)
{
    while (markup->counted < place) {
        markup->line += *markup->counted++ == '\n';
    }
    while (markup->counted > place) {
        markup->line -= *--markup->counted == '\n';
    }
    return markup->line;
}

static void fill_review(struct fmt_markup *markup, const json_t *review,
                        const char **cells)
{
    const size_t len = strlen(FMT_RATING_PREFIX);

    fill(markup, review, schema_paths, cells);
    const char *rating = cells[FMT_FIELD_RATING];
    cells[FMT_FIELD_RATING] =
        strncmp(rating, FMT_RATING_PREFIX, len) == 0 ? rating + len : "";
    /* Our own exports say here that a published check is under review. */
    if (!assay_ascii_is(assay_bytes_of(cells[FMT_FIELD_STATUS]), "draft")) {
        cells[FMT_FIELD_STATUS] = "";
    }
}

/* Each is a text, or a CorrectionComment. */
static const char *corrections_of(struct fmt_markup *markup,
                                  const json_t *review, bool with_updates)
{
    const json_t *all = json_object_get(review, "correction");
    const bool was_unclear = markup->is_unclear;

    markup->list.len = 0;
    for (size_t i = 0; i < count_of(all); i++) {
        const json_t *item = item_of(markup, all, i);
        const json_t *inner = json_object_get(item, "text");
        const char *cause =
            json_string_value(json_object_get(item, "identifier"));

        if (!with_updates &&
            assay_ascii_is(assay_bytes_of(cause), FMT_MARKUP_UPDATE)) {
            continue;
        }
        inner = inner != NULL ? inner : json_object_get(item, "description");
        const struct assay_bytes text =
            text_of(inner != NULL ? inner : item, FMT_FIELD_RATIONALE);
        if (text.len > 0 && text.len < markup->budget) {
            markup->budget -= text.len;
            assay_buffer_add(&markup->list, text);
            assay_buffer_add_byte(&markup->list, '\n');
        }
    }
    markup->is_unclear = was_unclear;
    return markup->list.len > 0
               ? fmt_table_keep(markup->table,
                                assay_buffer_bytes(&markup->list))
               : NULL;
}

/* A name without a type or an address may be a person's. */
static void fill_author(struct fmt_markup *markup, const json_t *review,
                        struct fmt_row *row)
{
    static const char *const keys[] = {"author", "publisher"};
    const bool was_unclear = markup->is_unclear;

    for (size_t i = 0; i < 2 && row->author_name == NULL; i++) {
        const json_t *author =
            item_of(markup, json_object_get(review, keys[i]), 0);
        const struct assay_bytes type =
            text_of(json_object_get(author, "@type"), FMT_FIELD_DESK);
        const struct assay_bytes name = text_of(author, FMT_FIELD_DESK);
        const struct assay_bytes url = text_of(author, FMT_FIELD_URL);
        const bool has_url =
            store_url_begins(url, 0) && url.len <= ASSAY_NAME_MAX;

        if (name.len <= ASSAY_NAME_MAX &&
            (assay_ascii_contains(type, "organization") ||
             (type.len == 0 && has_url))) {
            row->author_name = fmt_table_keep(markup->table, name);
            row->author_url =
                has_url ? fmt_table_keep(markup->table, url) : NULL;
        }
    }
    markup->is_unclear = was_unclear;
}

static bool take(void *context, const struct fmt_lenient_json_review *review)
{
    struct fmt_markup *markup = context;

    fmt_markup_add(markup, review);
    return markup->table->err == ASSAY_OK;
}

void fmt_markup_init(struct fmt_markup *markup, struct fmt_table *table,
                     struct assay_bytes text)
{
    const char **names =
        fmt_table_alloc(table, FMT_FIELD_COUNT, sizeof(*names));

    *markup =
        (struct fmt_markup){.table = table,
                            .counted = text.data,
                            .line = 1,
                            .budget = GROWTH_MAX * text.len + ASSAY_RECORD_MAX};
    table->header.cells = names;
    for (size_t i = 0; names != NULL && i < FMT_FIELD_RECORD; i++) {
        names[i] = fmt_field_name((enum fmt_field)i);
        table->columns[i] = ++table->header.count;
    }
}

void fmt_markup_clear(struct fmt_markup *markup)
{
    fmt_table_fail(markup->table, assay_buffer_err(&markup->list));
    assay_buffer_clear(&markup->list);
    fmt_table_fail(markup->table,
                   markup->nodes.has_failed ? ASSAY_E_NOMEM : ASSAY_OK);
    fmt_nodes_clear(&markup->nodes);
}

void fmt_markup_add(struct fmt_markup *markup,
                    const struct fmt_lenient_json_review *review)
{
    const json_t *answers = json_object_get(review->object, "claimreview");
    struct fmt_table *table = markup->table;

    for (size_t i = 0; i == 0 || i < count_of(answers); i++) {
        struct fmt_row row = {.cells = fmt_table_alloc(table, FMT_FIELD_COUNT,
                                                       sizeof(*row.cells)),
                              .count = table->header.count,
                              .number = table->row_count + 1,
                              .line = line_of(markup, review->begin)};

        if (table->err != ASSAY_OK) {
            return;
        }
        markup->review = review->begin;
        markup->is_unclear = false;
        if (answers != NULL) {
            table->format = "Google Fact Check API";
            fill(markup, review->object, api_claim_paths, row.cells);
            fill(markup, item_of(markup, answers, i), api_review_paths,
                 row.cells);
        } else {
            fill_review(markup, review->object, row.cells);
            row.corrections = corrections_of(markup, review->object, true);
            row.error_notes = corrections_of(markup, review->object, false);
            fill_author(markup, review->object, &row);
            row.modified_s = fmt_listing_time(assay_bytes_of(json_string_value(
                json_object_get(review->object, "datemodified"))));
        }
        if (review->is_broken) {
            row.problem = "The JSON of this review is broken. Check its "
                          "quotation marks, brackets and values.";
        } else if (markup->is_unclear) {
            row.problem = "The review's rating or speaker has an \"@id\" that "
                          "another one has, too. Give each its own.";
        }
        fmt_table_add(table, &row);
    }
}

void fmt_markup_read_nodes(struct fmt_markup *markup, struct assay_bytes json)
{
    const struct fmt_lenient_json_hooks hooks = {.nodes = &markup->nodes};

    if (assay_ascii_contains(json, "\"@id\"") &&
        fmt_lenient_json_read(json, &hooks) == ASSAY_E_NOMEM) {
        fmt_table_fail(markup->table, ASSAY_E_NOMEM);
    }
}

bool fmt_markup_read(struct fmt_markup *markup, struct assay_bytes json)
{
    const struct fmt_lenient_json_hooks reviews = {.found = take,
                                                   .context = markup};
    const enum assay_err err = fmt_lenient_json_read(json, &reviews);

    if (err == ASSAY_E_LIMIT) {
        fmt_table_refuse(
            markup->table,
            "has JSON that is nested more than %d deep. Check its brackets.",
            FMT_LENIENT_JSON_DEPTH_MAX);
    }
    fmt_table_fail(markup->table, err == ASSAY_E_TRUNCATED ? ASSAY_OK : err);
    return err != ASSAY_E_TRUNCATED;
}
