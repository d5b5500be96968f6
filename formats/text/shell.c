/* SPDX-License-Identifier: Apache-2.0 */
#include "shell.h"

#include <stdio.h>
#include <string.h>

static bool is_plain(struct assay_bytes value)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyz"
                                "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:@";
    size_t len = 0;

    while (len < value.len &&
           memchr(plain, value.data[len], sizeof(plain) - 1) != nullptr) {
        len++;
    }
    return len > 0 && len == value.len;
}

/* A terminal doesn't show a control character as it is, so that is spelled out.
 */
static void add_quoted(struct assay_buffer *command, uint8_t byte)
{
    char spelled[sizeof("'$'\\177''")];

    if (byte == '\'') {
        assay_buffer_add(command, assay_bytes_of("'\\''"));
    } else if (byte < ' ' || byte == 0x7f) {
        (void)snprintf(spelled, sizeof(spelled), "'$'\\%03o''", byte);
        assay_buffer_add(command, assay_bytes_of(spelled));
    } else {
        assay_buffer_add_byte(command, byte);
    }
}

void fmt_shell_quote(struct assay_buffer *command, struct assay_bytes value)
{
    if (is_plain(value)) {
        assay_buffer_add(command, value);
        return;
    }
    assay_buffer_add_byte(command, '\'');
    for (size_t i = 0; i < value.len; i++) {
        add_quoted(command, value.data[i]);
    }
    assay_buffer_add_byte(command, '\'');
}

struct fmt_shell_word fmt_shell_word(const char *value)
{
    struct fmt_shell_word word = {"..."};
    struct assay_buffer quoted = {};

    fmt_shell_quote(&quoted, assay_bytes_of(value));
    if (!quoted.has_failed && quoted.len < sizeof(word.text)) {
        memcpy(word.text, quoted.data, quoted.len);
        word.text[quoted.len] = '\0';
    }
    assay_buffer_clear(&quoted);
    return word;
}
