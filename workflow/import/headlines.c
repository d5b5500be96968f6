/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The headline is the title in the file or markup, or one of the page's titles
 * and h1, apart from a label or the site's name. Without a title, the address
 * stands in. For a claim without a named speaker and a full stop, it is enough
 * that the address has most of its words, or begins with its label. The row's
 * own rating word counts as a verdict in the claim.
 *
 * A file is judged by its first 200 rows that aren't rated true or mostly true.
 * All are asked about if most of them, and at least three, are doubtful; or if
 * there are at least five, and more than three in four contain a denial.
 */
#include "headlines.h"

#include "protocol/reading/ascii.h"
#include "rating_words.h"
#include "store/url/compare.h"

#include <unistr.h>

/* Characters; desks write shorter headlines. */
#define HEADLINE_MAX 160
/* Bytes of letters. A shorter beginning may be the same by chance. */
#define BEGINNING_MIN 30
/* Labels, the headline and the site's name. */
#define PARTS_MAX 8
#define SAMPLE_ROWS 200
#define SLUG_LABEL "fact-check"

struct judge {
    struct import_job *job;
    const struct import_words *words;
    const struct import_entry *entry;
    struct assay_bytes claim;
    char letters[FMT_DICTIONARY_KEY_SIZE]; /* Of the claim. */
    size_t denial_count;
};

/* Of the first rows that are not rated true. */
struct tally {
    size_t rated;
    size_t doubtful;
    size_t denying;
};

typedef bool title_test_fn(const struct judge *judge, struct assay_bytes title);

/* Where the first of the signs stands; or the end. */
static size_t find_any(struct assay_bytes text, size_t pos,
                       const char *const *signs)
{
    for (; *signs != NULL; signs++) {
        text.len = assay_ascii_find(text, pos, *signs);
    }
    return text.len;
}

static bool has_any(struct assay_bytes text, const char *const *signs)
{
    return find_any(text, 0, signs) < text.len;
}

static bool is_confirmed(const struct import_entry *entry)
{
    return entry->check.rating != 0 &&
           assay_rating_side(entry->check.rating) > 0;
}

static bool is_short(struct assay_bytes text)
{
    return text.len > 0 && u8_mbsnlen(text.data, text.len) <= HEADLINE_MAX;
}

/* In Portuguese, "no" means "in the". */
static size_t count_denials(const struct judge *judge, struct assay_bytes text)
{
    static const char *const letters[] = {"ã",    "õ",   "ç", "ê",
                                          " em ", " é ", NULL};
    size_t count = import_words_count(judge->words, IMPORT_WORDS_DENIAL, text);
    size_t pos = assay_ascii_find(text, 0, " no ");

    if (pos < text.len &&
        (assay_ascii_has(judge->entry->check.texts[FMT_CHECK_LANG], 0, "pt") ||
         has_any(judge->claim, letters) ||
         has_any(judge->entry->title, letters))) {
        for (; count > 0 && pos < text.len; count--) {
            pos = assay_ascii_find(text, pos + 1, " no ");
        }
    }
    return count;
}

static bool has_title_that(const struct judge *judge, title_test_fn *test)
{
    struct assay_bytes rest = assay_bytes_of(judge->entry->row->page_headlines);
    bool is_found =
        judge->entry->title.len > 0 && test(judge, judge->entry->title);

    while (!is_found && rest.len > 0) {
        is_found = test(judge, assay_ascii_line(&rest));
    }
    return is_found;
}

static bool begins_claim(const struct judge *judge, const char *letters)
{
    const size_t len = strlen(letters);

    return len >= BEGINNING_MIN && strncmp(letters, judge->letters, len) == 0;
}

/* A title that asks whether the claim is so is not the claim. */
static bool spells_claim(const struct judge *judge, struct assay_bytes text)
{
    static const char *const questions[] = {"?", "？", "؟", NULL};
    static const char *const cuts[] = {"...", "…", NULL};
    char letters[FMT_DICTIONARY_KEY_SIZE];

    fmt_dictionary_key(text, letters);
    return (strcmp(letters, judge->letters) == 0 ||
            (begins_claim(judge, letters) && has_any(text, cuts))) &&
           (!has_any(text, questions) || has_any(judge->claim, questions));
}

size_t import_headlines_part_end(struct assay_bytes title, size_t start)
{
    static const char *const signs[] = {":",   "|",  "]",  "(",  ")",
                                        " - ", "–",  "—",  "·",  "•",
                                        " » ", "：", "｜", "】", NULL};

    return find_any(title, start + 1, signs);
}

