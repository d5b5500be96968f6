/* SPDX-License-Identifier: Apache-2.0 */
#include "damage.h"

#include "fields.h"
#include "known_checks.h"
#include "last_signed.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "protocol/text.h"
#include "reasons.h"

#include <limits.h>
#include <unicase.h>
#include <unictype.h>
#include <unistr.h>

static const char *const code_pages[] = {
    "windows-1250", "windows-1251", "windows-1252", "windows-1253",
    "windows-1254", "windows-1255", "windows-1256", "windows-1257",
    "windows-1258", "windows-874",  "iso-8859-2",   "macintosh"};

static constexpr size_t PAGE_COUNT = sizeof(code_pages) / sizeof(*code_pages);
static constexpr uint32_t UPPER = 0x80;
static constexpr uint32_t GREEK = 0x370;
static constexpr uint32_t LATIN_ADDITIONAL = 0x1e00;
static constexpr uint32_t GREEK_EXTENDED = 0x1f00;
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

/* What may have happened to a text. Each alone can be an edit. */
enum symptom {
    LOST_CHARACTER = 1 << 0, /* Beyond ASCII, and no punctuation. */
    NEW_CHARACTER = 1 << 1,  /* Likewise. */
    NEW_MARK = 1 << 2,
    LIKE_UTF8 = 1 << 3,
    NEW_GAP = 1 << 4,
    UNREADABLE = 1 << 5 /* Always proven, so it says nothing of other rows. */
};

struct signs {
    size_t letters;    /* Beyond ASCII. */
    size_t marks;      /* Question marks. */
    size_t blanks;     /* Excel on a Mac writes underscores instead. */
    size_t unreadable; /* What a decoder puts for bytes that it doesn't know. */
    bool has_odd_mark; /* No spelling explains it. */
    bool is_like_utf8;
    bool is_encoded_twice;
};

/* A row's text, and the signed one, which is empty for a new row. */
struct texts {
    struct assay_bytes now;
    struct assay_bytes before;
};

/* The characters of a text, in lower case. Planes share their bits. */
struct alphabet {
    uint8_t bits[(UINT16_MAX + 1) / CHAR_BIT];
};

struct finding {
    bool is_all_garbled; /* None of the row's texts has kept its script. */
    unsigned symptoms;
    unsigned proven; /* Those of its damaged texts. */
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

/* Notes if the sample, in a code page, is mostly UTF-8. Some bytes may be lost.
 * A quotation mark beside a letter often is UTF-8 by chance. So only a Latin
 * letter, a punctuation mark, an emoji or two sequences in a row prove it. */
static void look_for_utf8(const uint8_t *bytes, const struct sample *sample,
                          struct signs *signs)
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
            is_telling |= lead <= 0xc5 || lead == 0xe2 || lead == 0xf0 ||
                          begin == last_end;
            last_end = i + 1;
            fitting += last_end - begin;
        }
    }
    if (3 * fitting > 2 * count) {
        signs->is_like_utf8 = true;
        signs->is_encoded_twice |= is_telling;
    }
}

/* A question mark ends a word, unless that is an address. */
static struct signs signs_of(const struct finder *finder,
                             struct assay_bytes text)
{
    struct signs signs = {};
    struct sample sample = {};
    bool is_address = false;
    uint32_t last = ' ';

    for (size_t pos = 0; pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);
        const uint32_t next = c == '?' && pos < text.len
                                  ? assay_text_next(text, &(size_t){pos})
                                  : 0;

        is_address = c > ' ' && (is_address || c == '/');
        if (c == '?' && !is_address &&
            assay_ascii_at(text, assay_ascii_until(text, pos, " \n?=")) !=
                '=') {
            signs.marks++;
            signs.has_odd_mark |=
                (next >= 'a' && next <= 'z') ||
                (last == ' ' && (next == '?' || uc_is_alnum(next)));
        }
        signs.blanks += c == '_';
        signs.unreadable += c == REPLACEMENT;
        signs.letters += c >= UPPER && c != REPLACEMENT;
        if ((c >= UPPER || last >= UPPER) && sample.count < SAMPLE_MAX) {
            sample.characters[sample.count++] = c;
        }
        last = c;
    }
    for (size_t i = 0; i < PAGE_COUNT; i++) {
        look_for_utf8(finder->bytes[i], &sample, &signs);
    }
    return signs;
}

struct gaps {
    size_t count; /* Words with an underscore, but no handles or addresses. */
    bool are_many;
};

/* Chinese has no spaces, so its sentence becomes one long gap. */
static struct gaps gaps_of(struct assay_bytes text, const struct signs *signs)
{
    size_t count = 0;
    size_t word_count = 0;

    for (size_t pos = 0; signs->blanks > 0 && pos < text.len; word_count++) {
        const size_t end = assay_ascii_until(text, pos, " \t\n");
        const struct assay_bytes word = assay_ascii_slice(text, pos, end);

        count += assay_ascii_contains(word, "_") &&
                 assay_ascii_until(word, 0, "@#/") == word.len &&
                 !assay_ascii_is_letter(
                     assay_ascii_at(word, assay_ascii_until(word, 0, ".") + 1));
        pos = assay_ascii_skip_space(text, end);
    }
    return (struct gaps){count, (count >= 2 && 5 * count >= word_count) ||
                                    2 * signs->blanks > text.len};
}

