/* SPDX-License-Identifier: Apache-2.0 */
#include "senders.h"

#include "protocol/reading/ascii.h"
#include "services.h"
#include "split.h"

/* A shorter value is no code that anybody could black out. */
#define CODE_MIN 6

/* Of a value that only looks like a code. */
#define UNKNOWN_CODE_MIN 8

#define FLAG_MAX 2

/* A byte of an address, with how many times it was percent-encoded. */
struct sign {
    int byte;
    size_t depth;
    size_t end;
};

/* An address, or a text with addresses. */
struct reading {
    struct assay_bytes bytes;
    bool is_text;
    bool is_tiktoks; /* Its mirrors are known by its parameters. */
    size_t pos;
};

struct pair {
    size_t begin; /* Of the "?" or "&" before it. */
    struct sign lead;
    struct assay_bytes name;
    struct assay_bytes value; /* Its data is NULL without an equals sign. */
    size_t end;
};

static struct reading reading_of(struct assay_bytes bytes, bool is_text)
{
    return (struct reading){.bytes = bytes,
                            .is_text = is_text,
                            .is_tiktoks =
                                assay_ascii_contains(bytes, "sec_user_id") ||
                                (assay_ascii_contains(bytes, "u_code") &&
                                 assay_ascii_contains(bytes, "user_id"))};
}

static struct sign sign_at(struct assay_bytes text, size_t pos)
{
    struct sign sign = {assay_ascii_at(text, pos), 0, pos + 1};

    while (sign.byte == '%' &&
           assay_ascii_hex(assay_ascii_at(text, sign.end)) >= 0 &&
           assay_ascii_hex(assay_ascii_at(text, sign.end + 1)) >= 0) {
        sign.byte = 16 * assay_ascii_hex(text.data[sign.end]) +
                    assay_ascii_hex(text.data[sign.end + 1]);
        sign.depth++;
        sign.end += 2;
    }
    if (sign.byte == '&' && assay_ascii_has(text, sign.end, "amp;")) {
        sign.end += strlen("amp;");
    }
    return sign;
}

static bool is_digit(int byte)
{
    return byte >= '0' && byte <= '9';
}

static bool is_in_link(int byte)
{
    return byte > ' ' && byte < 0x7f && strchr("\"'<>()[]`*|", byte) == NULL;
}

static bool ends_sentence(int byte)
{
    return strchr(".,;:!?", byte) != NULL;
}

static bool is_index(struct assay_bytes text, size_t pos)
{
    return text.data[pos] == '[' && is_digit(assay_ascii_at(text, pos + 1)) &&
           assay_ascii_at(text, pos + 2) == ']';
}

static bool goes_on(struct assay_bytes text, size_t pos)
{
    return is_in_link(text.data[pos]) && !assay_ascii_has(text, pos, ",http") &&
           !assay_ascii_has(text, pos, ";http");
}

/* A sign that is encoded more often than the pair's own is in the pair. In a
 * text, so is an index as in Facebook's __cft__[0]. */
static size_t end_of(const struct reading *reading, const struct sign *lead)
{
    const struct assay_bytes bytes = reading->bytes;
    size_t pos = lead->end;

    while (pos < bytes.len && pos - lead->end < ASSAY_URL_MAX) {
        const struct sign sign = sign_at(bytes, pos);

        if ((sign.byte == '&' || sign.byte == '#') &&
            sign.depth <= lead->depth) {
            return pos;
        }
        if (is_index(bytes, pos)) {
            pos += strlen("[0]");
        } else if (!reading->is_text || goes_on(bytes, pos)) {
            pos = sign.end;
        } else {
            break;
        }
    }
    while (reading->is_text && pos > lead->end &&
           ends_sentence(bytes.data[pos - 1])) {
        pos--;
    }
    return pos;
}

static struct pair pair_at(const struct reading *reading, size_t begin)
{
    const struct assay_bytes bytes = reading->bytes;
    struct pair pair = {.begin = begin, .lead = sign_at(bytes, begin)};
    size_t equals = pair.lead.end;

