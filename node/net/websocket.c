/* SPDX-License-Identifier: Apache-2.0 */
#include "websocket.h"

#include "../process/clock.h"
#include "formats/text/characters.h"
#include "protocol/check.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <openssl/sha.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <wslay/wslay.h>

/* RFC 6455, 1.3. */
#define KEY_SUFFIX "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"

/* More wait only if the other side sends pings and reads no answers. */
#define QUEUED_MAX 256

struct node_websocket {
    wslay_event_context_ptr frames;
    struct assay_bytes input; /* Not given to the library yet. */
    uint8_t *stream;          /* Where the next decoded byte goes. */
    uint8_t opcode;           /* Of the frame that is coming in. */
    bool has_text;
    struct assay_buffer *output;
};

void node_websocket_new_key(char key_out[NODE_WEBSOCKET_KEY_SIZE])
{
    uint8_t nonce[16];

    node_random(nonce, sizeof(nonce));
    (void)sodium_bin2base64(key_out, NODE_WEBSOCKET_KEY_SIZE, nonce,
                            sizeof(nonce), sodium_base64_VARIANT_ORIGINAL);
}

bool node_websocket_accept(const char *key,
                           char accept_out[NODE_WEBSOCKET_ACCEPT_SIZE])
{
    char text[NODE_WEBSOCKET_KEY_SIZE + sizeof(KEY_SUFFIX)];
    uint8_t hash[SHA_DIGEST_LENGTH];

    if (key == NULL || strlen(key) != NODE_WEBSOCKET_KEY_SIZE - 1) {
        return false;
    }
    (void)snprintf(text, sizeof(text), "%s" KEY_SUFFIX, key);
    if (SHA1((const uint8_t *)text, strlen(text), hash) == NULL) {
        return false;
    }
    (void)sodium_bin2base64(accept_out, NODE_WEBSOCKET_ACCEPT_SIZE, hash,
                            sizeof(hash), sodium_base64_VARIANT_ORIGINAL);
    return true;
}

unsigned node_websocket_status(struct assay_bytes head)
{
    uint64_t status = 0;

    if (!store_url_skip(&head, "http/1.")) {
        return 0;
    }
    (void)store_url_cut(&head, " \r\n");
    return fmt_chars_number(store_url_cut(&head, " \r\n"), 3, &status)
               ? (unsigned)status
               : 0;
}

bool node_websocket_is_accepted(struct assay_bytes head, const char *key)
{
    char accept[NODE_WEBSOCKET_ACCEPT_SIZE];

    if (node_websocket_status(head) != 101 ||
        !node_websocket_accept(key, accept)) {
        return false;
    }
    while (head.len > 0) {
        struct assay_bytes line = store_url_cut(&head, "\n");

        if (store_url_skip(&line, "sec-websocket-accept:")) {
            return assay_bytes_equal(assay_ascii_trim(line),
                                     assay_bytes_of(accept));
        }
    }
    return false;
}

/* --- The library's hooks */

static ssize_t give_input(wslay_event_context_ptr frames, uint8_t *out,
                          size_t cap, int flags, void *context)
{
    struct node_websocket *websocket = context;
    const struct assay_bytes input = websocket->input;
    const size_t len = input.len < cap ? input.len : cap;

    (void)flags;
    if (len == 0) {
        wslay_event_set_error(frames, WSLAY_ERR_WOULDBLOCK);
        return -1;
    }
    memcpy(out, input.data, len);
    websocket->input = (struct assay_bytes){input.data + len, input.len - len};
    return (ssize_t)len;
}

static ssize_t take_output(wslay_event_context_ptr frames, const uint8_t *data,
                           size_t len, int flags, void *context)
{
    const struct node_websocket *websocket = context;

    (void)frames;
    (void)flags;
    assay_buffer_add(websocket->output, (struct assay_bytes){data, len});
    return (ssize_t)len;
}

