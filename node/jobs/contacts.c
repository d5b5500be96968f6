/* SPDX-License-Identifier: Apache-2.0 */
#include "contacts.h"

#include "../process/clock.h"
#include "contact_errands.h"
#include "store/keys/node_key.h"
#include "store/teams/hosted.h"
#include "store/teams/restored.h"
#include "store/write/batch_end.h"
#include "system/array.h"
#include "workflow/partners/link.h"
#include "workflow/partners/request.h"

#include <stdio.h>

#define TIMEOUT_S 20

/* A node that has ended the partnership, or deleted the desk, refuses for ever.
 */
#define REST_MIN_MS 5000
#define REST_MAX_MS 3600000

/* An ally refuses a new member until the roster reaches it. */
#define ROSTER_WAIT_MS 20000

#define EARLIER_INTERVAL_MS 300000

static void log_unwritten(const struct node_job_run *run, enum assay_err err)
{
    if (err != ASSAY_OK) {
        node_log_event(&run->log, NODE_LOG_ERROR, "ledger-not-writable",
                       "reason", assay_err_phrase(err));
    }
}

/* Returns whether the other node now lets this one connect. */
static bool show(const struct node_job_run *run,
                 const struct node_errand *errand, struct partners_link *link)
{
    const struct node_contacts *contacts = run->state;
    struct store_view *view = NULL;
    json_t *contact = NULL;
    bool is_granted = false;
    enum assay_err err = store_view_begin(run->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = partners_contact_write(view, &errand->team, &contacts->own,
                                     store_hosted_address(view), &contact);
    }
    store_view_end(view);
    (void)snprintf(link->room, sizeof(link->room), "%s", errand->address);
    return err == ASSAY_OK &&
           partners_link_send(
               link, partners_request_new_server(&errand->team, contact),
               &is_granted) == PARTNERS_OK &&
           is_granted;
}

/* Returns whether this node may now dial the one that the contact names. */
static bool fetch(const struct node_job_run *run,
                  const struct node_errand *errand, struct partners_link *link)
{
    bool is_admitted = false;

    if (partners_link_follow_team(link, errand->address, &errand->team) ==
        PARTNERS_OK) {
        log_unwritten(run,
                      partners_contact_admit(run->ledger, &link->contact,
                                             assay_bytes_of(errand->address),
                                             link->job.now_s, &is_admitted));
    }
    return is_admitted;
}

static bool run_errand(const struct node_job_run *run,
                       const struct node_errand *errand)
{
    const struct node_contacts *contacts = run->state;
    struct partners_link link = {
        .job = {.ledger = run->ledger,
                .now_s = node_clock_wall_s(),
                .timeout_s = TIMEOUT_S,
                .allows_private =
                    contacts->allows_private || errand->allows_private,
                .watch = run->watch}};
    const bool is_done = (errand->fetches ? fetch : show)(run, errand, &link);

    if (is_done) {
        node_log_event(&run->log, NODE_LOG_INFO,
                       errand->is_for_host ? "former-host-told"
                                           : "contact-accepted",
                       "at", errand->address);
    }
    partners_link_clear(&link);
    return is_done;
}

/* The note makes the node dial that host. */
static void note_told(const struct node_job_run *run,
                      const struct assay_key *key)
{
    const struct store_restored_node node = {*key, STORE_INTRODUCED};
    struct store_batch *batch = NULL;
    enum assay_err err =
        store_batch_begin(run->ledger, node_clock_wall_s(), &batch);

    if (err == ASSAY_OK) {
        err = store_batch_end(batch, store_restored_note(batch, &node));
    }
    log_unwritten(run, err);
}

static void tell_earlier(const struct node_job_run *run,
                         const struct assay_key *own)
{
    struct assay_buffer found = {0};

    node_errands_find_earlier(run->ledger, own, &found);
    const struct node_errand *earlier = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*earlier); i++) {
        if (run_errand(run, &earlier[i])) {
            note_told(run, &earlier[i].node);
        }
    }
    assay_buffer_clear(&found);
}

static void keep_times(const struct assay_buffer *before,
                       struct node_errand *errand)
{
    const struct node_errand *old = system_array_items(before);

    errand->rest_ms = REST_MIN_MS;
    errand->due_ms = errand->is_for_ally ? node_clock_ms() + ROSTER_WAIT_MS : 0;
    for (size_t i = 0; i < before->len / sizeof(*old); i++) {
        if (assay_id_equal(&old[i].team, &errand->team) &&
            assay_id_equal(&old[i].record, &errand->record) &&
            strcmp(old[i].address, errand->address) == 0) {
            errand->due_ms = old[i].due_ms;
            errand->rest_ms = old[i].rest_ms;
        }
    }
}

void node_contacts_prepare(void *state, const struct node_job_shared *shared)
{
    struct node_contacts *contacts = state;

    contacts->own = shared->key->pair.key;
    contacts->allows_private = shared->config->allows_private != 0;
}

void node_contacts_run(struct node_job_run *run)
{
    struct node_contacts *contacts = run->state;
    struct assay_buffer found = {0};

    node_errands_find(run->ledger, &contacts->own, &found);
    struct node_errand *errands = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*errands); i++) {
        struct node_errand *errand = &errands[i];

        keep_times(&contacts->errands, errand);
        if (node_clock_ms() >= errand->due_ms && !node_job_is_stopping(run)) {
            (void)run_errand(run, errand);
            errand->due_ms = node_clock_ms() + errand->rest_ms;
            errand->rest_ms *= errand->rest_ms < REST_MAX_MS ? 2 : 1;
        }
        node_job_wake_at(run, errand->due_ms);
    }
    assay_buffer_clear(&contacts->errands);
    contacts->errands = found;
    if (node_clock_ms() >= contacts->earlier_due_ms) {
        tell_earlier(run, &contacts->own);
        contacts->earlier_due_ms = node_clock_ms() + EARLIER_INTERVAL_MS;
    }
}

void node_contacts_finish(struct node_job_run *run)
{
    struct node_contacts *contacts = run->state;

    assay_buffer_clear(&contacts->errands);
}
