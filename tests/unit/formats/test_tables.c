/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/tables/detect_format.h"

#include "formats/tables/date_column.h"
#include "formats/tables/language.h"
#include "formats/tables/list_cells.h"
#include "formats/tables/page_facts.h"
#include "store/url/split.h"
#include "testing.h"

#include <stdio.h>

#define SCRIPT(json) "<script type='application/ld+json'>" json "</script>"
#define CANONICAL(url) "<link rel=canonical href='" url "'>"
#define REVIEW(more)                                                           \
    "{\"@type\":\"ClaimReview\",\"claimReviewed\":\"Free\","                   \
    "\"reviewRating\":{\"alternateName\":\"False\"}" more "}"
#define POINTER(claim)                                                         \
    "{\"claimReviewed\":\"" claim "\",\"reviewRating\":{\"@id\":\"_:b0\"}}"
#define RATING(word) "{\"@id\":\"_:b0\",\"alternateName\":\"" word "\"}"
#define GRAPH(things) "{\"@graph\":[" things "]}"

static struct fmt_map map;
static struct fmt_table table;

static void start(void)
{
    fmt_table_clear(&table);
    fmt_table_init(&table);
}

static void read_text(const char *text)
{
    start();
    fmt_table_read(&table, assay_bytes_of(text), NULL, &map);
    assert_string_equal(table.remark.words, "");
    assert_int_equal(table.err, ASSAY_OK);
}

static void add_file(const char *name, const char *text)
{
    fmt_table_add_file(&table, name, assay_bytes_of(text), NULL, &map);
    assert_int_equal(table.err, ASSAY_OK);
}

static void fetch(const char *page)
{
    start();
    fmt_table_add_page(&table, "https://www.desk.example/2024/ferry?utm_x=1",
                       assay_bytes_of(page), NULL);
    assert_int_equal(table.err, ASSAY_OK);
}

/* Compares a field's cells, each followed by a bar. */
static void has(enum fmt_field field, const char *want)
{
    const char *cells = "";

    for (size_t i = 0; i < table.row_count; i++) {
        cells = fmt_table_say(&table, "%s%s|", cells,
                              fmt_table_cell(&table, &table.rows[i], field));
    }
    assert_string_equal(cells, want);
}

static void reads(const char *text, enum fmt_field field, const char *want)
{
    read_text(text);
    has(field, want);
}

static void files_join_by_field_and_each_is_accounted_for(void **state)
{
    (void)state;
    start();
    add_file("a.csv", "Claim,Rating,Summary,Notes\nA,False,Why,one\n");
    add_file("b.pdf", "%PDF-1.4");
    add_file("c.csv", "Notes;Summary;Urteil;Explanation;Behauptung\n"
                      "two;secret;Wahr;Darum;B\n");
    add_file("d.csv", "Claim,Owner\nC,Ann\n");
    add_file("e.json", REVIEW(""));
    add_file("f.html", "<p>Nothing");
    has(FMT_FIELD_CLAIM, "A|B|Free|");
    has(FMT_FIELD_RATIONALE, "Why|Darum||");
    assert_string_equal(table.rows[1].cells[3], "two");
    assert_string_equal(fmt_table_place(&table, &table.rows[1]),
                        "c.csv, row 2");
    assert_int_equal(table.file_count, 6);
    assert_int_equal(table.files[2].row_count, 1);
    assert_null(table.files[2].problem);
    assert_non_null(strstr(table.files[1].problem, "is a PDF"));
    assert_non_null(strstr(table.files[3].problem, "the rating"));
    assert_non_null(strstr(table.files[5].problem, "without ClaimReview"));
}

static void a_sheet_without_a_header_keeps_its_first_row(void **state)
{
    (void)state;
    read_text("Our checks\n"
              "3/4/2024;Ann;Ferries, trams, and buses are free;MISLEADING;"
              "It is a secret note;https://a.example/1\n"
              "5/4/2024;Bo;The pier was sold;FALSE;;https://a.example/2\n");
    assert_true(table.has_no_header);
    assert_string_equal(table.header.cells[5], "F");
    has(FMT_FIELD_CLAIM,
        "Ferries, trams, and buses are free|The pier was sold|");
    has(FMT_FIELD_WORD, "MISLEADING|FALSE|");
    has(FMT_FIELD_PUBLISHED, "3/4/2024|5/4/2024|");
    has(FMT_FIELD_URL, "https://a.example/1|https://a.example/2|");
    has(FMT_FIELD_RATIONALE, "||");
    reads("渡轮从今天起全部免费,错误\n", FMT_FIELD_WORD, "错误|");
    reads("Free,False,2024-01-02\n", FMT_FIELD_WORD, "False|");
    read_text("Gossip,Stamp\nThe pier was sold,False\n");
    assert_false(table.has_no_header);
    reads("List of all checks,2024-01-02\nClaim,Rating\nA,False\n",
          FMT_FIELD_CLAIM, "A|");
}

