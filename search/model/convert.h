/* SPDX-License-Identifier: Apache-2.0 */
/*
 * convert.h - makes the table from the files of the standard model's makers.
 */
#ifndef ASSAY_SEARCH_MODEL_CONVERT_H
#define ASSAY_SEARCH_MODEL_CONVERT_H

#include "protocol/err.h"

/* Takes tokenizer.json and model.safetensors, which the caller has checked.
 * ASSAY_E_MALFORMED, ASSAY_E_NOMEM, the errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_model_convert(int tokenizer_fd, int weights_fd,
                                    int out_fd);

#endif
