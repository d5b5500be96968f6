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

/* Those code pages have hardly a character from here on. */
static constexpr uint32_t CHARACTER_END = 0x2600;

/* The characters by which a text's encoding is judged. */
static constexpr size_t SAMPLE_MAX = 32;

struct finder {
    struct import_job *job;
    uint8_t (*bytes)[CHARACTER_END]; /* By code page; 0 unless beyond ASCII. */
};

/* The first characters beyond ASCII, and the one after each run of them. */
struct sample {
    uint32_t characters[SAMPLE_MAX];
    size_t count;
};

struct signs {
    size_t letters;    /* Beyond ASCII. */
    size_t marks;      /* Question marks, and what a decoder puts for them. */
    bool has_odd_mark; /* No spelling explains it. */
    bool is_encoded_twice;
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
        const uint32_t c =
            text.len > 0
                ? assay_text_next(assay_buffer_bytes(&text), &(size_t){0})
                : CHARACTER_END;

        if (c < CHARACTER_END) {
            finder->bytes[i / UPPER][c] = byte;
        }
    }
    fmt_table_fail(&finder->job->table, assay_buffer_err(&text));
    assay_buffer_clear(&text);
}

/* Whether the sample, in a code page, is mostly UTF-8. Some bytes may be lost.
 * A quotation mark beside a letter often is UTF-8 by chance. So a sequence must
 * stand for a Latin letter or a punctuation mark, or follow another one. */
static bool is_utf8_in(const uint8_t *bytes, const struct sample *sample)
{
    size_t count = 0;
    size_t fitting = 0;
    size_t begin = 0;
    size_t last_end = SAMPLE_MAX;
    uint8_t lead = 0;
    bool is_telling = false;

    for (size_t i = 0; i < sample->count; i++) {
        const uint32_t c = sample->characters[i];
        const uint8_t byte = c < CHARACTER_END ? bytes[c] : 0;

        count += c >= UPPER;
        if (byte < UPPER || byte >= 0xc0) {
            lead = byte;
            begin = i;
        } else if (lead >= 0xc2 && lead <= 0xf4 &&
                   i - begin == 1U + (lead >= 0xe0) + (lead >= 0xf0)) {
            is_telling |= lead <= 0xc5 || lead == 0xe2 || begin == last_end;
            last_end = i + 1;
            fitting += last_end - begin;
        }
    }
    return is_telling && 3 * fitting > 2 * count;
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
    struct sample sample = {};
    bool is_address = false;
    uint32_t before = ' ';
    uint32_t last = ' ';

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);

        is_address = c > ' ' && (is_address || c == '/');
        signs.letters += c >= UPPER && !is_mark(c);
        signs.marks += is_mark(c);
        signs.has_odd_mark |=
            is_mark(last) && !is_address &&
            ((c >= 'a' && c <= 'z') || (is_mark(c) && before == ' '));
        if ((c >= UPPER || last >= UPPER) && sample.count < SAMPLE_MAX) {
            sample.characters[sample.count++] = c;
        }
        before = last;
        last = c;
    }
    for (size_t i = 0; i < PAGE_COUNT; i++) {
        signs.is_encoded_twice |= is_utf8_in(finder->bytes[i], &sample);
    }
    return signs;
}

/* Without a signed text, only the plain signs count. */
static bool is_worse(const struct finder *finder, struct assay_bytes text,
                     struct assay_bytes signed_text)
{
    const struct signs now = signs_of(finder, text);
    const struct signs before = signs_of(finder, signed_text);

    return (now.has_odd_mark && !before.has_odd_mark) ||
           (now.is_encoded_twice && !before.is_encoded_twice) ||
           (now.marks > before.marks && now.letters < before.letters &&
            3 * (now.marks - before.marks) >=
                2 * (before.letters - now.letters));
}

/* Compares some fields of a row with a check, which is empty for a new row. */
static bool damages(const struct finder *finder, const struct fmt_check *row,
                    const struct fmt_check *held, unsigned fields)
{
    struct import_job *job = finder->job;
    bool does = (fields & IMPORT_REASONS) != 0 &&
                is_worse(finder, import_reasons_words(job, row),
                         import_reasons_words(job, held));

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        does |= (fields & import_field_of(text)) != 0 &&
                is_worse(finder, row->texts[text], held->texts[text]);
    }
    for (size_t i = 0; i < row->topics.count; i++) {
        does |= !import_list_has(&held->topics, row->topics.items[i], false) &&
                is_worse(finder, row->topics.items[i], ASSAY_BYTES_NONE);
    }
    return does;
}

static bool is_damaged(const struct finder *finder,
                       const struct import_entry *entry)
{
    struct import_job *job = finder->job;

    if (entry->known == nullptr) {
        return damages(finder, &entry->check, &(struct fmt_check){},
                       IMPORT_WORDING | IMPORT_REASONS);
    }
    return entry->change->changed != 0 &&
           import_known_read(job, entry->known) &&
           damages(finder, &entry->check, &job->held.check,
                   entry->change->changed);
}

void import_damage_find(struct import_job *job)
{
    struct finder finder = {
        job, fmt_table_alloc(&job->table, PAGE_COUNT, sizeof(*finder.bytes))};
    bool damages_check = false;

    if (finder.bytes == nullptr) {
        return;
    }
    read_code_pages(&finder);
    for (size_t i = 0; i < job->table.row_count && import_job_goes_on(job);
         i++) {
        struct import_entry *entry = &job->entries[i];

        entry->is_damaged = entry->status == IMPORT_ROW_STATUS_NEW &&
                            is_damaged(&finder, entry);
        damages_check |= entry->is_damaged && entry->known != nullptr;
    }
    /* In such a file, any question mark may stand for a letter. */
    for (size_t i = 0; damages_check && i < job->table.row_count; i++) {
        struct import_entry *entry = &job->entries[i];
        const struct assay_bytes *texts = entry->check.texts;

        entry->is_damaged |=
            entry->known == nullptr &&
            (signs_of(&finder, texts[FMT_CHECK_CLAIM]).marks > 0 ||
             signs_of(&finder, texts[FMT_CHECK_SPEAKER]).marks > 0);
    }
}
