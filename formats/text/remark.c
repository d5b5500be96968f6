/* SPDX-License-Identifier: Apache-2.0 */
#include "remark.h"

#include "system/message.h"

#include <stdarg.h>

bool fmt_remark_set(struct fmt_remark *remark, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    system_message_format(remark->words, sizeof(remark->words), format,
                          arguments);
    va_end(arguments);
    return false;
}
