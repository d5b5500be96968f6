/* SPDX-License-Identifier: Apache-2.0 */
#include "senders.h"

#include "compare.h"
#include "protocol/reading/ascii.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Addresses that are encoded more often count as one. */
#define DEPTH_MAX 3

/* A shorter value is no code that anybody could black out. */
#define CODE_MIN 6

/* Lists with spaces, in small letters. docs/reference/formats.md has the source
 * of each row. */
static const struct {
    const char *site;   /* A label of the host; NULL for any host. */
    const char *names;  /* Each of these tells of a sender. */
    const char *beside; /* These may name the page, so they go only with one. */
} rules[] = {
    /* Instagram, TikTok, Xiaohongshu and Bilibili. */
    {NULL, "igsh igshid", "user_id"},
    {NULL, "u_code sec_user_id share_iid share_link_id", "user_id _d"},
    {NULL, "appuid shareredid", "user_id share_id"},
    {NULL, "share_session_id buvid", "user_id mid"},
    {"pinterest", "invite_code sender", ""},
    {"substack", "r", ""}};

/* A byte of an address, with how many times it was percent-encoded. */
struct sign {
    int byte;
    size_t depth;
    size_t end;
};

struct pair {
    size_t begin; /* Of the "?" or "&" before it. */
    struct sign lead;
    struct assay_bytes name;
    size_t value;
};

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

/* Finds the next parameter from *pos on, and moves *pos to its value. */
static bool next_pair(struct assay_bytes text, size_t *pos, struct pair *pair)
{
    while ((*pos = assay_ascii_until(text, *pos, "?&%")) < text.len) {
        *pair = (struct pair){.begin = *pos, .lead = sign_at(text, *pos)};
        size_t end = *pos = pair->lead.end;

        while (assay_ascii_is_letter(assay_ascii_at(text, end)) ||
               assay_ascii_at(text, end) == '_') {
            end++;
        }
        const struct sign equals = sign_at(text, end);

        if ((pair->lead.byte == '?' || pair->lead.byte == '&') &&
            equals.byte == '=') {
            pair->name = assay_ascii_slice(text, pair->lead.end, end);
            *pos = pair->value = equals.end;
            return true;
        }
    }
    return false;
}

static bool is_listed(struct assay_bytes name, const char *list)
{
    for (struct assay_bytes rest = assay_bytes_of(list); rest.len > 0;) {
        const struct assay_bytes word = fmt_url_cut(&rest, " ");
        size_t same = 0;

        while (same < word.len && assay_ascii_lower(assay_ascii_at(
                                      name, same)) == word.data[same]) {
            same++;
        }
        if (same == word.len && same == name.len) {
            return true;
        }
    }
    return false;
}

static bool is_on_site(struct assay_bytes host, const char *site)
{
    bool is_on = site == NULL;

    while (!is_on && host.len > 0) {
        is_on = assay_ascii_is(fmt_url_cut(&host, "."), site);
    }
    return is_on;
}

/* An address inside another has parameters of its own. */
static unsigned bit_of(size_t rule, const struct pair *pair)
{
    const size_t depth =
        pair->lead.depth < DEPTH_MAX ? pair->lead.depth : DEPTH_MAX;

    return 1U << (depth * COUNT(rules) + rule);
}

/* The bits of the rules that find a sender. */
static unsigned rules_of(struct assay_bytes text, struct assay_bytes host)
{
    unsigned found = 0;
    struct pair pair;

    for (size_t pos = 0; next_pair(text, &pos, &pair);) {
        for (size_t i = 0; i < COUNT(rules); i++) {
            if (is_listed(pair.name, rules[i].names) &&
                is_on_site(host, rules[i].site)) {
                found |= bit_of(i, &pair);
            }
        }
    }
    return found;
}

static unsigned rules_of_url(struct assay_bytes url)
{
    struct assay_bytes date;

    return url.len > ASSAY_URL_MAX
               ? 0
               : rules_of(url, fmt_url_original(url, &date).host);
}

static bool is_dropped(const struct pair *pair, unsigned found)
{
    for (size_t i = 0; i < COUNT(rules); i++) {
        if ((found & bit_of(i, pair)) != 0 &&
            (is_listed(pair->name, rules[i].names) ||
             is_listed(pair->name, rules[i].beside))) {
            return true;
        }
    }
    return false;
}

