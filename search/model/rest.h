/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rest.h - lets an operator's server rest after a failure. Commands and the
 * node tell each other through files in the model's folder.
 */
#ifndef ASSAY_SEARCH_MODEL_REST_H
#define ASSAY_SEARCH_MODEL_REST_H

#include "model.h"

/* After an error or a timeout, the server gets some seconds of rest. */
void search_server_set_resting(const struct search_model *model, bool rests);
bool search_server_is_resting(const struct search_model *model);

/* A reader's timeout proves little. It only has the node try the server, which
 * takes the doubt. */
void search_server_doubt(const struct search_model *model);
bool search_server_take_doubt(const struct search_model *model);

#endif
