/* SPDX-License-Identifier: Apache-2.0 */
#include "link.h"

#include "../capture/fetch.h"
#include "formats/url/claim_page.h"
#include "formats/url/clean.h"
#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "request.h"
#include "store/keys/node_key.h"
#include "store/teams/counted.h"
#include "store/teams/hosted.h"
#include "store/url/split.h"

#include <stdlib.h>

/* A contact in base64, and the JSON around it. */
#define ANSWER_MAX (2 * ASSAY_CONTACT_MAX)

/* Room for "team/ID/contact.json" behind the address. */
#define ROOM_MAX (ASSAY_URL_MAX - 100)

/* The first steps of the paths in a room. */
static const char *const pages[] = {"api",   "card",  "claim",  "feed.atom",
                                    "list",  "saved", "search", "team",
                                    "teams", "thread"};

/* What a link names. */
struct target {
    bool has_team;
    struct assay_id team;
};

struct answer {
    unsigned status;
    json_t *document; /* NULL unless it is JSON. */
};

static bool read_team(struct assay_bytes text, struct target *target)
{
    struct assay_id_prefix id;

    if (assay_id_parse(text, &id, NULL) != ASSAY_OK ||
        id.type != ASSAY_ID_TEAM || id.bit_count != 8 * ASSAY_ID_SIZE) {
        return false;
    }
    memcpy(target->team.hash, id.bytes, ASSAY_ID_SIZE);
    target->has_team = true;
    return true;
}

static bool is_page(struct assay_bytes step)
{
    for (size_t i = 0; i < sizeof(pages) / sizeof(pages[0]); i++) {
        if (assay_ascii_is(step, pages[i])) {
            return true;
        }
    }
    return assay_ascii_is(step, PARTNERS_CONTACT_PATH);
}

static struct assay_bytes next_step(struct assay_bytes *path)
{
    const size_t len = assay_ascii_until(*path, 0, "/");
    const struct assay_bytes step = {path->data, len};

    *path = assay_ascii_slice(*path, len + (len < path->len), path->len);
    return step;
}

/* Cuts an address down to its room. */
static enum partners_reason find_room(struct partners_link *link,
                                      const char *url, struct target *target)
{
    const struct store_url parts = store_url_split(assay_bytes_of(url));
    struct assay_bytes path = parts.path;
    size_t len =
        (size_t)(parts.host.data - (const uint8_t *)url) + parts.host.len;

    while (path.len > 0) {
        const struct assay_bytes step = next_step(&path);

        if (assay_ascii_is(step, "desk") && path.len == 0) {
            return PARTNERS_DESK_APP;
        }
        if (is_page(step)) {
            if (assay_ascii_is(step, "team") &&
                !read_team(next_step(&path), target)) {
                return PARTNERS_NO_DESK;
            }
            break;
        }
        (void)read_team(step, target);
        len = (size_t)(step.data - (const uint8_t *)url) + step.len;
    }
    if (len > ROOM_MAX) {
        return PARTNERS_NOT_A_LINK;
    }
    (void)snprintf(link->room, sizeof(link->room), "%.*s/", (int)len, url);
    return PARTNERS_OK;
}

static enum partners_reason read_link(struct partners_link *link,
                                      const char *text, struct target *target)
{
    char typed[ASSAY_URL_MAX + 1];
    char url[ASSAY_URL_MAX + 1];
    struct fmt_remark remark = {0};

    if (snprintf(typed, sizeof(typed), "%s", text) >= (int)sizeof(typed) ||
        !fmt_url_clean(typed, url, &remark)) {
        return PARTNERS_NOT_A_LINK;
    }
    return find_room(link, url, target);
}

static enum partners_reason fail(struct partners_link *link, enum assay_err err)
{
    link->job.err = err;
    return err == ASSAY_OK ? PARTNERS_OK : PARTNERS_FAILED;
}

/* --- This ledger's own node */

static enum partners_reason find_desk(struct partners_link *link,
                                      struct store_view *view,
                                      struct target *target)
{
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(link->job.ledger, view, &own);

    if (err == ASSAY_OK && !target->has_team) {
        err = store_counted_home(view, &own, &target->team);
    } else if (err == ASSAY_OK && !store_teams_have(&own, &target->team)) {
        err = ASSAY_E_NOT_FOUND;
    }
    store_teams_clear(&own);
    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_EXISTS) {
        return err == ASSAY_E_EXISTS ? PARTNERS_SEVERAL : PARTNERS_NO_DESK;
    }
    return fail(link, err);
}