static void plain_json_is_a_sheet(void **state)
{
    (void)state;
    read_text("{\"text\":\"ok\",\"links\":[{},{},{}],\"data\":{\"edges\":["
              "{\"node\":{\"claim\":\"A\",\"rating\":{\"label\":\"False\"},"
              "\"speaker\":false,\"summary\":0,\"tags\":[\"x\",\"y\"],"
              "\"sources\":[{\"url\":\"u\",\"name\":\"n\"},{\"url\":\"v\"}]}},"
              "{\"node\":{\"speaker\":\"Bo\",\"claim\":\"B\",\"n\":NaN}}]}}");
    assert_string_equal(table.header.cells[1], "node.rating.label");
    has(FMT_FIELD_CLAIM, "A|B|");
    has(FMT_FIELD_WORD, "False||");
    has(FMT_FIELD_SPEAKER, "|Bo|");
    has(FMT_FIELD_RATIONALE, "||");
    has(FMT_FIELD_TOPICS, "x\ny||");
    has(FMT_FIELD_SOURCES, "u\nv||");
    reads("{\"claim\":\"A\",\"verdict\":false,\"seen\":[{\"text\":\"x\"}]}\n"
          "{\"claim\":\"B\",\"verdict\":true}",
          FMT_FIELD_WORD, "FALSE|TRUE|");
    reads("[{\"claim\":\"A\",\"verdict\":false}]", FMT_FIELD_WORD, "|");
    reads("[{\"claimReviewed\":\"A\",\"rating\":\"Fake\"}]", FMT_FIELD_WORD,
          "Fake|");
    read_text("[{\"claim\":\"A\",\"rating\":},{\"claim\":\"B\",\"rating\":1}]");
    assert_non_null(table.rows[0].problem);
    assert_null(table.rows[1].problem);
}

static void exports_of_other_programs_are_known(void **state)
{
    (void)state;
    read_text("Claim,Item page URL,Status,Created by,Submitted at,Social Media "
              "Posted at,Report Published at\n"
              "A,https://check.example/1,False,Ann,x,2024-01-01,2024-01-02\n"
              "B,https://check.example/2,Unstarted,Ann,x,,\n"
              "C,https://check.example/3,In Progress,Ann,x,,\n");
    has(FMT_FIELD_WORD, "False|Unstarted|In Progress|");
    has(FMT_FIELD_STATUS, "published|unpublished|unpublished|");
    has(FMT_FIELD_PUBLISHED, "2024-01-02|||");
    has(FMT_FIELD_SAID, "2024-01-01|||");
    has(FMT_FIELD_URL, "|||");
    read_text("claimReviewed,author.name,itemReviewed.author.sameAs,"
              "reviewRating.ratingExplanation,itemReviewed.firstAppearance.url,"
              "itemReviewed.appearance.1.url,itemReviewed.appearance.1.@type\n"
              "A,Hill,https://x.com/bo,Why,a,b,CreativeWork\n"
              "B,Hill,https://x.com/bo/status/1,,,,\n");
    has(FMT_FIELD_DESK, "Hill|Hill|");
    has(FMT_FIELD_RATIONALE, "Why||");
    has(FMT_FIELD_APPEARANCES, "a\nb\n|https://x.com/bo/status/1\n|");
    reads("Claim,Rating,Author name\nA,False,Ann\n", FMT_FIELD_DESK, "|");
}

