/* SPDX-License-Identifier: Apache-2.0 */
#include "damage.h"

#include "fields.h"
#include "known_checks.h"
#include "last_signed.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"
#include "reasons.h"

static const char *const code_pages[] = {
    "windows-1250", "windows-1251", "windows-1252", "windows-1253",
    "windows-1254", "windows-1255", "windows-1256", "windows-1257",
    "windows-1258", "windows-874",  "iso-8859-2",   "macintosh"};

static constexpr size_t PAGE_COUNT = sizeof(code_pages) / sizeof(*code_pages);
static constexpr uint32_t UPPER = 0x80;
static constexpr uint32_t REPLACEMENT = 0xfffd;

/* The characters beyond ASCII by which a text is judged. */
static constexpr size_t SAMPLE_MAX = 24;

struct finder {
    struct import_job *job;
    uint32_t upper_halves[PAGE_COUNT][UPPER];
};

struct signs {
    size_t letters; /* Beyond ASCII. */
    size_t marks;   /* Question marks, and what a decoder puts for them. */
    bool is_plain;  /* No spelling explains them, or it is encoded twice. */
};

static void read_code_pages(struct finder *finder)
{
    struct assay_buffer text = {};

    for (size_t i = 0; i < PAGE_COUNT * UPPER && !text.has_failed; i++) {
        const uint8_t byte = (uint8_t)(UPPER + i % UPPER);

        text.len = 0;
        (void)assay_charset_decode(
            assay_charset_find(assay_bytes_of(code_pages[i / UPPER])),
            (struct assay_bytes){&byte, 1}, &text);
        finder->upper_halves[i / UPPER][i % UPPER] =
            text.len > 0
                ? assay_text_next(assay_buffer_bytes(&text), &(size_t){0})
                : 0;
    }
    fmt_table_fail(&finder->job->table, assay_buffer_err(&text));
    assay_buffer_clear(&text);
}

/* Whether the text, in a code page, is mostly UTF-8. Some bytes may be lost. */
static bool is_encoded_twice(const uint32_t *upper_half,
                             struct assay_bytes text)
{
    size_t count = 0;
    size_t fitting = 0;
    size_t awaited = 0;
    size_t len = 0;

    for (size_t pos = 0; pos < text.len && count < SAMPLE_MAX;) {
        const uint32_t c = assay_text_next(text, &pos);
        uint32_t byte = c < UPPER ? c : UPPER;

        while (byte >= UPPER && byte < 2 * UPPER &&
               upper_half[byte - UPPER] != c) {
            byte++;
        }
        count += c >= UPPER;
        if (awaited > 0 && byte >= UPPER && byte < 0xc0) {
            fitting += --awaited == 0 ? len : 0;
        } else {
            len = byte < 0xc2 || byte > 0xf4
                      ? 1
                      : 2U + (byte >= 0xe0) + (byte >= 0xf0);
            awaited = len - 1;
        }
    }
    return 3 * fitting >= 2 * count && count > 0;
}

static bool is_mark(uint32_t c)
{
    return c == '?' || c == REPLACEMENT;
}

/* A question mark ends a word, unless that is an address. */
static struct signs signs_of(const struct finder *finder,
                             struct assay_bytes text)
{
    struct signs signs = {};
    bool is_address = false;
    uint32_t before = ' ';
    uint32_t last = ' ';

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);

        is_address = c > ' ' && (is_address || c == '/');
        signs.letters += c >= UPPER && !is_mark(c);
        signs.marks += is_mark(c);
        signs.is_plain |=
            is_mark(last) && !is_address &&
            ((c >= 'a' && c <= 'z') || (is_mark(c) && before == ' '));
        before = last;
        last = c;
    }
    for (size_t i = 0; signs.letters > 0 && i < PAGE_COUNT; i++) {
        signs.is_plain |= is_encoded_twice(finder->upper_halves[i], text);
    }
    return signs;
}

static bool is_worse(const struct finder *finder, struct assay_bytes text,
                     struct assay_bytes signed_text)
{
    const struct signs now = signs_of(finder, text);
    const struct signs before = signs_of(finder, signed_text);

    return (now.is_plain && !before.is_plain) ||
           (now.marks > before.marks && now.letters < before.letters);
}

static bool damages_check(const struct finder *finder,
                          const struct import_entry *entry)
{
    struct import_job *job = finder->job;
    const struct fmt_check *row = &entry->check;
    const struct fmt_check *held = &job->held.check;
    const unsigned changed = entry->change->changed;
    bool does = (changed & IMPORT_REASONS) != 0 &&
                is_worse(finder, import_reasons_words(job, row),
                         import_reasons_words(job, held));

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        does |= (changed & import_field_of(text)) != 0 &&
                is_worse(finder, row->texts[text], held->texts[text]);
    }
    for (size_t i = 0; i < row->topics.count; i++) {
        does |= !import_list_has(&held->topics, row->topics.items[i], false) &&
                signs_of(finder, row->topics.items[i]).is_plain;
    }
    return does;
}

/* Beside a damaged row, any question mark may stand for a letter. */
static bool looks_damaged(const struct finder *finder,
                          const struct import_entry *entry, bool is_suspected)
{
    const struct assay_bytes *texts = entry->check.texts;
    const struct signs claim = signs_of(finder, texts[FMT_CHECK_CLAIM]);
    const struct signs speaker = signs_of(finder, texts[FMT_CHECK_SPEAKER]);

    return claim.is_plain || speaker.is_plain ||
           (is_suspected && claim.marks + speaker.marks > 0);
}

static bool has_check_without_row(const struct import_job *job)
{
    const struct import_known *check = job->checks;

    while (check != nullptr && check->entry != nullptr) {
        check = check->next;
    }
    return check != nullptr || job->has_removals;
}

void import_damage_find(struct import_job *job)
{
    const bool may_double = has_check_without_row(job);
    struct finder finder = {.job = job};
    bool has_any = false;

    read_code_pages(&finder);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        if (entry->status == IMPORT_ROW_STATUS_NEW) {
            entry->is_damaged =
                entry->known == nullptr
                    ? may_double && looks_damaged(&finder, entry, false)
                    : entry->change->changed != 0 &&
                          import_known_read(job, entry->known) &&
                          damages_check(&finder, entry);
        }
        has_any |= entry->is_damaged;
    }
    for (size_t i = 0; has_any && i < job->table.row_count; i++) {
        struct import_entry *entry = &job->entries[i];

        entry->is_damaged |=
            entry->known == nullptr && looks_damaged(&finder, entry, true);
    }
}
