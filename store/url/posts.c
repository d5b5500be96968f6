/* SPDX-License-Identifier: Apache-2.0 */
#include "posts.h"

#include "archives.h"
#include "compare.h"
#include "protocol/limits.h"
#include "protocol/reading/ascii.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define VALUES_MAX 2
#define DOMAIN_SIZE 32

/* Redirectors and archives around one another. */
#define WRAPPERS_MAX 4

/*
 * Hosts and forms are lists with spaces. A host that begins with a dot includes
 * its subdomains. A form is a whole path, and perhaps one parameter:
 *
 *   a|b  one of these words    $  a code, which is kept
 *   *    any part              #  a number, which is kept
 *   ...  any further parts     ~  a name, which is kept in small letters
 *   >    all the rest, kept    @  the same, if it begins with http
 *
 * What is kept replaces each $ of the result. The first form that fits counts.
 * A result of "$" is another address, which is looked up in turn. The host "*"
 * is any, for software that many sites run; their results begin with the path.
 */
struct site {
    const char *hosts;
    const char *forms;
    const char *result;
};

#define FACEBOOK ".facebook.com .fb.com"
#define INSTAGRAM ".instagram.com instagr.am"
#define THREADS ".threads.net .threads.com"
#define TELEGRAM "t.me telegram.me telegram.dog"
#define YOUTUBE ".youtube.com .youtube-nocookie.com"
#define REDDIT ".reddit.com"
#define HACKER_NEWS "news.ycombinator.com"
#define VK "vk.com vk.ru vkontakte.ru"

static const struct site sites[] = {
    {FACEBOOK " l.messenger.com",
     "l.php|flx/...?u=@ plugins/post.php|video.php?href=@ "
     "login|login.php?next=@",
     "$"},
    {"l.instagram.com l.threads.net l.threads.com", "?u=@", "$"},
    {"google.com", "url?q=@ url?url=@ amp/s/> amp/>", "$"},
    {".cdn.ampproject.org", "c|v/s/> c|v/>", "$"},
    {YOUTUBE, "redirect?q=@", "$"},
    {VK " away.vk.com", "away.php?to=@", "$"},
    {"out.reddit.com", "...?url=@", "$"},
    {STORE_URL_ARCHIVE_TODAY, "@ */@ submit?url=@", "$"},
    {STORE_URL_ARCHIVE_TODAY, "$ wip/$", "archive.today/$"},
    {FACEBOOK, "share/p|v|r/$ share/$", "facebook.com/share/$"},
    {FACEBOOK,
     "photo|photo.php?fbid=# */photos|videos|posts/# */photos|videos|posts/*/# "
     "watch|video.php?v=# watch/live?v=# reel/# "
     "permalink.php|story.php?story_fbid=# groups/*/posts|permalink/#",
     "facebook.com/$"},
    {FACEBOOK, ">", "facebook.com/$"},
    {"fb.watch", "$", "fb.watch/$"},
    {INSTAGRAM, "share/p|reel/$", "instagram.com/share/$"},
    {INSTAGRAM, "p|reel|reels|tv/$ p|reel|tv/$/embed/... */p|reel|tv/$",
     "instagram.com/p/$"},
    {THREADS, "*/post/$ */post/$/media|embed t/$", "threads.net/t/$"},
    {".tiktok.com", "*/video|photo/# embed|player/v1|v2/# embed|v/#",
     "tiktok.com/v/$"},
    {"vm.tiktok.com vt.tiktok.com", "$", "tiktok.com/t/$"},
    {"tiktok.com", "t/$", "tiktok.com/t/$"},
    {TELEGRAM, "c/#/# c/#/*/#", "t.me/c/$/$"},
    {TELEGRAM, "s/~/# ~/# ~/*/#", "t.me/$/$"},
    {YOUTUBE, "embed/videoseries?list=$ playlist?list=$",
     "youtube.com/playlist/$"},
    {YOUTUBE, "embed/live_stream?channel=$", "youtube.com/channel/$/live"},
    {YOUTUBE, "watch?v=$ live|shorts|embed|v|watch/$", "youtu.be/$"},
    {".x.com .twitter.com fxtwitter.com vxtwitter.com fixupx.com fixvx.com "
     "nitter.net xcancel.com",
     "*/status|statuses/#/... i/web/status/#/...", "x.com/i/status/$"},
    {REDDIT, "r|u|user/*/comments/$/*/$ comments/$/*/$",
     "reddit.com/comments/$/comment/$"},
    {REDDIT,
     "r|u|user/*/comments/$ r|u|user/*/comments/$/* comments|gallery/$ "
     "comments/$/*",
     "redd.it/$"},
    {"redd.it", "$", "redd.it/$"},
    {VK, "...?w=wall$", "vk.com/wall$"},
    {VK, ">", "vk.com/$"},
    {"bsky.app", "profile/~/post/$", "bsky.app/profile/$/post/$"},
    {"truthsocial.com", "*/posts/# */#", "truthsocial.com/posts/$"},
    {".linkedin.com", "posts/$", "linkedin.com/posts/$"},
    {"dailymotion.com", "video/$ embed/video/$", "dai.ly/$"},
    {"rumble.com", "$", "rumble.com/$"},
    {HACKER_NEWS, "item?id=#", HACKER_NEWS "/item?id=$"},
    /* Discourse, whose first post is the thread, and Mastodon. */
    {"*", "t/#/1 t/*/#/1", "/t/$"},
    {"*", "t/#/# t/*/#/#", "/t/$/$"},
    {"*", "t/# t/*/#", "/t/$"},
    {"*", "@~/# @~/#/embed web|deck/@~/# users/~/statuses/#", "/@$/$"}};