/* Sets is_local unless the link must be fetched: a desk that is not here may
 * have moved, and then the node says where to. */
static enum partners_reason look_here(struct partners_link *link,
                                      struct store_view *view,
                                      struct target target,
                                      json_t **document_out)
{
    const struct assay_bytes address = store_hosted_address(view);
    struct store_key_info node;

    if (address.len == 0 || strlen(link->room) < address.len ||
        memcmp(link->room, address.data, address.len) != 0) {
        return PARTNERS_OK;
    }
    const enum partners_reason reason = find_desk(link, view, &target);

    if (reason != PARTNERS_OK) {
        return reason == PARTNERS_NO_DESK ? PARTNERS_OK : reason;
    }
    link->is_local = true;
    enum assay_err err = store_node_key_find(link->job.ledger, &node);
    if (err == ASSAY_OK) {
        err = partners_contact_write(view, &target.team, &node.key, address,
                                     document_out);
    }
    return err == ASSAY_E_NOT_FOUND ? PARTNERS_NO_NODE : fail(link, err);
}

/* --- Other nodes */

static enum assay_err add_bytes(void *buffer, struct assay_bytes bytes)
{
    assay_buffer_add(buffer, bytes);
    return assay_buffer_err(buffer);
}

static struct answer read_answer(const struct fmt_exchange *exchange)
{
    struct answer answer = {
        .status = fmt_http_status(assay_buffer_bytes(&exchange->head))};
    struct assay_buffer text = {0};

    if (fmt_unpack(exchange, ANSWER_MAX, add_bytes, &text) == ASSAY_OK) {
        answer.document =
            json_loadb((const char *)assay_buffer_bytes(&text).data, text.len,
                       JSON_REJECT_DUPLICATES, NULL);
    }
    assay_buffer_clear(&text);
    return answer;
}

static enum partners_reason reason_of(struct capture_job *job,
                                      enum capture_reason reason)
{
    if (reason == CAPTURE_OK || reason == CAPTURE_FAILED) {
        return reason == CAPTURE_OK ? PARTNERS_OK : PARTNERS_FAILED;
    }
    if (reason == CAPTURE_TIMED_OUT) {
        (void)snprintf(job->detail, sizeof(job->detail), "no answer in time");
    }
    if (reason == CAPTURE_TIMED_OUT || reason == CAPTURE_UNREACHABLE) {
        return PARTNERS_UNREACHABLE;
    }
    return reason == CAPTURE_PRIVATE_ADDRESS ? PARTNERS_PRIVATE
                                             : PARTNERS_NO_DESK;
}

static bool has_tls(struct assay_bytes url)
{
    return assay_ascii_has(url, 0, "https:");
}

/* After a redirect, the room is where the answer came from. */
static enum partners_reason take_visit(struct partners_link *link,
                                       const struct capture_visit *visit,
                                       struct answer *answer_out)
{
    const struct fmt_exchange *last = capture_visit_page(visit);
    struct target ignored = {.has_team = false};

    for (size_t i = 0; !link->job.allows_private && i < visit->count; i++) {
        if (!has_tls(assay_buffer_bytes(&visit->exchanges[i].url))) {
            return PARTNERS_NO_TLS;
        }
    }
    if (link->job.post == NULL && find_room(link, (const char *)last->url.data,
                                            &ignored) != PARTNERS_OK) {
        return PARTNERS_NO_DESK;
    }
    *answer_out = read_answer(last);
    return answer_out->status == 429 || answer_out->status >= 500
               ? PARTNERS_BUSY
               : PARTNERS_OK;
}

static enum partners_reason fetch(struct partners_link *link, const char *path,
                                  struct answer *answer_out)
{
    char url[2 * ASSAY_URL_MAX];
    struct capture_visit visit = {0};

    (void)snprintf(url, sizeof(url), "%s%s", link->room, path);
    enum partners_reason reason =
        reason_of(&link->job, capture_fetch_page(&link->job, url, &visit));

    if (reason == PARTNERS_OK) {
        reason = take_visit(link, &visit, answer_out);
    }
    capture_visit_clear(&visit);
    return reason;
}

