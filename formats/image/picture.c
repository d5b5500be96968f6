/* SPDX-License-Identifier: Apache-2.0 */
#include "picture.h"

#include "../input/sniff.h"
#include "order.h"
#include "protocol/limits.h"
#include "system/sandbox.h"

#include <pthread.h>
#include <unistd.h>

/* Each may need a gigabyte. */
#define CHILDREN_MAX 2

/* Ten times what the largest photo takes. */
#define TIME_MAX_S 30

/* Far more than fits into a picture. */
#define TEXT_MAX 1024

/* The colours are those of web/assets/room.css on light paper. */
#define INK 0x1b1a17

static const struct {
    const char *name;
    uint32_t colour;
} signs[] = {[FMT_SIGN_OPEN] = {"", 0x55595f},
             [FMT_SIGN_TRUE] = {"true", 0x1b6b3e},
             [FMT_SIGN_MIXED] = {"mixed", 0x755800},
             [FMT_SIGN_DIFFER] = {"differ", 0x755800},
             [FMT_SIGN_FALSE] = {"false", 0xa8281f},
             [FMT_SIGN_MISLEADING] = {"misleading", 0xa8281f}};

static struct {
    pthread_mutex_t lock;
    pthread_cond_t has_room;
    int count;
} children = {PTHREAD_MUTEX_INITIALIZER, PTHREAD_COND_INITIALIZER, 0};

static _Thread_local struct {
    char reason[FMT_ORDER_REASON_SIZE];
    enum system_failure failure;
} last;

/* The child is this program, started anew. A mere copy of the process would
 * hold keys and drafts, which a decoder's bug could put into a public picture.
 * The C library calls this before main, with the same arguments. */
__attribute__((constructor)) static void serve_if_child(int argc, char **argv)
{
    if (argc == 1 && strcmp(argv[0], FMT_PICTURE_CHILD) == 0) {
        _exit(fmt_order_serve());
    }
}

static void count_children(int change)
{
    (void)pthread_mutex_lock(&children.lock);
    while (children.count + change > CHILDREN_MAX) {
        (void)pthread_cond_wait(&children.has_room, &children.lock);
    }
    children.count += change;
    (void)pthread_cond_broadcast(&children.has_room);
    (void)pthread_mutex_unlock(&children.lock);
}

static struct assay_bytes shortened(struct assay_bytes text)
{
    return (struct assay_bytes){text.data,
                                text.len < TEXT_MAX ? text.len : TEXT_MAX};
}

static struct fmt_order order_of(const struct fmt_picture_finding *finding)
{
    struct fmt_order order = {
        .parts = {[FMT_ORDER_WORDS] = shortened(finding->words),
                  [FMT_ORDER_BY] = shortened(finding->by)}};

    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (finding->sign != NULL &&
            strcmp(finding->sign, signs[i].name) == 0) {
            order.sign = (enum fmt_sign)i;
        }
    }
    order.colour = signs[order.sign].colour;
    return order;
}

static void keep_reason(const char reason[FMT_ORDER_REASON_SIZE])
{
    size_t len = 0;

    while (len < FMT_ORDER_REASON_SIZE - 1 && reason[len] >= ' ' &&
           reason[len] <= '~') {
        len++;
    }
    memcpy(last.reason, reason, len);
    last.reason[len] = '\0';
}

/* The child has read a stranger's file, so its answer is a stranger's too. */
static enum assay_err take_answer(struct assay_bytes output, const char *type,
                                  struct assay_buffer *picture_out)
{
    struct fmt_order_answer answer;

    if (output.len < sizeof(answer)) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(&answer, output.data, sizeof(answer));
    keep_reason(answer.reason);
    if (answer.err == ASSAY_E_LIBRARY &&
        (unsigned)answer.missing < SYSTEM_LIBRARY_COUNT) {
        return system_library_fail(answer.missing);
    }
    if (answer.err == ASSAY_E_TRUNCATED || answer.err == ASSAY_E_LIMIT ||
        answer.err == ASSAY_E_UNSAFE) {
        return answer.err;
    }
    const struct assay_bytes picture = {output.data + sizeof(answer),
                                        output.len - sizeof(answer)};
    const char *found = fmt_sniff_binary(picture);
    if (answer.err != ASSAY_OK || found == NULL || strcmp(found, type) != 0) {
        return ASSAY_E_MALFORMED;
    }
    assay_buffer_add(picture_out, picture);
    return assay_buffer_err(picture_out);
}

static enum assay_err draw(const struct fmt_order *order, const char *type,
                           struct assay_buffer *picture_out)
{
    struct fmt_order sent;
    struct assay_bytes parts[1 + FMT_ORDER_PARTS] = {
        {(const uint8_t *)&sent, sizeof(sent)}};
    const struct system_sandbox_input input = {parts, 1 + FMT_ORDER_PARTS,
                                               TIME_MAX_S, NULL};
    struct system_output result = {0};

    /* The child is not told our addresses. */
    sent = *order;
    for (size_t i = 0; i < FMT_ORDER_PARTS; i++) {
        parts[1 + i] = order->parts[i];
        sent.parts[i].data = NULL;
    }
    count_children(+1);
    enum assay_err err = system_sandbox_restart(
        FMT_PICTURE_CHILD, &input, SYSTEM_SANDBOX_OWN_OUTPUT_MAX, &result);
    count_children(-1);
    last.failure = result.failure;
    if (err == ASSAY_OK) {
        err =
            take_answer(assay_buffer_bytes(&result.output), type, picture_out);
    }
    system_output_clear(&result);
    return err;
}

enum assay_err fmt_picture_redraw(struct assay_bytes file,
                                  const struct fmt_picture_options *options,
                                  struct assay_buffer *jpeg_out)
{
    struct fmt_order order = order_of(&options->finding);
    const unsigned side =
        options->side_max == 0 ? FMT_PICTURE_SIDE_DEFAULT : options->side_max;

    memset(&last, 0, sizeof(last));
    if (fmt_picture_type(file) == NULL) {
        return ASSAY_E_MALFORMED;
    }
    if (file.len > ASSAY_CAPTURE_MAX) {
        return ASSAY_E_LIMIT;
    }
    order.parts[FMT_ORDER_FILE] = file;
    order.side_max =
        side < FMT_PICTURE_SIDE_MAX ? (int)side : FMT_PICTURE_SIDE_MAX;
    return draw(&order, "image/jpeg", jpeg_out);
}

enum assay_err fmt_picture_card(const struct fmt_picture_card *card,
                                struct assay_buffer *png_out)
{
    struct fmt_order order = order_of(&card->finding);

    order.parts[FMT_ORDER_SITE_NAME] = shortened(card->site_name);
    order.site_colour = card->site_colour != 0 ? card->site_colour : INK;
    if (card->logo.len <= ASSAY_CAPTURE_MAX) {
        order.parts[FMT_ORDER_FILE] = card->logo;
    }
    return draw(&order, "image/png", png_out);
}

const char *fmt_picture_reason(void)
{
    return last.reason;
}

enum system_failure fmt_picture_failure(void)
{
    return last.failure;
}

const char *fmt_picture_type(struct assay_bytes file)
{
    const char *type = fmt_sniff_binary(file);

    return type != NULL && strstr("image/heic image/avif", type) != NULL
               ? type
               : fmt_sniff_picture(file);
}
