/* SPDX-License-Identifier: Apache-2.0 */
#include "atom_words.h"

#include "../html/finding.h"
#include "formats/input/reasons.h"

/* The claim's page has the rest. */
#define VERDICTS_MAX 8
#define RATIONALE_LEN_MAX 1000

/* Leaves the paragraph open, for the statement that was rated. */
static void begin_verdict(struct web_html *xml, struct present_visit *visit,
                          const struct store_item *item)
{
    WEB_HTML(xml, "<p><strong>{}: {}</strong>",
             web_rater_name(xml, visit, item), web_rating_word(item));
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
                        const struct store_check *check)
{
    for (size_t i = 0; i < check->part_count; i++) {
        WEB_HTML(xml, "<p dir='auto'><a href='{/}claim/{}/'>",
                 web_id(ASSAY_ID_CLAIM, &check->parts[i]->item->id));
        web_atom_title(xml, visit, check->parts[i]);
        WEB_HTML(xml, "</a></p>\n");
    }
}

/* What is true comes first. The brackets keep the rating away from it. */
void web_atom_title(struct web_html *xml, struct present_visit *visit,
                    const struct store_check *check)
{
    const struct store_verdict *of = check->headline;

    if (of == NULL) {
        web_finding_news(xml, visit, check);
        return;
    }
    WEB_HTML(xml, "{} (",
             web_excerpt(of->verdict.headline, WEB_HEADLINE_LEN_MAX));
    web_finding_news(xml, visit, check);
    WEB_HTML(xml, ")");
}

void web_atom_content(struct web_html *xml, struct present_visit *visit,
                      const struct store_check *check,
                      const struct store_event *notice)
{
    const struct store_lender *lender = check->lender;
    size_t count = 0;

    WEB_HTML(
        xml,
        "<content type='xhtml'><div xmlns='http://www.w3.org/1999/xhtml'>\n");
    if (notice->kind != STORE_EVENT_NONE) {
        WEB_HTML(xml, "<p dir='auto'><strong>");
        web_event_words(xml, check, notice);
        WEB_HTML(xml, "</strong> {}</p>\n",
                 web_excerpt(notice->text, RATIONALE_LEN_MAX));
    }
    for (size_t i = 0; count < VERDICTS_MAX && i < check->current.count; i++) {
        const struct store_verdict *verdict = check->current.list[i];

        if (!verdict->is_unsettled &&
            (lender == NULL ||
             !assay_id_equal(&verdict->item.id, &lender->verdict.id))) {
            begin_verdict(xml, visit, &verdict->item);
            web_rater_write_other_speaker(xml, verdict);
            end_verdict(xml, store_words_of(verdict));
            count++;
        }
    }
    if (lender != NULL) {
        web_lender_write_notice(xml, visit, lender);
        begin_verdict(xml, visit, &lender->verdict);
        web_lender_write_statement(xml, lender);
        end_verdict(xml, &lender->verdict.verdict);
    }
    for (size_t i = 0; count++ < VERDICTS_MAX && i < check->related.count;
         i++) {
        WEB_HTML(xml, "<p>{claim.related-check} ");
        web_rater_write_related(xml, visit, check->related.list[i]);
        WEB_HTML(xml, "</p>\n");
    }
    if (check->has_unsettled) {
        WEB_HTML(xml, "<p>{claim.unsettled}</p>\n");
    }
    write_parts(xml, visit, check);
    WEB_HTML(xml, "</div></content>\n");
}
