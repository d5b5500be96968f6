/* SPDX-License-Identifier: Apache-2.0 */
#include "problem.h"

#include "system/launcher.h"
#include "system/library.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

static const char *title_of(unsigned status)
{
    static const struct {
        unsigned status;
        const char *title;
    } titles[] = {
        {400, "Bad Request"},
        {401, "Unauthorized"},
        {403, "Forbidden"},
        {404, "Not Found"},
        {405, "Method Not Allowed"},
        {409, "Conflict"},
        {413, "Content Too Large"},
        {414, "URI Too Long"},
        {421, "Misdirected Request"},
        {422, "Unprocessable Content"},
        {429, "Too Many Requests"},
        {431, "Request Header Fields Too Large"},
        {500, "Internal Server Error"},
        {503, "Service Unavailable"},
    };

    for (size_t i = 0; i < sizeof(titles) / sizeof(titles[0]); i++) {
        if (titles[i].status == status) {
            return titles[i].title;
        }
    }
    return "Error";
}

void web_problem(struct web_response *response, unsigned status,
                 const char *detail)
{
    json_t *problem =
        json_pack("{ss ss si ss}", "type", "about:blank", "title",
                  title_of(status), "status", (int)status, "detail", detail);
    char *text = json_dumps(problem, JSON_ENSURE_ASCII);

    web_response_clear(response);
    *response = (struct web_response){
        .status = status,
        .media_type = "application/problem+json",
        .exposure = response->exposure == WEB_PRIVATE ? WEB_PRIVATE : WEB_DATA};
    assay_buffer_add(&response->body,
                     assay_bytes_of(text == NULL ? "{}" : text));
    assay_buffer_add_byte(&response->body, '\n');
    free(text);
    json_decref(problem);
}

void web_problem_of(struct web_response *response, enum assay_err err)
{
    char detail[160];

    if (err == ASSAY_E_NOT_FOUND) {
        web_problem(response, 404, "This room shows nothing at this address.");
        return;
    }
    if (err == ASSAY_E_NOMEM && system_launcher_is_lost()) {
        web_problem(response, 503,
                    "The server can't start the program that this request "
                    "needs. Ask its operator to restart it.");
        return;
    }
    (void)snprintf(detail, sizeof(detail), "The ledger gave no answer: %s.",
                   system_library_phrase(err));
    web_problem(response,
                err == ASSAY_E_BUSY || err == ASSAY_E_NOMEM ? 503 : 500,
                detail);
}