    pair.end = end_of(reading, &pair.lead);
    while (equals < pair.end && sign_at(bytes, equals).byte != '=') {
        equals++;
    }
    pair.name = assay_ascii_slice(bytes, pair.lead.end, equals);
    if (equals < pair.end) {
        pair.value =
            assay_ascii_slice(bytes, sign_at(bytes, equals).end, pair.end);
    }
    return pair;
}

/* Finds the next parameter, also inside the value of the last. */
static bool next_pair(struct reading *reading, struct pair *pair_out)
{
    const struct assay_bytes bytes = reading->bytes;

    while ((reading->pos = assay_ascii_until(bytes, reading->pos, "?&%")) <
           bytes.len) {
        const size_t begin = reading->pos;
        const struct sign lead = sign_at(bytes, begin);

        reading->pos = lead.end;
        if (lead.byte == '?' || lead.byte == '&') {
            *pair_out = pair_at(reading, begin);
            if (pair_out->name.len > 0) {
                return true;
            }
        }
    }
    return false;
}

/* A path may have letters that are not encoded. */
static bool may_precede(int byte)
{
    return is_in_link(byte) || byte >= 0x80 || byte == '[' || byte == ']';
}

/* Writes the link before a pair, as far as that is encoded like the pair. */
static void decode_link(const struct reading *reading, const struct pair *pair,
                        char link_out[ASSAY_URL_MAX + 1])
{
    const struct assay_bytes bytes = reading->bytes;
    size_t pos = pair->begin;
    size_t len = 0;

    while (pos > 0 && pair->begin - pos < ASSAY_URL_MAX - 1 &&
           (!reading->is_text || may_precede(bytes.data[pos - 1]))) {
        pos--;
    }
    while (pos <= pair->begin) {
        const struct sign sign = sign_at(bytes, pos);
        const bool is_decoded = sign.depth <= pair->lead.depth;
        const int byte = is_decoded ? sign.byte : '%';

        link_out[len++] =
            (char)(byte > 0 && byte < 0x80 ? assay_ascii_lower(byte) : '.');
        pos = is_decoded ? sign.end : pos + 1;
    }
    link_out[len] = '\0';
}

/* An archive has the address in its path, and needs all of it to find a copy.
 */
static bool is_archived(const char *link, const char *host)
{
    const char *http = strstr(link, "/http://");
    const char *https = strstr(link, "/https://");

    return (http != NULL && http + strlen("/http://") == host) ||
           (https != NULL && https + strlen("/https://") == host);
}

/* The page is the last address before the last question mark. It borrows from
 * link. */
static struct store_service_page page_of(const struct reading *reading,
                                         const struct pair *pair,
                                         char link[ASSAY_URL_MAX + 1])
{
    decode_link(reading, pair, link);
    char *query = strrchr(link, '?');
    char *host = link;

    if (query != NULL) {
        *query = '\0';
    }
    for (char *scheme; (scheme = strstr(host, "://")) != NULL;) {
        host = scheme + strlen("://");
    }
    return (struct store_service_page){
        .host = {(const uint8_t *)host, strcspn(host, ":/")},
        .path = host + strcspn(host, "/"),
        .has_own_query = query != NULL && !is_archived(link, host)};
}

static bool names_sender(const struct reading *reading, const struct pair *pair)
{
    char link[ASSAY_URL_MAX + 1];

    if (!store_service_may_name_sender(pair->name)) {
        return false;
    }
    const struct store_service_page page = page_of(reading, pair, link);
    const struct store_service_page tiktok = {
        .host = assay_bytes_of("tiktok.com"), .path = ""};

    return store_service_names_sender(&page, pair->name) ||
           (reading->is_tiktoks &&
            store_service_names_sender(&tiktok, pair->name));
}

static bool is_dropped(const struct reading *reading, const struct pair *pair)
{
    char link[ASSAY_URL_MAX + 1];
    const struct store_service_page page = page_of(reading, pair, link);

    /* A text may go on with "AT&T". */
    return names_sender(reading, pair) ||
           (page.has_own_query &&
            (!reading->is_text || pair->value.data != NULL) &&
            store_service_is_beside_post(&page, pair->name));
}

/* The beginning of a value, as far as every encoding spells it alike. */
static struct assay_bytes code_of(const struct pair *pair)
{
    struct assay_bytes code = {pair->value.data, 0};

