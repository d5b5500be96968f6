/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finding out whether the peer has records that we hold ourselves. To the peer
 * it is a want like any other. What it brings is noted and not handed out.
 */
#include "session_internal.h"

enum assay_err assay_session_probe(struct assay_session *session,
                                   const struct assay_id *ids, size_t count)
{
    struct session_probe *probe = &session->probe;

    if (count == 0 || count > ASSAY_WANT_MAX) {
        return ASSAY_E_LIMIT;
    }
    if (!session_is_open(session) || probe->state != PROBE_NONE) {
        return ASSAY_E_BUSY;
    }
    *probe = (struct session_probe){.state = PROBE_READY, .count = count};
    memcpy(probe->ids, ids, count * sizeof(*ids));
    return ASSAY_OK;
}

bool assay_session_probes(const struct assay_session *session)
{
    return session->probe.state == PROBE_READY &&
           session->request_count < ASSAY_SYNC_REQUESTS_MAX;
}

struct assay_bytes assay_session_say_probe(struct session_call *call,
                                           uint8_t *buffer)
{
    struct assay_session *session = call->session;
    struct session_probe *probe = &session->probe;
    struct assay_cbor_writer writer;

    if (!assay_session_probes(session)) {
        return ASSAY_BYTES_NONE;
    }
    struct session_request *request = assay_session_request_free(session);
    struct assay_id_list list = {.count = probe->count};

    assay_session_request_begin(session, request, REQUEST_WANT);
    request->origin = ASSAY_ORIGIN_NAMED;
    request->want.count = probe->count;
    request->want.open = UINT32_MAX;
    memcpy(request->want.ids, probe->ids, sizeof(probe->ids));
    probe->state = PROBE_ASKED;
    probe->request = request->number;

    list.request = request->number;
    memcpy(list.ids, probe->ids, sizeof(probe->ids));
    assay_cbor_writer_init(&writer, buffer, ASSAY_MESSAGE_MAX);
    assay_id_list_write(&writer, ASSAY_MSG_WANT, &list);
    return assay_session_written(&writer);
}

bool assay_session_is_probe(const struct assay_session *session,
                            uint64_t number)
{
    return session->probe.state == PROBE_ASKED &&
           session->probe.request == number;
}

void assay_session_probe_note(struct assay_session *session,
                              const struct assay_record *record)
{
    struct session_probe *probe = &session->probe;

    for (size_t index = 0; index < probe->count; index++) {
        if (assay_id_equal(&probe->ids[index], &record->id)) {
            probe->found.held |= UINT32_C(1) << index;
            probe->found.with_body |= (uint32_t)(record->body.data != NULL)
                                      << index;
        }
    }
}

void assay_session_probe_end(struct session_call *call)
{
    struct session_probe *probe = &call->session->probe;

    probe->state = PROBE_NONE;
    assay_session_event_add(call, ASSAY_SESSION_PROBED)->probed = probe->found;
}
