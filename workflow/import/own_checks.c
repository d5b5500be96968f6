/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Another desk's check isn't added if a team that counts has signed it. --own
 * is refused for a file with several desks on several sites. The question sites
 * is asked if a check:
 *
 * - is on the desk's host but not below its address, and doesn't name the desk.
 *   On a social network, the host alone is never the desk's address. With
 *   --own, it is asked only if the row names another desk;
 * - is in an article of a watched website, but has its address on another site
 *   or another organisation as its author, also with --own; or
 * - comes with --own in a file whose sites or bylines show several desks.
 *
 * If a row names no desk, its site stands for the desk. For a copy in the
 * Wayback Machine or a similar archive, that is the site inside the address;
 * without one, it is "an unnamed desk". Archived copies of the desk's own
 * checks need --own.
 */
#include "own_checks.h"

#include "cells.h"
#include "formats/url/nearness.h"
#include "identity.h"
#include "protocol/reading/ascii.h"
#include "store/url/archives.h"

/* What shows that a file given with --own is a collection. No single row does.
 */
struct survey {
    size_t site_count;
    bool has_desks;   /* Another site has another byline. */
    bool names_desks; /* Rows without a site name more than one. */
};

static enum fmt_url_nearness nearness_of(const struct import_job *job,
                                         const struct assay_profile *profile,
                                         struct assay_bytes url)
{
    struct assay_bytes sites = assay_buffer_bytes(&job->map.own_sites);
    enum fmt_url_nearness best = fmt_url_nearness_to(url, profile->url);

    while (best != FMT_URL_INSIDE && sites.len > 0) {
        const enum fmt_url_nearness next =
            fmt_url_nearness_to(url, assay_ascii_line(&sites));

        best = next > best ? next : best;
    }
    return best;
}

static bool has_own_address(const struct import_entry *entry)
{
    return entry->status == IMPORT_ROW_STATUS_NEW && entry->check.is_verdict &&
           entry->check.texts[FMT_CHECK_URL].len > 0;
}

/* An archive counts as the site only if the address names no other. */
static struct assay_bytes site_of(const struct import_entry *entry)
{
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    const struct assay_bytes site = store_url_publisher(url);

    return site.len > 0 ? site : store_url_site(url);
}

/* The desk of a verdict whose address doesn't tell whose it is; else none. */
static struct assay_bytes desk_without_site(const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;

    return entry->status == IMPORT_ROW_STATUS_NEW && entry->check.is_verdict &&
                   (texts[FMT_CHECK_URL].len == 0 ||
                    store_url_is_archive(texts[FMT_CHECK_URL]))
               ? texts[FMT_CHECK_DESK]
               : ASSAY_BYTES_NONE;
}

static bool names_desks(struct import_job *job)
{
    struct assay_bytes first = ASSAY_BYTES_NONE;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct assay_bytes desk = desk_without_site(&job->entries[i]);

        first = first.len > 0 ? first : desk;
        if (desk.len > 0 && !import_identity_same_text(job, first, desk)) {
            return true;
        }
    }
    return false;
}

/* The desk, or else the first byline. */
static struct assay_bytes signature_of(const struct import_job *job,
                                       const bool *is_byline,
                                       const struct import_entry *entry)
{
    struct assay_bytes name = entry->check.texts[FMT_CHECK_DESK];

    for (size_t i = 0;
         name.len == 0 && i < entry->row->count && i < job->table.header.count;
         i++) {
        name = is_byline[i] ? assay_bytes_of(entry->row->cells[i]) : name;
    }
    return name;
}

/* A collection that is given with --own would make others' findings ours. */
static void refuse_collection(struct import_job *job)
{
    const struct assay_bytes *first = NULL;

    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        const struct import_entry *entry = &job->entries[i];
        const struct assay_bytes *texts = entry->check.texts;

        if (!has_own_address(entry) || texts[FMT_CHECK_DESK].len == 0) {
            continue;
        }
        first = first != NULL ? first : texts;
        if (!store_url_is_same_site(first[FMT_CHECK_URL],
                                    texts[FMT_CHECK_URL]) &&
            !import_identity_same_text(job, first[FMT_CHECK_DESK],
                                       texts[FMT_CHECK_DESK])) {
            fmt_table_refuse(&job->table,
                             "has checks of several desks: %s has another desk "
                             "and site than the first. In place of --own, name "
                             "each of your sites: --own-site desk.example",
                             fmt_table_place(&job->table, entry->row));
        }
    }
}