static void cells_decide_what_an_unclear_name_means(void **state)
{
    (void)state;
    read_text("Claim,Status,Report Status\nA,Verified,paused\nB,False,\n");
    has(FMT_FIELD_WORD, "Verified|False|");
    has(FMT_FIELD_STATUS, "paused||");
    reads("Claim,Rating,State\nA,False,Texas\n", FMT_FIELD_STATUS, "|");
    reads("Claim,Rating,Estado\nA,Falso,Borrador\n", FMT_FIELD_STATUS,
          "Borrador|");
    reads("Claim,Rating,Status\nA,False,Legal\n", FMT_FIELD_STATUS, "Legal|");
    read_text("Claim,Rating,Published,Date\nA,False,no,2024-01-02\n");
    has(FMT_FIELD_STATUS, "no|");
    has(FMT_FIELD_PUBLISHED, "2024-01-02|");
    reads("Claim,Rating,Evidence\nA,False,The port says so.\n",
          FMT_FIELD_RATIONALE, "The port says so.|");
    reads("Claim,Rating,Evidence\nA,False,See the list https://a.example/\n",
          FMT_FIELD_RATIONALE, "|");
}

static void an_id_means_the_nearest_object(void **state)
{
    (void)state;
    reads(GRAPH(POINTER("A") "," RATING("False")) "\n" GRAPH(
              RATING("True") "," POINTER("B")) "\n" GRAPH(POINTER("C")),
          FMT_FIELD_WORD, "False|True||");
    reads("[[" POINTER("A") "," RATING("False") "],[" POINTER("B") "," RATING(
              "True") "]]",
          FMT_FIELD_WORD, "False|True|");
    reads(SCRIPT(POINTER("A")) SCRIPT(RATING("False")), FMT_FIELD_WORD,
          "False|");
    read_text("[" POINTER("A") "," RATING("False") "," POINTER("B") "," RATING(
        "True") "]");
    assert_non_null(strstr(table.rows[0].problem, "@id"));
    assert_non_null(strstr(table.rows[1].problem, "@id"));
}

static void numbers_and_false_are_no_text(void **state)
{
    (void)state;
    read_text(
        "{\"claimReviewed\":\"A\",\"description\":\"Why\",\"name\":7,"
        "\"itemReviewed\":{\"author\":{\"name\":false}},\"reviewRating\":"
        "{\"alternateName\":false,\"ratingExplanation\":\"5\"}}\n" REVIEW(""));
    has(FMT_FIELD_RATIONALE, "Why||");
    has(FMT_FIELD_TITLE, "||");
    has(FMT_FIELD_SPEAKER, "||");
    has(FMT_FIELD_WORD, "|False|");
}

static void joined_pages_are_read_one_by_one(void **state)
{
    (void)state;
    read_text("<!doctype html><html>" CANONICAL(
        "https://a.example/1") "<body><!doctype "
                               "html><html><body><p>Stray</p></body></html>"
                               "<p itemscope><i "
                               "itemprop=claimReviewed>Sold</i></p></html>"
                               "<html><body>About us</html>"
                               "<!doctype html>" CANONICAL(
                                   "https://a.example/3") SCRIPT(REVIEW("")));
    has(FMT_FIELD_CLAIM, "Sold|Free|");
    has(FMT_FIELD_URL, "https://a.example/1|https://a.example/3|");
    assert_int_equal(table.file_count, 3);
    assert_string_equal(table.files[1].name, "page 2");
    assert_string_equal(table.files[1].problem, "has no ClaimReview markup.");
}

static void the_page_completes_only_its_own_review(void **state)
{
    (void)state;
    read_text(
        SCRIPT(
            REVIEW(",\"url\":\"/a/1\",\"itemReviewed\":{\"author\":{\"sameAs\":"
                   "[\"https://facebook.com/bo/videos/\","
                   "\"https://m.facebook.com/bo/posts/7\"]}}"))
            SCRIPT(REVIEW(",\"url\":\"../2\"")) SCRIPT(GRAPH(
                "{\"@type\":\"NewsArticle\",\"url\":\"https://hoax.example/\","
                "\"datePublished\":\"2001-01-01\"},"
                "{\"@type\":[\"Article\"],\"datePublished\":\"2020-07-04\"}"))
                CANONICAL("https://a.example/a/1"));
    has(FMT_FIELD_URL, "https://a.example/a/1|https://a.example/2|");
    has(FMT_FIELD_PUBLISHED, "2020-07-04||");
    has(FMT_FIELD_APPEARANCES, "https://m.facebook.com/bo/posts/7\n||");
}

static void resolves(const char *link, const char *want)
{
    struct assay_buffer url = {0};

    fmt_page_resolve("https://a.example/b/c?q#f", assay_bytes_of(link), &url);
    assay_buffer_add_byte(&url, '\0');
    assert_string_equal((const char *)url.data, want);
    assay_buffer_clear(&url);
}

