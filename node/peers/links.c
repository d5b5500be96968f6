/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

#include "../net/reach.h"
#include "../process/clock.h"
#include "formats/text/shell.h"
#include "protocol/check.h"
#include "protocol/session/session_bucket.h"
#include "store/peers/blob_view.h"
#include "store/peers/sync_view.h"

#include <stdio.h>
#include <stdlib.h>

/* So old may the time in a hello be, although both clocks are right. */
#define HELLO_AGE_S 10

/* How we call ourselves. */
#define AGENT "assayd " ASSAY_VERSION

/* Lines about strangers that are logged, at once and a second. A connection
 * costs a stranger next to nothing, and thousands a second would fill a disk.
 */
#define STRANGERS_LINES 1000
#define STRANGERS_LINES_RATE 2

/* In place of a count: the link that is awake was not woken yet. */
#define NOT_WOKEN SIZE_MAX

/* A link, with what only this file knows of it. */
struct own_link {
    struct node_link shown;
    struct node_links *links;
    struct assay_blob_view blobs;
    struct own_link *next;
    struct own_link *next_due; /* NULL: it has nothing to do. */
    struct node_reach *dial;   /* While dialling. */
    enum node_link_state told; /* As the last event said. */
    uint64_t seen_lsn;         /* The last LSN of the view that it had last, */
    bool is_seen_fixed; /* or of the first one in the running comparison. */
};

struct node_links {
    const struct node_given *given;
    struct store_sync_view *view; /* Lent to the peer that is awake. */
    struct node_costs *costs;
    struct node_reacher reacher;
    uint8_t nonce[ASSAY_HELLO_NONCE_SIZE];
    struct assay_follows follows;
    bool is_paused;
    uint64_t withheld_lsn;

    struct own_link *first;
    uint32_t last_number;
    struct own_link *last_due; /* A ring: the first one follows the last. */
    struct own_link *awake;    /* Its news is being taken. */
    size_t taken;              /* What its session said, or NOT_WOKEN. */

    struct assay_session_stats ended; /* Sums of sessions that are over. */
    struct session_bucket lines;      /* About strangers. */
    uint64_t lines_left_out;
    uint8_t space[ASSAY_SESSION_BUFFER]; /* For the peer that is awake. */
};

static struct own_link *own(struct node_link *link)
{
    return (struct own_link *)link; /* It is the first member. */
}

static void make_due(void *context)
{
    struct own_link *link = context;
    struct node_links *links = link->links;

    if (link->next_due != NULL) {
        return;
    }
    if (links->last_due == NULL) {
        link->next_due = link;
    } else {
        link->next_due = links->last_due->next_due;
        links->last_due->next_due = link;
    }
    links->last_due = link;
}

/* The link that has been due for longest; NULL. */
static struct own_link *take_due(struct node_links *links)
{
    struct own_link *last = links->last_due;
    struct own_link *link = NULL;

    if (last != NULL) {
        link = last->next_due;
        last->next_due = link->next_due;
        links->last_due = link == last ? NULL : last;
        link->next_due = NULL;
    }
    return link;
}

static void set_state(struct own_link *link, enum node_link_state state)
{
    link->shown.state = state;
    make_due(link);
}

static void end(struct own_link *link, enum store_peer_reason reason,
                const char *why)
{
    link->shown.reason = reason;
    (void)snprintf(link->shown.why, sizeof(link->shown.why), "%s", why);
    set_state(link, NODE_LINK_OVER);
}

/* Counts what was spent on a link, and lets it rest where its address has taken
 * too much. Listed nodes, and those that a sync waits for, take what they
 * need. */
static void charge(void *context, uint64_t spent_us)
{
    struct own_link *link = context;
    struct node_peer *peer = link->shown.peer;
    uint64_t until_ms = node_costs_add(
        link->links->costs, node_peer_origin(peer), node_clock_ms(), spent_us);

    if (link->shown.sync_ms == 0 && !link->shown.is_listed) {
        node_peer_rest(peer, until_ms);
    }
}

/* --- The hooks of peers */

