/* SPDX-License-Identifier: Apache-2.0 */
#include "corrections.h"

#include "../process/clock.h"
#include "protocol/key.h"
#include "proving.h"
#include "pump.h"
#include "store/peers/corrections.h"
#include "store/teams/suppliers.h"
#include "store/teams/trust.h"
#include "store/transfer/proofs.h"
#include "system/array.h"
#include "waits.h"

#include <stdlib.h>

/* Records come in bursts, and one list or one search does for a burst. */
#define GATHER_MS 200

/* An offer is put off for so long after another peer's, which most likely
 * brings the same records. */
#define PUT_OFF_MS 3000

/* How long a sync waits for a peer's list or answer. */
#define ANSWER_MS 10000

/* A peer gets a tenth of a thread's time for its searches. */
#define REST_TIMES 9

#define WARN_PAUSE_MS 3600000

/* Proofs that this node has fetched are no new records, so it looks for them.
 */
#define LOOK_MS 2000

/* A link that offers corrections. */
struct talk {
    struct talk *next;
    uint32_t link;
    struct assay_key node;

    /* Our list, on the loop. */
    bool has_synced;
    bool was_put_off;
    uint64_t send_ms; /* When to send it if it differs; 0: never. */
    uint8_t sent[ASSAY_HASH_SIZE]; /* The hash of the last one. */
    uint64_t cursor;
    uint64_t answer_ms; /* Until when its answer is awaited; 0: it has come. */
    uint64_t list_ms;   /* The same for the peer's first list. */
    bool has_list;      /* The peer's last list was not empty. */
    struct assay_buffer listed; /* That list, for the loop. */
    struct assay_buffer heads;  /* Of its offers since its last answer began. */

    /* The peer's list. These belong to the pool during a turn. */
    struct assay_buffer holds;
    bool needs_answer;
    bool is_fellow; /* It shares a desk, and has had its first answer. */
    uint64_t searched_lsn;
    uint64_t rest_ms;
    struct node_proving proving;
};

struct node_corrections {
    const struct node_given *given;
    struct node_links *links;
    struct node_records *records;
    struct node_pump pump;
    struct talk *talks;
    uint64_t search_ms; /* When the next turn is due; 0: none is. */
    uint64_t look_ms;   /* When to take one anyway, if a peer has a list. */
    uint64_t quiet_ms;  /* Until then a peer may ask for what was offered. */
    uint32_t taker;     /* The link whose offer was taken last, and when. */
    uint64_t taken_ms;
    uint64_t warn_ms; /* From when on it may warn again. */
    /* The rest that ended links have left. Strangers take it over, so they gain
     * nothing by connecting again. */
    uint64_t rest_ms;

    /* Of a turn. New talks come before these, so the pool never meets them. */
    struct talk *searched;
    uint64_t again_ms; /* When one that rests is due; 0: none does. */
    bool has_offered;
};

static struct talk *find(struct talk *first, uint32_t link)
{
    while (first != NULL && first->link != link) {
        first = first->next;
    }
    return first;
}

static void set_earlier(uint64_t *due_ms, uint64_t at_ms)
{
    if (at_ms != 0 && (*due_ms == 0 || at_ms < *due_ms)) {
        *due_ms = at_ms;
    }
}

/* --- Offering, on the pool */

static void take_proof(const struct node_corrections *corrections,
                       struct assay_bytes file)
{
    struct assay_proof *proof = NULL;
    size_t count = 0;

    if (assay_proof_open_any(file, &proof) != ASSAY_OK) {
        return;
    }
    const enum assay_err err = store_proofs_take(
        corrections->given->ledger, proof, node_clock_wall_s(), &count);

    if (err != ASSAY_OK) {
        node_log_event(corrections->given->log, NODE_LOG_ERROR,
                       "ledger-not-writable", "reason", assay_err_phrase(err));
    }
    assay_proof_free(proof);
}

static void on_message(void *context, uint32_t link,
                       const struct assay_desk_message *message)
{
    const struct node_corrections *corrections = context;
    struct talk *talk = find(corrections->searched, link);

    if (message->step == ASSAY_DESK_PROOF) {
        take_proof(corrections, message->data);
    } else if (talk != NULL) {
        node_proving_note_list(&talk->proving, message->data);
        store_corrections_read_holds(message->data, &talk->holds);
        talk->needs_answer = true;
        talk->searched_lsn = 0;
    }
}

