/* SPDX-License-Identifier: Apache-2.0 */
#include "services.h"

#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "split.h"

#include <pthread.h>
#include <regex.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Hosts and names are lists with spaces. A host that begins with a dot includes
 * its subdomains, and one that ends with a dot any top-level domain. */
struct row {
    const char *hosts; /* Empty for any. */
    const char *path;  /* An extended regular expression. */
    const char *names;
};

#define INSTAGRAM ".instagram.com instagr.am"
#define THREADS ".threads.net .threads.com"
#define YOUTUBE ".youtube.com .youtube-nocookie.com"

/* The parameters that the address of a post keeps. */
static const struct row posts[] = {
    {INSTAGRAM, "^/([^/]+/)?(p|reels?|tv|stories|share)/.",
     "img_index comment_id story_media_id"},
    {THREADS, "^/([^/]+/post|t)/.", ""},
    {".facebook.com .fb.com",
     "/(posts|videos|photos|permalink|reel|share)/.|"
     "^/(photo|watch|watch/live|video|permalink|story)(\\.php|/)?$",
     "fbid pid v story_fbid id set comment_id reply_comment_id t"},
    {"fb.watch youtu.be dai.ly redd.it vm.tiktok.com vt.tiktok.com", "^/.",
     "t start end lc"},
    {".tiktok.com", "/(video|photo|t|v|embed|player)/.",
     "comment_id share_comment_id image_index"},
    {"t.me telegram.me telegram.dog", "/[0-9]+/?$", "comment thread single t"},
    {YOUTUBE, "^/(watch/?$|(shorts|live|v|watch)/.)",
     "v t time_continue start end lc"},
    {YOUTUBE, "^/embed/.", "list channel t start end"},
    {".x.com .twitter.com fxtwitter.com vxtwitter.com fixupx.com fixvx.com "
     "nitter.net xcancel.com",
     "/status(es)?/[0-9]", ""},
    {".reddit.com", "/(comments|s|gallery)/.", "context"},
    {".vk.com .vk.ru .vkontakte.ru", "^/(wall|video|photo|clip)-?[0-9]+_[0-9]",
     "w z reply thread list t"},
    {"bsky.app", "/post/.", ""},
    {"truthsocial.com", "/[0-9]+/?$", ""},
    {".linkedin.com", "^/(posts|feed/update|pulse)/.",
     "commentUrn replyUrn dashCommentUrn dashReplyUrn"},
    {".dailymotion.com", "/video/.", "start"},
    {".rumble.com", "^/v[^/]*\\.html$", "start"},
    {"news.ycombinator.com", "^/item$", "id p"}};

/* The parameters that name a sender. */
static const struct row senders[] = {
    {"", "",
     "igsh igshid igsi sec_user_id share_iid share_link_id shareRedId "
     "share_session_id buvid"},
    {INSTAGRAM " " THREADS, "", "stkn xmt"},
    {".tiktok.com .douyin.com .iesdouyin.com", "", "u_code user_id _d"},
    {".xiaohongshu.com", "", "appuid share_id"},
    {".bilibili.com", "^/video/", "mid"},
    {".linkedin.com", "", "rcm"},
    {".pinterest.", "", "invite_code sender"},
    {".substack.com", "", "r"},
    /* Discourse. */
    {"", "^/t/[^/]+/[0-9]+(/[0-9]+)?$", "u"}};

static regex_t post_paths[COUNT(posts)];
static regex_t sender_paths[COUNT(senders)];

static void compile(const struct row *rows, size_t count, regex_t *paths)
{
    for (size_t i = 0; i < count; i++) {
        ASSAY_CHECK(
            regcomp(&paths[i], rows[i].path, REG_EXTENDED | REG_NOSUB) == 0);
    }
}

static void compile_all(void)
{
    compile(posts, COUNT(posts), post_paths);
    compile(senders, COUNT(senders), sender_paths);
}

/* Markdown may escape an underscore. */
static bool is_name(struct assay_bytes name, struct assay_bytes word)
{
    size_t len = 0;

    for (size_t i = 0; i < name.len; i++) {
        if (name.data[i] != '\\' &&
            assay_ascii_lower(name.data[i]) !=
                assay_ascii_lower(assay_ascii_at(word, len++))) {
            return false;
        }
    }
    return len == word.len;
}

static bool has_name(const struct row *row, struct assay_bytes name)
{
    for (struct assay_bytes rest = assay_bytes_of(row->names); rest.len > 0;) {
        if (is_name(name, store_url_cut(&rest, " "))) {
            return true;
        }
    }
    return false;
}

static bool is_host(struct assay_bytes host, struct assay_bytes listed)
{
    const bool has_subdomains = store_url_skip(&listed, ".");
    const bool has_any_end = listed.data[listed.len - 1] == '.';

    do {
        if (has_any_end ? host.len > listed.len &&
                              memcmp(host.data, listed.data, listed.len) == 0
                        : assay_bytes_equal(host, listed)) {
            return true;
        }
        (void)store_url_cut(&host, ".");
    } while (has_subdomains && host.len > 0);
    return false;
}

static bool fits(const struct row *row, const regex_t *path,
                 const struct store_service_page *page)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    struct assay_bytes hosts = assay_bytes_of(row->hosts);
    bool is_on_host = hosts.len == 0;

    while (!is_on_host && hosts.len > 0) {
        is_on_host = is_host(page->host, store_url_cut(&hosts, " "));
    }
    return is_on_host && pthread_once(&once, compile_all) == 0 &&
           regexec(path, page->path, 0, nullptr, 0) == 0;
}

bool store_service_names_sender(const struct store_service_page *page,
                                struct assay_bytes name)
{
    for (size_t i = 0; i < COUNT(senders); i++) {
        if (has_name(&senders[i], name) &&
            fits(&senders[i], &sender_paths[i], page)) {
            return true;
        }
    }
    return false;
}

bool store_service_may_name_sender(struct assay_bytes name)
{
    for (size_t i = 0; i < COUNT(senders); i++) {
        if (has_name(&senders[i], name)) {
            return true;
        }
    }
    return false;
}

bool store_service_is_beside_post(const struct store_service_page *page,
                                  struct assay_bytes name)
{
    for (size_t i = 0; i < COUNT(posts); i++) {
        if (fits(&posts[i], &post_paths[i], page)) {
            return !has_name(&posts[i], name);
        }
    }
    return false;
}
