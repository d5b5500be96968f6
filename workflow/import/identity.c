/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Capitals, spacing and the style of quotation marks don't count. Addresses are
 * compared as in a search, except that a #place, a video's minute and a copy in
 * the Wayback Machine make another address. Without an address, claim and
 * speaker count, and an erased check is recognised only by its exact words.
 * Whoever has the ledger can test a guess against the marks of erased checks.
 */
#include "identity.h"

#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/references.h"
#include "store/url/senders.h"

#define CLOSE_PERCENT 75
#define RELATED_PERCENT 20
/* In a shorter word, one letter makes another: Iran, Iraq. */
#define TYPO_WORD_MIN 5

static void add_byte(struct assay_hasher *hasher, int value)
{
    const uint8_t byte = (uint8_t)value;

    assay_hasher_add(hasher, (struct assay_bytes){&byte, 1});
}

static void add_id(struct assay_hasher *hasher, const struct assay_id *id)
{
    assay_hasher_add(hasher, (struct assay_bytes){id->hash, ASSAY_ID_SIZE});
}

static void add_text(struct assay_hasher *hasher, struct assay_bytes text)
{
    if (text.len > 0) {
        assay_hasher_add(hasher, text);
    }
    add_byte(hasher, 0);
}

static void begin(struct assay_hasher *hasher, const char *purpose)
{
    assay_hasher_init(hasher);
    add_text(hasher, assay_bytes_of(purpose));
}

static struct assay_id end(struct assay_hasher *hasher)
{
    struct assay_id key;

    assay_hasher_end(hasher, key.hash);
    return key;
}

static void add_unescaped(struct assay_hasher *hasher, struct assay_bytes part)
{
    for (size_t pos = 0; pos < part.len;) {
        add_byte(hasher, store_url_next_byte(part, &pos));
    }
    add_byte(hasher, 0);
}

static bool is_left_out(struct assay_bytes pair, enum import_key_form form)
{
    return form == IMPORT_FORM_OLD_UNTRACKED
               ? store_url_is_tracking(pair)
               : assay_ascii_has(pair, 0, "utm_") ||
                     assay_ascii_has(pair, 0, "fbclid=") ||
                     assay_ascii_has(pair, 0, "gclid=");
}

static struct assay_id address_key(struct assay_bytes url,
                                   enum import_key_form form)
{
    struct assay_hasher hasher;

    if (form == IMPORT_FORM_CURRENT) {
        return store_url_key(url, STORE_URL_CITATION);
    }
    const struct store_url parts = store_url_split(url);
    struct assay_bytes site =
        assay_ascii_slice(url, parts.scheme.len, url.len - parts.rest.len);
    struct assay_bytes rest = parts.rest;
    struct assay_bytes path = store_url_cut(&rest, "?#");

    (void)store_url_skip(&site, "www.");
    path.len -= path.len > 0 && path.data[path.len - 1] == '/';
    begin(&hasher, "address");
    for (size_t i = 0; i < site.len; i++) {
        add_byte(&hasher, assay_ascii_lower(site.data[i]));
    }
    add_unescaped(&hasher, path);
    while (rest.len > 0) {
        const struct assay_bytes pair = store_url_cut(&rest, "&#");

        if (!is_left_out(pair, form)) {
            add_unescaped(&hasher, pair);
        }
    }
    return end(&hasher);
}

/* Lends the folded text until the next call. */
static struct assay_bytes folded(struct import_job *job,
                                 struct assay_bytes text)
{
    struct assay_buffer plain = {0};

    for (size_t pos = 0; pos < text.len;) {
        const size_t sign = assay_ascii_until(text, pos, "&");

        assay_buffer_add(&plain, assay_ascii_slice(text, pos, sign));
        pos = sign < text.len ? assay_reference_read(text, sign, true, &plain)
                              : sign;
    }
    fmt_fold(&job->folded, assay_buffer_bytes(&plain));
    assay_buffer_clear_for(&plain, &job->folded.text);
    fmt_table_fail(&job->table, assay_buffer_err(&job->folded.text));
    text = assay_buffer_bytes(&job->folded.text);
    while (text.len > 0 && strchr("'. ", text.data[text.len - 1]) != NULL) {
        text.len--;
    }
    while (text.len > 0 && strchr("' ", text.data[0]) != NULL) {
        text = assay_ascii_slice(text, 1, text.len);
    }
    return text;
}

static struct assay_id text_key(struct import_job *job, struct assay_bytes text)
{
    struct assay_hasher hasher;

    begin(&hasher, "text");
    add_text(&hasher, folded(job, text));
    return end(&hasher);
}

struct assay_bytes import_identity_without_senders(struct import_job *job,
                                                   struct assay_bytes text)
{
    char *copy = assay_ascii_until(text, 0, "=") < text.len
                     ? fmt_table_alloc(&job->table, text.len + 1, 1)
                     : NULL;

    if (copy == NULL) {
        return text;
    }
    store_sender_drop_in_text(memcpy(copy, text.data, text.len));
    return assay_bytes_of(copy);
}

