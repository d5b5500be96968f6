/* SPDX-License-Identifier: Apache-2.0 */
#include "signed_article.h"

#include "formats/feeds/listing.h"
#include "formats/tables/detect_format.h"
#include "formats/warc/http_exchange.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/article.h"
#include "store/captures/captures.h"
#include "store/handle.h"
#include "store/refs.h"
#include "store/url/compare.h"

static bool find(struct store_view *view, const struct assay_id *id,
                 enum assay_kind kind, struct store_row *row_out)
{
    return store_view_by_id(view, id, row_out) == ASSAY_OK &&
           row_out->record.payload.kind == kind &&
           row_out->record.body.data != NULL;
}

/* Verdicts of released versions cite all earlier copies, too. */
static void choose_cited(struct store_view *view,
                         const struct assay_payload *verdict,
                         struct workflow_article *newest)
{
    for (size_t i = 0; i < verdict->about_count; i++) {
        const struct assay_about *about = &verdict->about[i];

        if (about->relation != ASSAY_REL_CITES) {
            continue;
        }
        const struct workflow_article article =
            workflow_article_in(view, &about->id);
        if (article.source_lsn > newest->source_lsn) {
            *newest = article;
        }
    }
}

struct workflow_article workflow_article_of(struct store_view *view,
                                            const struct assay_record *verdict)
{
    struct workflow_article article = {.has_copy = false};
    struct assay_verdict body;
    struct store_row row;
    size_t index = 0;

    if (verdict->body.data == NULL ||
        assay_verdict_read(verdict->body, &body, NULL) != ASSAY_OK) {
        return article;
    }
    const struct assay_bytes url = body.review_url;
    article.url = url;
    choose_cited(view, &verdict->payload, &article);
    if (article.has_copy) {
        return article;
    }
    while (workflow_article_next_version(view, verdict, &index, &row, &body)) {
        if (url.len == 0 || store_url_is_same(url, body.review_url)) {
            choose_cited(view, &row.record.payload, &article);
        }
    }
    return article;
}

struct workflow_article workflow_article_in(struct store_view *view,
                                            const struct assay_id *source)
{
    struct workflow_article article = {.has_copy = false};
    struct assay_source body;
    struct store_row cited;
    struct store_row row;

    if (find(view, source, ASSAY_KIND_SOURCE, &cited) &&
        assay_source_read(cited.record.body, &body, NULL) == ASSAY_OK &&
        assay_article_is_copy(&body) &&
        find(view, &body.place.capture, ASSAY_KIND_CAPTURE, &row) &&
        assay_record_about(&row.record, ASSAY_REL_EDITED_FROM) == NULL &&
        assay_capture_read(row.record.body, &article.copy, NULL) == ASSAY_OK &&
        article.copy.url.len > 0) {
        article.url = article.copy.url;
        article.has_copy = true;
        article.copy_id = row.record.id;
        article.source_lsn = cited.lsn;
    }
    return article;
}

bool workflow_article_next_version(struct store_view *view,
                                   const struct assay_record *verdict,
                                   size_t *index, struct store_row *row_out,
                                   struct assay_verdict *body_out)
{
    const struct assay_id *id;

    while ((id = assay_next_earlier(verdict, index)) != NULL) {
        if (find(view, id, ASSAY_KIND_VERDICT, row_out) &&
            assay_verdict_read(row_out->record.body, body_out, NULL) ==
                ASSAY_OK) {
            return true;
        }
    }
    return false;
}

bool workflow_article_step_back(struct store_view *view,
                                struct store_row *verdict)
{
    struct store_row newest = {.lsn = 0};
    struct assay_verdict body;
    struct store_row row;
    size_t index = 0;

    while (workflow_article_next_version(view, &verdict->record, &index, &row,
                                         &body)) {
        if (row.lsn > newest.lsn) {
            newest = row;
        }
    }
    if (newest.lsn != 0) {
        *verdict = newest;
    }
    return newest.lsn != 0;
}

bool workflow_article_read(struct store_view *view,
                           const struct workflow_article *article,
                           struct fmt_table *table)
{
    struct assay_bytes page;