/* With or without labels and the site's name: "Fact check: CLAIM | Desk". */
static bool is_claim(const struct judge *judge, struct assay_bytes title)
{
    size_t ends[PARTS_MAX + 1] = {0};

    for (size_t last = 1; last <= PARTS_MAX && ends[last - 1] < title.len;
         last++) {
        ends[last] = last < PARTS_MAX
                         ? import_headlines_part_end(title, ends[last - 1])
                         : title.len;
        for (size_t first = 0; first < last; first++) {
            if (spells_claim(
                    judge, assay_ascii_slice(title, ends[first], ends[last]))) {
                return true;
            }
        }
    }
    return false;
}

static bool denies_more(const struct judge *judge, struct assay_bytes title)
{
    return count_denials(judge, title) > judge->denial_count;
}

/* The dots of "Dr. Lee" and "U.S. Army" end no sentence. */
static bool has_full_stop(struct assay_bytes text)
{
    const size_t small_min = 4;
    size_t small_count = 0;

    for (size_t i = 0; i + 1 < text.len; i++) {
        if (small_count >= small_min && assay_ascii_has(text, i, ". ")) {
            return true;
        }
        small_count = text.data[i] >= 'a' ? small_count + 1 : 0;
    }
    return text.data[text.len - 1] == '.';
}

static bool is_quote(struct assay_bytes text)
{
    static const char *const quotes[] = {"\"", "“", "„", "«", "「", NULL};

    return find_any(text, 0, quotes) == 0;
}

/* One short sentence without a full stop, which is no outcry and no quote. */
static bool has_form_of_headline(struct assay_bytes claim)
{
    static const char *const outcries[] = {"!", "...", "…", "#", NULL};

    if (!is_short(claim) || has_full_stop(claim)) {
        return false;
    }
    return !has_any(claim, outcries) &&
           (!is_quote(claim) ||
            assay_ascii_is_letter(claim.data[claim.len - 1]));
}

/* Templates put "social media" beside any text, so that counts only if the
 * headline is known to be another. A sheet with a column of speakers and
 * without articles lists what was said. */
static bool is_somebodys_words(const struct judge *judge)
{
    const struct import_entry *entry = judge->entry;
    const struct assay_bytes *texts = entry->check.texts;

    if (texts[FMT_CHECK_SPEAKER].len > 0) {
        return entry->title.len > 0 ||
               !import_words_occur(judge->words, IMPORT_WORDS_ANONYMOUS,
                                   texts[FMT_CHECK_SPEAKER]);
    }
    return texts[FMT_CHECK_URL].len == 0 && entry->row->names != NULL &&
           entry->row->names[FMT_FIELD_SPEAKER][0] != '\0';
}

/* A slug may have numbers around it, or be cut off. */
static bool is_claim_as_slug(const struct judge *judge, struct assay_bytes slug)
{
    const size_t len_min = 15;
    char letters[FMT_DICTIONARY_KEY_SIZE];

    fmt_dictionary_key(slug, letters);
    const char *found = strstr(letters, judge->letters);
    const char *rest = found != NULL ? found + strlen(judge->letters) : "";
    return begins_claim(judge, letters) ||
           (found != NULL && strlen(judge->letters) >= len_min &&
            found <= letters + strspn(letters, "0123456789") &&
            rest[strspn(rest, "0123456789")] == '\0');
}

/* Websites drop small words from a slug, or put a section in front. So this is
 * most of the claim, in its order, with at most one further word, which doesn't
 * turn it into a finding. */
static bool abridges_claim(const struct judge *judge, struct assay_bytes slug)
{
    const char *rest = judge->letters;
    size_t shared_len = 0;
    size_t further_count = 0;

    for (size_t pos = 0; pos < slug.len && further_count <= 1;) {
        const size_t end = import_word_end(slug, pos);
        char word[FMT_DICTIONARY_KEY_SIZE];

        fmt_dictionary_key(assay_ascii_slice(slug, pos, end), word);
        const char *found = strstr(rest, word);
        if (found != NULL) {
            rest = found + strlen(word);
            shared_len += strlen(word);
        }
        further_count += found == NULL;
        pos = end;
    }
    return further_count <= 1 && shared_len >= BEGINNING_MIN &&
           3 * shared_len >= 2 * strlen(judge->letters) &&
           !denies_more(judge, slug) &&
           (import_ratings_in(&judge->job->map, slug) &
            ~import_ratings_in(&judge->job->map, judge->claim)) == 0;
}

/* "Checked: ..." at "/checked-ferry" has the label of the desk's articles. One
 * in another script is spelt in English there. */
