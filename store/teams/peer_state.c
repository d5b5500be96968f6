/* SPDX-License-Identifier: Apache-2.0 */
#include "peer_state.h"

#include "../contents.h"
#include "protocol/cbor.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>

#define FIELD_COUNT 6
#define ENTRY_MAX (sizeof(struct store_peer_state) + 32)
#define FILE_MAX (STORE_PEER_STATES_MAX * ENTRY_MAX)

/* The node can replace the file between our opening and our look at the lock.
 */
#define OPEN_TRIES 4

static void read_entry(struct assay_cbor_reader *reader,
                       struct store_peer_state *state)
{
    const size_t count = assay_cbor_read_array(reader, 64);

    assay_cbor_read_fixed(reader, state->node.bytes, ASSAY_KEY_SIZE);
    const uint64_t reason = assay_cbor_read_uint(reader);
    state->reason = reason < STORE_PEER_REASON_COUNT
                        ? (enum store_peer_reason)reason
                        : STORE_PEER_LOST;
    state->heard_s = assay_cbor_read_uint(reader);
    state->takes_nothing = assay_cbor_read_bool(reader);
    const struct assay_bytes text =
        assay_cbor_read_bytes(reader, STORE_PEER_TEXT_SIZE - 1);

    /* It may be cut inside a character. */
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t byte = text.data[i];

        state->text[i] = (char)(byte >= ' ' && byte <= '~' ? byte : '?');
    }
    /* Releases before 0.7.0 wrote one field less. */
    state->is_dialled = count >= FIELD_COUNT && assay_cbor_read_bool(reader);
    for (size_t i = FIELD_COUNT; i < count; i++) {
        (void)assay_cbor_skip(reader);
    }
}

static enum assay_err read_list(struct assay_bytes bytes,
                                struct store_peer_states *states)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, bytes);
    const size_t count = assay_cbor_read_array(&reader, STORE_PEER_STATES_MAX);

    states->list = calloc(count + 1, sizeof(*states->list));
    if (states->list == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        read_entry(&reader, &states->list[i]);
    }
    states->count =
        assay_cbor_reader_finish(&reader, NULL) == ASSAY_OK ? count : 0;
    return ASSAY_OK;
}

/* -1 if there is no file. */
static int open_current(int folder, bool *is_locked_out)
{
    struct stat info = {.st_nlink = 0};
    int fd = -1;

    for (int i = 0; i < OPEN_TRIES && !*is_locked_out && info.st_nlink == 0;
         i++) {
        system_files_close(fd);
        if (system_files_open(folder, STORE_PATH_PEER_STATES, &fd, &info) !=
            ASSAY_OK) {
            return -1;
        }
        *is_locked_out =
            system_lock_try(fd, SYSTEM_LOCK_SHARED) == ASSAY_E_BUSY;
        (void)fstat(fd, &info);
    }
    return fd;
}

