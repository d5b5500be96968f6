/* SPDX-License-Identifier: Apache-2.0 */
/* What the fetches of captures.h ask of links. */
#include "peers_internal.h"

static struct assay_session *session_of(void *context, uint32_t peer)
{
    const struct node_peers *peers = context;
    const struct node_link *link = node_links_by_number(peers->links, peer);

    return link == NULL ? NULL : node_peer_session(link->peer);
}

static uint32_t next_peer(void *context, uint32_t after)
{
    const struct node_peers *peers = context;
    const struct node_link *link = NULL;
    uint32_t next = 0;

    while ((link = node_links_after(peers->links, link)) != NULL) {
        if ((link->state == NODE_LINK_OPEN ||
             link->state == NODE_LINK_NEIGHBOUR) &&
            link->number > after && (next == 0 || link->number < next)) {
            next = link->number;
        }
    }
    return next;
}

static enum assay_err ask(void *context, uint32_t peer,
                          const uint8_t sha256[ASSAY_HASH_SIZE],
                          uint64_t offset)
{
    const struct node_peers *peers = context;
    const struct node_link *link = node_links_by_number(peers->links, peer);
    struct assay_session *session = session_of(context, peer);

    /* The hash would tell others which page the desk is checking. */
    return session == NULL ||
                   !store_gate_shows_page(link->pages.ledger,
                                          &link->pages.audience, sha256)
               ? ASSAY_E_NOT_FOUND
               : assay_session_fetch_blob(session, sha256, offset);
}

static void cancel(void *context, uint32_t peer,
                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct assay_session *session = session_of(context, peer);

    if (session != NULL) {
        assay_session_cancel_blob(session, sha256);
    }
}

static void taken(void *context, uint32_t peer, size_t len)
{
    struct assay_session *session = session_of(context, peer);

    if (session != NULL) {
        assay_session_blob_taken(session, len);
    }
}

static const struct assay_key *key_of(void *context, uint32_t peer)
{
    const struct node_peers *peers = context;
    const struct node_link *link = node_links_by_number(peers->links, peer);

    return link == NULL ? NULL : link->node;
}

static void blame(void *context, uint32_t peer)
{
    const struct node_peers *peers = context;
    struct node_link *link = node_links_by_number(peers->links, peer);

    if (link != NULL) {
        node_link_log(link, NODE_LOG_WARN, "peer-sent-false-bytes",
                      "a capture's bytes don't match their hash");
        node_peer_blame(link->peer, ASSAY_OFFENCE_FALSE_BLOB);
    }
}

static bool may_log(void *context)
{
    const struct node_peers *peers = context;

    return node_links_may_log(peers->links);
}

/* A mirror shows whatever its first node shows. */
static const struct store_teams *followed(void *context)
{
    const struct node_peers *peers = context;

    return node_config_is_mirror(peers->with.given.config)
               ? NULL
               : node_records_followed(peers->records);
}

enum assay_err node_captured_new(struct node_peers *peers)
{
    const struct node_given *given = &peers->with.given;
    const struct node_captures_hooks hooks = {.context = peers,
                                              .node = given->key->pair.key,
                                              .is_once = given->is_alone,
                                              .next_peer = next_peer,
                                              .ask = ask,
                                              .cancel = cancel,
                                              .taken = taken,
                                              .key = key_of,
                                              .blame = blame,
                                              .may_log = may_log,
                                              .followed = followed};

    return node_captures_new(given->loop, given->ledger, given->log, &hooks,
                             &peers->captures);
}
