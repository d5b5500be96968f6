/* SPDX-License-Identifier: Apache-2.0 */
#include "detect_format.h"

#include "../text/characters.h"
#include "../text/encoding.h"
#include "../workbook/sandboxed.h"
#include "claimreview_rows.h"
#include "join.h"
#include "json_list.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/declaration.h"
#include "spreadsheet.h"
#include "web_page.h"
#include "workbook_rows.h"

#include <stdlib.h>

/* The beginning of a file, which tells its format. */
#define HEAD_LEN 1024

#define UNKNOWN                                                                \
    "is not an Assay export file, ClaimReview, JSON or a spreadsheet. See: "   \
    "assay help import"

static const struct {
    const char *start;
    const char *refusal;
} others[] = {
    {"\x82\x6d"
     "assay-records",
     "is an Assay export file, whose records are signed already. Only the "
     "command line reads it, with \"assay import\" and no other file. To sign "
     "its checks anew, export them as CSV."},
    {"\x83\x6a"
     "assay-desk",
     "is the file of a whole desk. Restore the desk from it, on a server that "
     "doesn't have that desk."},
    {"\x1f\x8b", "is compressed. Unpack it with gunzip first."},
    {"%pdf-", "is a PDF. Give the checks as CSV or ClaimReview."},
    {"{\\rtf", "is rich text. Save it as plain text in UTF-8."},
};

/* The title of a sheet may begin with a bracket, too: "[Draft] Checks". */
static bool is_json(struct assay_bytes head)
{
    while (assay_ascii_has(head, 0, "//")) {
        (void)assay_ascii_line(&head);
        head = assay_ascii_trim(head);
    }
    const int second = assay_ascii_at(head, assay_ascii_skip_space(head, 1));

    return assay_ascii_has(head, 0, "{") ||
           (assay_ascii_has(head, 0, "[") &&
            (second < 0 || strchr("{[]/", second) != NULL));
}

static void start_again(struct fmt_table *table)
{
    fmt_table_clear(table);
    fmt_table_init(table);
}

static bool has_word(const struct fmt_table *table)
{
    for (size_t i = 0; i < table->row_count; i++) {
        if (fmt_table_cell(table, &table->rows[i], FMT_FIELD_WORD)[0] != '\0') {
            return true;
        }
    }
    return false;
}

/* A plain list may have a key of ClaimReview, too: then the better reading
 * counts. */
static void try_list(struct fmt_table *table, struct assay_bytes text,
                     const struct fmt_map *map)
{
    struct fmt_table list;

    fmt_table_init(&list);
    fmt_json_list_read(&list, text, map);
    if (table->row_count == 0
            ? list.row_count > 0 || list.err != ASSAY_OK
            : has_word(&list) && !assay_ascii_contains(text, "\"@type\"")) {
        fmt_table_clear(table);
        *table = list;
    } else {
        fmt_table_clear(&list);
    }
}

static void read_json(struct fmt_table *table, struct assay_bytes text,
                      const struct fmt_map *map)
{
    struct fmt_markup markup;

    table->format =
        assay_ascii_contains(assay_ascii_slice(text, 0, HEAD_LEN), "\"datafeed")
            ? "DataFeed"
            : "ClaimReview";
    fmt_markup_init(&markup, table, text);
    fmt_markup_read_nodes(&markup, text);
    if (!fmt_markup_read(&markup, text)) {
        fmt_table_refuse(table, FMT_MARKUP_CUT);
    }
    fmt_markup_clear(&markup);
    if (table->err != ASSAY_OK || has_word(table)) {
        return;
    }
    const bool is_empty = table->row_count == 0;
    if (is_empty && assay_ascii_contains(text, "claimreviewed") &&
        !assay_ascii_contains(text, "claimreviewed\"")) {
        fmt_table_refuse(table,
                         "is not JSON that can be read. Put straight double "
                         "quotation marks around its names and texts.");
    } else if (!assay_ascii_contains(text, "\"datafeedelement\"")) {
        if (!assay_ascii_contains(text, "\"assay-manifest/")) {
            try_list(table, text, map);
        }
        if (is_empty && (table->row_count == 0 || table->header.count < 2)) {
            fmt_table_refuse(table,
                             "is JSON without a ClaimReview or a list of "
                             "checks. If it is a manifest, use: assay load");
        }
    }
}

static void read_text(struct fmt_table *table, struct assay_bytes text,
                      const struct fmt_map *map)
{
    const struct assay_bytes head =
        assay_ascii_slice(fmt_chars_trimmed(text), 0, HEAD_LEN);
    const bool is_page = assay_ascii_has(head, 0, "<");

    if (head.len == 0) {
        fmt_table_refuse(table, "is empty. Get the file again.");
    } else if (!is_json(head)) {
        fmt_sheet_read(table, text, map);
    }
    /* A sheet's title may have a tag, and JSON may follow a comment. */
    const bool is_sheet =
        table->columns[FMT_FIELD_CLAIM] != 0 && !table->has_no_header &&
        !(is_page && assay_ascii_contains(text, "schema.org"));
    if (table->err != ASSAY_E_NOMEM && !is_sheet &&
        (is_page || is_json(head) ||
         assay_ascii_contains(head, "\"@type\":"))) {
        start_again(table);
        if (is_page) {
            fmt_page_read_saved(table, text);
        } else {
            read_json(table, text, map);
        }
    }
    if (table->format == NULL) {
        fmt_table_refuse(table, UNKNOWN);
    }
}

