/* SPDX-License-Identifier: Apache-2.0 */
/*
 * message.h - formats a message into a buffer that may be too short for it.
 */
#ifndef ASSAY_SYSTEM_MESSAGE_H
#define ASSAY_SYSTEM_MESSAGE_H

#include <stdarg.h>
#include <stddef.h>

/* As vsnprintf, but a message that is too long ends with a whole character. The
 * size is at least 2. */
__attribute__((format(printf, 3, 0))) void
system_message_format(char *out, size_t size, const char *format,
                      va_list values);

#endif