bool import_identity_same_text(struct import_job *job, struct assay_bytes a,
                               struct assay_bytes b)
{
    if (assay_bytes_equal(a, b)) {
        return true;
    }
    const struct assay_id keys[] = {
        text_key(job, import_identity_without_senders(job, a)),
        text_key(job, import_identity_without_senders(job, b))};
    return assay_id_equal(&keys[0], &keys[1]);
}

/* Whether the texts differ by one letter inside a long word, or by two that
 * have changed places. */
static bool is_typo(struct import_job *job, struct assay_bytes a,
                    struct assay_bytes b)
{
    a = assay_bytes_of(fmt_table_keep(&job->table, folded(job, a)));
    b = folded(job, b);
    const size_t shorter = a.len < b.len ? a.len : b.len;
    size_t head = 0;
    size_t tail = 0;

    while (head < shorter && a.data[head] == b.data[head]) {
        head++;
    }
    while (head + tail < shorter &&
           a.data[a.len - 1 - tail] == b.data[b.len - 1 - tail]) {
        tail++;
    }
    const struct assay_bytes x = assay_ascii_slice(a, head, a.len - tail);
    const struct assay_bytes y = assay_ascii_slice(b, head, b.len - tail);
    size_t begin = head;

    while (begin > 0 && a.data[begin - 1] != ' ') {
        begin--;
    }
    return begin < head &&
           assay_ascii_until(a, head, " ") - begin >= TYPO_WORD_MIN &&
           ((x.len <= 1 && y.len <= 1) ||
            (x.len == 2 && y.len == 2 && x.data[0] == y.data[1] &&
             x.data[1] == y.data[0]));
}

enum import_likeness import_identity_likeness(struct import_job *job,
                                              struct assay_bytes a,
                                              struct assay_bytes b)
{
    const struct import_pieces of_a = import_identity_pieces(job, a);
    const struct import_pieces of_b = import_identity_pieces(job, b);
    const enum import_likeness likeness = import_identity_compare(&of_a, &of_b);

    return likeness == IMPORT_CLOSE && is_typo(job, a, b) ? IMPORT_TYPO
                                                          : likeness;
}

struct import_pieces import_identity_pieces(struct import_job *job,
                                            struct assay_bytes text)
{
    struct import_pieces pieces = {};
    struct assay_hasher digits;
    uint32_t piece = 0;

    text = folded(job, text);
    begin(&digits, "digits");
    for (size_t i = 0; i < text.len; i++) {
        /* All letters of a script begin with much the same byte. */
        if (text.data[i] >= 0xc0) {
            continue;
        }
        piece = (piece << 8 | text.data[i]) & 0xffffff;
        const size_t at = (piece * UINT64_C(2654435761) >> 20) % IMPORT_PIECES;

        pieces.bits[at / 64] |= UINT64_C(1) << at % 64;
        if (text.data[i] >= '0' && text.data[i] <= '9') {
            add_byte(&digits, text.data[i]);
        }
    }
    pieces.digits = end(&digits);
    return pieces;
}

enum import_likeness import_identity_compare(const struct import_pieces *a,
                                             const struct import_pieces *b)
{
    size_t in_both = 0;
    size_t in_any = 0;

    for (size_t i = 0; i < IMPORT_PIECES / 64; i++) {
        in_both += (size_t)__builtin_popcountll(a->bits[i] & b->bits[i]);
        in_any += (size_t)__builtin_popcountll(a->bits[i] | b->bits[i]);
    }
    if (assay_id_equal(&a->digits, &b->digits) &&
        100 * in_both >= CLOSE_PERCENT * in_any) {
        return IMPORT_CLOSE;
    }
    return 100 * in_both >= RELATED_PERCENT * in_any ? IMPORT_RELATED
                                                     : IMPORT_UNRELATED;
}

void import_identity_change_form(struct import_job *job,
                                 const struct fmt_check *check,
                                 enum import_key_form form,
                                 struct assay_id keys[IMPORT_KEY_COUNT])
{
    struct assay_hasher hasher;

    keys[IMPORT_KEY_ADDRESS] = address_key(check->texts[FMT_CHECK_URL], form);
    begin(&hasher, "check");
    add_id(&hasher, &job->team);
    add_id(&hasher, &keys[IMPORT_KEY_ADDRESS]);
    add_id(&hasher, &keys[IMPORT_KEY_WORDING]);
    if (check->texts[FMT_CHECK_URL].len == 0) {
        add_text(&hasher, folded(job, check->texts[FMT_CHECK_SPEAKER]));
    }
    keys[IMPORT_KEY_CHECK] = end(&hasher);
}

void import_identity_keys(struct import_job *job, const struct fmt_check *check,
                          struct assay_id keys_out[IMPORT_KEY_COUNT])
{
    struct fmt_check clean = *check;
    char url[ASSAY_URL_MAX + 1];

