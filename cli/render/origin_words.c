/* SPDX-License-Identifier: Apache-2.0 */
#include "origin_words.h"

#include "store/chain/page_notices.h"

static void put_doubt(struct cli_term *term, const struct store_source *source)
{
    if (source->doubt == STORE_DOUBT_QUOTE_GONE) {
        cli_put(term, CLI_PLAIN, "a newer copy of the page lacks the quote: ");
        cli_put_id(term, CLI_DIM, ASSAY_ID_CAPTURE, source->doubt_by.hash, 0);
    } else if (source->doubt == STORE_DOUBT_WITHDRAWN_ELSEWHERE) {
        cli_put(term, CLI_PLAIN,
                "the saved page was withdrawn from another check: ");
        cli_put_id(term, CLI_DIM, ASSAY_ID_RECORD, source->doubt_by.hash, 0);
    } else if (source->doubt == STORE_DOUBT_PAGE_RETRACTED) {
        cli_put(term, CLI_PLAIN, "its publisher has retracted the page: ");
        cli_put_id(term, CLI_DIM, ASSAY_ID_RECORD, source->doubt_by.hash, 0);
    } else if (source->item.validity.state != ASSAY_STANDS) {
        cli_put(term, CLI_PLAIN, "that source is no longer valid");
    } else if (source->item.is_retracted) {
        cli_put(term, CLI_PLAIN, "that source was withdrawn");
    } else {
        cli_put(term, CLI_PLAIN, "the saved page was withdrawn");
    }
    cli_end(term);
}

static void put_address(struct cli_term *term, const char *label,
                        struct assay_bytes url)
{
    if (url.len > 0) {
        cli_next_line(term);
        cli_put(term, CLI_PLAIN, label);
        cli_put_text(term, CLI_PLAIN, url, CLI_LINE);
    }
}

void cli_page_notice_words(struct cli_term *term,
                           const struct store_source *source)
{
    static const char *const events[] = {
        nullptr, "the publisher has retracted this page",
        "the publisher has corrected this page", "this page is gone",
        "this page has moved"};

    for (const struct store_page_notice *notice = source->page_notices;
         notice != nullptr; notice = notice->next) {
        cli_put(term, CLI_WARN, "! ");
        cli_put_text(term, CLI_PLAIN, notice->item.team_name, CLI_LINE);
        cli_putf(term, CLI_PLAIN,
                 " reports that %s: ", events[notice->said.event]);
        cli_put_text(term, CLI_PLAIN, notice->said.reason, CLI_LINE);
        cli_dot(term);
        cli_put_id(term, CLI_DIM, ASSAY_ID_RECORD, notice->item.id.hash, 0);
        put_address(term, "new address: ", notice->said.new_url);
        put_address(term, "archived copy: ", notice->said.archive);
        cli_end(term);
    }
}

void cli_doubt_words(struct cli_term *term, const struct store_source *source)
{
    if (source->doubt != STORE_DOUBT_NONE &&
        source->doubt != STORE_DOUBT_WITHDRAWN) {
        cli_put(term, CLI_WARN, "! ");
        put_doubt(term, source);
    }
}

void cli_stale_words(struct cli_term *term, const struct store_source *source)
{
    if (source == NULL) {
        return;
    }
    /* A proof doesn't tell which source it is. */
    if (!source->item.is_held) {
        const bool is_sure = !source->has_later_version;

        cli_put(term, CLI_WARN, is_sure ? "! stale: " : "! perhaps stale: ");
        cli_putf(term, CLI_PLAIN, "it rests on a source that was %s%s",
                 source->doubt == STORE_DOUBT_PAGE_RETRACTED
                     ? "retracted by its publisher"
                     : "withdrawn",
                 is_sure ? "" : " or edited");
        cli_end(term);
        return;
    }
    cli_put(term, CLI_WARN, "! stale: ");
    cli_put(term, CLI_PLAIN, "it rests on ");
    cli_put_id(term, CLI_DIM, ASSAY_ID_SOURCE, source->item.id.hash, 0);
    cli_put(term, CLI_PLAIN, ", and ");
    put_doubt(term, source);
}

void cli_origin_words(struct cli_term *term, size_t resting_count)
{
    if (resting_count == 1) {
        cli_put(term, CLI_BOLD, "The origin of 1 source");
    } else {
        cli_putf(term, CLI_BOLD, "%zu sources have one origin", resting_count);
    }
    cli_end(term);
}