/* One desk's checkers write on all its sites; those of two desks don't. */
static struct survey survey_of(struct import_job *job, const bool *is_byline)
{
    struct fmt_dictionary sites = {.entries = NULL};
    struct fmt_dictionary site_of_name = {.entries = NULL};
    struct survey survey = {.names_desks = names_desks(job)};
    size_t name_count = 0;
    bool is_mixed = false;

    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];
        const struct assay_bytes site = site_of(entry);
        const struct assay_bytes name = signature_of(job, is_byline, entry);

        if (!has_own_address(entry)) {
            continue;
        }
        if (fmt_dictionary_find(&sites, site) == 0) {
            fmt_dictionary_put(&sites, site, ++survey.site_count);
        }
        const size_t number = fmt_dictionary_find(&sites, site);
        const size_t before = fmt_dictionary_find(&site_of_name, name);
        if (name.len > 0) {
            name_count += before == 0;
            is_mixed |= before != 0 && before != number;
            fmt_dictionary_put(&site_of_name, name, number);
        }
    }
    survey.has_desks = name_count > 1 && !is_mixed;
    /* Sites that one desk's name stands for are one site. */
    survey.site_count = is_mixed ? 1 : survey.site_count;
    fmt_dictionary_clear(&sites);
    fmt_dictionary_clear(&site_of_name);
    return survey;
}

/* The address of the fetched page that a row is from; else none. */
static struct assay_bytes page_of(const struct import_job *job,
                                  const struct import_entry *entry)
{
    const size_t file = entry->row->file;

    return job->inputs[file].saved != NULL
               ? assay_bytes_of(job->table.files[file].name)
               : ASSAY_BYTES_NONE;
}

/* "Harbor Desk" is in "The Harbor Desk Ltd" and in "harbordesk.example". */
static bool is_in(struct assay_bytes name, struct assay_bytes text)
{
    char part[FMT_DICTIONARY_KEY_SIZE];
    char whole[FMT_DICTIONARY_KEY_SIZE];

    fmt_dictionary_key(name, part);
    fmt_dictionary_key(text, whole);
    return strstr(whole, part) != NULL;
}

static bool is_our_name(const struct assay_profile *profile,
                        struct assay_bytes name)
{
    return is_in(name, profile->name) || is_in(profile->name, name);
}

static bool leads_away(const struct import_job *job,
                       const struct assay_profile *profile,
                       const struct import_entry *entry, struct assay_bytes url)
{
    return url.len > 0 && nearness_of(job, profile, url) != FMT_URL_INSIDE &&
           !store_url_is_same_site(url, page_of(job, entry));
}

/* An article may carry the markup of a check that it only cites. */
static bool is_embedded(struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_entry *entry)
{
    const struct assay_bytes page = page_of(job, entry);
    const struct assay_bytes name = assay_bytes_of(entry->row->author_name);
    const struct assay_bytes home = assay_bytes_of(entry->row->author_url);

    if (page.len == 0 || entry->row->is_bare || !has_own_address(entry)) {
        return false;
    }
    if (leads_away(job, profile, entry, entry->check.texts[FMT_CHECK_URL])) {
        return true;
    }
    if (home.len > 0 && !fmt_url_is_platform(home)) {
        return leads_away(job, profile, entry, home) &&
               !import_identity_same_text(job, name, profile->name);
    }
    return !is_our_name(profile, name) && !is_in(name, store_url_site(page));
}

/* Whether a verdict has neither the desk's address nor its name. */
static bool lacks_proof(struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;

    return (has_own_address(entry) || desk_without_site(entry).len > 0) &&
           !import_cells_are_exact(job, entry) &&
           nearness_of(job, profile, texts[FMT_CHECK_URL]) != FMT_URL_INSIDE &&
           !import_identity_same_text(job, texts[FMT_CHECK_DESK],
                                      profile->name);
}

