/* SPDX-License-Identifier: Apache-2.0 */
#include "own_checks.h"

#include "cells.h"
#include "formats/url/archives.h"
#include "identity.h"
#include "protocol/reading/ascii.h"

/* How near an address is to those that the desk calls its own. */
enum nearness { ELSEWHERE, ON_THE_HOST, INSIDE };

/* What the rows that would be verdicts show together. */
struct survey {
    size_t site_count;
    bool has_desks; /* Another site, or part of ours, has another byline. */
    bool has_inside;
    bool names_desks; /* Rows without a site name more than one. */
};

static enum nearness nearness_to(struct assay_bytes url, struct assay_bytes own)
{
    const struct assay_bytes path = fmt_url_split(url).path;
    struct assay_bytes folder = fmt_url_split(own).path;

    if (!fmt_url_is_same_site(url, own)) {
        return ELSEWHERE;
    }
    folder.len -= folder.len > 0 && folder.data[folder.len - 1] == '/';
    for (size_t i = 0; i < folder.len; i++) {
        if (assay_ascii_lower(assay_ascii_at(path, i)) !=
            assay_ascii_lower(folder.data[i])) {
            return ON_THE_HOST;
        }
    }
    return folder.len == 0 || path.len == folder.len ||
                   path.data[folder.len] == '/'
               ? INSIDE
               : ON_THE_HOST;
}

static enum nearness nearness_of(const struct import_job *job,
                                 const struct assay_profile *profile,
                                 const struct import_entry *entry)
{
    const struct assay_bytes url = entry->check.texts[FMT_CHECK_URL];
    struct assay_bytes sites = assay_buffer_bytes(&job->map.own_sites);
    enum nearness best = nearness_to(url, profile->url);

    while (best != INSIDE && sites.len > 0) {
        const enum nearness next = nearness_to(url, assay_ascii_line(&sites));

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
    const struct assay_bytes site = fmt_url_publisher(url);

    return site.len > 0 ? site : fmt_url_site(url);
}

/* The desk of a verdict whose address doesn't tell whose it is; else none. */
static struct assay_bytes desk_without_site(const struct import_entry *entry)
{
    const struct assay_bytes *texts = entry->check.texts;

    return entry->status == IMPORT_ROW_STATUS_NEW && entry->check.is_verdict &&
                   (texts[FMT_CHECK_URL].len == 0 ||
                    fmt_url_is_archive(texts[FMT_CHECK_URL]))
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
        if (!fmt_url_is_same_site(first[FMT_CHECK_URL], texts[FMT_CHECK_URL]) &&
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
static struct survey survey_of(struct import_job *job,
                               const struct assay_profile *profile,
                               const bool *is_byline)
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
        survey.has_inside |= nearness_of(job, profile, entry) == INSIDE;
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

static bool is_doubtful(struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_words *words,
                        const struct survey *survey,
                        const struct import_entry *entry)
{
    const size_t sites_of_one_desk = 2;
    const struct assay_bytes *texts = entry->check.texts;
    const bool is_named =
        survey->names_desks && desk_without_site(entry).len > 0;

    if (!(has_own_address(entry) || is_named) ||
        import_cells_are_exact(job, entry) ||
        nearness_of(job, profile, entry) == INSIDE ||
        import_identity_same_text(job, texts[FMT_CHECK_DESK], profile->name)) {
        return false;
    }
    if (job->map.is_own) {
        return is_named ||
               survey->site_count > (survey->has_desks ? 1 : sites_of_one_desk);
    }
    return survey->has_inside ||
           (survey->has_desks && texts[FMT_CHECK_DESK].len > 0) ||
           import_words_have(words, IMPORT_WORDS_PLATFORM,
                             fmt_url_site(texts[FMT_CHECK_URL]));
}

/* Version 9f9045c asked under this code, which stays the same while further
 * rows come from the same sites and desks. */
static uint32_t code_of_sites(struct import_job *job,
                              const struct import_group *group)
{
    uint64_t sum = 0;
    struct fmt_dictionary seen = {.entries = NULL};

    for (size_t i = 0; i < group->count && job->table.err == ASSAY_OK; i++) {
        const struct assay_bytes *texts = group->entries[i]->check.texts;
        const struct assay_bytes site = site_of(group->entries[i]);
        const struct assay_bytes desk = texts[FMT_CHECK_DESK];
        const struct assay_bytes both = assay_bytes_of(fmt_table_say(
            &job->table, "%.*s %.*s", (int)site.len,
            site.len > 0 ? (const char *)site.data : "", (int)desk.len,
            desk.len > 0 ? (const char *)desk.data : ""));

        if (fmt_dictionary_find(&seen, both) == 0) {
            fmt_dictionary_put(&seen, both, 1);
            sum += import_entry_code(
                &(struct import_entry){.check.texts[FMT_CHECK_DESK] = both});
        }
    }
    fmt_dictionary_clear(&seen);
    return (uint32_t)sum;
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

bool import_own_is_said(const struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_entry *entry)
{
    return (job->map.is_own || nearness_of(job, profile, entry) != ELSEWHERE) &&
           strcmp(fmt_table_cell(&job->table, entry->row, FMT_FIELD_RECORD),
                  "evidence") != 0;
}

void import_own_doubt(struct import_job *job,
                      const struct assay_profile *profile,
                      const struct import_words *words, const bool *is_byline)
{
    const struct survey survey = survey_of(job, profile, is_byline);
    struct import_group group = import_group_for(job);

    if (job->map.is_own) {
        refuse_collection(job);
    }
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        if (is_doubtful(job, profile, words, &survey, &job->entries[i])) {
            group.entries[group.count++] = &job->entries[i];
        }
    }
    const uint32_t code = code_of_sites(job, &group);
    group.former_codes =
        fmt_table_alloc(&job->table, group.count, sizeof(code));
    for (size_t i = 0; group.former_codes != NULL && i < group.count; i++) {
        group.former_codes[i] = code;
        group.column =
            fmt_table_name(&job->table, group.entries[0]->row, FMT_FIELD_URL);
    }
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