/* NOLINTBEGIN(readability-non-const-parameter): the type is the session's. */
static enum assay_err delay_file(void *context,
                                 const uint8_t sha256[ASSAY_HASH_SIZE],
                                 uint64_t *size_out)
{
    (void)context;
    (void)sha256;
    (void)size_out;
    return ASSAY_E_BUSY;
}
/* NOLINTEND(readability-non-const-parameter) */

static void offer_files(struct own_link *link)
{
    link->blobs = store_blob_view_shown(&link->shown.pages);
    if (node_links_are_withholding(link->links)) {
        link->blobs.size = delay_file;
    }
}

static const struct assay_sync_view *view_begin(void *context)
{
    const struct own_link *link = context;
    struct node_links *links = link->links;

    if (store_sync_view_begin(links->given->ledger, &links->view) != ASSAY_OK) {
        return NULL;
    }
    store_sync_view_for(links->view, &link->shown.pages.audience);
    store_sync_view_withhold(links->view, links->withheld_lsn);
    if (link->shown.parted_lsn != 0) {
        store_sync_view_end_at(links->view, link->shown.parted_lsn);
    }
    return store_sync_view_of(links->view);
}

static void view_end(void *context)
{
    struct own_link *link = context;
    struct assay_session_stats stats;

    if (!link->is_seen_fixed) {
        node_peer_stats(link->shown.peer, &stats);
        link->seen_lsn = store_sync_view_last_lsn(link->links->view);
        link->is_seen_fixed = stats.is_exchanging || !link->shown.is_compared;
    }
    store_sync_view_end(link->links->view);
}

static void on_opened(void *context, struct assay_session_config *config)
{
    struct own_link *link = context;
    const struct node_links *links = link->links;

    link->shown.address.node = *node_peer_key(link->shown.peer);
    link->shown.node = &link->shown.address.node;
    config->own_key = links->given->key->pair.key;
    memcpy(config->own_nonce, links->nonce, sizeof(config->own_nonce));
    config->time_s = node_clock_wall_s();
    config->agent = assay_bytes_of(AGENT);
    config->follows = links->follows;
    config->blobs = &link->blobs;
    config->offers_corrections = !node_config_is_mirror(links->given->config);
    config->blob_rate = links->given->config->captures_rate;
    set_state(link, NODE_LINK_GREETING);
}

static void add_stats(struct assay_session_stats *sums,
                      const struct own_link *link)
{
    struct assay_session_stats stats;

    node_peer_stats(link->shown.peer, &stats);
    sums->bytes_in += stats.bytes_in;
    sums->bytes_out += stats.bytes_out;
    sums->records_out += stats.records_out;
    sums->blob_bytes_in += stats.blob_bytes_in;
    sums->blob_bytes_out += stats.blob_bytes_out;
}

static void on_over(void *context, const char *why, bool is_fault)
{
    struct own_link *link = context;
    const struct assay_key *other = node_peer_wrong_key(link->shown.peer);
    struct node_address address = link->shown.address;
    char text[NODE_ADDRESS_TEXT_MAX];
    char advice[NODE_PEER_WHY_MAX];

    node_link_log(&link->shown, is_fault ? NODE_LOG_WARN : NODE_LOG_INFO,
                  "peer-closed", why);
    if (other != NULL) {
        address.node = *other;
        node_address_format(&address, text);
        (void)snprintf(advice, sizeof(advice),
                       "another node answered. If its operator confirms this "
                       "new key, run \"assay sync %.230s\"",
                       fmt_shell_word(text).text);
        why = advice;
    }
    add_stats(&link->links->ended, link);
    end(link, node_peer_reason(link->shown.peer), why);
}

static void on_gone(void *context)
{
    struct own_link *link = context;

    link->shown.peer = NULL;
    make_due(link); /* To be freed. */
}

static const struct node_peer_hooks hooks = {.view_begin = view_begin,
                                             .view_end = view_end,
                                             .soon = make_due,
                                             .opened = on_opened,
                                             .compared = charge,
                                             .over = on_over,
                                             .gone = on_gone};