static enum partners_reason fetch_contact(struct partners_link *link,
                                          const struct target *target,
                                          json_t **document_out)
{
    char path[2 * (size_t)ASSAY_ID_TEXT_MAX +
              sizeof("team//" PARTNERS_CONTACT_PATH "?heir=")] =
        PARTNERS_CONTACT_PATH;
    char id[ASSAY_ID_TEXT_MAX];
    struct answer answer = {0, NULL};

    if (target->has_team) {
        assay_id_format(ASSAY_ID_TEAM, target->team.hash, id);
        (void)snprintf(path, sizeof(path), "team/%s/" PARTNERS_CONTACT_PATH,
                       id);
    }
    if (link->heir != NULL) {
        const size_t len = strlen(path);

        assay_id_format(ASSAY_ID_NODE, link->heir->bytes, id);
        (void)snprintf(path + len, sizeof(path) - len, "?heir=%s", id);
    }
    const enum partners_reason reason = fetch(link, path, &answer);

    *document_out = answer.document;
    if (reason != PARTNERS_OK || answer.status == 200) {
        return reason;
    }
    if (answer.status == 409) {
        return PARTNERS_SEVERAL;
    }
    return answer.status == 422 ? PARTNERS_NO_NODE : PARTNERS_NO_DESK;
}

static enum partners_reason take_contact(struct partners_link *link,
                                         const struct target *target,
                                         const json_t *document)
{
    const struct partners_contact *contact = &link->contact;
    const enum assay_err err = partners_contact_read(document, &link->contact);

    if (err == ASSAY_E_AUTH ||
        (err == ASSAY_OK && target->has_team &&
         !assay_id_equal(&target->team, &contact->proved.team))) {
        return PARTNERS_FORGED;
    }
    return err == ASSAY_E_MALFORMED ||
                   (err == ASSAY_OK && contact->address[0] == '\0')
               ? PARTNERS_NO_DESK
               : fail(link, err);
}

enum partners_reason partners_link_follow(struct partners_link *link,
                                          const char *text)
{
    struct target target = {.has_team = false};
    struct store_view *view = NULL;
    json_t *document = NULL;
    enum partners_reason reason = read_link(link, text, &target);

    if (reason == PARTNERS_OK) {
        reason =
            fail(link, store_view_begin(link->job.ledger, STORE_NOW, &view));
    }
    if (reason == PARTNERS_OK) {
        reason = look_here(link, view, target, &document);
    }
    store_view_end(view);
    if (reason == PARTNERS_OK && !link->is_local) {
        reason = fetch_contact(link, &target, &document);
    }
    if (reason == PARTNERS_NO_NODE && link->takes_unsigned) {
        link->is_unsigned =
            partners_contact_read_unsigned(document, &link->contact) ==
                ASSAY_OK &&
            (!target.has_team ||
             assay_id_equal(&target.team, &link->contact.proved.team));
        reason = link->is_unsigned ? PARTNERS_OK : reason;
    } else if (reason == PARTNERS_OK) {
        reason = take_contact(link, &target, document);
        link->has_former_node = fmt_doc_id(
            document, "former_node", ASSAY_ID_NODE, link->former_node.bytes);
    }
    json_decref(document);
    return reason;
}

enum partners_reason partners_link_follow_team(struct partners_link *link,
                                               const char *room,
                                               const struct assay_id *team)
{
    char url[2 * ASSAY_URL_MAX];
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    (void)snprintf(url, sizeof(url), "%steam/%s/", room, id);
    return partners_link_follow(link, url);
}

/* --- A room, for a ledger that reads it */

static enum partners_reason fetch_teams(struct partners_link *link,
                                        json_t **teams_out)
{
    struct answer answer = {0, NULL};
    const enum partners_reason reason =
        fetch(link, "api/v1/teams.json", &answer);
    json_t *teams = json_object_get(answer.document, "teams");

    if (reason == PARTNERS_OK && answer.status == 200 && json_is_array(teams)) {
        *teams_out = json_incref(teams);
    }
    json_decref(answer.document);
    return reason;
}

/* The desk app's first call is open to anybody, and names the node. */
static bool ask_for_node(struct partners_link *link, struct assay_key *node_out)
{
    json_t *answer = NULL;
    const bool has_node =
        partners_link_call(link, "hello", json_object(), &answer) ==
            PARTNERS_OK &&
        fmt_doc_id(answer, "node", ASSAY_ID_NODE, node_out->bytes);

    json_decref(answer);
    return has_node;
}

/* Removes the entries without an id and, unless only is NULL, other teams. */
static void filter_teams(json_t *teams, const struct assay_id *only)
{
    struct assay_id team;

    for (size_t i = json_array_size(teams); i > 0; i--) {
        if (!fmt_doc_id(json_array_get(teams, i - 1), "id", ASSAY_ID_TEAM,
                        team.hash) ||
            (only != NULL && !assay_id_equal(only, &team))) {
            (void)json_array_remove(teams, i - 1);
        }
    }
}