static void read_alphabet(struct assay_bytes text, struct alphabet *alphabet)
{
    for (size_t pos = 0; pos < text.len;) {
        const uint16_t c = (uint16_t)uc_tolower(assay_text_next(text, &pos));

        alphabet->bits[c / CHAR_BIT] |= (uint8_t)(1U << c % CHAR_BIT);
    }
}

static bool lacks(const struct alphabet *alphabet, uint32_t character)
{
    const uint16_t c = (uint16_t)uc_tolower(character);

    return character >= UPPER &&
           (alphabet->bits[c / CHAR_BIT] & 1U << c % CHAR_BIT) == 0;
}

/* People and programs exchange quotation marks, dashes and spaces freely. */
static bool goes_beyond(struct assay_bytes text, const struct alphabet *other)
{
    constexpr uint32_t FREE_KINDS =
        UC_CATEGORY_MASK_P | UC_CATEGORY_MASK_Z | UC_CATEGORY_MASK_Cf;
    bool does = false;

    for (size_t pos = 0; !does && pos < text.len;) {
        const uint32_t c = assay_text_next(text, &pos);

        does =
            lacks(other, c) && !uc_is_general_category_withtable(c, FREE_KINDS);
    }
    return does;
}

/* Whether it is a letter of a script whose words have no ASCII. */
static bool is_of_other_script(uint32_t c)
{
    return c >= GREEK && (c < LATIN_ADDITIONAL || c >= GREEK_EXTENDED) &&
           uc_is_property_alphabetic(c);
}

struct script_ends {
    uint32_t first; /* 0 if the text has no letter of another script. */
    uint32_t last;
    size_t count; /* Of all characters. */
};

static struct script_ends script_ends_of(struct assay_bytes text)
{
    struct script_ends ends = {};

    for (size_t pos = 0; pos < text.len; ends.count++) {
        const uint32_t c = assay_text_next(text, &pos);

        if (is_of_other_script(c)) {
            ends.first = ends.first != 0 ? ends.first : c;
            ends.last = c;
        }
    }
    return ends;
}

/* An edit in Russian or Chinese leaves one end of a text alone, or another text
 * of the row. A code page changes them all. The Mac's differs from that of
 * Windows mainly in its capitals, but keeps the length. */
static bool keeps_script(struct texts texts)
{
    const struct script_ends now = script_ends_of(texts.now);
    const struct script_ends before = script_ends_of(texts.before);

    return before.first != 0 &&
           (now.first == before.first ||
            (now.last == before.last &&
             (now.count != before.count || !uc_is_upper(before.first))));
}

/*
 * Whether the signed text is all kept, except that characters beyond ASCII have
 * become something else: at most a character for each byte of a lost one.
 * Shift-JIS and GBK also swallow the letter after a new character.
 */
static bool differs_only_beyond_ascii(struct texts texts,
                                      const struct alphabet *alphabet,
                                      unsigned symptoms, bool is_all_garbled)
{
    size_t room = 0;
    size_t at = 0;
    bool has_lost = false;
    bool is_free = false;

    for (size_t pos = 0, begin = 0; pos < texts.before.len; begin = pos) {
        const uint32_t c = assay_text_next(texts.before, &pos);
        const bool may_be_swallowed =
            is_free && c >= '@' && c < UPPER && (symptoms & NEW_CHARACTER) != 0;

        is_free = c >= UPPER && (is_all_garbled || !is_of_other_script(c));
        has_lost |= is_free && lacks(alphabet, c);
        room += is_free && lacks(alphabet, c) ? pos - begin : 1;
        for (bool is_met = is_free || may_be_swallowed; !is_met;) {
            if (at == texts.now.len) {
                return false;
            }
            is_met = assay_text_next(texts.now, &at) == c;
        }
    }
    return has_lost && texts.now.len > 0 &&
           u8_mbsnlen(texts.now.data, texts.now.len) <= room;
}

/* This shows even beside an edit. */
static bool has_marks_for_letters(const struct signs *now,
                                  const struct signs *before)
{
    const size_t marks = now->marks + now->blanks + now->unreadable;
    const size_t old_marks =
        before->marks + before->blanks + before->unreadable;

    return marks > old_marks && now->letters < before->letters &&
           3 * (marks - old_marks) >= 2 * (before->letters - now->letters);
}

