/* SPDX-License-Identifier: Apache-2.0 */
/*
 * model.h - the sentence model that a ledger uses, as DIR/model/choice has
 * it (docs/operators/growing.md).
 */
#ifndef ASSAY_SEARCH_MODEL_MODEL_H
#define ASSAY_SEARCH_MODEL_MODEL_H

#include "store/ledger.h"
#include "store/watch.h"
#include "table.h"

#include <limits.h>

#define SEARCH_MODEL_OUTDATED                                                  \
    "it is the model of an earlier version. To replace it, run: assay model "  \
    "use"

#define SEARCH_MODEL_DETAIL_SIZE 256

/* The file has this struct as JSON. */
struct search_choice {
    uint64_t id;        /* New with each choice; 0 if there is none. */
    float baseline;     /* The cosine of unrelated sentences. */
    char url[PATH_MAX]; /* The operator's own server, unless it is the table, */
    char name[NAME_MAX]; /* and its name for the model. */
};

struct search_model {
    int folder;
    struct search_choice choice;
    struct search_table table;       /* Once it is mapped. */
    const struct store_watch *watch; /* Can stop a wait. May be NULL. */
    /* After a failure: what the server or the network said, in English. */
    char detail[SEARCH_MODEL_DETAIL_SIZE];
};

/* Opens the folder and reads the choice, which is zeros if there is none. Close
 * the model in any case. ASSAY_E_NOT_FOUND if no model is chosen,
 * ASSAY_E_VERSION for one that ran in llama-server, ASSAY_E_MALFORMED, the
 * errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_model_open(struct store_ledger *ledger, bool makes_folder,
                                 struct search_model *model_out);
void search_model_close(struct search_model *model);

/* The id of a ledger's choice; 0 if it has none that works. */
uint64_t search_model_chosen(struct store_ledger *ledger);

static inline bool search_model_is_table(const struct search_model *model)
{
    return model->choice.url[0] == '\0';
}

/* As search_table_open, unless it is mapped and needs no check. A failure has a
 * detail. */
ASSAY_MUST_CHECK
enum assay_err search_model_map(struct search_model *model, bool checks);

/* Reads and writes model->choice. Saving one with the id 0 turns the model off.
 * The errors are as above. */
ASSAY_MUST_CHECK enum assay_err search_model_load(struct search_model *model);
ASSAY_MUST_CHECK enum assay_err
search_model_save(const struct search_model *model);

/* Sets the detail, and returns err. */
enum assay_err search_model_fail(struct search_model *model, enum assay_err err,
                                 const char *detail);

/* Whether the watch wants the work to stop. */
bool search_model_is_stopped(const struct search_model *model);

#endif
