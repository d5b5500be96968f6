/* SPDX-License-Identifier: Apache-2.0 */
#include "tools.h"

#include "../assets.h"
#include "../html/finding.h"
#include "parts.h"
#include "report.h"

#include <sodium.h>

#define CITED_DESKS_MAX 8
#define BASE64 sodium_base64_VARIANT_ORIGINAL

/* Without a configured address, a script completes the relative one. */
static void write_address(struct web_page *page, const char *folder,
                          const struct store_check *check)
{
    const char *url = page->room->url;
    WEB_HTML(&page->html, "<span class='address'>{}{}{}/{}/</span>",
             web_string(url != NULL ? url : page->html.root),
             web_string(page->html.language.folder), web_string(folder),
             web_item_address(check->item));
}

static void end_copy(struct web_page *page)
{
    WEB_HTML(&page->html, "</p><p class='acts' hidden><button class='copies' "
                          "value='{tools.copied}' aria-live='polite'>"
                          "{tools.copy}</button></p>\n");
}

static void write_share(struct web_page *page, const struct store_check *check)
{
    WEB_HTML(&page->html, "<details id='share'><summary>{tools.share}</summary>"
                          "<p class='copy'>");
    web_finding_title(&page->html, page->visit, check);
    WEB_HTML(&page->html, " ");
    write_address(page, "claim", check);
    end_copy(page);
    WEB_HTML(&page->html,
             "<button class='sends' hidden>{tools.send}</button></details>\n");
}

static void write_citation(struct web_page *page,
                           const struct store_check *check)
{
    const struct store_verdict **verdicts = check->desks.list;
    const size_t count = check->desks.count < CITED_DESKS_MAX
                             ? check->desks.count
                             : CITED_DESKS_MAX;

    WEB_HTML(&page->html, "<details id='cite'><summary>{tools.cite}</summary>"
                          "<p class='copy'>");
    for (size_t i = 0; i < count; i++) {
        WEB_HTML(&page->html, "{} ({}){} ",
                 web_item_desk(page, &verdicts[i]->item),
                 web_verdict_date(verdicts[i]),
                 web_string(i + 1 < count ? ";" : "."));
    }
    web_finding_title(&page->html, page->visit, check);
    WEB_HTML(&page->html, " {}, ", web_page_title(page));
    write_address(page, "claim", check);
    if (check->as_of_s != STORE_NOW) {
        WEB_HTML(&page->html, "?as_of={}", web_digits(check->as_of_s));
    }
    end_copy(page);
    WEB_HTML(&page->html, "</details>\n");
}

static void write_script_tag(struct web_page *page,
                             const struct store_check *check)
{
    const struct web_asset *script = web_asset_find("pages/embed-1.js");
    uint8_t hash[ASSAY_HASH_SIZE] = {0};
    char integrity[sodium_base64_ENCODED_LEN(ASSAY_HASH_SIZE, BASE64)];
    (void)sodium_hex2bin(hash, sizeof(hash), script->sha256_hex,
                         2 * sizeof(hash), NULL, NULL, NULL);
    sodium_bin2base64(integrity, sizeof(integrity), hash, sizeof(hash), BASE64);
    WEB_HTML(&page->html,
             "<p>{tools.script}</p><p class='copy'><code>"
             "&lt;script async src=\"{}assets/{}\" "
             "integrity=\"sha256-{}\" crossorigin "
             "title=\"{card.title}\" data-card=\"",
             web_string(page->room->url), web_string(script->path),
             web_string(integrity));
    write_address(page, "card", check);
    WEB_HTML(&page->html, "\"&gt;&lt;/script&gt;</code>");
    end_copy(page);
}

static void write_embed(struct web_page *page, const struct store_check *check)
{
    WEB_HTML(&page->html,
             "<details id='embed'><summary>{tools.embed}</summary>"
             "<p>{tools.card} <a href='{~}card/{}/'>{tools.preview}</a></p>"
             "<p class='copy'><code>&lt;iframe src=\"",
             web_item_address(check->item));
    write_address(page, "card", check);
    WEB_HTML(&page->html,
             "\" title=\"{card.title}\" width=\"100%\" height=\"340\" "
             "style=\"border:0\"&gt;&lt;/iframe&gt;</code>");
    end_copy(page);
    /* An integrity check needs a header that only a public node sends. */
    if (!page->room->is_static && !page->room->is_local &&
        page->room->url != NULL) {
        write_script_tag(page, check);
    }
    WEB_HTML(&page->html, "</details>\n");
}

void web_tools_write(struct web_page *page, const struct store_check *check)
{
    struct web_value id = web_item_address(check->item);
    WEB_HTML(&page->html, "<div class='tools'><h2>{tools}</h2>\n");
    write_share(page, check);
    write_citation(page, check);
    write_embed(page, check);
    WEB_HTML(&page->html,
             "<details id='download'><summary>{tools.download}</summary>"
             "<ul class='rows'><li><a href='{/}api/v1/claims/{}/proof' "
             "download='claim.proof'>{tools.proof}</a></li>"
             "<li><a href='{/}api/v1/claims/{}/chain.json' download>"
             "{tools.json}</a></li></ul></details>\n",
             id, id);
    web_report_offer(page, check);
    WEB_HTML(&page->html, "</div>\n");
}

void web_tools_write_check(struct web_page *page,
                           const struct store_check *check)
{
    struct web_value id = web_item_address(check->item);
    /* The proof is today's, and would contradict a page of the past. */
    if (check->as_of_s != STORE_NOW) {
        return;
    }
    WEB_HTML(&page->html,
             "<section id='check' data-claim='{}' data-root='{/}'>"
             "<h2>{check.title}</h2><p class='said'>{check.text}</p>"
             "<p class='acts'><a href='{/}api/v1/claims/{}/proof' "
             "download='claim.proof'>{check}</a></p>"
             "<p class='notice' role='alert' hidden>{check.failed}</p>"
             "<noscript><p class='small'>{check.offline} "
             "<code>assay verify claim.proof</code></p></noscript>"
             "</section>\n",
             id, id);
}