    clean.texts[FMT_CHECK_URL] =
        store_sender_drop(check->texts[FMT_CHECK_URL], url, NULL);
    keys_out[IMPORT_KEY_WORDING] = text_key(job, check->texts[FMT_CHECK_CLAIM]);
    import_identity_change_form(job, &clean, IMPORT_FORM_CURRENT, keys_out);
}

struct assay_id import_identity_of_claim(const struct fmt_check *check)
{
    struct assay_hasher hasher;

    begin(&hasher, "claim");
    for (size_t i = 0; i <= FMT_CHECK_CLAIM_LANG; i++) {
        add_text(&hasher, check->texts[i]);
    }
    for (size_t i = 0; i < check->topics.count; i++) {
        add_text(&hasher, check->topics.items[i]);
    }
    add_byte(&hasher, 0);
    for (size_t i = 0; i < check->appearances.count; i++) {
        char url[ASSAY_URL_MAX + 1];

        add_text(&hasher,
                 store_sender_drop(check->appearances.items[i], url, NULL));
    }
    return end(&hasher);
}

/* Maps keep answers under a code of this hash. So the reasons count as one
 * text, without their format, as in the maps of released versions. */
static void add_finding(struct assay_hasher *hasher,
                        const struct fmt_check *check)
{
    const struct assay_bytes *texts = check->texts;

    for (size_t i = FMT_CHECK_DESK; i < FMT_CHECK_RATIONALE; i++) {
        add_text(hasher, texts[i]);
    }
    if (texts[FMT_CHECK_HEADLINE].len > 0) {
        assay_hasher_add(hasher, texts[FMT_CHECK_HEADLINE]);
        assay_hasher_add(hasher, assay_bytes_of("\n\n"));
    }
    add_text(hasher, texts[FMT_CHECK_RATIONALE]);
}

void import_identity_of_entry(const struct import_entry *entry,
                              uint8_t hash_out[ASSAY_HASH_SIZE])
{
    const struct fmt_check *check = &entry->check;
    const struct assay_id claim = import_identity_of_claim(check);
    const uint64_t lsn = entry->known != NULL ? entry->known->lsn : 0;
    struct assay_hasher hasher;

    begin(&hasher, "entry");
    add_id(&hasher, &claim);
    add_finding(&hasher, check);
    for (size_t i = 0; i < check->source_count; i++) {
        add_text(&hasher, check->sources[i].url);
        add_text(&hasher, check->sources[i].note);
    }
    for (const struct import_loss *loss = entry->difference.losses;
         loss != NULL; loss = loss->next) {
        add_text(&hasher, loss->text);
    }
    add_byte(&hasher, (int)check->rating);
    add_byte(&hasher, check->is_verdict);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){(const uint8_t *)&lsn, sizeof(lsn)});
    assay_hasher_end(&hasher, hash_out);
}

bool import_identity_of_rest(const struct assay_id *team,
                             const struct import_entry *entry,
                             struct assay_id *key_out)
{
    const struct fmt_check *check = &entry->check;
    struct assay_hasher hasher;

    begin(&hasher, "rest");
    add_id(&hasher, team);
    add_text(&hasher, check->texts[FMT_CHECK_SPEAKER]);
    add_text(&hasher, check->texts[FMT_CHECK_PUBLISHED]);
    add_text(&hasher, entry->body);
    for (size_t i = 0; i < check->source_count; i++) {
        add_text(&hasher, check->sources[i].url);
    }
    for (size_t i = 0; i < check->appearances.count; i++) {
        add_text(&hasher, check->appearances.items[i]);
    }
    *key_out = end(&hasher);
    return check->texts[FMT_CHECK_PUBLISHED].len > 0 &&
           entry->body.len + check->source_count + check->appearances.count > 0;
}

struct assay_id import_identity_of_base(const struct assay_id *verdict,
                                        unsigned field)
{
    struct assay_hasher hasher;

    begin(&hasher, "base");
    add_id(&hasher, verdict);
    add_byte(&hasher, (int)field);
    return end(&hasher);
}

struct assay_id
import_identity_of_sheet(const struct assay_id *team,
                         const uint8_t origin[STORE_MARK_ORIGIN_SIZE],
                         const char *code)
{
    struct assay_hasher hasher;

    begin(&hasher, "sheet");
    add_id(&hasher, team);
    add_text(&hasher, (struct assay_bytes){origin, STORE_MARK_ORIGIN_SIZE});
    add_text(&hasher, assay_bytes_of(code));
    return end(&hasher);
}

struct assay_id import_identity_of_trail(const struct assay_id *team,
                                         const struct assay_id *key)
{
    struct assay_hasher hasher;

    begin(&hasher, "trail");
    add_id(&hasher, team);
    add_id(&hasher, key);
    return end(&hasher);
}

struct assay_id import_identity_of_source(const struct assay_id *claim,
                                          struct assay_bytes url,
                                          enum import_key_form form)
{
    const struct assay_id address = address_key(url, form);
    struct assay_hasher hasher;

    begin(&hasher, "source");
    add_id(&hasher, claim);
    add_id(&hasher, &address);
    return end(&hasher);
}