/* After an error, or if the offer is full, the peer's next list brings the
 * rest. PROTOCOL 5.7: "A side MUST answer each holds with an offer, which may
 * be empty." */
static void search(struct node_corrections *corrections, struct talk *talk,
                   struct store_view *view)
{
    const uint64_t began_ms = node_clock_ms();
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer offer;

    assay_cbor_writer_init(&offer, space, sizeof(space));
    if (store_corrections_write_offer(view, &talk->holds, talk->searched_lsn,
                                      &offer) == ASSAY_OK &&
        store_corrections_offer_fallen(view, &talk->node, talk->searched_lsn,
                                       &offer) == ASSAY_OK) {
        talk->searched_lsn = store_view_last_lsn(view);
    }
    if (offer.len > 0 || talk->needs_answer) {
        node_letters_write(
            &corrections->pump.replies, talk->link,
            &(struct assay_desk_message){.step = ASSAY_DESK_OFFER,
                                         .data = {space, offer.len}});
    }
    if (offer.len > 0) {
        corrections->has_offered = true;
        node_proving_note_offer(&talk->proving);
    }
    talk->needs_answer = false;
    talk->rest_ms = node_clock_ms() + REST_TIMES * (node_clock_ms() - began_ms);
}

static void run_turn(void *context)
{
    struct node_corrections *corrections = context;
    struct store_view *view = NULL;

    node_pump_dispatch(&corrections->pump, on_message, corrections);
    if (store_view_begin(corrections->given->ledger, STORE_NOW, &view) !=
        ASSAY_OK) {
        corrections->again_ms = node_clock_ms() + PUT_OFF_MS;
        return;
    }
    for (struct talk *talk = corrections->searched; talk != NULL;
         talk = talk->next) {
        const bool is_due = talk->needs_answer ||
                            ((talk->holds.len > 0 || talk->is_fellow) &&
                             talk->searched_lsn != store_view_last_lsn(view));

        if (is_due && node_clock_ms() < talk->rest_ms) {
            set_earlier(&corrections->again_ms, talk->rest_ms);
        } else if (is_due) {
            search(corrections, talk, view);
        }
        set_earlier(&corrections->again_ms,
                    node_proving_run(&talk->proving, view, &talk->holds,
                                     talk->link, &corrections->pump.replies));
    }
    store_view_end(view);
}

/* --- Offering, on the loop */

static void end_turn(void *context)
{
    struct node_corrections *corrections = context;

    set_earlier(&corrections->search_ms, corrections->again_ms);
    if (corrections->has_offered &&
        corrections->quiet_ms < node_clock_ms() + NODE_QUIET_MS) {
        corrections->quiet_ms = node_clock_ms() + NODE_QUIET_MS;
    }
}

static void free_talk(struct talk *talk)
{
    assay_buffer_clear(&talk->holds);
    assay_buffer_clear(&talk->heads);
    assay_buffer_clear(&talk->listed);
    store_proof_queue_clear(&talk->proving.queue);
    free(talk);
}

static void drop_ended(struct node_corrections *corrections)
{
    for (struct talk **at = &corrections->talks; *at != NULL;) {
        struct talk *talk = *at;

        if (node_links_by_number(corrections->links, talk->link) == NULL) {
            *at = talk->next;
            if (talk->rest_ms > corrections->rest_ms) {
                corrections->rest_ms = talk->rest_ms;
            }
            free_talk(talk);
        } else {
            at = &talk->next;
        }
    }
}

static bool shares_desk(const struct node_corrections *corrections,
                        const struct talk *talk)
{
    const struct node_link *link =
        node_links_by_number(corrections->links, talk->link);

    return link != NULL && link->shares_desk;
}

static void begin_turn(struct node_corrections *corrections)
{
    corrections->search_ms = 0;
    corrections->look_ms = node_clock_ms() + LOOK_MS;
    corrections->searched = corrections->talks;
    for (struct talk *talk = corrections->talks; talk != NULL;
         talk = talk->next) {
        talk->is_fellow =
            talk->searched_lsn != 0 && shares_desk(corrections, talk);
    }
    corrections->again_ms = 0;
    corrections->has_offered = false;
    node_pump_begin_turn(&corrections->pump);
}

/* --- Asking */