static void links_are_resolved_as_in_a_browser(void **state)
{
    (void)state;
    resolves("d/./e/..?x/../y", "https://a.example/b/d/?x/../y");
    resolves("../../../d", "https://a.example/d");
    resolves("//b.example/", "https://b.example/");
    resolves("#g", "https://a.example/b/c?q#g");
    resolves("?r", "https://a.example/b/c?r");
    resolves("mailto:a@b.example", "mailto:a@b.example");
}

static void a_page_without_markup_gives_a_bare_row(void **state)
{
    (void)state;
    fetch(
        "<html lang=pt-BR><meta charset=latin1><title>N\xe3o &amp; sim</title>"
        "<meta name=description content=Why>" CANONICAL(
            "/2024/ferry") "<meta property=article:published_time "
                           "content=2024-01-02>");
    assert_true(table.rows[0].is_bare);
    assert_null(table.rows[0].links);
    has(FMT_FIELD_URL, "https://www.desk.example/2024/ferry|");
    has(FMT_FIELD_TITLE, "Não & sim|");
    has(FMT_FIELD_RATIONALE, "Why|");
    has(FMT_FIELD_PUBLISHED, "2024-01-02|");
    has(FMT_FIELD_LANG, "pt-BR|");
    fetch(CANONICAL("https://desk.example/"));
    has(FMT_FIELD_URL, "https://www.desk.example/2024/ferry?utm_x=1|");
    fetch("<script type=application/ld+json>{\"claimReviewed\":\"Fr");
    assert_non_null(strstr(table.files[0].problem, "cut off"));
}

static void only_links_in_the_article_are_offered(void **state)
{
    (void)state;
    fetch(SCRIPT(REVIEW(
        "")) "<body class=has-sidebar><a href=https://top.example>Top</a>"
             "<article class='post tag-comment'><div class=entry-content>"
             "<p>The <a href='https://port.example/?a=1&amp;b=2'>port</a> says "
             "no."
             "<p><a href=https://port.example/?b=2&a=1>Again</a>"
             "<a href=/about>We</a><a href=https://cdn.desk.example/a>We</a>"
             "<a href=//x.com/bo/status/1>Post</a><a "
             "href=https://x.com/desk>X</a>"
             "<a "
             "href=https://mail.example/?u=https%3A%2F%2Fdesk.example>Mail</a>"
             "<a href=mailto:a@b.example>Write</a>"
             "<div class=post-share><a href=https://like.example>Like</a></div>"
             "<aside><a "
             "href=https://shop.example>Buy</a></aside></div></article>"
             "<div id=comments><article><p>A comment that is far longer than "
             "the "
             "article <a href=https://spam.example>itself</a></article></div>");
    assert_false(table.rows[0].is_bare);
    assert_string_equal(
        table.rows[0].links,
        "https://port.example/?a=1&b=2\nhttps://x.com/bo/status/1");
}

/* A date that is refused is "?". */
static void dates(const char *name, const char *cells, const char *want)
{
    struct assay_bytes rest = assay_bytes_of(cells);
    struct fmt_remark remark;
    char text[512];
    const char *days = "";
    int len = snprintf(text, sizeof(text), "Claim,%s\n", name);

    while (rest.len > 0) {
        const struct assay_bytes cell = store_url_cut(&rest, " ");

        len += snprintf(text + len, sizeof(text) - (size_t)len, "A,%.*s\n",
                        (int)cell.len, (const char *)cell.data);
    }
    read_text(text);
    const struct fmt_date_rule rule = {
        fmt_dates_order(&table, FMT_FIELD_PUBLISHED), false};
    for (size_t i = 0; i < table.row_count; i++) {
        const char *day =
            fmt_dates_read(&table, table.rows[i].cells[1], rule, &remark);

        days = fmt_table_say(&table, "%s%s%s", days, i > 0 ? " " : "",
                             day != NULL ? day + strlen("2024-") : "?");
    }
    assert_string_equal(days, want);
}

