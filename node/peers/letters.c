/* SPDX-License-Identifier: Apache-2.0 */
#include "letters.h"

#include <stdlib.h>

struct node_letter *node_letters_add(struct node_letters *letters,
                                     uint32_t link, struct assay_bytes message)
{
    struct node_letter *letter = calloc(1, sizeof(*letter) + message.len);

    if (letter == NULL) {
        return NULL;
    }
    letter->link = link;
    letter->len = message.len;
    if (message.len > 0) {
        memcpy(letter->bytes, message.data, message.len);
    }
    node_letters_put(letters, letter);
    return letter;
}

struct node_letter *node_letters_take(struct node_letters *letters)
{
    struct node_letter *letter = letters->first;

    if (letter != NULL) {
        letters->first = letter->next;
    }
    return letter;
}

void node_letters_put(struct node_letters *letters, struct node_letter *letter)
{
    letter->next = NULL;
    if (letters->first == NULL) {
        letters->first = letter;
    } else {
        letters->last->next = letter;
    }
    letters->last = letter;
}

void node_letters_move(struct node_letters *from, struct node_letters *to)
{
    for (struct node_letter *letter;
         (letter = node_letters_take(from)) != NULL;) {
        node_letters_put(to, letter);
    }
}

void node_letters_clear(struct node_letters *letters)
{
    while (letters->first != NULL) {
        free(node_letters_take(letters));
    }
}

void node_letters_write(struct node_letters *letters, uint32_t link,
                        const struct assay_desk_message *message)
{
    uint8_t space[ASSAY_MESSAGE_MAX];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_desk_message_write(&writer, message);
    (void)node_letters_add(letters, link,
                           (struct assay_bytes){space, writer.len});
}

/* False if the link has no room now. */
static bool deliver(const struct node_links *links,
                    const struct node_letter *letter)
{
    const struct node_link *link = node_links_by_number(links, letter->link);
    struct assay_session *session =
        link == NULL ? NULL : node_peer_session(link->peer);

    if (session == NULL) {
        return true;
    }
    if (letter->len == 0) {
        /* Without room, the next check of the inventory asks again. */
        const enum assay_err err = assay_session_fetch(session, &letter->fetch);

        (void)err;
        return true;
    }
    return assay_session_pass(
               session, (struct assay_bytes){letter->bytes, letter->len}) ==
           ASSAY_OK;
}

bool node_letters_have_link(const struct node_letters *letters, uint32_t link)
{
    const struct node_letter *at = letters->first;

    while (at != NULL && at->link != link) {
        at = at->next;
    }
    return at != NULL;
}

bool node_letters_send(struct node_letters *letters,
                       const struct node_links *links)
{
    struct node_letters waiting = {NULL, NULL};
    struct node_letter *letter = NULL;

    while ((letter = node_letters_take(letters)) != NULL) {
        if (!node_letters_have_link(&waiting, letter->link) &&
            deliver(links, letter)) {
            free(letter);
        } else {
            node_letters_put(&waiting, letter);
        }
    }
    *letters = waiting;
    return waiting.first == NULL;
}

bool node_link_knows_desks(const struct node_link *link)
{
    return link->knows_desks && (link->state == NODE_LINK_OPEN ||
                                 link->state == NODE_LINK_NEIGHBOUR);
}