static bool is_of_collection(const struct survey *survey,
                             const struct import_entry *entry)
{
    const size_t sites_of_one_desk = 2;

    return (survey->names_desks && desk_without_site(entry).len > 0) ||
           (has_own_address(entry) &&
            survey->site_count > (survey->has_desks ? 1 : sites_of_one_desk));
}

/* Even --own doesn't cover a row on our host that names another desk. */
static bool is_of_neighbour(const struct import_job *job,
                            const struct assay_profile *profile,
                            const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;

    return nearness_of(job, profile, texts[FMT_CHECK_URL]) ==
               FMT_URL_ON_THE_HOST &&
           !is_our_name(profile, texts[FMT_CHECK_DESK]);
}

static const char *list_sites(struct import_job *job,
                              const struct import_group *group)
{
    const size_t count_max = 5;
    struct fmt_dictionary seen = {.entries = NULL};
    const char *list = "";

    for (size_t i = 0, count = 0; i < group->count && count <= count_max; i++) {
        const struct assay_bytes *texts = group->entries[i]->check.texts;
        struct assay_bytes site = texts[FMT_CHECK_URL].len > 0
                                      ? site_of(group->entries[i])
                                      : texts[FMT_CHECK_DESK];

        if (fmt_dictionary_find(&seen, site) == 0) {
            fmt_dictionary_put(&seen, site, 1);
            site = count < count_max ? site : assay_bytes_of("\u2026");
            list = fmt_table_say(&job->table, "%s%s%.*s", list,
                                 count++ > 0 ? ", " : "", (int)site.len,
                                 (const char *)site.data);
        }
    }
    fmt_dictionary_clear(&seen);
    return list;
}

bool import_own_names(const struct import_job *job,
                      const struct assay_profile *profile,
                      struct assay_bytes url)
{
    return nearness_of(job, profile, url) != FMT_URL_ELSEWHERE;
}

bool import_own_is_said(const struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_entry *entry)
{
    const struct assay_bytes page = page_of(job, entry);

    return (job->map.is_own ||
            nearness_of(job, profile, entry->check.texts[FMT_CHECK_URL]) !=
                FMT_URL_ELSEWHERE ||
            (page.len > 0 &&
             nearness_of(job, profile, page) == FMT_URL_INSIDE)) &&
           strcmp(fmt_table_cell(&job->table, entry->row, FMT_FIELD_RECORD),
                  "evidence") != 0;
}

void import_own_doubt(struct import_job *job,
                      const struct assay_profile *profile,
                      const bool *is_byline)
{
    const struct survey survey = survey_of(job, is_byline);
    struct import_group group = import_group_for(job);
    struct fmt_dictionary answers = import_row_answers(job, IMPORT_DOUBT_SITES);

    if (job->map.is_own && job->table.row_count > 0 &&
        job->inputs[0].saved == NULL) {
        refuse_collection(job);
    }
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];
        const bool is_unproven = lacks_proof(job, profile, entry);
        const bool is_doubtful =
            is_unproven &&
            (!job->map.is_own || is_of_collection(&survey, entry) ||
             import_row_is_declined(&answers, entry) ||
             is_of_neighbour(job, profile, entry));

        if (!is_doubtful && !is_embedded(job, profile, entry)) {
            continue;
        }
        group.entries[group.count++] = entry;
        if (page_of(job, entry).len == 0) {
            group.column =
                fmt_table_name(&job->table, entry->row, FMT_FIELD_URL);
        }
    }
    fmt_dictionary_clear(&answers);
    struct import_question *question =
        import_group_ask(job, IMPORT_DOUBT_SITES, &group);
    if (question != NULL) {
        question->subject = list_sites(job, &group);
    }
    for (size_t i = 0; i < group.count; i++) {
        group.entries[i]->check.is_verdict =
            import_answer_for(group.entries[i], IMPORT_DOUBT_SITES) !=
            IMPORT_ANSWER_EVIDENCE;
    }
}