static int make_mask(wslay_event_context_ptr frames, uint8_t *out, size_t len,
                     void *context)
{
    (void)frames;
    (void)context;
    node_random(out, len);
    return 0;
}

static void on_frame(wslay_event_context_ptr frames,
                     const struct wslay_event_on_frame_recv_start_arg *frame,
                     void *context)
{
    struct node_websocket *websocket = context;

    (void)frames;
    websocket->opcode = frame->opcode;
    websocket->has_text |= frame->opcode == WSLAY_TEXT_FRAME;
}

/* The library keeps no payload from one call to the next, so these bytes take
 * the place of input that it has read. */
static void on_chunk(wslay_event_context_ptr frames,
                     const struct wslay_event_on_frame_recv_chunk_arg *chunk,
                     void *context)
{
    struct node_websocket *websocket = context;

    (void)frames;
    if (chunk->data_length > 0 && !websocket->has_text &&
        !wslay_is_ctrl_frame(websocket->opcode)) {
        ASSAY_CHECK(chunk->data_length <=
                    (size_t)(websocket->input.data - websocket->stream));
        memcpy(websocket->stream, chunk->data, chunk->data_length);
        websocket->stream += chunk->data_length;
    }
}

/* --- Frames */

struct node_websocket *node_websocket_new(bool is_client)
{
    static const struct wslay_event_callbacks hooks = {
        .recv_callback = give_input,
        .send_callback = take_output,
        .genmask_callback = make_mask,
        .on_frame_recv_start_callback = on_frame,
        .on_frame_recv_chunk_callback = on_chunk};
    struct node_websocket *websocket = calloc(1, sizeof(*websocket));

    if (websocket == NULL || (is_client ? wslay_event_context_client_init
                                        : wslay_event_context_server_init)(
                                 &websocket->frames, &hooks, websocket) != 0) {
        free(websocket);
        return NULL;
    }
    wslay_event_config_set_no_buffering(websocket->frames, 1);
    return websocket;
}

void node_websocket_free(struct node_websocket *websocket)
{
    if (websocket != NULL) {
        wslay_event_context_free(websocket->frames);
        free(websocket);
    }
}

enum node_websocket_state
node_websocket_decode(struct node_websocket *websocket, uint8_t *data,
                      size_t *len)
{
    wslay_event_context_ptr frames = websocket->frames;

    websocket->input = (struct assay_bytes){data, *len};
    websocket->stream = data;
    const int failure = wslay_event_recv(frames);

    *len = (size_t)(websocket->stream - data);
    if (wslay_event_get_close_received(frames) != 0) {
        return NODE_WEBSOCKET_CLOSED;
    }
    return failure != 0 || websocket->has_text ||
                   wslay_event_get_read_enabled(frames) == 0 ||
                   wslay_event_get_queued_msg_count(frames) > QUEUED_MAX
               ? NODE_WEBSOCKET_BROKEN
               : NODE_WEBSOCKET_OPEN;
}

bool node_websocket_write(struct node_websocket *websocket,
                          struct assay_bytes bytes)
{
    const struct wslay_event_msg message = {WSLAY_BINARY_FRAME, bytes.data,
                                            bytes.len};

    return wslay_event_queue_msg(websocket->frames, &message) !=
           WSLAY_ERR_NOMEM;
}

void node_websocket_ping(struct node_websocket *websocket)
{
    const struct wslay_event_msg message = {WSLAY_PING, NULL, 0};

    (void)wslay_event_queue_msg(websocket->frames, &message);
}

void node_websocket_close(struct node_websocket *websocket)
{
    (void)wslay_event_queue_close(websocket->frames, WSLAY_CODE_NORMAL_CLOSURE,
                                  NULL, 0);
}

bool node_websocket_encode(struct node_websocket *websocket,
                           struct assay_buffer *out)
{
    websocket->output = out;
    return wslay_event_send(websocket->frames) == 0 &&
           assay_buffer_err(out) == ASSAY_OK;
}