    if (!article->has_copy ||
        store_captures_read(store_view_ledger(view), article->copy.sha256,
                            &page) != ASSAY_OK) {
        return false;
    }
    const struct assay_bytes label =
        assay_header_parameter(article->copy.media_type, "charset");
    fmt_table_add_page(table, fmt_table_keep(table, article->url), page,
                       label.len > 0 ? assay_charset_find(label) : NULL);
    store_captures_release(page);
    return table->err == ASSAY_OK;
}

struct workflow_age workflow_age_of_head(struct assay_bytes head,
                                         uint64_t fetched_s)
{
    constexpr uint64_t SLACK_S = 600;
    const uint64_t date_s = fmt_listing_time(fmt_http_field(head, "date"));
    uint64_t age_s = 0;

    if (!fmt_http_number(fmt_http_field(head, "age"), &age_s)) {
        age_s = 0;
    }
    /* Not every cache adds Age. A clock may be wrong by some minutes. */
    if (date_s != 0 && date_s + SLACK_S < fetched_s &&
        fetched_s - date_s > age_s) {
        age_s = fetched_s - date_s;
    }
    return (struct workflow_age){
        .modified_s = fmt_listing_time(fmt_http_field(head, "last-modified")),
        .sent_s = age_s < fetched_s ? fetched_s - age_s : 0};
}

struct workflow_age workflow_age_of_warc(struct store_view *view,
                                         const struct assay_capture *warc)
{
    struct workflow_age age = {};
    struct assay_bytes file;
    uint64_t len = 0;

    if (store_captures_read(store_view_ledger(view), warc->sha256, &file) !=
        ASSAY_OK) {
        return age;
    }
    for (struct assay_bytes rest = file; rest.len > 0;) {
        const struct assay_bytes fields = {rest.data, fmt_http_head_len(rest)};

        rest = assay_ascii_slice(rest, fields.len, rest.len);
        if (!fmt_http_number(fmt_http_field(fields, "content-length"), &len)) {
            break;
        }
        if (fmt_http_is(fmt_http_field(fields, "warc-type"), "response")) {
            age = workflow_age_of_head(
                assay_ascii_slice(rest, 0, fmt_http_head_len(rest)),
                warc->captured_at_s);
        }
        rest = assay_ascii_slice(rest, len + strlen("\r\n\r\n"), rest.len);
    }
    store_captures_release(file);
    return age;
}

struct workflow_age workflow_age_of_copy(struct store_view *view,
                                         const struct workflow_article *article,
                                         uint64_t stated_s)
{
    struct workflow_age age = {};
    struct assay_capture part;
    struct store_row row;
    uint64_t cursor = 0;

    while (age.sent_s == 0 &&
           store_refs_next(view, &article->copy_id, ASSAY_KIND_CAPTURE, &cursor,
                           &row) == ASSAY_OK) {
        if (row.record.body.data != nullptr &&
            assay_capture_read(row.record.body, &part, nullptr) == ASSAY_OK) {
            age = workflow_age_of_warc(view, &part);
        }
    }
    age.stated_s = stated_s;
    return age;
}

bool workflow_age_is_older(struct workflow_age a, struct workflow_age b)
{
    const uint64_t pairs[][2] = {{a.stated_s, b.stated_s},
                                 {a.modified_s, b.modified_s},
                                 {a.sent_s, b.sent_s}};

    for (size_t i = 0; i < sizeof(pairs) / sizeof(*pairs); i++) {
        if (pairs[i][0] != 0 && pairs[i][1] != 0 &&
            pairs[i][0] != pairs[i][1]) {
            return pairs[i][0] < pairs[i][1];
        }
    }
    return false;
}

bool workflow_article_has_dropped(const struct store_item *item)
{
    return item->is_retracted &&
           (assay_bytes_equal(item->retract_reason,
                              assay_bytes_of(ASSAY_ARTICLE_GONE)) ||
            assay_bytes_equal(item->retract_reason,
                              assay_bytes_of(WORKFLOW_ARTICLE_GONE_EARLIER)) ||
            assay_bytes_equal(item->retract_reason,
                              assay_bytes_of(WORKFLOW_ARTICLE_UNCITED)));
}