/* Pages that were saved as UTF-8 often still declare what they were before. */
static const struct assay_charset *declared_in(struct assay_bytes bytes)
{
    const struct assay_charset *charset = NULL;
    struct assay_buffer scratch = {0};

    if (assay_ascii_has(assay_ascii_trim(bytes), 0, "<") &&
        !assay_charset_is_utf8(bytes)) {
        charset = assay_declaration_find(bytes, false, &scratch);
    }
    assay_buffer_clear(&scratch);
    return charset;
}

static const char *refusal_of(struct assay_bytes bytes)
{
    for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
        if (assay_ascii_has(bytes, 0, others[i].start)) {
            return others[i].refusal;
        }
    }
    return nullptr;
}

bool fmt_table_needs_encoding(struct assay_bytes bytes)
{
    return refusal_of(bytes) == nullptr && !fmt_workbook_begins(bytes) &&
           fmt_encoding_needs_name(bytes) &&
           memchr(bytes.data, 0, bytes.len) == nullptr &&
           declared_in(bytes) == nullptr;
}

void fmt_table_read(struct fmt_table *table, struct assay_bytes bytes,
                    const struct assay_charset *charset,
                    const struct fmt_map *map)
{
    struct fmt_remark remark;
    char *text = NULL;

    if (fmt_workbook_begins(bytes)) {
        fmt_workbook_rows(table, bytes, map, fmt_sandboxed_workbook_read);
        return;
    }
    if (refusal_of(bytes) != nullptr) {
        fmt_table_refuse(table, "%s", refusal_of(bytes));
        return;
    }
    charset = charset != NULL ? charset : declared_in(bytes);
    enum assay_err err = fmt_encoding_decode(
        bytes, charset != NULL ? charset : map->charset, &text, &remark);
    if (err == ASSAY_E_MALFORMED) {
        fmt_table_refuse(
            table, "%s%s", remark.words,
            fmt_encoding_needs_name(bytes)
                ? " Or name its encoding, as in --encoding "
                  "windows-1252. Excel uses that for Western languages "
                  "(macintosh on a Mac), windows-1250 for Central European "
                  "ones and windows-1251 for Cyrillic. Check the letters with "
                  "--dry-run first."
                : "");
    }
    fmt_table_fail(table, err);
    if (err == ASSAY_OK) {
        read_text(table, assay_bytes_of(text), map);
    }
    free(text);
}

void fmt_table_add_file(struct fmt_table *table, const char *name,
                        struct assay_bytes bytes,
                        const struct assay_charset *charset,
                        const struct fmt_map *map)
{
    struct fmt_table part;

    fmt_table_init(&part);
    fmt_table_read(&part, bytes, charset, map);
    fmt_join_require_checks(&part);
    fmt_join(table, name, &part);
    fmt_table_clear(&part);
}

/* As in a browser, a bad byte costs only its character. Returns false if the
 * page needs an encoding that nothing names; all such letters are then lost. */
static bool decode_page(struct assay_bytes page,
                        const struct assay_charset *charset,
                        struct assay_buffer *text)
{
    charset = charset != NULL ? charset : declared_in(page);
    (void)assay_charset_decode(
        charset != NULL ? charset : assay_charset_find(assay_bytes_of("utf-8")),
        page, text);
    for (size_t i = 0; i < text->len; i++) {
        text->data[i] = text->data[i] != 0 ? text->data[i] : ' ';
    }
    return charset != NULL || !fmt_encoding_needs_name(page);
}

static bool has_lost_letter(const char *text)
{
    return text != nullptr && strstr(text, "\ufffd") != nullptr;
}

static void refuse_lost_letters(struct fmt_row *row)
{
    bool has_lost =
        has_lost_letter(row->page_title) || has_lost_letter(row->corrections);

    for (size_t i = 0; i < row->count; i++) {
        has_lost |= has_lost_letter(row->cells[i]);
    }
    if (has_lost) {
        row->problem = "The page is not UTF-8 and names no encoding. Correct "
                       "the website, or name the encoding with --encoding.";
    }
}

void fmt_table_add_page(struct fmt_table *table, const char *url,
                        struct assay_bytes page,
                        const struct assay_charset *charset)
{
    struct assay_buffer text = {0};
    struct fmt_table part;

    const bool is_clear = decode_page(page, charset, &text);

    fmt_table_init(&part);
    fmt_table_fail(&part, assay_buffer_err(&text));
    fmt_page_read_fetched(&part, assay_buffer_bytes(&text), url);
    for (size_t i = 0; !is_clear && i < part.row_count; i++) {
        refuse_lost_letters(&part.rows[i]);
    }
    fmt_join(table, url, &part);
    fmt_table_clear(&part);
    assay_buffer_clear(&text);
}

struct fmt_page_facts fmt_table_page_facts(struct fmt_table *table,
                                           const char *url,
                                           struct assay_bytes page,
                                           const struct assay_charset *charset)
{
    struct assay_buffer text = {0};

    (void)decode_page(page, charset, &text);
    fmt_table_fail(table, assay_buffer_err(&text));
    struct fmt_page_facts facts =
        fmt_page_facts(table, assay_buffer_bytes(&text), url);

    facts.title = has_lost_letter(facts.title) ? "" : facts.title;
    assay_buffer_clear(&text);
    return facts;
}