/* From the usual address of a post to that of its thread. */
static const struct site threads[] = {
    {REDDIT, "comments/$/comment/*", "redd.it/$"}, {"*", "t/#/*", "/t/$"}};

/* What stands before the number in a fragment that names a post. */
static const char anchors[] =
    "p|m|c|r|pid|post|posts|postid|msg|message|comment|commentid|entry|reply|"
    "answer|issuecomment|elcomment|jspost|postmessage|postcount";

/* A comment is another post than the one that it is under. */
static const char comments[] = "comment_id|reply_comment_id|comment|reply";

/* Parameters that say nothing about the page, beside those of compare.h. One
 * that names a page on any site, as "cmpid" and "ocid" do, must not be here: a
 * saved copy is signed for every address of its page. */
static const char idle[] =
    "amp|amp_js_v|amp_gsa|usqp|_rdc|_rdr|"
    "_bhlid|_hsenc|_hsmi|__hstc|__hssc|__hsfp|"
    "mkt_tok|ck_subscriber_id|vero_id|oly_anon_id|oly_enc_id|_ga|_gl|gbraid|"
    "wbraid|dclid|gad_source|srsltid|msclkid|twclid|ttclid|yclid|li_fat_id|"
    "xtor|at_medium|at_campaign|wt_mc|"
    "guccounter|guce_referrer|guce_referrer_sig";

struct kept {
    struct assay_bytes text;
    int sign;
};

struct fit {
    struct kept values[VALUES_MAX];
    size_t count;
    bool is_escaped; /* The last value is that of a parameter. */
};

/* An address that is being written. One that is too long is not used. */
struct address {
    uint8_t bytes[ASSAY_URL_MAX];
    size_t len;
};

static void put_byte(struct address *out, int byte)
{
    if (out->len < sizeof(out->bytes)) {
        out->bytes[out->len++] = (uint8_t)byte;
    }
}

static void put(struct address *out, const char *mark, struct assay_bytes part)
{
    for (; *mark != '\0'; mark++) {
        put_byte(out, *mark);
    }
    for (size_t i = 0; i < part.len; i++) {
        put_byte(out, part.data[i]);
    }
}

static bool take(const struct address *address, struct assay_bytes *text)
{
    if (address->len == sizeof(address->bytes)) {
        return false;
    }
    *text = (struct assay_bytes){address->bytes, address->len};
    return true;
}

static bool ends_with(struct assay_bytes text, struct assay_bytes end)
{
    bool is_same = text.len >= end.len;

    for (size_t i = 0; is_same && i < end.len; i++) {
        is_same =
            assay_ascii_lower(text.data[text.len - end.len + i]) == end.data[i];
    }
    return is_same;
}

static bool is_one_of(struct assay_bytes word, struct assay_bytes list)
{
    while (list.len > 0) {
        const struct assay_bytes entry = store_url_cut(&list, "| ");
        const size_t dot = entry.data[0] == '.' ? 1 : 0;

        if (ends_with(word, assay_ascii_slice(entry, dot, entry.len)) &&
            (word.len == entry.len - dot ||
             (dot == 1 && ends_with(word, entry)))) {
            return true;
        }
    }
    return false;
}

/* Facebook also writes its numbers in a code. */
static bool is_number(struct assay_bytes part)
{
    size_t len = 0;

    while (len < part.len && part.data[len] >= '0' && part.data[len] <= '9') {
        len++;
    }
    return len == part.len || assay_ascii_has(part, 0, "pfbid");
}

static bool fits_part(struct assay_bytes form, struct assay_bytes part,
                      struct fit *fit)
{
    const int sign = form.data[form.len - 1];
    const size_t start = form.len - 1;

