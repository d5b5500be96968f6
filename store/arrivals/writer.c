/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An import and a node share this writer. They differ only in their threads, in
 * what they do when the disk is full, and in whom they tell the results. The
 * desk app's API writes a batch of its own, since a member's call is stored
 * whole or not at all.
 */
#include "writer.h"

/* Forgets the results of a batch. Its settled waiters are freed if it is
 * durable, and else are awake for the next batch. */
static void clear_results(struct store_writer *writer, bool is_durable)
{
    struct store_waiter *waiter = writer->settled;

    while (waiter != NULL) {
        struct store_waiter *next = waiter->next;

        if (is_durable) {
            store_waiting_drop(writer->waiting, waiter);
        } else {
            store_waiting_keep_awake(writer->waiting, waiter);
        }
        waiter = next;
    }
    writer->settled = NULL;
    writer->last_settled = &writer->settled;
    writer->settled_count = 0;
    writer->first_lsn = 0;
    writer->last_lsn = 0;
}

enum assay_err store_writer_init(struct store_writer *writer,
                                 struct store_ledger *ledger, size_t share_max,
                                 const struct store_writer_policy *policy)
{
    static const struct store_writer_policy everything;

    *writer = (struct store_writer){
        .ledger = ledger, .policy = policy != NULL ? policy : &everything};
    clear_results(writer, true);
    return store_waiting_new(STORE_WRITER_WAIT_MAX, share_max,
                             &writer->waiting);
}

void store_writer_clear(struct store_writer *writer)
{
    if (writer->waiting != NULL) {
        store_writer_abort(writer);
        store_waiting_free(writer->waiting);
        writer->waiting = NULL;
    }
}

/* Sets what became of a record. False: the error concerns the whole batch. */
static bool set_fate(struct store_arrival *arrival)
{
    switch ((int)arrival->err) {
    case ASSAY_OK:
        arrival->fate = ASSAY_FATE_ACCEPTED;
        return true;
    case ASSAY_E_EXISTS:
        arrival->fate = ASSAY_FATE_HELD;
        return true;
    case ASSAY_E_EARLY:
        arrival->fate = ASSAY_FATE_EARLY;
        return true;
    case ASSAY_E_FROZEN:
        arrival->fate = ASSAY_FATE_DROPPED;
        return true;
    case ASSAY_E_AUTH:
    case ASSAY_E_PREV:
    case ASSAY_E_SEQ:
        arrival->fate = ASSAY_FATE_INVALID;
        return true;
    default:
        return false;
    }
}

static void note_new(struct store_writer *writer,
                     const struct assay_record *record,
                     const struct store_arrival *arrival)
{
    const struct store_writer_policy *policy = writer->policy;

    if (writer->first_lsn == 0) {
        writer->first_lsn = arrival->lsn;
    }
    writer->last_lsn = arrival->lsn;
    store_waiting_wake(writer->waiting, &arrival->id);
    if (policy->stored != NULL) {
        policy->stored(policy->context, writer->batch, record, arrival);
    }
}

/* Judges and puts one record. Returns errors of the whole batch only. */
static enum assay_err put(struct store_writer *writer,
                          struct store_arrival *arrival)
{
    const struct store_writer_policy *policy = writer->policy;
    struct assay_record record;

    store_arrival_record(arrival, &record);
    arrival->err = ASSAY_OK;
    arrival->lsn = 0;
    arrival->has_new_body = false;
    if (policy->judge != NULL) {
        arrival->fate =
            policy->judge(policy->context, writer->batch, &record, arrival);
        if (arrival->fate != ASSAY_FATE_ACCEPTED) {
            return ASSAY_OK;
        }
    }
    arrival->err = store_batch_put(writer->batch, &record, &arrival->lsn,
                                   &arrival->has_new_body);
    if (!set_fate(arrival)) {
        return arrival->err;
    }
    if (arrival->fate == ASSAY_FATE_ACCEPTED) {
        note_new(writer, &record, arrival);
    } else if (arrival->fate == ASSAY_FATE_EARLY) {
        enum assay_err err =
            store_batch_lacks(writer->batch, &record, &arrival->lacks);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
        }
    }
    return ASSAY_OK;
}

/* Tries the waiters that are awake; each one that is written wakes others. On
 * an error the waiter goes into the list as well, where abort finds it. */
static enum assay_err put_awake(struct store_writer *writer)
{
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           writer->settled_count < STORE_WRITER_SETTLED_MAX) {
        struct store_waiter *waiter = store_waiting_take(writer->waiting);

        if (waiter == NULL) {
            return ASSAY_OK;
        }
        err = put(writer, &waiter->arrival);
        if (err == ASSAY_OK && waiter->arrival.err == ASSAY_E_EARLY) {
            store_waiting_put_back(writer->waiting, waiter);
        } else {
            waiter->next = NULL;
            *writer->last_settled = waiter;
            writer->last_settled = &waiter->next;
            writer->settled_count++;
        }
    }
    return err;
}

enum assay_err store_writer_begin(struct store_writer *writer, uint64_t now_s)
{
    enum assay_err err =
        store_batch_begin(writer->ledger, now_s, &writer->batch);

    return err == ASSAY_OK ? put_awake(writer) : err;
}

/* Puts a record of a unit. If it is early, a copy waits, unless one waits since
 * a batch that was aborted. */
static enum assay_err put_new(struct store_writer *writer,
                              struct store_arrival *arrival)
{
    enum assay_err err = put(writer, arrival);

    if (err == ASSAY_OK && arrival->err == ASSAY_E_EARLY &&
        !arrival->is_waiting) {
        arrival->is_waiting = store_waiting_add(writer->waiting, arrival);
    }
    return err == ASSAY_OK ? put_awake(writer) : err;
}

enum assay_err store_writer_take(struct store_writer *writer,
                                 struct store_unit *unit)
{
    enum assay_err err = ASSAY_OK;

    for (size_t index = 0; err == ASSAY_OK && index < unit->count; index++) {
        struct store_arrival *arrival = &unit->arrivals[index];

        if (arrival->is_valid && arrival->is_withdrawn) {
            arrival->fate = ASSAY_FATE_DROPPED;
            arrival->err = ASSAY_E_STOPPED;
        } else if (arrival->is_valid) {
            err = put_new(writer, arrival);
        }
    }
    return err;
}

enum assay_err store_writer_commit(struct store_writer *writer)
{
    struct store_batch *batch = writer->batch;

    writer->batch = NULL; /* Commit frees it, also when it fails. */
    return store_batch_commit(batch);
}

void store_writer_abort(struct store_writer *writer)
{
    store_batch_abort(writer->batch);
    writer->batch = NULL;
    clear_results(writer, false);
    if (writer->policy->undone != NULL) {
        writer->policy->undone(writer->policy->context);
    }
}

void store_writer_settle(struct store_writer *writer)
{
    clear_results(writer, true);
}