/* A sign that is encoded more often than the pair's own is in the value. */
static size_t end_of(struct assay_bytes url, const struct pair *pair)
{
    size_t pos = pair->value;

    while (pos < url.len) {
        const struct sign sign = sign_at(url, pos);

        if ((sign.byte == '&' || sign.byte == '#') &&
            sign.depth <= pair->lead.depth) {
            break;
        }
        pos = sign.end;
    }
    return pos;
}

struct assay_bytes fmt_sender_drop(struct assay_bytes url,
                                   char copy[ASSAY_URL_MAX + 1],
                                   struct assay_buffer *values)
{
    const unsigned found = rules_of_url(url);
    struct pair pair;

    if (found == 0) {
        return url;
    }
    url.data = memmove(copy, url.data, url.len);
    for (size_t pos = 0; next_pair(url, &pos, &pair);) {
        if (!is_dropped(&pair, found)) {
            continue;
        }
        const size_t end = end_of(url, &pair);
        const struct sign next = sign_at(url, end);
        /* The next parameter moves up behind the question mark. */
        const bool keeps_lead = pair.lead.byte == '?' && next.byte == '&' &&
                                next.depth == pair.lead.depth;
        const size_t to = keeps_lead ? pair.lead.end : pair.begin;
        const size_t from = keeps_lead ? next.end : end;

        if (values != NULL) {
            assay_buffer_add(values, assay_ascii_slice(url, pair.value, end));
            assay_buffer_add_byte(values, '\n');
        }
        memmove(copy + to, copy + from, url.len - from);
        url.len -= from - to;
        pos = pair.begin;
    }
    copy[url.len] = '\0';
    return url;
}

bool fmt_sender_is_in_url(struct assay_bytes url)
{
    return rules_of_url(url) != 0;
}

static bool is_in_code(int byte)
{
    return assay_ascii_is_letter(byte) || (byte >= '0' && byte <= '9') ||
           byte == '_' || byte == '-';
}

static bool is_in_link(int byte)
{
    return byte > ' ' && byte < 0x7f && strchr("\"'<>()[]`*|", byte) == NULL;
}

/* Where the link begins that goes on at a position. */
static size_t begin_of_link(struct assay_bytes text, size_t at)
{
    size_t begin = at;

    while (begin > 0 && at - begin < ASSAY_URL_MAX &&
           is_in_link(text.data[begin - 1]) && !fmt_url_begins(text, begin)) {
        begin--;
    }
    return begin;
}

struct assay_bytes fmt_url_next_in_text(struct assay_bytes text, size_t *pos)
{
    while ((*pos = assay_ascii_until(text, *pos, "/")) < text.len) {
        const size_t begin = begin_of_link(text, *pos);

        while (is_in_link(assay_ascii_at(text, *pos))) {
            (*pos)++;
        }
        struct assay_bytes link = assay_ascii_slice(text, begin, *pos);

        while (strchr(".,;:!?", link.data[link.len - 1]) != NULL) {
            link.len--;
        }
        if (assay_ascii_until(link, 0, ".") < link.len) {
            return link;
        }
    }
    return ASSAY_BYTES_NONE;
}

/* The bits of the rules for one site, if a pair is in a link to that site. */
static unsigned site_rules_of(struct assay_bytes text, const struct pair *pair)
{
    unsigned found = 0;

    for (size_t i = 0; i < COUNT(rules); i++) {
        if (rules[i].site != NULL && is_listed(pair->name, rules[i].names)) {
            const struct fmt_url link = fmt_url_split(assay_ascii_slice(
                text, begin_of_link(text, pair->begin), pair->begin));

            found |= is_on_site(link.host, rules[i].site) ? bit_of(i, pair) : 0;
        }
    }
    return found;
}

struct assay_bytes fmt_sender_next_code(struct assay_bytes text,
                                        struct fmt_sender_cursor *cursor)
{
    struct pair pair;

    if (cursor->pos == 0) {
        cursor->found = rules_of(text, ASSAY_BYTES_NONE);
    }
    while (next_pair(text, &cursor->pos, &pair)) {
        while (is_in_code(assay_ascii_at(text, cursor->pos))) {
            cursor->pos++;
        }
        if (cursor->pos - pair.value >= CODE_MIN &&
            is_dropped(&pair, cursor->found | site_rules_of(text, &pair))) {
            return assay_ascii_slice(text, pair.value, cursor->pos);
        }
    }
    return ASSAY_BYTES_NONE;
}

bool fmt_sender_is_in_text(struct assay_bytes text)
{
    return fmt_sender_next_code(text, &(struct fmt_sender_cursor){0, 0}).len >
           0;
}