/* --- How a link begins */

static struct own_link *add_link(struct node_links *links,
                                 enum node_purpose purpose)
{
    struct own_link *link = calloc(1, sizeof(*link));

    if (link == NULL) {
        return NULL;
    }
    do {
        links->last_number++;
    } while (links->last_number == 0 ||
             node_links_by_number(links, links->last_number) != NULL);
    link->links = links;
    link->shown.number = links->last_number;
    link->shown.purpose = purpose;
    link->shown.pages.ledger = links->given->ledger;
    offer_files(link);
    link->next = links->first;
    links->first = link;
    return link;
}

/* Begins to speak over a connection; false without memory. */
static bool begin(struct own_link *link, struct node_wire *wire)
{
    const struct node_links *links = link->links;
    struct node_peer_config config = {
        .loop = links->given->loop,
        .wire = wire,
        .is_dialled = link->shown.purpose != NODE_FROM_OUTSIDE,
        .own = &links->given->key->pair,
        .expected = link->shown.node,
        .handshake_ms = links->given->config->handshake_s * 1000,
        .space = link->links->space,
        .is_paused = &links->is_paused,
        .hooks = &hooks,
        .context = link};

    if (node_peer_new(&config, &link->shown.peer) != ASSAY_OK) {
        node_wire_close(wire);
        return false;
    }
    memcpy(link->shown.moved_to, wire->moved_to, sizeof(wire->moved_to));
    link->told = NODE_LINK_HANDSHAKE;
    set_state(link, NODE_LINK_HANDSHAKE);
    charge(link, 0);
    return true;
}

void node_links_accept(struct node_links *links, struct node_wire *wire)
{
    struct own_link *link = add_link(links, NODE_FROM_OUTSIDE);

    if (link == NULL) {
        node_wire_close(wire);
    } else if (begin(link, wire)) {
        link->shown.address.at = wire->at;
        link->shown.address.way = wire->is_web ? NODE_BY_HTTP : NODE_BY_TCP;
    } else {
        end(link, STORE_PEER_DROPPED, "out of memory");
    }
}

static void fail(struct own_link *link, const struct node_failure *failure)
{
    struct node_log_line line;
    char text[NODE_ADDRESS_TEXT_MAX];

    node_address_format(&link->shown.address, text);
    node_log_begin(&line, link->links->given->log, NODE_LOG_INFO,
                   "dial-failed");
    node_log_text(&line, "peer", text);
    node_log_text(&line, "reason", failure->text);
    node_log_end(&line);
    end(link, failure->reason, failure->text);
}

static void on_dialled(void *context, struct node_wire *wire,
                       const struct node_failure *failure)
{
    static const struct node_failure no_memory = {STORE_PEER_DROPPED,
                                                  "out of memory"};
    struct own_link *link = context;

    link->dial = NULL;
    if (wire == NULL) {
        fail(link, failure);
    } else if (!begin(link, wire)) {
        fail(link, &no_memory);
    }
}

/* Whether one more may be dialled for a purpose. */
static bool may_dial(const struct node_links *links, enum node_purpose purpose)
{
    size_t all = 0;
    size_t members = 0;

    for (const struct own_link *link = links->first; link != NULL;
         link = link->next) {
        all += link->dial != NULL;
        members +=
            link->dial != NULL && link->shown.purpose == NODE_FOR_MEMBERS;
    }
    return all < NODE_DIALS_MAX &&
           (purpose != NODE_FOR_MEMBERS || members < NODE_DIALS_MEMBERS_MAX);
}

bool node_links_dial(struct node_links *links,
                     const struct node_address *address,
                     enum node_purpose purpose)
{
    bool may = may_dial(links, purpose);
    struct own_link *link = add_link(links, purpose);

    if (link == NULL) {
        return false;
    }
    link->shown.address = *address;
    link->shown.node = &link->shown.address.node;
    if (!may || node_reach_start(&links->reacher, address, on_dialled, link,
                                 &link->dial) != ASSAY_OK) {
        end(link, STORE_PEER_DROPPED, "too many connection attempts at once");
    }
    return true;
}