static bool shares_label(const struct judge *judge, struct assay_bytes slug)
{
    const size_t chars_max = 24;
    const struct assay_bytes label = assay_ascii_slice(
        judge->claim, 0, assay_ascii_find(judge->claim, 0, ": "));
    char wanted[FMT_DICTIONARY_KEY_SIZE];
    char letters[FMT_DICTIONARY_KEY_SIZE];

    if (label.len == 0 || label.len == judge->claim.len ||
        u8_mbsnlen(label.data, label.len) > chars_max ||
        is_quote(assay_ascii_slice(judge->claim, label.len + strlen(": "),
                                   judge->claim.len))) {
        return false;
    }
    fmt_dictionary_key(label, wanted);
    fmt_dictionary_key(slug, letters);
    return (wanted[0] != '\0' &&
            strncmp(letters, wanted, strlen(wanted)) == 0) ||
           ((uint8_t)wanted[0] >= 0x80 &&
            assay_ascii_has(slug, 0, SLUG_LABEL "-"));
}

/* A likeness counts only if nothing shows the claim to be somebody's words. */
static bool is_slug_of_claim(const struct judge *judge, struct assay_bytes step)
{
    uint8_t bytes[FMT_DICTIONARY_KEY_SIZE];
    struct assay_bytes whole = {bytes, 0};

    step.len = assay_ascii_until(step, 0, ".");
    for (size_t pos = 0; pos < step.len && whole.len < sizeof(bytes);) {
        bytes[whole.len++] = store_url_next_byte(step, &pos);
    }
    const uint8_t *fault = whole.len > 0 ? u8_check(bytes, whole.len) : NULL;
    whole.len = fault != NULL ? (size_t)(fault - bytes) : whole.len;
    struct assay_bytes slug = whole;
    (void)store_url_skip(&slug, SLUG_LABEL);
    return is_claim_as_slug(judge, slug) ||
           ((abridges_claim(judge, slug) || shares_label(judge, whole)) &&
            !has_full_stop(judge->claim) && !is_somebodys_words(judge));
}

/* The address only stands in for a missing title. */
static bool is_headline(const struct judge *judge)
{
    const struct import_entry *entry = judge->entry;
    const char *column =
        fmt_table_name(&judge->job->table, entry->row, FMT_FIELD_CLAIM);
    struct assay_bytes path =
        store_url_split(entry->check.texts[FMT_CHECK_URL]).path;
    bool is_found =
        fmt_map_usual_field(&judge->job->map, column) == FMT_FIELD_TITLE ||
        has_title_that(judge, is_claim);

    while (!is_found && entry->title.len == 0 && path.len > 0) {
        is_found = is_slug_of_claim(judge, store_url_cut(&path, "/"));
    }
    return is_found;
}

static bool reads_as_debunk(const struct judge *judge)
{
    const struct assay_bytes claim = judge->claim;
    const size_t opening = assay_ascii_until(claim, 0, ",:]");

    return (opening < claim.len &&
            (judge->entry->check.texts[FMT_CHECK_SPEAKER].len == 0 ||
             claim.data[opening] != ',') &&
            import_words_have(judge->words, IMPORT_WORDS_OPENING,
                              assay_ascii_slice(claim, 0, opening))) ||
           import_words_occur(judge->words, IMPORT_WORDS_DEBUNKING, claim);
}

/* A rating as its label, or the row's own rating word. */
static bool has_verdict(const struct judge *judge)
{
    static const char *const signs[] = {":",   "]",  ")",  "|", "!",
                                        " - ", "：", "】", NULL};
    const struct assay_bytes claim = judge->claim;
    const size_t label = fmt_dictionary_find(
        &judge->job->map.usual_words,
        assay_ascii_slice(claim, 0, find_any(claim, 0, signs)));

    return (label != 0 && assay_rating_side((enum assay_rating)label) <= 0) ||
           import_phrase_occurs(judge->entry->rating_phrase, claim);
}

/* The percentage of a text's words that the other has, too. */
static size_t share_in(struct assay_bytes text, struct assay_bytes other)
{
    size_t count = 0;
    size_t shared = 0;

    for (size_t pos = 0; pos < text.len && pos < IMPORT_WORDS_TEXT_MAX;
         count++) {
        const size_t end = import_word_end(text, pos);

        shared +=
            import_phrase_occurs(assay_ascii_slice(text, pos, end), other);
        pos = end;
    }
    return count > 0 ? 100 * shared / count : 0;
}