static void a_column_of_dates_has_one_order(void **state)
{
    (void)state;
    dates("Date (DD/MM/YYYY)", "3/4/2024 4/13/2024", "? 04-13");
    dates("Date (DD/MM/YYYY)", "3/4/2024 4/13/2024 14/4/2024", "04-03 ? 04-14");
    dates("Date (mm-dd-yyyy)", "3/4/2024", "03-04");
    dates("Date (YYYY-MM-DD)", "3/4/2024", "?");
    dates("Datum (TT.MM.JJJJ)", "3/4/2024 4/13/2024 4/14/2024",
          "? 04-13 04-14");
    dates("Date", "3/4/2024 5/4/2024 4/13/2024", "? ? 04-13");
    dates("Date", "3/4/2024 13/4/2024 14/4/2024 15/4/2024 4/16/2024",
          "04-03 04-13 04-14 04-15 ?");
    dates("Date", "3/4/2024 13/4/2024 4/14/2024", "? 04-13 04-14");
    dates("Date", "3.4.2024 5.4.2024", "04-03 04-05");
    dates("Date", "3.4.2024 4.13.2024 4.14.2024", "? 04-13 04-14");
    dates("Date", "3.4.2024 5.4.2024 4.13.2024", "? ? 04-13");
    start();
    add_file(
        "a",
        "Claim,Rating,Date\nA,x,13/4/2024\nA,x,14/4/2024\nA,x,15/4/2024\n");
    add_file("b", "Claim,Rating,Date\nA,x,4/13/2024\nA,x,4/3/2024\n");
    assert_int_equal(fmt_dates_order(&table, FMT_FIELD_PUBLISHED),
                     FMT_DATES_UNKNOWN);
}

static void lists(bool (*split)(struct fmt_table *, struct assay_bytes,
                                struct fmt_check_texts *),
                  const char *cell, const char *want)
{
    struct fmt_check_texts texts;
    const char *all = "";

    assert_true(split(&table, assay_bytes_of(cell), &texts));
    for (size_t i = 0; i < texts.count; i++) {
        all = fmt_table_say(&table, "%s%.*s ", all, (int)texts.items[i].len,
                            (const char *)texts.items[i].data);
    }
    assert_string_equal(all, want);
}

static void lists_are_cut_where_a_reader_would(void **state)
{
    (void)state;
    start();
    lists(fmt_lists_addresses,
          "https://a.example/Inc. https://a.example/Yahoo!",
          "https://a.example/Inc. https://a.example/Yahoo! ");
    lists(fmt_lists_addresses,
          "See http://a.example/x. Or (http://a.example/F_(y)).",
          "http://a.example/x http://a.example/F_(y) ");
    lists(fmt_lists_addresses,
          "[a](http://a.example/x), [see http://a.example/y]",
          "http://a.example/x http://a.example/y ");
    lists(fmt_lists_addresses, "http://a.example/D.C.\nhttp://a.example/a)",
          "http://a.example/D.C. http://a.example/a) ");
    lists(fmt_lists_addresses, "见http://a.example/x，http://a.example/y。完",
          "http://a.example/x http://a.example/y ");
    lists(fmt_lists_topics, "نقل، اقتصاد", "نقل اقتصاد ");
    lists(fmt_lists_topics, "交通、经济；港口", "交通 经济 港口 ");
    lists(fmt_lists_topics, "交通、经济\n", "交通、经济 ");
}

static void a_printed_list_has_escapes(void **state)
{
    struct fmt_check_texts texts;

    (void)state;
    start();
    lists(fmt_lists_topics, "[\"f\\u00fcr\", \"\\u5065\\ud83d\\ude00\"]",
          "für 健😀 ");
    lists(fmt_lists_topics, "[\"a \\\"big\\\" lie\", \"R&amp;D\", \"\"]",
          "a \"big\" lie R&amp;D ");
    lists(fmt_lists_topics, "['d\\'Ivoire', \"l'eau\", 'a\\xa0b', 'c\\n']",
          "d'Ivoire l'eau a\u00a0b c ");
    lists(fmt_lists_topics, "['C:\\\\', 'a\\q', 'cut\\", "C:\\ a\\q cut\\ ");
    lists(fmt_lists_topics, "['a\\U0001f600b', '\\Unknown']",
          "a😀b \\Unknown ");
    assert_false(fmt_lists_topics(
        &table, assay_bytes_of("['a\\x00b', 'a\\nb', 'a\\u0085b', 'ok']"),
        &texts));
    assert_int_equal(texts.count, 1);
}

/* Compares the one source, written back, with what follows its address. */
static void describes(const char *read, const char *written)
{
    const char *cell = fmt_table_say(&table, "https://a.example/ %s", read);
    struct fmt_check check = {0};
    struct assay_buffer out = {0};

    assert_true(fmt_lists_sources(&table, assay_bytes_of(cell), &check));
    fmt_lists_write_sources(&check, &out);
    assert_string_equal(
        fmt_table_keep(&table, assay_buffer_bytes(&out)),
        fmt_table_say(&table, "https://a.example/ %s", written));
    assay_buffer_clear(&out);
}

