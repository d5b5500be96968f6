/* SPDX-License-Identifier: Apache-2.0 */
#include "claim.h"

#include "../html/finding.h"
#include "../html/verdict_walk.h"
#include "../room/domain.h"
#include "basis.h"
#include "changes.h"
#include "claim_header.h"
#include "formats/input/reasons.h"
#include "formats/text/display.h"
#include "history.h"
#include "objections.h"
#include "parts.h"
#include "places.h"
#include "related.h"
#include "review.h"
#include "sources.h"
#include "store/fact_check/wordings.h"
#include "store/refs.h"
#include "taken_down.h"
#include "thread.h"
#include "tools.h"
#include "verdicts.h"
#include "witnesses.h"
#include "wordings.h"

#define DESCRIPTION_LEN_MAX 280
#define CONFIRMED_MAX 100

static void begin(struct web_page *page, const struct store_chain *chain)
{
    struct assay_buffer title = {0};
    struct assay_buffer summary = {0};
    struct web_html plain = {
        .out = &title, .language = page->html.language, .is_unescaped = true};
    const struct store_chain_verdict *verdict = web_finding_verdict(chain);
    web_finding_title(&plain, chain);
    struct web_head head = {
        .title = web_text(assay_buffer_bytes(&title)),
        .description = web_finding_unrated(chain),
        .claim = &chain->item.id,
        .chain = chain,
        .has_card =
            chain->as_of_s == STORE_NOW && chain->item.body == STORE_BODY_HELD,
        .is_unlisted = chain->as_of_s != STORE_NOW || chain->item.is_retracted,
    };
    if (verdict != NULL) {
        fmt_reasons_summary(&verdict->verdict, &summary);
        head.description =
            web_excerpt(assay_buffer_bytes(&summary), DESCRIPTION_LEN_MAX);
    } else if (web_finding_is_disputed(chain)) {
        head.description = web_finding_dispute(chain);
    }
    json_t *review = head.is_unlisted ? NULL : web_review_of(page, chain);
    head.review = review;
    web_page_begin(page, &head);
    json_decref(review);
    assay_buffer_clear_for(&summary, page->html.out);
    assay_buffer_clear_for(&title, page->html.out);
}

/* Whether a link is a desk's correction of this wording, or its correction to
 * this wording. A draft that was reworded is no news to readers. */
static bool rewords(const struct store_chain *chain,
                    const struct store_chain_link *link)
{
    const struct store_item *old =
        link->is_outward ? &link->other : &chain->item;
    return link->relation == ASSAY_REL_REPLACES &&
           link->is_outward != chain->is_replaced &&
           store_item_is_live(&link->item) && link->other.is_held &&
           !link->other.is_waiting && old->validity.authority != NULL &&
           assay_id_equal(&old->validity.authority->team,
                          &link->item.validity.authority->team);
}

static void write_withdrawal(struct web_page *page, const char *key,
                             const struct store_item *claim)
{
    WEB_HTML(
        &page->html, "<p class='notice'><b>{}</b> {}</p>\n",
        WEB_SAY(key, web_item_desk(page, claim), web_day(claim->retracted_s)),
        web_name(claim->retract_reason));
}

/* Another desk has reworded what this one has rated. */
static void write_correction(struct web_page *page,
                             const struct store_chain *chain)
{
    const struct assay_claim *claim = &chain->current->claim;
    struct web_html *html = &page->html;

    WEB_HTML(html, "<div class='notice'><b>{}</b>",
             WEB_SAY("claim.corrected-by", web_item_desk(page, &chain->item)));
    web_part_prose(page, claim->text);
    WEB_HTML(html, "<p class='small'>");
    if (claim->speaker.len > 0) {
        WEB_HTML(html, "{claim.said-by} {} ", web_name(claim->speaker));
    }
    if (claim->said.len > 0) {
        WEB_HTML(html, "{}", web_date(claim->said));
    }
    WEB_HTML(html, "</p>");
}

/* A minor edit doesn't remove the note of the rewording before it. A chain has
 * only the links of its own wording. */
static void write_earlier_notes(struct web_page *page,
                                const struct store_chain *whole,
                                const struct store_item *wording)
{
    struct store_view *view = page->visit->view;
    struct assay_note note;
    struct store_item link;
    struct store_row row;
    uint64_t lsn = 0;

    while (web_page_is_ok(page, store_refs_next(view, &wording->id,
                                                ASSAY_KIND_LINK, &lsn, &row)) &&
           web_page_is_ok(page, store_item_fill(view, &row, false, &link))) {
        if (assay_record_is_on(&row.record, &wording->id) &&
            assay_record_about(&row.record, ASSAY_REL_REPLACES) != NULL &&
            store_item_is_live(&link) &&
            assay_id_equal(&link.validity.authority->team,
                           &wording->validity.authority->team) &&
            assay_note_read(ASSAY_KIND_LINK, row.record.body, &note, NULL) ==
                ASSAY_OK) {
            web_changes_write_note(page, whole, note.text);
        }
    }
}

