/* SPDX-License-Identifier: Apache-2.0 */
#include "preview.h"

#include "identity.h"
#include "reasons.h"

/* Of a file's changed checks, and of its others. */
#define SAMPLES 3
/* More would not fit into the plan that a node takes. */
#define CHANGES_MAX 2000

static bool is_proposed(const struct import_entry *entry)
{
    return import_entry_is_written(entry) ||
           entry->status == IMPORT_ROW_STATUS_WAITING;
}

static void add_checks(struct import_job *job, bool are_changed, size_t samples,
                       struct import_preview *preview)
{
    size_t total = 0;
    size_t shown = 0;

    for (size_t i = 0; i < job->table.row_count; i++) {
        total += is_proposed(&job->entries[i]) &&
                 (job->entries[i].earlier != NULL) == are_changed;
    }
    const size_t wanted = job->is_site ? total : samples;
    for (size_t i = 0, seen = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (is_proposed(entry) && (entry->earlier != NULL) == are_changed &&
            (seen++ * wanted >= shown * total ||
             entry->difference.kind >= IMPORT_DIFFERENCE_REMOVED)) {
            preview->checks[preview->check_count++] = entry;
            shown++;
        }
    }
}

static void rank(struct import_preview *preview, struct import_speaker speaker)
{
    size_t at = preview->speaker_count;

    preview->speaker_count += at < IMPORT_SPEAKERS_MAX;
    for (; at > 0 && preview->speakers[at - 1].count < speaker.count; at--) {
        if (at < IMPORT_SPEAKERS_MAX) {
            preview->speakers[at] = preview->speakers[at - 1];
        }
    }
    if (at < IMPORT_SPEAKERS_MAX) {
        preview->speakers[at] = speaker;
    }
}

static void count_speakers(struct import_job *job,
                           struct import_preview *preview)
{
    struct import_speaker *all =
        fmt_table_alloc(&job->table, job->table.row_count, sizeof(*all));
    struct fmt_dictionary numbers = {.entries = NULL};
    size_t count = 0;

    for (size_t i = 0; all != NULL && i < job->table.row_count; i++) {
        const struct assay_bytes name =
            job->entries[i].check.texts[FMT_CHECK_SPEAKER];

        if (name.len == 0 || !is_proposed(&job->entries[i])) {
            continue;
        }
        size_t number = fmt_dictionary_find(&numbers, name);
        if (number == 0) {
            all[count].name = name;
            number = ++count;
            fmt_dictionary_put(&numbers, name, number);
        }
        all[number - 1].count++;
    }
    for (size_t i = 0; i < count; i++) {
        rank(preview, all[i]);
    }
    fmt_dictionary_clear(&numbers);
}

/* Whether a date such as 2024-04-03 would be another with day and month
 * exchanged. */
static bool could_be_swapped(struct assay_bytes date)
{
    const size_t month = sizeof("2024");
    const size_t day = sizeof("2024-04");

    return date.len >= day + 2 && memcmp(date.data + day, "12", 2) <= 0 &&
           memcmp(date.data + day, date.data + month, 2) != 0;
}

static void find_date(const struct import_job *job,
                      struct import_preview *preview)
{
    for (size_t i = 0;
         i < job->table.row_count && !could_be_swapped(preview->date); i++) {
        const struct import_entry *entry = &job->entries[i];
        const struct assay_bytes date = entry->check.texts[FMT_CHECK_PUBLISHED];
        const char *cell =
            fmt_table_cell(&job->table, entry->row, FMT_FIELD_PUBLISHED);

        if (is_proposed(entry) && date.len > 0 &&
            (cell[0] != '\0' || entry->known == NULL) &&
            (preview->date.len == 0 || could_be_swapped(date))) {
            preview->date = date;
            preview->date_cell = assay_bytes_of(cell);
        }
    }
}

/* A row's code leaves the note out, so that typing one undoes no answer. */
static void add_difference(struct assay_hasher *hasher,
                           const struct import_difference *difference)
{
    const uint8_t kind[] = {(uint8_t)difference->kind, difference->is_update};
    assay_hasher_add(hasher, (struct assay_bytes){kind, sizeof(kind)});
    if (difference->note.len > 0) {
        assay_hasher_add(hasher, difference->note);
    }
}

static void make_digest(const struct import_job *job,
                        uint8_t digest_out[ASSAY_HASH_SIZE])
{
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hasher_init(&hasher);
    for (size_t i = 0; i < job->table.row_count; i++) {
        if (import_entry_is_written(&job->entries[i])) {
            import_identity_of_entry(&job->entries[i], hash);
            assay_hasher_add(&hasher, (struct assay_bytes){hash, sizeof(hash)});
            add_difference(&hasher, &job->entries[i].difference);
        }
    }
    assay_hasher_end(&hasher, digest_out);
}

static struct assay_bytes lines_of(struct import_job *job,
                                   const struct fmt_check_texts *list)
{
    struct assay_buffer lines = {};

    for (size_t i = 0; i < list->count; i++) {
        assay_buffer_add(&lines, assay_bytes_of(i > 0 ? "\n" : ""));
        assay_buffer_add(&lines, list->items[i]);
    }
    const struct assay_bytes kept =
        import_job_keep(job, assay_buffer_bytes(&lines));

    assay_buffer_clear(&lines);
    return kept;
}

const struct assay_bytes *import_preview_values(struct import_job *job,
                                                const struct fmt_check *check)
{
    struct assay_bytes *values =
        fmt_table_alloc(&job->table, FMT_FIELD_COUNT, sizeof(*values));

    if (values == nullptr) {
        return nullptr;
    }
    for (size_t i = 0; i <= FMT_FIELD_LANG; i++) {
        if (fmt_columns[i].is_text && i != FMT_FIELD_WORD) {
            values[i] =
                import_job_keep(job, i == FMT_FIELD_RATIONALE
                                         ? import_reasons_words(job, check)
                                         : check->texts[fmt_columns[i].text]);
        }
    }
    values[FMT_FIELD_APPEARANCES] = lines_of(job, &check->appearances);
    values[FMT_FIELD_TOPICS] = lines_of(job, &check->topics);
    return values;
}

struct import_preview import_preview_of(struct import_job *job)
{
    struct import_preview preview = {
        .checks = (const struct import_entry **)fmt_table_alloc(
            &job->table, job->table.row_count + 1,
            sizeof(struct import_entry *))};

    if (job->entries != NULL && preview.checks != NULL) {
        add_checks(job, true, job->shows_all_changes ? CHANGES_MAX : SAMPLES,
                   &preview);
        add_checks(job, false, SAMPLES, &preview);
        count_speakers(job, &preview);
        find_date(job, &preview);
        make_digest(job, preview.digest);
    }
    return preview;
}
