/* SPDX-License-Identifier: Apache-2.0 */
#include "atom_words.h"

#include "../html/finding.h"
#include "../html/original.h"
#include "../html/verdict_walk.h"
#include "formats/input/reasons.h"

/* The claim's page has the rest. */
#define VERDICTS_MAX 8
#define RATIONALE_LEN_MAX 1000

/* Leaves the paragraph open, for the statement that was rated. */
static void begin_verdict(struct web_html *xml, struct present_visit *visit,
                          const struct store_item *item)
{
    WEB_HTML(xml, "<p><strong>{}: {}</strong>",
             web_rater_name(xml, visit, item),
             item->word.len > 0
                 ? web_name(item->word)
                 : web_word("rating", assay_rating_name(item->rating)));
}

static void end_verdict(struct web_html *xml,
                        const struct assay_verdict *verdict)
{
    struct assay_buffer words = {0};

    assay_buffer_add(&words, verdict->headline);
    assay_buffer_add(&words, assay_bytes_of(words.len > 0 ? " – " : ""));
    fmt_reasons_words(verdict, &words);
    WEB_HTML(xml, "</p><p dir='auto'>{}</p>\n",
             web_excerpt(assay_buffer_bytes(&words), RATIONALE_LEN_MAX));
    assay_buffer_clear_for(&words, xml->out);
}

static void write_parts(struct web_html *xml, struct present_visit *visit,
                        const struct store_chain *whole)
{
    for (size_t i = 0; i < whole->part_count; i++) {
        WEB_HTML(xml, "<p dir='auto'><a href='{/}claim/{}/'>",
                 web_id(ASSAY_ID_CLAIM, &whole->parts[i]->item.id));
        web_atom_title(xml, visit, whole->parts[i]);
        WEB_HTML(xml, "</a></p>\n");
    }
}

/* What is true comes first. The brackets keep the rating away from it. */
void web_atom_title(struct web_html *xml, struct present_visit *visit,
                    const struct store_chain *chain)
{
    const struct store_chain_verdict *of = web_finding_headline(visit, chain);

    if (of == NULL) {
        web_finding_news(xml, visit, chain);
        return;
    }
    WEB_HTML(xml, "{} (",
             web_excerpt(of->verdict.headline, WEB_HEADLINE_LEN_MAX));
    web_finding_news(xml, visit, chain);
    WEB_HTML(xml, ")");
}

void web_atom_content(struct web_html *xml, struct present_visit *visit,
                      const struct store_chain *whole,
                      const struct store_event *notice)
{
    struct web_verdict_walk walk = {
        .whole = whole, .first = web_rater_lead(visit, whole).verdict};
    struct web_original original;
    const bool has_original = web_original_find(visit, whole, &original);
    size_t count = 0;

    WEB_HTML(
        xml,
        "<content type='xhtml'><div xmlns='http://www.w3.org/1999/xhtml'>\n");
    if (notice->kind != STORE_EVENT_NONE) {
        WEB_HTML(xml, "<p dir='auto'><strong>");
        web_event_words(xml, whole, notice);
        WEB_HTML(xml, "</strong> {}</p>\n",
                 web_excerpt(notice->text, RATIONALE_LEN_MAX));
    }
    while (count < VERDICTS_MAX && web_verdict_next_current(&walk)) {
        const struct store_item *item = &walk.verdict->item;

        if (!web_verdict_is_unsettled(&walk) &&
            !(has_original &&
              assay_id_equal(&item->id, &original.verdict.id))) {
            begin_verdict(xml, visit, item);
            web_rater_write_other_speaker(xml, &walk);
            end_verdict(xml, store_words_of(walk.verdict));
            count++;
        }
    }
    if (has_original) {
        web_original_notice(xml, visit, &original);
        begin_verdict(xml, visit, &original.verdict);
        web_original_statement(xml, whole, &original);
        end_verdict(xml, &original.verdict.verdict);
    }
    walk = (struct web_verdict_walk){.whole = whole};
    while (count++ < VERDICTS_MAX && web_verdict_next_related(&walk)) {
        WEB_HTML(xml, "<p>{claim.related-check} ");
        web_rater_write_related(xml, visit, &walk);
        WEB_HTML(xml, "</p>\n");
    }
    if (web_verdicts_have_unsettled(whole)) {
        WEB_HTML(xml, "<p>{claim.unsettled}</p>\n");
    }
    write_parts(xml, visit, whole);
    WEB_HTML(xml, "</div></content>\n");
}