static void write_rewording(struct web_page *page,
                            const struct store_chain *chain)
{
    struct web_html *html = &page->html;
    const bool is_kept = chain->shown == chain && chain->current != chain;

    if (is_kept && store_item_is_withdrawn(&chain->current->item)) {
        if (!store_item_is_withdrawn(&chain->item)) {
            write_withdrawal(page, "claim.withdrawn-newer",
                             &chain->current->item);
        }
        return;
    }
    if (is_kept) {
        write_correction(page, chain);
    } else if (chain->is_replaced &&
               (chain->current != chain || chain->is_outdated)) {
        WEB_HTML(html,
                 "<div class='notice'><b>{claim.replaced}</b> "
                 "<a href='{~}claim/{}/'>{claim.new-wording}</a>",
                 web_id(ASSAY_ID_CLAIM, chain->current == chain
                                            ? &chain->replaced_by
                                            : &chain->current->item.id));
    } else if (store_wordings_have_changed(chain)) {
        const struct store_chain *reworded =
            store_wordings_unmended(chain, chain);

        WEB_HTML(html,
                 "<div class='notice'><b>{change.reworded}</b>, {}. "
                 "<a href='#related'>{claim.first-wording}</a>",
                 web_day(reworded->item.publication.time_s));
        if (reworded != chain) {
            write_earlier_notes(page, chain, &reworded->item);
        }
    } else {
        return;
    }
    for (size_t i = 0; i < chain->link_count; i++) {
        if (rewords(chain, &chain->links[i])) {
            web_changes_write_note(page, chain, chain->links[i].note);
        }
    }
    WEB_HTML(html, "</div>\n");
}

static void write_blackout(struct web_page *page,
                           const struct store_chain *chain)
{
    const struct store_event event = store_history_blackout(chain);

    if (event.kind != STORE_EVENT_NONE) {
        WEB_HTML(&page->html, "<div class='notice'>{}</div>\n",
                 WEB_SAY("claim.blacked-out", web_item_desk(page, event.of),
                         web_event_day(&event)));
    }
}

static void write_notices(struct web_page *page,
                          const struct store_chain *chain)
{
    struct web_html *html = &page->html;
    const struct store_item *item = &chain->item;
    if (chain->as_of_s != STORE_NOW) {
        char time[FMT_TIME_MAX];
        fmt_time_words(chain->as_of_s, time);
        WEB_HTML(html,
                 "<p class='notice'><b>{}</b> {claim.since} "
                 "<a href='./'>{claim.today}</a></p>\n",
                 WEB_SAY("claim.as-of", web_string(time)));
    }
    if (store_item_is_withdrawn(item)) {
        write_withdrawal(page, "claim.withdrawn", item);
    }
    if (item->validity.state != ASSAY_STANDS) {
        WEB_HTML(html, "<p class='notice'><b>{claim.invalid}</b></p>\n");
    }
    write_rewording(page, chain);
    if (web_basis_is_corrected_elsewhere(page, chain)) {
        WEB_HTML(html,
                 "<p class='notice'><b>{claim.corrected-elsewhere}</b></p>\n");
    }
    write_blackout(page, chain);
    web_taken_down_notice(page, &item->row->record);
}

/* Three verdicts fit across the page, two beside its rail. */
static bool needs_full_width(const struct store_chain *chain)
{
    struct web_verdict_walk walk = {.whole = chain};
    size_t count = 0;
    while (web_verdict_next_current(&walk)) {
        count++;
    }
    return count == 3 || count > 4;
}

static void write_finding(struct web_page *page,
                          const struct store_chain *chain)
{
    web_sources_write(page, chain);
    web_verdicts_write(page, chain);
}

static void write_evidence(struct web_page *page,
                           const struct store_chain *chain)
{
    struct web_section objections =
        web_section_begin(page, "claim.objections", NULL);
    for (size_t i = 0; i <= chain->joined_count; i++) {
        const struct store_chain *wording = store_chain_at(chain, i);

        if (store_wordings_have(chain, wording)) {
            web_objections_write(page, chain, &wording->challenges);
        }
    }
    web_section_end(page, &objections);
    web_places_write(page, chain);
    web_verdicts_write_past(page, chain);
    WEB_HTML(&page->html, "<section id='related'>");
    web_wordings_write(page, chain);
    web_related_write(page, chain);
    web_thread_links(page, chain);
    WEB_HTML(&page->html, "</section>\n");
    if (!page->is_file) {
        web_tools_write_check(page, chain);
    }
}

/* No proof has this, so it stands outside the part that readers can check. */
static void write_confirmed(struct web_page *page,
                            const struct store_chain *chain)
{
    const struct store_chain_verdict *verdicts[CONFIRMED_MAX];
    size_t count = web_verdict_teams(chain, CONFIRMED_MAX, verdicts);
    struct web_section section = web_section_begin(page, "team.about", "rows");
    for (size_t i = 0; i < count; i++) {
        const struct store_item *item = &verdicts[i]->item;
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

void web_claim_page(struct web_page *page, const struct store_chain *chain)
{
    const char *asked = page->path;
    char id[ASSAY_ID_TEXT_MAX];
    char path[sizeof("claim//") + ASSAY_ID_TEXT_MAX];

    /* At an earlier wording's address, the page still names its own. */
    assay_id_format(ASSAY_ID_CLAIM, chain->item.id.hash, id);
    (void)snprintf(path, sizeof(path), "claim/%s/", id);
    page->path = path;
    web_witnesses_allow_rooms(page);
    begin(page, chain);
    web_claim_write(page, chain);
    web_page_end(page);
    page->path = asked;
}

void web_claim_write(struct web_page *page, const struct store_chain *chain)
{
    write_notices(page, chain);
    web_claim_header_write(page, chain);
    if (needs_full_width(chain)) {
        write_finding(page, chain);
        WEB_HTML(&page->html, "<div class='columns'><div>\n");
    } else {
        WEB_HTML(&page->html, "<div class='columns'><div>\n");
        write_finding(page, chain);
    }
    write_evidence(page, chain);
    WEB_HTML(&page->html, "</div>\n<aside>");
    web_history_write(page, chain);
    write_confirmed(page, chain);
    if (!page->is_file) {
        web_tools_write(page, chain);
    }
    WEB_HTML(&page->html, "</aside></div>\n");
}
