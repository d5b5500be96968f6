/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parts.h - small pieces that several pages have.
 */
#ifndef ASSAY_WEB_PAGES_PARTS_H
#define ASSAY_WEB_PAGES_PARTS_H

#include "../html/finding.h"
#include "../html/layout.h"

/* The most that a chain gives of each list. */
#define WEB_ENTRIES_ALL 4096

/* The whole id of a record that is held. */
struct web_value web_item_address(const struct store_item *item);

/* The name of a record's team, or "Unnamed desk". */
struct web_value web_item_desk(struct web_page *page,
                               const struct store_item *item);
struct web_value web_desk_name(struct web_page *page, struct assay_bytes name);

/* The desk on whose verdict a verdict rests. */
struct web_value web_item_basis_desk(struct web_page *page,
                                     const struct store_item *verdict);

/* The name of a record's team, as a link if the team has a page here. */
void web_part_desk(struct web_page *page, const struct store_item *item);

/* The entries that each list of a claim has at most. */
uint32_t web_entries_max(const struct web_page *page);

/* Reads a whole id of this type. */
bool web_id_read(struct assay_bytes text, enum assay_id_type type,
                 struct assay_id *id_out);

/* The claim's sentence in quotation marks, cut at len_max. Its finding always
 * comes first. The element around both should have dir="auto". */
void web_part_headline(struct web_page *page, const struct store_check *check,
                       size_t len_max);

/* The same without a desk that disagrees, and with the desks only if named. */
void web_part_rated(struct web_page *page, const struct store_check *check,
                    bool is_named, size_t len_max);

/* The headline that goes before the claim, if the check has one. */
void web_part_what_is_true(struct web_page *page,
                           const struct store_check *check);

/* A link to a check: what is true, the finding and the claim. */
void web_part_check(struct web_page *page, const struct store_check *check,
                    size_t len_max);

/* A static site has only the pages that a link leads to. */
void web_part_hidden_link(struct web_page *page,
                          const struct store_item *claim);

/* The pieces of a headline, for a claim with marked words. */
void web_part_rating(struct web_page *page, const struct store_check *check,
                     bool is_named);
void web_part_claim_begin(struct web_html *html,
                          const struct store_check *check);
void web_part_claim_end(struct web_html *html, const struct store_check *check);
void web_part_dissent(struct web_page *page, const struct store_check *check);

/* A paragraph with a record's text, if there is one. */
void web_part_prose(struct web_page *page, struct assay_bytes text);

/* A space and a sentence on how a copy was made, if the capture is one. words
 * are those that the page has from it. */
void web_part_copy(struct web_page *page, const struct assay_record *capture,
                   const struct assay_capture *about, struct assay_bytes words);

/* A link to the rest of a claim's list, if the list was cut. */
void web_part_more(struct web_page *page, const struct store_item *claim,
                   const struct store_more *more);

/* A paragraph with the speaker and date of a statement. */
void web_part_speaker(struct web_page *page, const struct assay_claim *claim);

void web_part_option(struct web_html *html, struct web_value value,
                     bool is_chosen, struct web_value label);

/* How to reach a team. */
void web_part_contact(struct web_page *page, const struct assay_id *team);

/* A heading, and a list unless list_class is NULL. The end takes both back if
 * nothing was written in between, and returns whether they stay. */
struct web_section {
    size_t begin_len;
    size_t empty_len;
    bool is_list;
};
struct web_section web_section_begin(struct web_page *page,
                                     const char *heading_key,
                                     const char *list_class);
bool web_section_end(struct web_page *page, const struct web_section *section);

#endif
