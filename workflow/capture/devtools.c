/* SPDX-License-Identifier: Apache-2.0 */
#include "devtools.h"

#include "protocol/reading/ascii.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>

#define PIECE_SIZE 65536
#define ESCAPE_LEN 6 /* A backslash, "u" and four digits. */

/* Commands are short, and Chromium reads them on a thread of its own. */
#define STUCK_MS 10000

enum half { HALF_NONE, HALF_HIGH, HALF_LOW };

static enum half half_at(struct assay_bytes text, size_t pos)
{
    int digit = assay_ascii_hex(assay_ascii_at(text, pos + 3));

    if (pos + ESCAPE_LEN > text.len || !assay_ascii_has(text, pos, "\\ud") ||
        digit < 8) {
        return HALF_NONE;
    }
    return digit < 12 ? HALF_HIGH : HALF_LOW;
}

/* Scripts can put half a surrogate pair into a title, and jansson would refuse
 * the whole message. */
static void mend_surrogates(uint8_t *data, size_t len)
{
    static const uint8_t replacement[] = {'f', 'f', 'f', 'd'};
    const struct assay_bytes text = {data, len};

    for (size_t pos = 0; pos < len; pos++) {
        if (data[pos] != '\\') {
            continue;
        }
        enum half half = half_at(text, pos);
        if (half == HALF_HIGH && half_at(text, pos + ESCAPE_LEN) == HALF_LOW) {
            pos += ESCAPE_LEN;
        } else if (half != HALF_NONE) {
            memcpy(data + pos + 2, replacement, sizeof(replacement));
        }
        pos++;
    }
}

enum assay_err capture_devtools_send(struct capture_devtools *devtools,
                                     const char *session, const char *method,
                                     json_t *params)
{
    json_t *command = json_pack("{si ss so* ss*}", "id", ++devtools->last_id,
                                "method", method, "params", params, "sessionId",
                                session[0] == '\0' ? NULL : session);
    char *text = json_dumps(command, JSON_COMPACT);
    enum assay_err err = ASSAY_E_NOMEM;

    if (text != NULL) {
        size_t len = strlen(text) + 1;

        (void)poll(&(struct pollfd){devtools->fd, POLLOUT, 0}, 1, STUCK_MS);
        err = send(devtools->fd, text, len, MSG_DONTWAIT | MSG_NOSIGNAL) ==
                      (ssize_t)len
                  ? ASSAY_OK
                  : ASSAY_E_IO;
    }
    free(text);
    json_decref(command);
    return err;
}

enum assay_err capture_devtools_receive(struct capture_devtools *devtools)
{
    struct assay_buffer *input = &devtools->input;
    uint8_t piece[PIECE_SIZE];
    ssize_t got = recv(devtools->fd, piece, sizeof(piece), MSG_DONTWAIT);

    if (got <= 0) {
        return got < 0 && errno == EAGAIN ? ASSAY_OK : ASSAY_E_IO;
    }
    if (devtools->taken_len > 0) {
        input->len -= devtools->taken_len;
        memmove(input->data, input->data + devtools->taken_len, input->len);
        devtools->searched_len -= devtools->taken_len;
        devtools->taken_len = 0;
    }
    return fmt_buffer_add(input, (struct assay_bytes){piece, (size_t)got},
                          CAPTURE_DEVTOOLS_MESSAGE_MAX);
}

json_t *capture_devtools_next(struct capture_devtools *devtools)
{
    const struct assay_buffer *input = &devtools->input;
    json_t *message = NULL;

    while (message == NULL && devtools->searched_len < input->len) {
        uint8_t *text = input->data + devtools->taken_len;
        const uint8_t *end = memchr(input->data + devtools->searched_len, 0,
                                    input->len - devtools->searched_len);

        if (end == NULL) {
            devtools->searched_len = input->len;
            break;
        }
        size_t len = (size_t)(end - text);
        mend_surrogates(text, len);
        message = json_loadb((const char *)text, len, JSON_ALLOW_NUL, NULL);
        devtools->taken_len += len + 1;
        devtools->searched_len = devtools->taken_len;
    }
    return message;
}

const json_t *capture_devtools_get(const json_t *object, const char *path)
{
    while (path[0] != '\0') {
        size_t len = strcspn(path, ".");

        object = json_object_getn(object, path, len);
        path += path[len] == '.' ? len + 1 : len;
    }
    return object;
}

const char *capture_devtools_text(const json_t *object, const char *path)
{
    const char *text = json_string_value(capture_devtools_get(object, path));

    return text == NULL ? "" : text;
}