/* --- The queue */

static void on_hello(struct own_link *link, const struct assay_hello *hello)
{
    const struct node_config *config = link->links->given->config;
    int len = hello->agent.len < sizeof(link->shown.agent)
                  ? (int)hello->agent.len
                  : ASSAY_HELLO_AGENT_MAX;

    (void)snprintf(link->shown.agent, sizeof(link->shown.agent), "%.*s", len,
                   len == 0 ? "" : (const char *)hello->agent.data);
    /* PROTOCOL 5.6: "A side MUST treat a peer as part of a desk, and so as
     * entitled to its drafts, only if two conditions hold: the handshake has
     * proved that the peer has the node key of one of that desk's nodes, and
     * the peer's hello declares that it keeps drafts inside their desk (feature
     * 3)." */
    link->shown.pages.audience = (struct store_audience){
        .is_at_home = node_config_has_mirror(config, link->shown.node) ||
                      node_list_has_key(&config->mirror_of, link->shown.node),
        .has_node = hello->holds_back,
        .node = link->shown.address.node};
    link->shown.knows_desks = hello->holds_back && hello->knows_desks;
    link->shown.offers_corrections =
        hello->offers_corrections && !node_config_is_mirror(config);
    link->shown.is_clock_behind =
        hello->time_s + HELLO_AGE_S < node_clock_wall_s();
    node_link_log(&link->shown, NODE_LOG_INFO, "peer-open", NULL);
    set_state(link, NODE_LINK_OPEN);
}

/* A mirror needs no team in common. */
static bool is_for_mirror(const struct own_link *link)
{
    const struct node_config *config = link->links->given->config;

    return node_config_is_mirror(config) ||
           node_config_has_mirror(config, link->shown.node);
}

static void on_synced(struct own_link *link,
                      const struct assay_session_event *said)
{
    const bool is_equal = said->is_equal;
    bool is_news =
        !link->shown.is_compared || is_equal != link->shown.is_in_step;

    node_link_log(&link->shown, is_news ? NODE_LOG_INFO : NODE_LOG_DEBUG,
                  is_equal ? "peer-in-step" : "peer-differs", NULL);
    link->shown.is_compared = true;
    link->shown.is_in_step = is_equal;
    link->shown.compared_lsn = link->seen_lsn;
    link->is_seen_fixed = false;
    link->shown.shares_no_team = said->shares_no_team && !is_for_mirror(link);
}

static void wake(struct node_links *links, struct own_link *link)
{
    const struct assay_session_events *said =
        node_peer_events(link->shown.peer);

    node_peer_wake(link->shown.peer);
    links->taken = 0;
    for (size_t i = 0; i < said->count; i++) {
        if (said->list[i].type == ASSAY_SESSION_HELLO) {
            on_hello(link, &said->list[i].hello);
        } else if (said->list[i].type == ASSAY_SESSION_SYNCED) {
            on_synced(link, &said->list[i]);
        }
    }
}

/* What the session of the link that is awake said next; NULL. Its beginning and
 * its end show in the link's state. */
static const struct assay_session_event *take_said(struct node_links *links)
{
    const struct node_peer *peer = links->awake->shown.peer;

    while (peer != NULL && links->taken < node_peer_events(peer)->count) {
        const struct assay_session_event *said =
            &node_peer_events(peer)->list[links->taken++];

        if (said->type != ASSAY_SESSION_HELLO &&
            said->type != ASSAY_SESSION_CLOSED) {
            return said;
        }
    }
    return NULL;
}

/* The next news of the link that is awake. The end comes last. */
static bool take_news(struct node_links *links,
                      struct node_link_event *event_out)
{
    struct own_link *link = links->awake;
    enum node_link_state state = link->shown.state;

    *event_out =
        (struct node_link_event){.link = &link->shown, .before = link->told};
    if (state == link->told || state == NODE_LINK_OVER) {
        event_out->said = take_said(links);
    }
    if (event_out->said != NULL) {
        return true;
    }
    link->told = state;
    return state != event_out->before;
}

