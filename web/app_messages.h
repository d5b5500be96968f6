/* SPDX-License-Identifier: Apache-2.0 */
/*
 * app_messages.h - the desk app's messages, in which the inbox and the notices
 * are worded.
 */
#ifndef ASSAY_WEB_APP_MESSAGES_H
#define ASSAY_WEB_APP_MESSAGES_H

#include <jansson.h>

/* A static object, which has the room's messages, too. English for NULL, and
 * for a language that the app lacks. NULL without memory. */
const json_t *web_app_messages(const char *lang);

#endif