static int open_folder(const struct store_ledger *ledger)
{
    return open(store_ledger_dir(ledger), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

enum assay_err store_peer_states_read(const struct store_ledger *ledger,
                                      struct store_peer_states *states_out)
{
    struct store_peer_states states = {.is_running = false};
    struct assay_buffer content = {0};
    const int folder = open_folder(ledger);
    const int fd = folder < 0 ? -1 : open_current(folder, &states.is_running);
    enum assay_err err = ASSAY_OK;

    if (fd >= 0 && system_files_load(fd, FILE_MAX, -1, &content) == ASSAY_OK) {
        err = read_list(assay_buffer_bytes(&content), &states);
    }
    assay_buffer_clear(&content);
    system_files_close(fd);
    system_files_close(folder);
    if (err == ASSAY_OK) {
        *states_out = states;
    }
    return err;
}

void store_peer_states_clear(struct store_peer_states *states)
{
    free(states->list);
    *states = (struct store_peer_states){.is_running = false};
}

struct store_peer_state
store_peer_states_get(const struct store_peer_states *states,
                      const struct assay_key *node)
{
    struct store_peer_state state = {.node = *node};

    for (size_t i = 0; i < states->count; i++) {
        if (assay_key_equal(&states->list[i].node, node)) {
            state = states->list[i];
        }
    }
    if (!states->is_running) {
        state = (struct store_peer_state){.node = *node,
                                          .reason = STORE_PEER_NOT_RUNNING,
                                          .heard_s = state.heard_s,
                                          .is_dialled = state.is_dialled};
    }
    return state;
}

const char *store_peer_reason_word(enum store_peer_reason reason)
{
    static const char *const words[STORE_PEER_REASON_COUNT] = {
        [STORE_PEER_NEVER_TRIED] = "never-tried",
        [STORE_PEER_CONNECTED] = "connected",
        [STORE_PEER_NOT_RUNNING] = "not-running",
        [STORE_PEER_NAME_NOT_FOUND] = "name-not-found",
        [STORE_PEER_UNREACHABLE] = "unreachable",
        [STORE_PEER_CERTIFICATE] = "certificate",
        [STORE_PEER_PROXY] = "proxy",
        [STORE_PEER_PRIVATE_ADDRESS] = "private-address",
        [STORE_PEER_REFUSED] = "refused",
        [STORE_PEER_WRONG_NODE] = "wrong-node",
        [STORE_PEER_NO_WEBSOCKET] = "no-websocket",
        [STORE_PEER_LEFT] = "left",
        [STORE_PEER_LOST] = "lost",
        [STORE_PEER_DROPPED] = "dropped",
        [STORE_PEER_OUTDATED] = "outdated"};

    return words[reason];
}

static void write_list(struct assay_cbor_writer *writer,
                       const struct store_peer_states *states)
{
    assay_cbor_write_array(writer, states->count);
    for (size_t i = 0; i < states->count; i++) {
        const struct store_peer_state *state = &states->list[i];

        assay_cbor_write_array(writer, FIELD_COUNT);
        assay_cbor_write_bytes(
            writer, (struct assay_bytes){state->node.bytes, ASSAY_KEY_SIZE});
        assay_cbor_write_uint(writer, state->reason);
        assay_cbor_write_uint(writer, state->heard_s);
        assay_cbor_write_bool(writer, state->takes_nothing);
        assay_cbor_write_bytes(writer, assay_bytes_of(state->text));
        assay_cbor_write_bool(writer, state->is_dialled);
    }
}

static enum assay_err replace(int folder, struct assay_bytes bytes,
                              int *lock_fd)
{
    struct system_aside aside = {.fd = -1};

    if (*lock_fd < 0) {
        system_aside_sweep(folder);
    }
    enum assay_err err = system_aside_begin(folder, &aside);

    if (err == ASSAY_OK) {
        err = system_files_write(aside.fd, bytes);
    }
    /* Without a sync, which would hold up the node. A power cut costs only the
     * times in it. */
    if (err == ASSAY_OK &&
        renameat(folder, aside.name, folder, STORE_PATH_PEER_STATES) != 0) {
        err = system_files_err(errno);
    }
    if (err == ASSAY_OK) {
        system_files_close(*lock_fd);
        *lock_fd = aside.fd; /* A file aside is locked from its beginning. */
        aside.fd = -1;
    }
    system_aside_drop(&aside);
    return err;
}

bool store_peers_have_heard(const struct store_peer_states *peers,
                            uint64_t since_s)
{
    for (size_t i = 0; i < peers->count; i++) {
        const struct store_peer_state *peer = &peers->list[i];
        const bool is_connected =
            peers->is_running && peer->reason == STORE_PEER_CONNECTED;

        if (!peer->takes_nothing &&
            (is_connected || peer->heard_s >= since_s)) {
            return true;
        }
    }
    return false;
}

struct assay_bytes store_peer_text_plain(struct assay_bytes text)
{
    static const struct {
        const char *text;
        const char *words;
    } endings[] = {
        {"peer: done: stopping", "the peer has shut down"},
        {"peer: done: removed",
         "the peer has removed this node from its peers"},
        {"peer: done: in step", "the peer has finished its sync"},
        {"peer: done", "the peer has closed the connection"},
        {"peer: full: enough neighbours", "the peer has enough connections"},
        {"done: stopping", "this node was shut down"},
        {"done: removed", "this node has removed the peer"},
        {"done: in step", "the last sync has finished"},
        {"done", "this node has closed the connection"},
        {"full: enough neighbours", "this node has enough connections"},
    };

    for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
        if (assay_bytes_equal(text, assay_bytes_of(endings[i].text))) {
            return assay_bytes_of(endings[i].words);
        }
    }
    return text;
}

enum assay_err store_peer_states_write(const struct store_ledger *ledger,
                                       const struct store_peer_states *states,
                                       int *lock_fd)
{
    const int folder = open_folder(ledger);
    enum assay_err err = folder < 0 ? system_files_err(errno) : ASSAY_E_NOMEM;
    uint8_t *space = malloc(FILE_MAX);
    struct assay_cbor_writer writer;
    struct assay_bytes bytes;

    if (folder >= 0 && space != NULL) {
        assay_cbor_writer_init(&writer, space, FILE_MAX);
        write_list(&writer, states);
        err = assay_cbor_writer_finish(&writer, &bytes);
        err = err == ASSAY_OK ? replace(folder, bytes, lock_fd) : err;
    }
    free(space);
    system_files_close(folder);
    return err;
}
