/* SPDX-License-Identifier: Apache-2.0 */
/*
 * server.h - runs llama-server for a GGUF file, confined, on a socket in
 * the model's folder. Whoever needs the server starts it, and all share it. A
 * process of ours watches it, and ends it when it is idle or the choice
 * changes.
 */
#ifndef ASSAY_SEARCH_MODEL_SERVER_H
#define ASSAY_SEARCH_MODEL_SERVER_H

#include "model.h"

#define SEARCH_SERVER_PROGRAM "llama-server"
#define SEARCH_SERVER_WATCHER "assay-model"
#define SEARCH_SERVER_SOCKET_SIZE sizeof("ffffffffffffffff.sock")

/* Each choice has a socket of its own, so that nobody asks a server that is
 * about to end. */
void search_server_name_socket(const struct search_choice *choice,
                               char name_out[SEARCH_SERVER_SOCKET_SIZE]);

/* Whether somebody has chosen another model, or none, since this was read. */
bool search_server_is_replaced(const struct search_model *model);

/* Starts the server unless it runs, and keeps it for ten more minutes. Does not
 * wait for it. */
void search_server_wake(const struct search_model *model);

/* After a crash or a timeout, any server gets some seconds of rest. Ours is
 * ended. */
void search_server_set_resting(const struct search_model *model, bool rests);
bool search_server_is_resting(const struct search_model *model);

/* A reader's timeout proves little. It only has the node try the server, which
 * takes the doubt. */
void search_server_doubt(const struct search_model *model);
bool search_server_take_doubt(const struct search_model *model);

#endif
