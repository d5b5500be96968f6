/* SPDX-License-Identifier: Apache-2.0 */
#include "versions.h"

#include "../html/rater.h"
#include "present/json/chain.h"
#include "protocol/rules/same_words.h"
#include "store/chain/version_list.h"

struct web_verdict_walk web_version_next(const struct web_verdict_walk *walk)
{
    const struct store_version *next = walk->verdict->entry->next;
    struct web_verdict_walk found = {.whole = walk->whole};

    if (next != NULL && !present_verdict_counts(walk->verdict)) {
        found.verdict = next->verdict;
        found.chain = next->wording;
    }
    return found;
}

bool web_version_is_earlier(const struct web_verdict_walk *walk)
{
    const struct store_chain_verdict *verdict = walk->verdict;
    struct web_verdict_walk other = {.whole = walk->whole};

    while (verdict->item.is_retracted && web_verdict_next(&other)) {
        if (present_verdict_counts(other.verdict) &&
            web_verdicts_share_team(other.verdict, verdict)) {
            return true;
        }
    }
    return verdict->is_superseded || verdict->entry->next != NULL;
}

size_t web_version_count_concurrent(const struct web_verdict_walk *walk)
{
    struct web_verdict_walk other = {.whole = walk->whole};
    size_t count = 0;

    while (web_verdict_next_concurrent(&other, walk)) {
        count++;
    }
    return count > 1 ? count : 0;
}

struct web_difference web_version_compare(const struct assay_claim *claim,
                                          const struct assay_claim *other)
{
    if (claim->text.len == 0) {
        return (struct web_difference){false, false};
    }
    return (struct web_difference){
        .of_text = !assay_same_words(claim->text, other->text),
        .of_speaker = !assay_bytes_equal(claim->speaker, other->speaker) ||
                      !assay_bytes_equal(claim->said, other->said)};
}

struct web_difference
web_version_compare_concurrent(const struct web_verdict_walk *walk)
{
    const struct assay_claim *claim = &walk->chain->claim;
    struct web_verdict_walk other = {.whole = walk->whole};
    struct web_difference all = web_version_compare(claim, &walk->whole->claim);

    while (web_verdict_next_concurrent(&other, walk)) {
        const struct web_difference one =
            web_version_compare(claim, &other.chain->claim);

        all.of_text |= one.of_text;
        all.of_speaker |= one.of_speaker;
    }
    return all;
}

void web_version_write_speaker(struct web_page *page,
                               const struct assay_claim *claim)
{
    WEB_HTML(&page->html, "<p class='small'>");
    web_rater_write_speaker(&page->html, claim);
    WEB_HTML(&page->html, "</p>");
}