/* The title may also have a label and the site's name. */
static bool says_the_same(const struct judge *judge, struct assay_bytes title)
{
    return share_in(judge->claim, title) >= 66 &&
           share_in(title, judge->claim) >= 50;
}

/* A title that denies the denial shows that the denial is the rumour. */
static bool denies_like_a_finding(const struct judge *judge)
{
    const bool may_be_headline =
        has_form_of_headline(judge->claim) && !is_somebodys_words(judge);

    if (judge->denial_count == 0) {
        return may_be_headline &&
               import_ratings_have_side(
                   import_ratings_in(&judge->job->map, judge->claim), -1);
    }
    return (may_be_headline || has_title_that(judge, says_the_same)) &&
           !has_title_that(judge, denies_more);
}

static void turn_to(struct judge *judge, const struct import_entry *entry)
{
    judge->entry = entry;
    judge->claim = entry->check.texts[FMT_CHECK_CLAIM];
    judge->denial_count = count_denials(judge, judge->claim);
    fmt_dictionary_key(judge->claim, judge->letters);
}

/* The title has the claim, or its first clause, and adds a denial. */
static bool denies_claim(const struct judge *judge, struct assay_bytes title)
{
    const size_t clause_min = 20;
    const struct assay_bytes clause = assay_ascii_slice(
        judge->claim, 0, assay_ascii_until(judge->claim, 0, ",;"));

    return denies_more(judge, title) &&
           (share_in(judge->claim, title) >= 66 ||
            (clause.len >= clause_min && share_in(clause, title) >= 66));
}

/* A person has typed the claim of an article without markup. */
static bool is_doubtful(const struct judge *judge)
{
    if (judge->entry->row->is_bare) {
        return judge->denial_count > 0 && has_title_that(judge, is_claim);
    }
    return is_headline(judge) || has_verdict(judge) ||
           denies_like_a_finding(judge);
}

static struct tally tally_of(struct judge *judge,
                             const struct import_group *rows)
{
    struct tally tally = {0};

    for (size_t i = 0; i < rows->count && tally.rated < SAMPLE_ROWS; i++) {
        if (!is_confirmed(rows->entries[i]) &&
            !rows->entries[i]->row->is_bare) {
            turn_to(judge, rows->entries[i]);
            tally.rated++;
            tally.doubtful += judge->claim.len > 0 &&
                              (reads_as_debunk(judge) || is_doubtful(judge));
            tally.denying += judge->denial_count > 0;
        }
    }
    return tally;
}

/* An answer without a code has always left out true headlines, too. */
static bool is_skipped_with_column(const struct judge *judge)
{
    const char *said =
        fmt_map_said(&judge->job->map, "answer",
                     assay_bytes_of(import_doubt_name(IMPORT_DOUBT_HEADLINES)));

    return assay_ascii_is(assay_bytes_of(said), "skip") &&
           !judge->entry->row->is_bare && is_headline(judge);
}

void import_headlines_doubt(struct import_job *job,
                            const struct import_words *words,
                            const struct import_group *rows)
{
    struct judge judge = {.job = job, .words = words};
    struct import_group group = import_group_for(job);
    const struct tally tally = tally_of(&judge, rows);
    /* Rumours deny things, too, but not nearly all of them. */
    const bool are_denials =
        tally.rated >= 5 && 4 * tally.denying > 3 * tally.rated;
    const bool are_all = are_denials || (tally.doubtful >= 3 &&
                                         2 * tally.doubtful > tally.rated);
    struct fmt_dictionary answers =
        import_row_answers(job, IMPORT_DOUBT_HEADLINES);

    for (size_t i = 0; i < rows->count && import_job_goes_on(job); i++) {
        struct import_entry *entry = rows->entries[i];

        turn_to(&judge, entry);
        const bool is_true = is_confirmed(entry);
        const bool is_asked = is_true
                                  ? has_title_that(&judge, denies_claim) ||
                                        is_skipped_with_column(&judge)
                                  : reads_as_debunk(&judge) || are_all ||
                                        is_doubtful(&judge) ||
                                        import_row_is_declined(&answers, entry);
        /* A person looks at each row of a mixed sheet anyway. */
        if (!is_asked || judge.claim.len == 0 ||
            import_entry_is_asked(entry, IMPORT_DOUBT_CLAIMS)) {
            continue;
        }
        group.entries[group.count++] = entry;
        group.column = fmt_table_name(&job->table, entry->row, FMT_FIELD_CLAIM);
    }
    fmt_dictionary_clear(&answers);
    (void)import_group_ask(job, IMPORT_DOUBT_HEADLINES, &group);
}