static void forget(struct own_link *link)
{
    struct own_link **at = &link->links->first;

    while (*at != link) {
        at = &(*at)->next;
    }
    *at = link->next;
    free(link);
}

bool node_links_next_event(struct node_links *links,
                           struct node_link_event *event_out)
{
    for (;;) {
        struct own_link *link = links->awake;

        if (link == NULL) {
            link = take_due(links);
            links->awake = link;
            links->taken = NOT_WOKEN;
        }
        if (link == NULL || take_news(links, event_out)) {
            return link != NULL;
        }
        if (links->taken == NOT_WOKEN && link->shown.peer != NULL) {
            wake(links, link);
            continue;
        }
        links->awake = NULL;
        if (link->shown.state == NODE_LINK_OVER && link->shown.peer == NULL &&
            link->next_due == NULL) {
            forget(link);
        }
    }
}

bool node_links_have_work(const struct node_links *links)
{
    return links->last_due != NULL;
}

/* --- All links */

enum assay_err node_links_new(const struct node_given *given,
                              struct node_costs *costs,
                              struct node_links **links_out)
{
    struct node_links *links = calloc(1, sizeof(*links));
    enum assay_err err = ASSAY_E_NOMEM;

    if (links != NULL) {
        err = node_resolver_new(given->loop, &links->reacher.resolver);
    }
    if (err != ASSAY_OK) {
        free(links);
        return err;
    }
    links->given = given;
    links->reacher.loop = given->loop;
    links->costs = costs;
    node_random(links->nonce, sizeof(links->nonce));
    assay_session_bucket_init(&links->lines, STRANGERS_LINES_RATE,
                              STRANGERS_LINES, node_clock_ms());
    *links_out = links;
    return ASSAY_OK;
}

void node_links_free(struct node_links *links)
{
    if (links != NULL) {
        ASSAY_CHECK(links->first == NULL);
        node_resolver_free(links->reacher.resolver);
        node_authorities_clear(&links->reacher.authorities);
        free(links);
    }
}

struct node_link *node_links_after(const struct node_links *links,
                                   const struct node_link *link)
{
    struct own_link *next =
        link == NULL ? links->first : ((const struct own_link *)link)->next;

    return next == NULL ? NULL : &next->shown;
}

struct node_link *node_links_by_number(const struct node_links *links,
                                       uint64_t number)
{
    struct node_link *link = node_links_after(links, NULL);

    while (link != NULL &&
           (link->state == NODE_LINK_OVER || link->number != number)) {
        link = node_links_after(links, link);
    }
    return link;
}

struct node_link *node_links_to(const struct node_links *links,
                                const struct assay_key *node)
{
    struct node_link *best = NULL;
    struct node_link *link = NULL;

    while ((link = node_links_after(links, link)) != NULL) {
        if (link->state != NODE_LINK_OVER && link->node != NULL &&
            assay_key_equal(link->node, node) &&
            (best == NULL || link->state > best->state)) {
            best = link;
        }
    }
    return best;
}

void node_links_pause(struct node_links *links, bool is_paused)
{
    bool was_paused = links->is_paused;

    links->is_paused = is_paused;
    for (struct own_link *link = links->first;
         was_paused && !is_paused && link != NULL; link = link->next) {
        make_due(link);
    }
}

void node_links_withhold(struct node_links *links, uint64_t last_lsn)
{
    links->withheld_lsn = last_lsn;
    for (struct own_link *link = links->first; link != NULL;
         link = link->next) {
        offer_files(link);
    }
}

bool node_links_are_withholding(const struct node_links *links)
{
    return links->withheld_lsn != 0;
}

void node_links_follow(struct node_links *links,
                       const struct assay_follows *follows)
{
    links->follows = *follows;
    for (struct own_link *link = links->first; link != NULL;
         link = link->next) {
        struct assay_session *session = node_peer_session(link->shown.peer);

        if (session != NULL &&
            assay_session_follow(session, follows) == ASSAY_OK) {
            assay_session_sync(session);
        }
    }
}