static bool is_shared(void *session, const struct assay_id *team)
{
    return assay_session_shares_team(session, team);
}

static void send_holds(struct node_corrections *corrections, struct talk *talk)
{
    struct node_link *link =
        node_links_by_number(corrections->links, talk->link);
    struct assay_session *session =
        link == NULL ? NULL : node_peer_session(link->peer);
    uint8_t space[ASSAY_DESK_DATA_MAX];
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_cbor_writer holds;
    struct store_view *view = NULL;

    talk->send_ms = 0;
    if (session == NULL || store_view_begin(corrections->given->ledger,
                                            STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    assay_cbor_writer_init(&holds, space, sizeof(space));
    const enum assay_err err = store_corrections_write_holds(
        view, is_shared, session, &talk->cursor, &holds);
    const struct assay_bytes data = {space, holds.len};

    store_view_end(view);
    assay_hash(data, hash);
    if (err == ASSAY_OK && memcmp(hash, talk->sent, sizeof(hash)) != 0) {
        memcpy(talk->sent, hash, sizeof(hash));
        talk->answer_ms = node_clock_ms() + ANSWER_MS;
        node_letters_write(&corrections->pump.outbox, talk->link,
                           &(struct assay_desk_message){
                               .step = ASSAY_DESK_HOLDS, .data = data});
    }
}

/* PROTOCOL 5.9: "A stranger that has dialled in does not count as a supplier."
 */
static void note_supplier(const struct node_corrections *corrections,
                          const struct talk *talk, const struct node_link *link)
{
    struct store_ledger *ledger = corrections->given->ledger;
    const struct assay_session *session = node_peer_session(link->peer);
    struct assay_buffer teams = {};
    struct assay_id team = {};
    struct store_view *view = NULL;
    uint64_t since_s = 0;

    if (!talk->has_synced || talk->list_ms != 0 || session == NULL ||
        (link->purpose == NODE_FROM_OUTSIDE && !link->is_listed) ||
        store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    while (store_trust_next(view, &team, &since_s) == ASSAY_OK) {
        if (teams.len == 0) {
            SYSTEM_ARRAY_ADD(&teams, (struct assay_id){});
        }
        if (assay_session_shares_team(session, &team) &&
            !store_corrections_peer_holds(view, &talk->listed, &team)) {
            SYSTEM_ARRAY_ADD(&teams, team);
        }
    }
    store_view_end(view);
    store_suppliers_note(ledger, node_clock_wall_s(), link->node, &teams);
    assay_buffer_clear(&teams);
}

/* A peer is put off only once in a row, so no liar can keep it waiting. */
static bool puts_off(struct node_corrections *corrections, struct talk *talk)
{
    const uint64_t now_ms = node_clock_ms();

    talk->was_put_off = !talk->was_put_off && corrections->taker != 0 &&
                        corrections->taker != talk->link &&
                        now_ms < corrections->taken_ms + PUT_OFF_MS;
    if (talk->was_put_off) {
        set_earlier(&talk->send_ms, now_ms + PUT_OFF_MS);
    } else {
        corrections->taker = talk->link;
        corrections->taken_ms = now_ms;
    }
    return talk->was_put_off;
}

/* PROTOCOL 5.7: "A side MUST ignore an offer for a team of which it holds no
 * record." */
static bool is_wanted(const struct node_corrections *corrections,
                      const struct assay_id *team, const struct assay_id *head)
{
    struct store_view *view = NULL;
    struct store_row row;
    const bool is_wanted =
        store_view_begin(corrections->given->ledger, STORE_NOW, &view) ==
            ASSAY_OK &&
        store_view_by_id(view, team, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_FOUND &&
        store_view_by_id(view, head, &row) == ASSAY_E_NOT_FOUND;

    store_view_end(view);
    return is_wanted;
}

/* Says so, once an hour at most, if the team's quota for the day is used up. */
static bool has_quota(struct node_corrections *corrections,
                      const struct assay_id *team)
{
    const uint64_t now_ms = node_clock_ms();
    char text[ASSAY_ID_TEXT_MAX];

    if (node_records_expect(corrections->records, team)) {
        return true;
    }
    /* A link that exists only for a sync must stay until the proofs come. */
    corrections->quiet_ms = now_ms + 2 * NODE_PROVING_DELAY_MS;
    if (now_ms >= corrections->warn_ms) {
        corrections->warn_ms = now_ms + WARN_PAUSE_MS;
        assay_id_format(ASSAY_ID_TEAM, team->hash, text);
        node_log_event(corrections->given->log, NODE_LOG_WARN,
                       "correction-waits", "team", text);
    }
    return false;
}

static void take_offer(struct node_corrections *corrections, struct talk *talk,
                       struct assay_session *session, struct assay_bytes data)
{
    struct assay_cbor_reader offer;
    struct assay_id team;
    struct assay_id head;
    bool is_first = true;

    if (talk->answer_ms != 0 && talk->cursor != 0) {
        set_earlier(&talk->send_ms, node_clock_ms()); /* The list goes on. */
    }
    if (talk->answer_ms != 0 ||
        talk->heads.len > STORE_OFFER_MAX * sizeof(head)) {
        assay_buffer_clear(&talk->heads);
    }
    talk->answer_ms = 0;
    assay_cbor_reader_init(&offer, data);
    for (size_t i = 0; i < STORE_OFFER_MAX &&
                       store_corrections_read_offer(&offer, &team, &head);
         i++) {
        if (!is_wanted(corrections, &team, &head)) {
            continue;
        }
        SYSTEM_ARRAY_ADD(&talk->heads, head);
        /* Whatever comes of it, the next list is sent even if it is the same.
         */
        memset(talk->sent, 0, sizeof(talk->sent));
        if ((is_first && puts_off(corrections, talk)) ||
            (has_quota(corrections, &team) &&
             assay_session_fetch(session, &head) != ASSAY_OK)) {
            return;
        }
        is_first = false;
    }
}

/* NULL if the link offers no corrections, and without memory. */
static struct talk *talk_of(struct node_corrections *corrections,
                            const struct node_link *link)
{
    struct talk *talk = find(corrections->talks, link->number);

    if (talk != NULL || !node_link_knows_desks(link) ||
        !link->offers_corrections || corrections->pump.is_stopping) {
        return talk;
    }
    talk = calloc(1, sizeof(*talk));
    if (talk != NULL) {
        talk->next = corrections->talks;
        talk->link = link->number;
        talk->node = *link->node;
        talk->rest_ms = link->is_listed ? 0 : corrections->rest_ms;
        talk->list_ms = node_clock_ms() + ANSWER_MS;
        corrections->talks = talk;
    }
    return talk;
}

struct node_corrections *node_corrections_new(const struct node_given *given,
                                              struct node_links *links,
                                              struct node_records *records)
{
    struct node_corrections *corrections = calloc(1, sizeof(*corrections));

    if (corrections != NULL) {
        corrections->given = given;
        corrections->links = links;
        corrections->records = records;
        corrections->pump = (struct node_pump){.loop = given->loop,
                                               .links = links,
                                               .context = corrections,
                                               .run = run_turn,
                                               .done = end_turn};
    }
    return corrections;
}

void node_corrections_free(struct node_corrections *corrections)
{
    if (corrections == NULL) {
        return;
    }
    while (corrections->talks != NULL) {
        struct talk *talk = corrections->talks;

        corrections->talks = talk->next;
        free_talk(talk);
    }
    node_pump_clear(&corrections->pump);
    free(corrections);
}

void node_corrections_synced(struct node_corrections *corrections,
                             const struct node_link *link)
{
    struct talk *talk = talk_of(corrections, link);

    if (talk != NULL) {
        talk->has_synced = true;
        send_holds(corrections, talk);
        note_supplier(corrections, talk, link);
    }
}

bool node_corrections_take(struct node_corrections *corrections,
                           const struct node_link *link,
                           struct assay_bytes bytes)
{
    struct assay_desk_message message;

    if (assay_desk_message_read(bytes, &message) != ASSAY_OK ||
        message.step < ASSAY_DESK_HOLDS || message.step > ASSAY_DESK_PROOF) {
        return false;
    }
    struct talk *talk = talk_of(corrections, link);
    struct assay_session *session = node_peer_session(link->peer);

    if (talk == NULL || session == NULL) {
        return true;
    }
    if (message.step == ASSAY_DESK_OFFER) {
        take_offer(corrections, talk, session, message.data);
    } else if (node_pump_receive(&corrections->pump, link->number, bytes)) {
        if (message.step == ASSAY_DESK_HOLDS) {
            talk->list_ms = 0;
            talk->has_list = message.data.len > 0;
            store_corrections_read_holds(message.data, &talk->listed);
            note_supplier(corrections, talk, link);
        }
        set_earlier(&corrections->search_ms, node_clock_ms());
    }
    return true;
}

void node_corrections_news(struct node_corrections *corrections, bool has_named)
{
    const uint64_t soon_ms = node_clock_ms() + GATHER_MS;

    for (struct talk *talk = corrections->talks; talk != NULL;
         talk = talk->next) {
        if (talk->has_list || shares_desk(corrections, talk)) {
            set_earlier(&corrections->search_ms, soon_ms);
        }
        if (has_named && talk->has_synced) {
            set_earlier(&talk->send_ms, soon_ms);
        }
    }
}

/* Sends the list if that is due, and returns when the talk needs a look. */
static uint64_t look_at(struct node_corrections *corrections, struct talk *talk,
                        uint64_t now_ms)
{
    uint64_t due_ms = 0;

    if (talk->send_ms != 0 && talk->send_ms <= now_ms) {
        send_holds(corrections, talk);
    }
    talk->answer_ms = talk->answer_ms > now_ms ? talk->answer_ms : 0;
    talk->list_ms = talk->list_ms > now_ms ? talk->list_ms : 0;
    set_earlier(&due_ms, talk->send_ms);
    set_earlier(&due_ms, talk->answer_ms);
    set_earlier(&due_ms, talk->list_ms);
    return due_ms;
}

static bool has_any_list(const struct node_corrections *corrections)
{
    const struct talk *talk = corrections->talks;

    while (talk != NULL && !talk->has_list) {
        talk = talk->next;
    }
    return talk != NULL;
}

uint64_t node_corrections_work(struct node_corrections *corrections)
{
    const uint64_t now_ms = node_clock_ms();
    uint64_t due_ms =
        corrections->quiet_ms > now_ms ? corrections->quiet_ms : 0;

    if (corrections->pump.is_stopping) {
        return UINT64_MAX;
    }
    if (node_pump_is_ready(&corrections->pump)) {
        drop_ended(corrections);
        uint64_t turn_ms = has_any_list(corrections) ? corrections->look_ms : 0;

        set_earlier(&turn_ms, corrections->search_ms);
        if (turn_ms != 0 && turn_ms <= now_ms) {
            begin_turn(corrections);
        } else {
            set_earlier(&due_ms, turn_ms);
        }
    }
    for (struct talk *talk = corrections->talks; talk != NULL;
         talk = talk->next) {
        set_earlier(&due_ms, look_at(corrections, talk, now_ms));
    }
    set_earlier(&due_ms, node_pump_send(&corrections->pump));
    return due_ms;
}

bool node_corrections_are_awaited(const struct node_corrections *corrections,
                                  const struct node_link *link)
{
    const struct talk *talk = find(corrections->talks, link->number);
    struct store_view *view = NULL;
    struct store_row row;
    bool is_missing = false;

    if (talk == NULL || talk->heads.len == 0 ||
        store_view_begin(corrections->given->ledger, STORE_NOW, &view) !=
            ASSAY_OK) {
        return false;
    }
    const struct assay_id *heads = system_array_items(&talk->heads);

    for (size_t i = 0; !is_missing && i < talk->heads.len / sizeof(*heads);
         i++) {
        is_missing =
            store_view_by_id(view, &heads[i], &row) == ASSAY_E_NOT_FOUND;
    }
    store_view_end(view);
    return is_missing;
}

bool node_corrections_are_idle(const struct node_corrections *corrections)
{
    bool is_idle = !corrections->pump.is_working &&
                   corrections->search_ms == 0 &&
                   corrections->pump.outbox.first == NULL &&
                   node_clock_ms() >= corrections->quiet_ms;

    for (const struct talk *talk = corrections->talks; talk != NULL;
         talk = talk->next) {
        is_idle &= (talk->send_ms | talk->answer_ms | talk->list_ms) == 0;
    }
    return is_idle;
}

void node_corrections_stop(struct node_corrections *corrections)
{
    corrections->pump.is_stopping = true;
}

bool node_corrections_have_stopped(const struct node_corrections *corrections)
{
    return !corrections->pump.is_working;
}
