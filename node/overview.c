/* SPDX-License-Identifier: Apache-2.0 */
#include "overview.h"

#include "formats/text/display.h"
#include "node.h"
#include "process/clock.h"

#include <sys/statvfs.h>

/* A large batch can need this much. */
#define FREE_BYTES_MIN (UINT64_C(1) << 30)

struct figures {
    bool is_readable;
    struct store_stats ledger;
    struct node_metrics_values node;
    uint64_t free_bytes;
    size_t away_count;
};

static struct figures measure(const struct node *node)
{
    struct figures figures = {.is_readable = false};
    struct assay_control_peer peer;
    struct statvfs disk = {.f_bavail = 0};

    figures.is_readable =
        store_ledger_stats(node->ledger, &figures.ledger) == ASSAY_OK &&
        statvfs(node->dir, &disk) == 0;
    figures.free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
    node_peers_measure(node->peers, &figures.node);
    for (size_t i = 0; node_peers_at(node->peers, i, &peer); i++) {
        figures.away_count +=
            peer.is_static && peer.state < ASSAY_CONTROL_PEER_OPEN;
    }
    return figures;
}

/* The worst that is the case. */
static const char *health_of(const struct figures *figures)
{
    if (!figures->is_readable || figures->node.is_blocked != 0) {
        return "blocked";
    }
    if (figures->free_bytes < FREE_BYTES_MIN) {
        return "full";
    }
    return figures->away_count > 0 ? "away" : "good";
}

static void write_figure(struct web_html *html, const char *name,
                         struct web_value value)
{
    WEB_HTML(html, "<li>{}: <strong>{}</strong></li>\n",
             web_word("operator", name), value);
}

static void write_bytes(struct web_html *html, const char *name, uint64_t bytes)
{
    char size[FMT_SIZE_MAX];

    fmt_size(bytes, size);
    write_figure(html, name, web_string(size));
}

static void write_figures(struct web_html *html, const struct figures *figures)
{
    WEB_HTML(html, "<h2>{operator.size}</h2>\n<ul class='rows'>\n");
    write_figure(html, "records", web_count(figures->ledger.records));
    write_figure(html, "teams", web_count(figures->ledger.teams));
    write_figure(html, "captures",
                 web_count(figures->ledger.by_kind[ASSAY_KIND_CAPTURE]));
    write_bytes(html, "database", figures->ledger.disk_bytes);
    write_bytes(html, "free", figures->free_bytes);
    WEB_HTML(html, "</ul>\n<h2>{operator.work}</h2>\n<ul class='rows'>\n");
    write_figure(html, "added", web_count(figures->node.added));
    write_figure(html, "refused", web_count(figures->node.refused));
    write_figure(html, "queued",
                 web_count(figures->node.queued + figures->node.waiting));
    write_figure(html, "missing", web_count(figures->ledger.missing));
    write_figure(html, "wanted", web_count(figures->node.captures_wanted));
    WEB_HTML(html, "</ul>\n");
}

static void write_peer(struct web_html *html,
                       const struct assay_control_peer *peer)
{
    const char *state = peer->is_synced ? "synced" : "open";
    char id[ASSAY_ID_TEXT_MAX] = "";

    if (peer->state != ASSAY_CONTROL_PEER_OPEN &&
        peer->state != ASSAY_CONTROL_PEER_ACTIVE) {
        state = "away";
    }
    if (peer->has_key) {
        assay_id_format(ASSAY_ID_NODE, peer->node.bytes, id);
    }
    WEB_HTML(html,
             "<h3>{}: {}</h3>\n<p class='small'><code>{}</code> {}</p>\n<ul "
             "class='rows'>\n",
             web_name(peer->at), web_word("operator.peer", state),
             web_string(id), web_name(peer->agent));
    write_figure(html, "in", web_count(peer->records_in));
    write_figure(html, "out", web_count(peer->records_out));
    WEB_HTML(html, "</ul>\n");
}

void node_overview_write(const struct node *node, struct web_page *page)
{
    const struct figures figures = measure(node);
    const struct web_head head = {.title = web_word("operator.title", NULL),
                                  .is_unlisted = true};
    struct web_html *html = &page->html;
    struct assay_control_peer peer;
    char started[FMT_TIME_MAX];
    size_t count = 0;

    fmt_time_words(node_clock_wall_s() -
                       (node_clock_ms() - node->started_ms) / 1000,
                   started);
    web_page_begin(page, &head);
    WEB_HTML(
        html,
        "<h1>{}</h1>\n<p class='small'><code>{}</code></p>\n<h2>{}</h2>\n<ul "
        "class='rows'>\n",
        web_word("operator.health", health_of(&figures)), web_string(node->id),
        head.title);
    write_figure(html, "version", web_string(ASSAY_VERSION));
    write_figure(html, "started", web_string(started));
    write_figure(html, "folder", web_string(node->dir));
    WEB_HTML(html, "</ul>\n");
    write_figures(html, &figures);
    WEB_HTML(html, "<h2>{operator.peers}</h2>\n");
    for (; node_peers_at(node->peers, count, &peer); count++) {
        write_peer(html, &peer);
    }
    if (count == 0) {
        WEB_HTML(html, "<p>{operator.alone}</p>\n");
    }
    web_page_end(page);
}