void node_links_compare(struct node_links *links, uint64_t except)
{
    for (struct own_link *link = links->first; link != NULL;
         link = link->next) {
        struct assay_session *session = node_peer_session(link->shown.peer);

        if (session != NULL && link->shown.number != except) {
            assay_session_sync(session);
        }
    }
}

void node_links_stop(struct node_links *links)
{
    for (struct own_link *link = links->first; link != NULL;
         link = link->next) {
        node_link_close(&link->shown, ASSAY_CLOSE_DONE, "stopping");
    }
}

void node_links_stats(const struct node_links *links,
                      struct assay_session_stats *stats_out)
{
    *stats_out = links->ended;
    for (const struct own_link *link = links->first; link != NULL;
         link = link->next) {
        if (link->shown.state != NODE_LINK_OVER) {
            add_stats(stats_out, link);
        }
    }
}

bool node_links_may_log(struct node_links *links)
{
    uint64_t now_ms = node_clock_ms();

    if (!assay_session_bucket_has(&links->lines, now_ms, 1)) {
        links->lines_left_out++;
        return false;
    }
    assay_session_bucket_take(&links->lines, now_ms, 1);
    return true;
}

/* --- One link */

void node_link_close(struct node_link *link, enum assay_close_code code,
                     const char *text)
{
    struct own_link *closed = own(link);

    if (closed->dial != NULL) {
        node_reach_cancel(closed->dial);
        closed->dial = NULL;
        end(closed, STORE_PEER_DROPPED, text);
    } else if (link->peer != NULL) {
        node_peer_close(link->peer, code, text);
    }
}

uint64_t node_link_heard_s(const struct node_link *link)
{
    const uint64_t silent_ms =
        link->peer == NULL ? 0
                           : node_clock_ms() - node_peer_heard_ms(link->peer);

    return node_clock_wall_s() - silent_ms / 1000;
}

void node_link_set_neighbour(struct node_link *link, bool is_neighbour)
{
    if (link->state != NODE_LINK_OVER) {
        node_link_log(link, NODE_LOG_DEBUG,
                      is_neighbour ? "neighbour-up" : "neighbour-down", NULL);
        set_state(own(link),
                  is_neighbour ? NODE_LINK_NEIGHBOUR : NODE_LINK_OPEN);
    }
}

bool node_link_send(struct node_link *link,
                    const struct assay_cbor_writer *writer)
{
    struct assay_session *session = node_peer_session(link->peer);
    struct assay_bytes bytes;

    return session != NULL &&
           assay_cbor_writer_finish(writer, &bytes) == ASSAY_OK &&
           assay_session_pass(session, bytes) == ASSAY_OK;
}

bool node_link_may_log(struct node_link *link)
{
    return link->purpose != NODE_FROM_OUTSIDE || link->is_listed ||
           node_links_may_log(own(link)->links);
}

void node_link_log(struct node_link *link, enum node_log_level level,
                   const char *event, const char *why)
{
    struct node_links *links = own(link)->links;
    const struct assay_key *key = node_peer_key(link->peer);
    struct node_log_line line;
    char text[NODE_ENDPOINT_TEXT_MAX];

    node_log_begin(&line, links->given->log, level, event);
    if (!line.is_on || !node_link_may_log(link)) {
        return;
    }
    node_endpoint_format(node_peer_at(link->peer), text);
    node_log_text(&line, "at", text);
    if (link->address.way != NODE_BY_TCP) {
        node_log_text(&line, "by", "websocket");
    }
    if (key != NULL) {
        char node[ASSAY_ID_TEXT_MAX];

        assay_id_format(ASSAY_ID_NODE, key->bytes, node);
        node_log_text(&line, "node", node);
    }
    node_log_text(&line, "side",
                  link->purpose == NODE_FROM_OUTSIDE ? "in" : "dialled");
    if (why != NULL) {
        node_log_text(&line, "reason", why);
    }
    if (links->lines_left_out > 0) {
        node_log_number(&line, "left-out", links->lines_left_out);
        links->lines_left_out = 0;
    }
    node_log_end(&line);
}
