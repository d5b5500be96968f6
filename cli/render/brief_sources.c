/* SPDX-License-Identifier: Apache-2.0 */
#include "brief_sources.h"

#include "brief_words.h"
#include "chain_words.h"
#include "formats/input/date_words.h"
#include "formats/text/display.h"
#include "formats/url/split.h"
#include "post_notes.h"
#include "protocol/reading/ascii.h"

/* Of " \u00b7 ". */
#define DOT_WIDTH 3
#define TITLE_WIDTH_MIN 20

static void put_stance(struct cli_term *term,
                       const struct store_source_entry *entry)
{
    switch (store_source_stance(entry)) {
    case ASSAY_STANCE_SUPPORTS:
        cli_put_glued(term, CLI_GOOD, "for      ");
        break;
    case ASSAY_STANCE_REFUTES:
        cli_put_glued(term, CLI_BAD, "against  ");
        break;
    case ASSAY_STANCE_CONTEXT:
        cli_put_glued(term, CLI_DIM,
                      entry->resting_count > 0 ? "origin   " : "context  ");
        break;
    }
}

/* An address from its site on. */
static struct assay_bytes address_of(const struct store_place *place)
{
    const struct assay_bytes url = store_place_url(place);
    const struct assay_bytes site = fmt_url_site(url);

    return site.len > 0
               ? assay_ascii_slice(url, (size_t)(site.data - url.data), url.len)
               : url;
}

/* A site is never cut: its beginning can be a famous site's name. */
static void put_name(struct cli_term *term, const struct store_place *place,
                     size_t reserved)
{
    const struct assay_bytes title = store_place_title(place);
    const struct assay_bytes site = fmt_url_site(store_place_url(place));
    const size_t site_width = cli_text_width(term, site);
    size_t room = cli_room_left(term);

    reserved += title.len > 0 && site.len > 0 ? DOT_WIDTH + site_width : 0;
    room =
        room > reserved + TITLE_WIDTH_MIN ? room - reserved : TITLE_WIDTH_MIN;
    if (title.len > 0) {
        cli_put_cut(term, CLI_PLAIN, title, room);
        cli_dot(term);
        cli_put_text(term, CLI_PLAIN, site, CLI_LINE);
    } else if (site.len > 0 && room > site_width + TITLE_WIDTH_MIN) {
        cli_put_cut(term, CLI_PLAIN, address_of(place), room);
    } else if (site.len > 0) {
        cli_put_text(term, CLI_PLAIN, site, CLI_LINE);
    } else if (cli_place_is_quoted(place)) {
        cli_put(term, CLI_PLAIN, "a saved file: ");
        cli_brief_text(term, CLI_PLAIN, cli_place_words(&place->place).exact,
                       1);
    } else {
        cli_put(term, CLI_PLAIN,
                place->capture != NULL ? "a saved file" : "an unusual address");
    }
}

/* That a source is not cited is news only if others are. */
static void write_source(struct cli_term *term,
                         const struct store_source_entry *entry, bool has_cited)
{
    const struct store_chain_source *source = entry->source;
    const struct assay_interview *interview = &source->place.place.interview;
    const bool is_interview = interview->how != ASSAY_INTERVIEW_NONE;
    char date[FMT_DATE_WORDS_SIZE];

    fmt_date_in_words(
        is_interview ? interview->date : source->place.about.published, date);
    put_stance(term, entry);
    if (is_interview) {
        cli_put(term, CLI_PLAIN, "Interview with ");
        cli_brief_text(term, CLI_PLAIN, interview->who, 1);
    } else {
        put_name(term, &source->place,
                 date[0] != '\0' ? DOT_WIDTH + strlen(date) : 0);
    }
    if (date[0] != '\0') {
        cli_dot(term);
        cli_put_glued(term, CLI_PLAIN, date);
    }
    cli_brief_tags(term, &source->item);
    cli_brief_tag(term, source->doubt != STORE_DOUBT_NONE, "in doubt");
    cli_brief_tag(term, source->place.state == STORE_PLACE_BAD_BYTES,
                  "copy changed");
    cli_brief_tag(term, source->place.state == STORE_PLACE_ABSENT,
                  "quote not found");
    cli_post_notes_tag(term, &source->place);
    cli_brief_tag(term, has_cited && !entry->is_cited, "not cited");
    cli_end(term);
}

static void write_heading(struct cli_term *term,
                          const struct store_source_tree *tree,
                          size_t shown_count)
{
    const bool has_one_origin = store_source_tree_has_one_origin(tree);
    const size_t count = tree->live_count - has_one_origin;
    char number[FMT_NUMBER_MAX];

    fmt_number(count, number);
    cli_putf(term, CLI_BOLD, "%s source%s", count > 0 ? number : "No",
             count == 1 ? "" : "s");
    if (has_one_origin) {
        cli_put(term, CLI_BOLD, ", and all lead to one");
    } else if (count > 0 && tree->entries[0].resting_count > 0) {
        cli_put(term, CLI_PLAIN, "; those on a branch lead to the one above");
    }
    if (shown_count < tree->live_count) {
        cli_dot(term);
        cli_putf(term, CLI_DIM, "%zu shown", shown_count - has_one_origin);
    }
    cli_end(term);
}

void cli_brief_sources(struct cli_term *term,
                       const struct store_source_tree *tree, size_t shown_max)
{
    const size_t count =
        tree->live_count < shown_max ? tree->live_count : shown_max;
    bool has_cited = false;

    for (size_t i = 0; i < tree->live_count; i++) {
        has_cited |= tree->entries[i].is_cited;
    }
    write_heading(term, tree, count);
    for (size_t i = 0; i < count; i++) {
        if (tree->entries[i].is_resting) {
            cli_node_begin(term,
                           i + 1 == count || !tree->entries[i + 1].is_resting);
            write_source(term, &tree->entries[i], has_cited);
            cli_node_end(term);
        } else {
            write_source(term, &tree->entries[i], has_cited);
        }
    }
}

void cli_brief_copies(struct cli_term *term,
                      const struct store_source_tree *tree)
{
    size_t count = 0;
    char number[FMT_NUMBER_MAX];

    for (size_t i = 0; i < tree->live_count; i++) {
        count += tree->entries[i].source->place.state == STORE_PLACE_URL_ONLY;
    }
    if (count == 0) {
        return;
    }
    cli_put(term, CLI_WARN, "\u25cb ");
    fmt_number(count, number);
    if (count == 1) {
        cli_putf(term, CLI_PLAIN, "%s source is a link, without a saved copy. ",
                 tree->live_count == 1 ? "The" : "One");
    } else {
        cli_putf(term, CLI_PLAIN,
                 "%s sources are links, without saved copies. ",
                 count == tree->live_count ? "The" : number);
    }
}
