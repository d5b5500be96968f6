/* SPDX-License-Identifier: Apache-2.0 */
#include "full_check.h"

static struct assay_place place_at(const char *url,
                                   const struct assay_id *capture)
{
    const struct assay_text_quote quote = {.rule = 1,
                                           .root = {0xab, 0xcd},
                                           .exact =
                                               assay_bytes_of("twenty minutes"),
                                           .prefix = assay_bytes_of("takes "),
                                           .suffix = assay_bytes_of(" now")};

    return (struct assay_place){.url = assay_bytes_of(url),
                                .has_capture = true,
                                .capture = *capture,
                                .exact = quote.exact,
                                .prefix = quote.prefix,
                                .suffix = quote.suffix,
                                .text_quote = quote,
                                .page = 7,
                                .has_moment = true,
                                .moment_s = 83,
                                .show = ASSAY_SHOW_PLAYER,
                                .interview = {ASSAY_INTERVIEW_PHONE,
                                              assay_bytes_of("Ole Berg"),
                                              assay_bytes_of("2024-03-02")}};
}

struct full_check full_check_make(const struct assay_id *capture)
{
    return (struct full_check){
        .claim = {.text = assay_bytes_of("Die Fähre braucht 20 Minuten."),
                  .lang = assay_bytes_of("de"),
                  .speaker = assay_bytes_of("Zoë Marsh"),
                  .said = assay_bytes_of("2024-03-01"),
                  .topics = {{assay_bytes_of("ferries"),
                              assay_bytes_of("travel")},
                             2},
                  .places = {place_at("https://post.example/1", capture)},
                  .place_count = 1},
        .source = {.place = place_at("https://port.example/times", capture),
                   .stance = ASSAY_STANCE_REFUTES,
                   .note = assay_bytes_of("The timetable."),
                   .check = {assay_bytes_of("Vale"), assay_bytes_of("Hardly"),
                             assay_bytes_of("2024-03-03"),
                             ASSAY_RATING_MOSTLY_FALSE},
                   .title = assay_bytes_of("Winter timetable")},
        .verdict = {.rating = ASSAY_RATING_FALSE,
                    .label = assay_bytes_of("Humbug"),
                    .lang = assay_bytes_of("en"),
                    .rationale = assay_bytes_of("We **timed** it.\n\nTwice."),
                    .review_url = assay_bytes_of("https://harbor.example/1"),
                    .published = assay_bytes_of("2024-03-04"),
                    .change = {ASSAY_CAUSE_NEW_FACTS,
                               assay_bytes_of("A new boat runs.")},
                    .headline = assay_bytes_of("It takes 35 minutes"),
                    .is_commonmark = true}};
}