    if (strchr("$#~@>", sign) == NULL) {
        return sign == '*' ? part.len > 0 : is_one_of(part, form);
    }
    if (sign == '#' && ends_with(part, assay_bytes_of(".html"))) {
        part.len -= strlen(".html");
    }
    if (part.len <= start || memcmp(part.data, form.data, start) != 0 ||
        (sign == '#' && !is_number(part)) ||
        (sign == '@' && !assay_ascii_has(part, 0, "http:") &&
         !assay_ascii_has(part, 0, "https:") &&
         !assay_ascii_has(part, 0, "http%3a") &&
         !assay_ascii_has(part, 0, "https%3a"))) {
        return false;
    }
    fit->values[fit->count++] =
        (struct kept){assay_ascii_slice(part, start, part.len), sign};
    return true;
}

static bool fits_path(struct assay_bytes form, const struct store_url *url,
                      struct fit *fit)
{
    struct assay_bytes path = url->path;

    while (form.len > 0 && !assay_ascii_is(form, "...")) {
        const struct assay_bytes part = store_url_cut(&form, "/");

        if (assay_ascii_is(part, ">") || assay_ascii_is(part, "@")) {
            return path.len > 0 &&
                   fits_part(part,
                             assay_ascii_slice(url->rest,
                                               1 + url->path.len - path.len,
                                               url->rest.len),
                             fit);
        }
        if (!fits_part(part, store_url_cut(&path, "/"), fit)) {
            return false;
        }
    }
    return form.len > 0 || path.len == 0;
}

static bool fits(struct assay_bytes form, const struct store_url *url,
                 struct fit *fit)
{
    const struct assay_bytes path = store_url_cut(&form, "?");
    const struct assay_bytes name = store_url_cut(&form, "=");
    struct assay_bytes query = url->query;

    *fit = (struct fit){.is_escaped = name.len > 0};
    if (!fits_path(path, url, fit)) {
        return false;
    }
    while (name.len > 0 && query.len > 0) {
        struct assay_bytes value = store_url_cut(&query, "&");

        if (is_one_of(store_url_cut(&value, "="), name)) {
            return fits_part(form, value, fit);
        }
    }
    return name.len == 0;
}

/* Adds the parameters that are in a list, or those that are not. */
static void put_query(struct address *out, struct assay_bytes query,
                      const char *list, bool is_listed)
{
    for (const char *mark = "?"; query.len > 0;) {
        const struct assay_bytes pair = store_url_cut(&query, "&");
        struct assay_bytes value = pair;

        if (is_one_of(store_url_cut(&value, "="), assay_bytes_of(list)) ==
                is_listed &&
            !assay_ascii_is(pair, "outputtype=amp")) {
            put(out, mark, pair);
            mark = "&";
        }
    }
}

static void put_result(struct address *out, const char *result,
                       const struct fit *fit, struct assay_bytes query)
{
    const struct kept *kept = fit->values;

    for (; *result != '\0'; result++) {
        if (*result != '$') {
            put_byte(out, *result);
            continue;
        }
        for (size_t pos = 0; pos < kept->text.len;) {
            const int byte = fit->is_escaped
                                 ? store_url_next_byte(kept->text, &pos)
                                 : kept->text.data[pos++];

            put_byte(out, kept->sign == '~' ? assay_ascii_lower(byte) : byte);
        }
        kept++;
    }
    if (strchr("@>", fit->values[0].sign) == NULL) {
        put_query(out, query, comments, true);
    }
}

/* The last two labels of a host, in small letters. Every list of hosts that
 * has the host has this text, so strstr rules most lists out. */
static void write_domain(struct assay_bytes host, char out[DOMAIN_SIZE])
{
    size_t len = 0;

    for (size_t dots = 0; len < host.len && len < DOMAIN_SIZE - 1; len++) {
        dots += host.data[host.len - 1 - len] == '.';
        if (dots == 2) {
            break;
        }
    }
    for (size_t i = 0; i < len; i++) {
        out[i] = (char)assay_ascii_lower(host.data[host.len - len + i]);
    }
    out[len] = '\0';
}

/* Writes the usual address, if a site of the table has a form that fits. */
static const struct site *look_up(const struct site *table, size_t count,
                                  struct store_url url, struct address *out)
{
    char domain[DOMAIN_SIZE];
    struct fit fit;

    (void)(store_url_skip(&url.host, "www.") ||
           store_url_skip(&url.host, "m."));
    write_domain(url.host, domain);
    for (size_t i = 0; i < count; i++) {
        const bool is_any = table[i].hosts[0] == '*';
        const bool is_host =
            is_any || (strstr(table[i].hosts, domain) != NULL &&
                       is_one_of(url.host, assay_bytes_of(table[i].hosts)));
        struct assay_bytes forms =
            assay_bytes_of(is_host ? table[i].forms : "");

        while (forms.len > 0) {
            if (fits(store_url_cut(&forms, " "), &url, &fit)) {
                put(out, "", is_any ? url.host : ASSAY_BYTES_NONE);
                put_result(out, table[i].result, &fit, url.query);
                return &table[i];
            }
        }
    }
    return NULL;
}

