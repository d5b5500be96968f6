/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An article has its parts in this order:
 *
 * - the headline, the claim with its rating, the date and the byline;
 * - the notice of a correction, and the ratings of a few other desks;
 * - the picture in which the claim was made, and the reasons;
 * - the sources with their quotes, and where the claim was said;
 * - other desks' verdicts, objections, and the folded history.
 *
 * Every address that a check has had shows its current page, and names that as
 * canonical. Nothing is shown of an overtaken edit.
 */
#include "claim.h"

#include "../html/finding.h"
#include "../room/domain.h"
#include "basis.h"
#include "claim_header.h"
#include "claim_notices.h"
#include "formats/input/reasons.h"
#include "history.h"
#include "objections.h"
#include "parts.h"
#include "places.h"
#include "related.h"
#include "review.h"
#include "sources.h"
#include "store/chain/original.h"
#include "store/chain/wordings.h"
#include "thread.h"
#include "tools.h"
#include "verdicts.h"
#include "witnesses.h"
#include "wordings.h"

#define DESCRIPTION_LEN_MAX 280

static void begin(struct web_page *page, const struct store_check *check)
{
    struct assay_buffer title = {0};
    struct assay_buffer summary = {0};
    struct web_html plain = {
        .out = &title, .language = page->html.language, .is_unescaped = true};
    const struct store_verdict *verdict = check->voice;
    web_finding_title(&plain, page->visit, check);
    struct web_head head = {
        .title = web_text(assay_buffer_bytes(&title)),
        .description = web_finding_unrated(check),
        .claim = &check->item->id,
        .check = check,
        .has_card =
            check->as_of_s == STORE_NOW && check->item->body == STORE_BODY_HELD,
        .is_unlisted = check->as_of_s != STORE_NOW || check->item->is_retracted,
    };
    if (verdict != NULL) {
        fmt_reasons_summary(store_words_of(verdict), &summary);
    }
    if (summary.len == 0) {
        web_basis_describe(page, check, &summary);
    }
    if (summary.len > 0) {
        head.description =
            web_excerpt(assay_buffer_bytes(&summary), DESCRIPTION_LEN_MAX);
    } else if (verdict != NULL || check->state == STORE_STATE_BASIS_CHANGED) {
        head.description = web_word("verdict.stale", NULL);
    } else if (check->is_disputed) {
        head.description = web_finding_dispute(check);
    }
    json_t *review = head.is_unlisted ? NULL : web_review_of(page, check);
    head.review = review;
    web_page_begin(page, &head);
    json_decref(review);
    assay_buffer_clear_for(&summary, page->html.out);
    assay_buffer_clear_for(&title, page->html.out);
}

/* Three verdicts fit across the page, two beside its rail. */
static bool needs_full_width(const struct store_check *check)
{
    return check->article == NULL &&
           (check->current.count == 3 || check->current.count > 4);
}

static void write_finding(struct web_page *page,
                          const struct store_check *check)
{
    web_claim_header_write(page, check);
    web_places_write_picture(page, check);
    web_verdicts_write(page, check);
}

static void write_objections(struct web_page *page,
                             const struct store_check *check)
{
    struct web_section section =
        web_section_begin(page, "claim.objections", NULL);
    for (size_t i = 0; i < check->statement_count; i++) {
        if (check->statements[i].is_wording) {
            web_objections_write(page, check, &check->statements[i].objections);
        }
    }
    web_section_end(page, &section);
}

/* The verifier leaves out the sections "related" and "history". */
static void write_background(struct web_page *page,
                             const struct store_check *check)
{
    web_related_write_parts(page, check);
    web_sources_write(page, check);
    web_places_write(page, check);
    web_verdicts_write_others(page, check);
    write_objections(page, check);
    web_verdicts_write_past(page, check);
    WEB_HTML(&page->html, "<section id='related'>");
    web_thread_links(page, check);
    web_related_write(page, check);
    WEB_HTML(&page->html, "</section>\n"
                          "<section id='history'><h2>{history.title}</h2>\n");
    web_history_write(page, check);
    web_wordings_write(page, check);
    WEB_HTML(&page->html, "</section>\n");
    web_verdicts_write_earlier(page, check);
    if (!page->is_file) {
        web_tools_write_check(page, check);
    }
}

/* No proof has this, so it stands outside the part that readers can check. */
static void write_confirmed(struct web_page *page,
                            const struct store_check *check)
{
    struct web_section section = web_section_begin(page, "team.about", "rows");
    for (size_t i = 0; i < check->desks.count; i++) {
        const struct store_item *item = &check->desks.list[i]->item;
        struct web_domain domain =
            web_domain_of(page->visit->view, &item->validity.authority->team);
        if (domain.confirmed_s != 0) {
            WEB_HTML(&page->html, "<li>{}<small>{}</small></li>",
                     web_item_desk(page, item),
                     WEB_SAY("team.confirmed", web_text(domain.host)));
        }
    }
    web_section_end(page, &section);
}

void web_claim_page(struct web_page *page, const struct store_check *check)
{
    const char *asked = page->path;
    char id[ASSAY_ID_TEXT_MAX];
    char path[sizeof("claim//") + ASSAY_ID_TEXT_MAX];

    /* At an earlier wording's address, the page still names its own. */
    assay_id_format(ASSAY_ID_CLAIM, check->item->id.hash, id);
    (void)snprintf(path, sizeof(path), "claim/%s/", id);
    page->path = path;
    web_witnesses_allow_rooms(page);
    begin(page, check);
    web_claim_write(page, check);
    web_page_end(page);
    page->path = asked;
}

void web_claim_write(struct web_page *page, const struct store_check *check)
{
    web_claim_notices_write_state(page, check);
    if (needs_full_width(check)) {
        write_finding(page, check);
        WEB_HTML(&page->html, "<div class='columns'><div>\n");
    } else {
        WEB_HTML(&page->html, "<div class='columns'><div>\n");
        write_finding(page, check);
    }
    write_background(page, check);
    WEB_HTML(&page->html, "</div>\n<aside>");
    write_confirmed(page, check);
    if (!page->is_file) {
        web_tools_write(page, check);
    }
    WEB_HTML(&page->html, "</aside></div>\n");
}
