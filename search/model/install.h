/* SPDX-License-Identifier: Apache-2.0 */
/*
 * install.h - gets the standard model, from its makers or from a folder.
 */
#ifndef ASSAY_SEARCH_MODEL_INSTALL_H
#define ASSAY_SEARCH_MODEL_INSTALL_H

#include "model.h"

#define SEARCH_STANDARD_MODEL "minishlab/potion-multilingual-128M"

/* Checks the makers' files in a folder, and makes the table. With a folder of
 * -1 they are downloaded, or the rest of them, while the watch is told the
 * bytes. The detail names the file for ASSAY_E_NOT_FOUND, ASSAY_E_TRUNCATED and
 * ASSAY_E_MALFORMED (it is another), and the cause of ASSAY_E_BUSY (the
 * download failed). ASSAY_E_STOPPED, ASSAY_E_LIBRARY, the errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_model_install(struct search_model *model, int folder);

#endif
