/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restore.h - brings a desk back from its file, for somebody who has a code to
 * create a desk. The code stands in place of a session. The file lets nobody
 * in: members still log in with their keys.
 */
#ifndef ASSAY_WEB_DESK_RESTORE_H
#define ASSAY_WEB_DESK_RESTORE_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_restore_part(struct web_desk_call *call);
enum assay_err web_desk_restore(struct web_desk_call *call);

#endif
