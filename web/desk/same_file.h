/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_file.h - the calls that tell of the desk's other work on a file, however
 * often it was saved or copied. docs/engineers/desk-api.md describes them.
 */
#ifndef ASSAY_WEB_DESK_SAME_FILE_H
#define ASSAY_WEB_DESK_SAME_FILE_H

#include "call.h"

enum assay_err web_desk_blacked_out_in(struct web_desk_call *call);
enum assay_err web_desk_checks_with(struct web_desk_call *call);

#endif