static void a_source_keeps_all_of_its_note(void **state)
{
    (void)state;
    start();
    describes("[refutes] Table 2", "[refutes] Table 2");
    describes("[refutes]Table 2", "[refutes] Table 2");
    describes("[refutes]“So.”\n  More.", "[refutes] “So.”\n  More.");
    describes("[context, not cited]表2", "[context, not cited] 表2");
    describes("[refutes,not cited]", "[refutes, not cited]");
    describes("[ Refutes , Not cited ] z", "[refutes, not cited] z");
    describes("[refutes] not cited", "[refutes] not cited");
    describes("[refutes, for 2019] See 2",
              "[refutes] [refutes, for 2019] See 2");
    describes("[refutes, see table 2", "[refutes] [refutes, see table 2");
    describes("[refutes", "[refutes]");
}

static bool fits(const char *text, const char *tag)
{
    return fmt_language_fits(assay_bytes_of(text), assay_bytes_of(tag));
}

static void only_a_plainly_wrong_language_does_not_fit(void **state)
{
    (void)state;
    assert_false(fits("Garlic water cures influenza", "hi"));
    assert_false(fits("Паром теперь бесплатный", "en"));
    assert_false(fits("A video shows the ferry in São Paulo", "pt-BR"));
    assert_true(fits("A video shows the ferry", "en-GB"));
    assert_true(fits("The Lancet dice que la vacuna es segura", "es"));
    assert_true(fits("A MORADIA E A RENDA DE AS, AS E AS", "pt"));
    assert_true(fits("Corona is in China of in Wuhan", "nl"));
    assert_true(
        fits("Pfizer 疫苗 https://a.example/a/very/long/address", "zh"));
    assert_true(fits("Trajekt je besplatan", "sr"));
    assert_true(fits("Nauka ab muft hai", "hi-Latn"));
    assert_true(fits("COVID-19", "ar"));
    assert_true(fits("Паром теперь бесплатный", "tt"));
    assert_true(fits("", ""));
}

static void a_fetched_page_gets_no_guessed_letters(void **state)
{
    const struct assay_bytes page = assay_bytes_of(
        "<title>Dan\xec</title><script type=application/ld+json>"
        "[{\"@type\":\"ClaimReview\",\"claimReviewed\":\"Dan\xec\"},"
        "{\"@type\":\"ClaimReview\",\"claimReviewed\":\"Dan\\u011b\","
        "\"url\":\"https://a.example/2\"}]</script>");
    struct fmt_table pages;

    (void)state;
    fmt_table_init(&pages);
    fmt_table_add_page(&pages, "https://a.example/1", page, nullptr);
    assert_int_equal(pages.row_count, 2);
    assert_non_null(strstr(pages.rows[0].problem, "names no encoding"));
    assert_null(pages.rows[1].problem);
    assert_string_equal(fmt_table_page_facts(&pages, "", page, nullptr).title,
                        "");
    fmt_table_clear(&pages);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_join_by_field_and_each_is_accounted_for),
        cmocka_unit_test(a_sheet_without_a_header_keeps_its_first_row),
        cmocka_unit_test(plain_json_is_a_sheet),
        cmocka_unit_test(exports_of_other_programs_are_known),
        cmocka_unit_test(cells_decide_what_an_unclear_name_means),
        cmocka_unit_test(an_id_means_the_nearest_object),
        cmocka_unit_test(numbers_and_false_are_no_text),
        cmocka_unit_test(joined_pages_are_read_one_by_one),
        cmocka_unit_test(the_page_completes_only_its_own_review),
        cmocka_unit_test(links_are_resolved_as_in_a_browser),
        cmocka_unit_test(a_page_without_markup_gives_a_bare_row),
        cmocka_unit_test(only_links_in_the_article_are_offered),
        cmocka_unit_test(a_column_of_dates_has_one_order),
        cmocka_unit_test(lists_are_cut_where_a_reader_would),
        cmocka_unit_test(a_printed_list_has_escapes),
        cmocka_unit_test(a_source_keeps_all_of_its_note),
        cmocka_unit_test(only_a_plainly_wrong_language_does_not_fit),
        cmocka_unit_test(a_fetched_page_gets_no_guessed_letters),
    };

    fmt_map_init(&map);
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fmt_table_clear(&table);
    fmt_map_clear(&map);
    return failed;
}