enum partners_reason partners_link_cut(struct partners_link *link,
                                       const char *text)
{
    return read_link(link, text, &(struct target){.has_team = false});
}

enum partners_reason partners_link_read_room(struct partners_link *link,
                                             const char *text,
                                             struct partners_room *room_out)
{
    struct target target = {.has_team = false};
    json_t *teams = NULL;
    enum partners_reason reason = read_link(link, text, &target);

    if (reason == PARTNERS_OK) {
        reason = fetch_teams(link, &teams);
    }
    struct assay_bytes room = assay_bytes_of(link->room);

    if (reason == PARTNERS_OK && teams == NULL &&
        fmt_room_drop_language(&room)) {
        link->room[room.len] = '\0';
        reason = fetch_teams(link, &teams);
    }
    const bool is_team_page = target.has_team && strstr(text, "/team/") != NULL;

    filter_teams(teams, is_team_page ? &target.team : NULL);
    if (json_array_size(teams) == 0) {
        json_decref(teams);
        return reason == PARTNERS_OK ? PARTNERS_NO_DESK : reason;
    }
    room_out->teams = teams;
    room_out->has_node = ask_for_node(link, &room_out->node);
    return PARTNERS_OK;
}

/* --- Requests */

static enum partners_reason post(struct partners_link *link,
                                 const json_t *request, bool *is_granted_out)
{
    struct answer answer = {0, NULL};
    char *text = json_dumps(request, JSON_COMPACT);

    if (text == NULL) {
        return fail(link, ASSAY_E_NOMEM);
    }
    link->job.post = text;
    const enum partners_reason reason =
        fetch(link, PARTNERS_REQUESTS_PATH, &answer);
    const json_t *is_granted = json_object_get(answer.document, "is_granted");
    const bool is_taken = answer.status == 200 && json_is_boolean(is_granted);

    *is_granted_out = json_is_true(is_granted);
    link->job.post = NULL;
    free(text);
    json_decref(answer.document);
    return reason != PARTNERS_OK || is_taken ? reason : PARTNERS_REFUSED;
}

static enum partners_reason leave_here(struct partners_link *link,
                                       const json_t *request,
                                       bool *is_granted_out)
{
    const enum assay_err err = partners_request_take(
        link->job.ledger, request, link->job.now_s, is_granted_out);

    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_MALFORMED) {
        return PARTNERS_REFUSED;
    }
    return err == ASSAY_E_BUSY ? PARTNERS_BUSY : fail(link, err);
}

enum partners_reason partners_link_send(struct partners_link *link,
                                        json_t *request, bool *is_granted_out)
{
    if (request == NULL) {
        return fail(link, ASSAY_E_NOMEM);
    }
    const enum partners_reason reason =
        (link->is_local ? leave_here : post)(link, request, is_granted_out);

    json_decref(request);
    return reason;
}

enum partners_reason partners_link_call(struct partners_link *link,
                                        const char *name, json_t *body,
                                        json_t **answer_out)
{
    char session[sizeof("Assay-Session: ") + sizeof(link->session)];
    const char *const fields[] = {session, NULL};
    const struct capture_terms terms = {.fields = fields,
                                        .size_max = ANSWER_MAX};
    const size_t root_len = assay_ascii_find(assay_bytes_of(link->room), 0,
                                             STORE_DESKS_FOLDER "team1");
    struct capture_visit visit = {0};
    struct answer answer = {0, NULL};
    char url[2 * ASSAY_URL_MAX];
    char *text = json_dumps(body, JSON_COMPACT);

    json_decref(body);
    if (text == NULL) {
        return fail(link, ASSAY_E_NOMEM);
    }
    (void)snprintf(session, sizeof(session), "Assay-Session: %s",
                   link->session[0] != '\0' ? link->session : "none");
    (void)snprintf(url, sizeof(url), "%.*sdesk/api/%s", (int)root_len,
                   link->room, name);
    link->job.post = text;
    enum partners_reason reason = reason_of(
        &link->job, capture_fetch_on_terms(&link->job, url, &terms, &visit));

    if (reason == PARTNERS_OK) {
        reason = take_visit(link, &visit, &answer);
    }
    link->job.post = NULL;
    free(text);
    capture_visit_clear(&visit);
    *answer_out = answer.document;
    return reason == PARTNERS_OK && answer.status != 200 ? PARTNERS_REFUSED
                                                         : reason;
}

void partners_link_clear(struct partners_link *link)
{
    partners_contact_clear(&link->contact);
}