    while (code.len < pair->value.len &&
           (assay_ascii_is_letter(code.data[code.len]) ||
            is_digit(code.data[code.len]) || code.data[code.len] == '_' ||
            code.data[code.len] == '-')) {
        code.len++;
    }
    return code;
}

static bool looks_like_code(const struct pair *pair)
{
    const struct assay_bytes code = code_of(pair);

    return code.len >= UNKNOWN_CODE_MIN &&
           assay_ascii_until(code, 0, "0123456789") < code.len &&
           !assay_ascii_has(pair->name, 0, "utm_");
}

/* Takes a pair out of what is being read, which is at text. */
static void cut(struct reading *reading, const struct pair *pair, char *text)
{
    const struct sign next = sign_at(reading->bytes, pair->end);
    /* The next parameter moves up behind the question mark. */
    const bool keeps_lead = pair->lead.byte == '?' && next.byte == '&' &&
                            next.depth == pair->lead.depth;
    const size_t to = keeps_lead ? pair->lead.end : pair->begin;
    const size_t from = keeps_lead ? next.end : pair->end;

    memmove(text + to, text + from, reading->bytes.len - from);
    reading->bytes.len -= from - to;
    text[reading->bytes.len] = '\0';
    reading->pos = pair->begin;
}

struct assay_bytes store_sender_drop(struct assay_bytes url,
                                     char copy[ASSAY_URL_MAX + 1],
                                     struct assay_buffer *codes)
{
    struct reading reading = reading_of(url, false);
    struct pair pair;

    while (url.len <= ASSAY_URL_MAX && next_pair(&reading, &pair)) {
        if (!is_dropped(&reading, &pair)) {
            continue;
        }
        const bool is_code =
            names_sender(&reading, &pair) || looks_like_code(&pair);

        if (codes != NULL && is_code) {
            assay_buffer_add(codes, pair.value);
            assay_buffer_add_byte(codes, '\n');
        }
        if (codes == NULL || is_code || pair.value.len > FLAG_MAX) {
            reading.bytes.data =
                memmove(copy, reading.bytes.data, reading.bytes.len);
            cut(&reading, &pair, copy);
        }
    }
    return reading.bytes;
}

void store_sender_drop_in_text(char *text)
{
    struct reading reading = reading_of(assay_bytes_of(text), true);
    struct pair pair;

    while (next_pair(&reading, &pair)) {
        if (is_dropped(&reading, &pair)) {
            cut(&reading, &pair, text);
        }
    }
}

bool store_sender_is_in_url(struct assay_bytes url)
{
    struct reading reading = reading_of(url, false);
    struct pair pair;

    while (url.len <= ASSAY_URL_MAX && next_pair(&reading, &pair)) {
        if (names_sender(&reading, &pair)) {
            return true;
        }
    }
    return false;
}

struct assay_bytes store_sender_find_code(struct assay_bytes text, bool is_wary)
{
    struct reading reading = reading_of(text, true);
    struct pair pair;

    while (next_pair(&reading, &pair)) {
        if (code_of(&pair).len >= CODE_MIN &&
            (names_sender(&reading, &pair) ||
             (is_wary && looks_like_code(&pair) &&
              is_dropped(&reading, &pair)))) {
            return code_of(&pair);
        }
    }
    return ASSAY_BYTES_NONE;
}

/* Where the link begins that goes on at a position. */
static size_t begin_of_link(struct assay_bytes text, size_t at)
{
    size_t begin = at;

    while (begin > 0 && at - begin < ASSAY_URL_MAX &&
           is_in_link(text.data[begin - 1]) && !store_url_begins(text, begin)) {
        begin--;
    }
    return begin;
}

struct assay_bytes store_url_next_in_text(struct assay_bytes text, size_t *pos)
{
    while ((*pos = assay_ascii_until(text, *pos, "/")) < text.len) {
        const size_t begin = begin_of_link(text, *pos);

        while (is_in_link(assay_ascii_at(text, *pos))) {
            (*pos)++;
        }
        struct assay_bytes link = assay_ascii_slice(text, begin, *pos);

        while (ends_sentence(link.data[link.len - 1])) {
            link.len--;
        }
        if (assay_ascii_until(link, 0, ".") < link.len) {
            return link;
        }
    }
    return ASSAY_BYTES_NONE;
}