/* Only an article has an AMP form; /tags/amp is about amplifiers. */
static void put_without_amp(struct address *out, struct store_url url)
{
    struct assay_bytes path = url.path;
    const char *type = "";

    while (ends_with(path, assay_bytes_of("/"))) {
        path.len--;
    }
    if (assay_ascii_until(path, 0, "-0123456789") < path.len) {
        (void)(store_url_skip(&url.host, "amp.") ||
               store_url_skip(&path, "amp/"));
        if (ends_with(path, assay_bytes_of(".amp.html"))) {
            type = ".html";
            path.len -= strlen(type);
        }
        if (ends_with(path, assay_bytes_of("/amp")) ||
            ends_with(path, assay_bytes_of(".amp"))) {
            path.len -= strlen("/amp");
        }
    }
    put(out, "", url.host);
    put(out, "/", path);
    put(out, type, ASSAY_BYTES_NONE);
    put_query(out, url.query, idle, false);
    put(out, "#", url.fragment);
}

/* The number in "post-12", "p12" or "msg_12". A short one alone is a footnote.
 */
static struct assay_bytes post_number(struct assay_bytes fragment)
{
    const size_t begin = assay_ascii_until(fragment, 0, "0123456789");
    const struct assay_bytes number =
        assay_ascii_slice(fragment, begin, fragment.len);
    uint8_t letters[16] = {0};
    struct assay_bytes word = {letters, 0};

    for (size_t i = 0; i < begin && word.len < sizeof(letters); i++) {
        letters[word.len] = fragment.data[i];
        word.len += strchr("-_.=", fragment.data[i]) == NULL;
    }
    const bool is_post =
        begin == 0 ? number.len > 2 : is_one_of(word, assay_bytes_of(anchors));

    return is_post && is_number(number) ? number : ASSAY_BYTES_NONE;
}

/* Adds the post that a fragment names to the usual address of its page. */
static void put_post(struct address *out, struct assay_bytes page,
                     struct assay_bytes fragment)
{
    const struct store_url url = store_url_split(page);
    const struct assay_bytes number = post_number(fragment);
    struct fit fit;

    if (assay_ascii_is(url.host, HACKER_NEWS) && fragment.len > 0 &&
        is_number(fragment)) {
        put(out, HACKER_NEWS "/item?id=", fragment);
    } else if (number.len == 0) {
        put(out, "", page);
    } else if (fits(assay_bytes_of("t/#/..."), &url, &fit)) {
        put(out, "", url.host);
        put(out, "/t/", fit.values[0].text);
        put(out, "/", assay_ascii_is(number, "1") ? ASSAY_BYTES_NONE : number);
    } else {
        put(out, "", store_url_cut(&page, "#"));
        put(out, "#!", number); /* store_url_key heeds this kind of fragment. */
    }
}

static struct assay_id key_of(struct assay_bytes text, bool is_of_thread)
{
    struct assay_bytes fragment = ASSAY_BYTES_NONE;
    struct address last;
    struct address steps[WRAPPERS_MAX + 1];
    struct address *plain = &steps[WRAPPERS_MAX];
    struct assay_bytes copy;

    for (size_t i = 0; i < WRAPPERS_MAX; i++) {
        const struct store_url url = store_url_original(text, &copy);

        fragment = url.fragment;
        steps[i].len = 0;
        const struct site *site = look_up(sites, COUNT(sites), url, &steps[i]);

        if (site == NULL || !take(&steps[i], &text) || site->result[0] != '$') {
            break;
        }
    }
    plain->len = 0;
    put_without_amp(plain, store_url_original(text, &copy));
    (void)take(plain, &text);
    last.len = 0;
    if (is_of_thread) {
        (void)look_up(threads, COUNT(threads), store_url_split(text), &last);
    } else if (fragment.len > 0) {
        put_post(&last, text, fragment);
    }
    if (last.len > 0) {
        (void)take(&last, &text);
    }
    return store_url_clean_key(text, STORE_URL_PAGE);
}

struct assay_id store_url_post_key(struct assay_bytes text)
{
    return key_of(text, false);
}

bool store_url_thread_key(struct assay_bytes text, struct assay_id *key_out)
{
    if (assay_ascii_until(text, 0, "#") == text.len &&
        !assay_ascii_contains(text, "/t/") &&
        !assay_ascii_contains(text, "/comments/")) {
        return false;
    }
    const struct assay_id own = key_of(text, false);

    *key_out = key_of(text, true);
    return !assay_id_equal(key_out, &own);
}
