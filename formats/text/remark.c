/* SPDX-License-Identifier: Apache-2.0 */
#include "remark.h"

#include <stdarg.h>
#include <stdio.h>

bool fmt_remark_set(struct fmt_remark *remark, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    (void)vsnprintf(remark->words, sizeof(remark->words), format, arguments);
    va_end(arguments);
    return false;
}
