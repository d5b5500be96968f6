/* SPDX-License-Identifier: Apache-2.0 */
#include "articles.h"

#include "cells.h"
#include "formats/quote/phrases.h"
#include "formats/url/clean.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/compare.h"
#include "store/url/senders.h"

static struct assay_bytes said_of(const struct import_job *job,
                                  const char *kind,
                                  const struct import_entry *entry)
{
    const struct assay_bytes text = assay_bytes_of(
        fmt_map_said(&job->map, kind, entry->check.texts[FMT_CHECK_URL]));

    return assay_text_check(text, NULL) == ASSAY_OK ? text : ASSAY_BYTES_NONE;
}

static bool is_source(const struct fmt_check *check, struct assay_bytes link)
{
    for (size_t i = 0; i < check->source_count; i++) {
        if (store_url_is_same(check->sources[i].url, link)) {
            return true;
        }
    }
    return false;
}

static struct fmt_check_source source_of(struct import_job *job,
                                         struct import_entry *entry,
                                         struct assay_bytes link)
{
    struct fmt_check_source source = {
        .url = link, .stance = ASSAY_STANCE_CONTEXT, .is_cited = true};
    char url[ASSAY_URL_MAX + 1];

    if (fmt_url_has_private(link)) {
        source.url_as_given = link;
        source.url = import_job_keep(job, fmt_url_without_private(link, url));
    }
    if (store_sender_is_in_url(link)) {
        import_entry_note(entry, "An address " STORE_SENDER_LEFT_OUT);
    }
    return source;
}

void import_article_fill(struct import_job *job, struct import_entry *entry)
{
    if (entry->row->is_bare) {
        entry->check.texts[FMT_CHECK_CLAIM] = said_of(job, "claim", entry);
        entry->check.texts[FMT_CHECK_WORD] = import_cells_shorten(
            &job->table, said_of(job, "rating", entry), ASSAY_NAME_MAX);
    }
}

void import_article_ask(struct import_job *job,
                        const struct assay_profile *profile,
                        struct import_entry *entry)
{
    struct fmt_check *check = &entry->check;

    if (assay_ascii_is(said_of(job, "rating", entry), "skip")) {
        entry->status = IMPORT_ROW_STATUS_SKIPPED;
        entry->remark = NULL;
    } else if (import_article_is_blank(entry)) {
        (void)import_question_ask(
            job, import_question_get(job, IMPORT_DOUBT_UNMARKED, NULL, NULL),
            entry);
    } else if (entry->row->is_bare && check->is_verdict && check->rating != 0 &&
               assay_ascii_is(check->texts[FMT_CHECK_WORD],
                              assay_rating_name(check->rating))) {
        const struct assay_bytes word = profile->words[check->rating];

        check->texts[FMT_CHECK_WORD] =
            word.len > 0 ? assay_bytes_of(fmt_table_keep(&job->table, word))
                         : ASSAY_BYTES_NONE;
    }
}

bool import_article_is_blank(const struct import_entry *entry)
{
    const struct fmt_check *check = &entry->check;

    return entry->row->is_bare &&
           (check->texts[FMT_CHECK_CLAIM].len == 0 ||
            (check->texts[FMT_CHECK_WORD].len == 0 && check->rating == 0));
}

bool import_article_takes_link(const struct import_job *job,
                               struct assay_bytes link)
{
    const char *said = fmt_map_said(&job->map, "link", link);

    said = said != NULL ? said
                        : fmt_map_said(&job->map, "link", assay_bytes_of("*"));
    return !assay_ascii_is(assay_bytes_of(said), "skip");
}

void import_article_add_links(struct import_job *job,
                              struct import_entry *entry)
{
    struct fmt_check *check = &entry->check;
    const struct assay_bytes all = assay_bytes_of(entry->row->links);
    struct assay_bytes rest = all;
    size_t count = check->source_count;

    if (job->inputs[entry->row->file].saved == NULL || !check->is_verdict) {
        return;
    }
    for (; rest.len > 0; count++) {
        (void)assay_ascii_line(&rest);
    }
    struct fmt_check_source *sources =
        fmt_table_alloc(&job->table, count + 1, sizeof(*sources));
    for (size_t i = 0; sources != NULL && i < check->source_count; i++) {
        sources[i] = check->sources[i];
    }
    check->sources = sources != NULL ? sources : check->sources;
    for (rest = all; sources != NULL && rest.len > 0;) {
        const struct assay_bytes link = assay_ascii_line(&rest);

        if (assay_text_is_url(link) && import_article_takes_link(job, link) &&
            !is_source(check, link) &&
            !import_cells_drop_short_link(job, entry, link) &&
            !(entry->hides_page &&
              fmt_phrases_are_in(&job->blacked_out, link))) {
            sources[check->source_count++] = source_of(job, entry, link);
        }
    }
}