static void examine(const struct finder *finder, struct texts texts,
                    bool is_name, struct finding *finding)
{
    const struct signs now = signs_of(finder, texts.now);
    const struct signs before = signs_of(finder, texts.before);
    const struct gaps gaps = gaps_of(texts.now, &now);
    const bool has_new_gap = gaps.count > gaps_of(texts.before, &before).count;
    const bool has_new_mark = now.marks > before.marks;
    unsigned symptoms =
        (has_new_mark ? NEW_MARK : 0U) | (has_new_gap ? NEW_GAP : 0U) |
        (now.is_like_utf8 && !before.is_like_utf8 ? LIKE_UTF8 : 0U);
    unsigned proven =
        (now.unreadable > before.unreadable ? UNREADABLE : 0U) |
        (has_new_gap && gaps.are_many ? NEW_GAP : 0U) |
        (now.has_odd_mark && !before.has_odd_mark ? NEW_MARK : 0U) |
        (now.is_encoded_twice && !before.is_encoded_twice ? LIKE_UTF8 : 0U);

    if (is_name && has_new_mark) {
        proven |= NEW_MARK;
    }
    if (now.letters + before.letters > 0) {
        struct alphabet of_now = {};
        struct alphabet of_before = {};

        read_alphabet(texts.before, &of_before);
        read_alphabet(before.letters > 0 ? texts.now : texts.before, &of_now);
        symptoms |= goes_beyond(texts.before, &of_now) ? LOST_CHARACTER : 0U;
        symptoms |= goes_beyond(texts.now, &of_before) ? NEW_CHARACTER : 0U;
        if (has_marks_for_letters(&now, &before)) {
            proven |= LOST_CHARACTER | (symptoms & (NEW_MARK | NEW_GAP));
        }
        if (differs_only_beyond_ascii(texts, &of_now, symptoms,
                                      finding->is_all_garbled)) {
            proven |= symptoms;
        }
    }
    finding->symptoms |= symptoms;
    finding->proven |= proven;
}

/* Compares some fields of a row with a check, which is empty for a new row. */
static struct finding compare(const struct finder *finder,
                              const struct fmt_check *row,
                              const struct fmt_check *held, unsigned fields)
{
    const struct texts reasons = {import_reasons_words(finder->job, row),
                                  import_reasons_words(finder->job, held)};
    struct finding finding = {.is_all_garbled = !keeps_script(reasons)};

    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        finding.is_all_garbled &=
            !keeps_script((struct texts){row->texts[text], held->texts[text]});
    }
    if ((fields & IMPORT_REASONS) != 0) {
        examine(finder, reasons, false, &finding);
    }
    for (enum fmt_check_text text = 0; text < FMT_CHECK_RATIONALE; text++) {
        const bool is_other_word =
            text == FMT_CHECK_WORD && row->rating != held->rating;
        const struct texts texts = {row->texts[text], is_other_word
                                                          ? ASSAY_BYTES_NONE
                                                          : held->texts[text]};

        if ((fields & import_field_of(text)) != 0) {
            examine(finder, texts, text == FMT_CHECK_SPEAKER, &finding);
        }
    }
    for (size_t i = 0; i < row->topics.count; i++) {
        if (!import_list_has(&held->topics, row->topics.items[i], false)) {
            examine(finder, (struct texts){.now = row->topics.items[i]}, false,
                    &finding);
        }
    }
    return finding;
}

static struct finding examine_row(const struct finder *finder,
                                  const struct import_entry *entry)
{
    struct import_job *job = finder->job;

    if (entry->status == IMPORT_ROW_STATUS_NEW && entry->known == nullptr) {
        return compare(finder, &entry->check, &(struct fmt_check){},
                       import_fields_stated(entry) | IMPORT_REASONS);
    }
    if (entry->status != IMPORT_ROW_STATUS_NEW || entry->change->changed == 0 ||
        !import_known_read(job, entry->known)) {
        return (struct finding){};
    }
    return compare(finder, &entry->check, &job->held.check,
                   entry->change->changed);
}

void import_damage_find(struct import_job *job)
{
    struct fmt_table *table = &job->table;
    struct finder finder = {
        job, fmt_table_alloc(table, PAGE_COUNT, sizeof(*finder.bytes))};
    unsigned *symptoms =
        fmt_table_alloc(table, table->row_count, sizeof(*symptoms));
    unsigned *proven =
        fmt_table_alloc(table, table->file_count + 1, sizeof(*proven));

    if (table->err != ASSAY_OK) {
        return;
    }
    read_code_pages(&finder);
    for (size_t i = 0; i < table->row_count && import_job_goes_on(job); i++) {
        const struct finding finding = examine_row(&finder, &job->entries[i]);
        const unsigned odd_signs =
            NEW_MARK | NEW_GAP | LIKE_UTF8 | UNREADABLE |
            (job->entries[i].known != nullptr ? NEW_CHARACTER : 0U);

        job->entries[i].is_damaged = finding.proven != 0;
        job->entries[i].has_odd_signs =
            ((finding.symptoms | finding.proven) & odd_signs) != 0;
        symptoms[i] = finding.symptoms;
        proven[table->rows[i].file] |= finding.proven;
    }
    /* What has damaged one row has passed over its whole file. */
    for (size_t i = 0; i < table->row_count; i++) {
        job->entries[i].is_damaged |=
            (symptoms[i] & proven[table->rows[i].file]) != 0;
    }
}
