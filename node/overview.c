/* SPDX-License-Identifier: Apache-2.0 */
#include "overview.h"

#include "formats/text/display.h"
#include "node.h"
#include "process/clock.h"

#include <stdlib.h>

struct figures {
    bool is_readable;
    struct store_stats ledger;
    struct node_metrics_values node;
    struct workflow_conditions conditions;
    uint64_t free_bytes;
};

/* The caller frees the conditions. */
static struct figures measure(const struct node *node)
{
    struct figures figures = {.free_bytes =
                                  node->job_shared.figures.free_bytes};

    figures.is_readable =
        store_ledger_stats(node->ledger, &figures.ledger) == ASSAY_OK &&
        workflow_conditions_read(node->ledger, &figures.conditions) == ASSAY_OK;
    node_peers_measure(node->peers, &figures.node);
    return figures;
}

static const char *health_of(const struct figures *figures)
{
    if (!figures->is_readable) {
        return "blocked";
    }
    return figures->conditions.count > 0 ? "bad" : "good";
}

static void write_condition(struct web_html *html,
                            const struct workflow_condition *condition)
{
    const struct workflow_condition_words *words =
        workflow_condition_words(condition->kind);
    char since[FMT_TIME_MAX];

    fmt_time_words(condition->since_s, since);
    WEB_HTML(html,
             "<div lang='en' dir='ltr'><div class='notice'>"
             "<p><strong>{}</strong> "
             "{}</p><p>{}</p><p class='small'><code>{}</code> since {} "
             "<code>{}</code></p></div></div>\n",
             web_string(words->problem),
             web_name(assay_bytes_of(condition->detail)),
             web_string(words->advice), web_string(words->name),
             web_string(since), web_string(condition->subject));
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
    WEB_HTML(html, "<h1>{}</h1>\n<p class='small'><code>{}</code></p>\n",
             web_word("operator.health", health_of(&figures)),
             web_string(node->id));
    for (size_t i = 0; i < figures.conditions.count; i++) {
        write_condition(html, &figures.conditions.list[i]);
    }
    free(figures.conditions.list);
    WEB_HTML(html, "<h2>{}</h2>\n<ul class='rows'>\n", head.title);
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
