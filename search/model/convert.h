/* SPDX-License-Identifier: Apache-2.0 */
/*
 * convert.h - turns the files of the standard model into the GGUF file that
 * llama-server reads.
 */
#ifndef ASSAY_SEARCH_MODEL_CONVERT_H
#define ASSAY_SEARCH_MODEL_CONVERT_H

#include "protocol/err.h"

/* Both files have been checked against their hashes. The table of words gets 8
 * bits a number. ASSAY_E_MALFORMED, ASSAY_E_NOMEM, the errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_model_convert(int tokenizer_fd, int weights_fd,
                                    int out_fd);

#endif
