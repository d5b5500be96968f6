/* SPDX-License-Identifier: Apache-2.0 */
#include "robots.h"

#include "../url/clean.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#define DELAY_MAX_MS (UINT64_C(86400) * 1000)

struct line {
    struct assay_bytes name;
    struct assay_bytes value;
};

static struct line next_line(struct assay_bytes *rest)
{
    struct assay_bytes whole = assay_ascii_line(rest);
    struct assay_bytes value = store_url_cut(&whole, "#");
    const struct assay_bytes name = store_url_cut(&value, ":");

    return (struct line){assay_ascii_trim(name), assay_ascii_trim(value)};
}

static bool names_agent(struct line line, const char *agent)
{
    return assay_ascii_is(line.name, "user-agent") &&
           assay_ascii_is(store_url_cut(&line.value, "/ \t"), agent);
}

enum form { PATTERN, PATH, PATH_WITH_PLAIN_QUERY };

/* Escapes are compared decoded, except those of reserved characters. A path's
 * own "*" and "$" get escaped, since a pattern can name them only so. In a
 * query, "/" and "?" are the same as their escapes (RFC 9309, 2.2.2). */
static void add_plain(struct assay_buffer *out, struct assay_bytes text,
                      enum form form)
{
    const bool is_pattern = form == PATTERN;
    const size_t query =
        form == PATH ? text.len : assay_ascii_until(text, 0, "?");

    for (size_t pos = 0; pos < text.len;) {
        const size_t begin = pos;
        const uint8_t byte = store_url_next_byte(text, &pos);
        const bool is_sign = (byte == '*' && !is_pattern) ||
                             (byte == '$' && (!is_pattern || pos < text.len));
        const char *reserved = begin > query ? "#&=*$%" : "/?#&=*$%";

        if (byte < ' ' || is_sign ||
            (pos > begin + 1 && strchr(reserved, byte) != NULL)) {
            fmt_url_escape_byte(byte, out);
        } else {
            assay_buffer_add_byte(out, byte);
        }
    }
}

/* Seconds, as in "2" or "0.5". */
static uint64_t read_delay(struct assay_bytes value)
{
    uint64_t delay_ms = 0;
    uint64_t unit_ms = 0; /* Of the next digit behind the point. */
    bool has_point = false;

    for (size_t i = 0; i < value.len && delay_ms < DELAY_MAX_MS; i++) {
        const int digit = value.data[i] - '0';

        if (value.data[i] == '.' && !has_point) {
            has_point = true;
            unit_ms = 100;
        } else if (digit < 0 || digit > 9) {
            break;
        } else if (has_point) {
            delay_ms += unit_ms * (uint64_t)digit;
            unit_ms /= 10;
        } else {
            delay_ms = delay_ms * 10 + (uint64_t)digit * 1000;
        }
    }
    return delay_ms < DELAY_MAX_MS ? delay_ms : DELAY_MAX_MS;
}

/* Returns false if the line is not a rule. */
static bool take_rule(struct fmt_robots *robots, struct line line, bool is_ours)
{
    const bool allows = assay_ascii_is(line.name, "allow");

    if (assay_ascii_is(line.name, "crawl-delay")) {
        robots->delay_ms = is_ours ? read_delay(line.value) : robots->delay_ms;
        return true;
    }
    if (!allows && !assay_ascii_is(line.name, "disallow")) {
        return false;
    }
    if (is_ours && line.value.len > 0) {
        assay_buffer_add_byte(&robots->rules, allows ? '+' : '-');
        add_plain(&robots->rules, line.value, PATTERN);
        assay_buffer_add_byte(&robots->rules, '\n');
    }
    return true;
}

enum assay_err fmt_robots_read(struct fmt_robots *robots,
                               struct assay_bytes text, const char *agent)
{
    const char *group = "*";
    bool is_ours = false;
    bool has_rules = false;

    text = assay_ascii_slice(text, 0, FMT_ROBOTS_SIZE_MAX);
    (void)store_url_skip(&text, "\xef\xbb\xbf");
    for (struct assay_bytes rest = text; rest.len > 0;) {
        group = names_agent(next_line(&rest), agent) ? agent : group;
    }
    while (text.len > 0) {
        const struct line line = next_line(&text);

        if (assay_ascii_is(line.name, "user-agent")) {
            is_ours = (is_ours && !has_rules) || names_agent(line, group);
            has_rules = false;
        } else if (assay_ascii_is(line.name, "sitemap")) {
            assay_buffer_add(&robots->sitemaps, line.value);
            assay_buffer_add_byte(&robots->sitemaps, '\n');
        } else if (take_rule(robots, line, is_ours)) {
            has_rules = true;
        }
    }
    return robots->sitemaps.has_failed ? ASSAY_E_NOMEM
                                       : assay_buffer_err(&robots->rules);
}

/* After a mismatch, the last "*" takes one more byte. */
static bool matches(struct assay_bytes pattern, struct assay_bytes path)
{
    size_t at = 0;
    size_t pos = 0;
    size_t star = 0; /* Behind that "*"; 0: none yet. */
    size_t star_pos = 0;

    while (at < pattern.len) {
        if (pattern.data[at] == '*') {
            star = ++at;
            star_pos = pos;
        } else if (pos == path.len) {
            return pattern.data[at] == '$';
        } else if (pattern.data[at] == path.data[pos]) {
            at++;
            pos++;
        } else if (star > 0) {
            at = star;
            pos = ++star_pos;
        } else {
            return false;
        }
    }
    return true;
}

bool fmt_robots_allow(const struct fmt_robots *robots, struct assay_bytes url)
{
    struct assay_bytes rules = assay_buffer_bytes(&robots->rules);
    struct assay_bytes rest = store_url_split(url).rest;
    struct assay_buffer path = {0};
    struct assay_buffer plain = {0};
    size_t longest = 0;
    bool is_allowed = true;

    (void)store_url_skip(&rest, "/");
    assay_buffer_add_byte(&path, '/');
    assay_buffer_add_byte(&plain, '/');
    rest = store_url_cut(&rest, "#");
    /* A "*" can lead into the query, where the pattern still has its escapes.
     */
    add_plain(&path, rest, PATH);
    add_plain(&plain, rest, PATH_WITH_PLAIN_QUERY);
    while (rules.len > 0) {
        struct assay_bytes rule = assay_ascii_line(&rules);
        const bool allows = rule.data[0] == '+';

        rule = assay_ascii_slice(rule, 1, rule.len);
        if ((rule.len > longest || (rule.len == longest && allows)) &&
            (matches(rule, assay_buffer_bytes(&path)) ||
             (plain.len != path.len &&
              matches(rule, assay_buffer_bytes(&plain))))) {
            longest = rule.len;
            is_allowed = allows;
        }
    }
    assay_buffer_clear_for(&plain, &path);
    is_allowed = is_allowed && !path.has_failed;
    assay_buffer_clear(&path);
    return is_allowed;
}

void fmt_robots_clear(struct fmt_robots *robots)
{
    assay_buffer_clear(&robots->rules);
    assay_buffer_clear(&robots->sitemaps);
    robots->delay_ms = 0;
}
