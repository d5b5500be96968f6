/* SPDX-License-Identifier: Apache-2.0 */
/* What the readers take from a service about a post, beside its words. */
#include "formats/threads/thread.h"

#include "testing.h"

#include <stdio.h>

#define MARK "\xe2\x80\x8e"

/* The file has ' for ". */
static void read_file(const char *url, const char *text,
                      struct fmt_thread *thread_out)
{
    char bytes[1024];
    const size_t len = strlen(text);

    assert_true(len <= sizeof(bytes));
    for (size_t i = 0; i < len; i++) {
        bytes[i] = (char)(text[i] == '\'' ? '"' : text[i]);
    }
    const struct fmt_thread_file file = {.bytes = {(const uint8_t *)bytes, len},
                                         .media_type = assay_bytes_of(""),
                                         .url = assay_bytes_of(url)};

    assert_int_equal(fmt_thread_read(&file, thread_out), ASSAY_OK);
    assert_true(thread_out->post_count > 0);
}

/* want is "HOST|FIRST SEEN|EDITED AT|FLAGS|ATTACHMENTS". */
static void gives(const char *url, const char *text, const char *want)
{
    struct fmt_thread thread;
    char got[256];

    read_file(url, text, &thread);
    const struct assay_post_origin *origin = &thread.posts[0].origin;

    (void)snprintf(got, sizeof(got), "%.*s|%.*s|%.*s|%s%s%s|%u",
                   (int)origin->served_by.len, origin->served_by.data,
                   (int)origin->first_seen.len, origin->first_seen.data,
                   (int)origin->edited_at.len, origin->edited_at.data,
                   origin->is_edited ? "edited" : "",
                   origin->is_translated ? "translated" : "",
                   origin->is_forwarded ? "forwarded" : "",
                   (unsigned)origin->attachment_count);
    fmt_thread_clear(&thread);
    assert_string_equal(got, want);
}

static void only_a_given_address_names_the_host(void **state)
{
    static const char page[] =
        "<link rel=canonical "
        "href='https://www.reddit.com/r/a/comments/b/?tl=de'>"
        "<shreddit-post author=ann post-type=image></shreddit-post>";

    (void)state;
    gives("", page, "|||translated|1");
    gives("https://A.example:8443/x", page, "a.example:8443||||1");
}

static void bluesky_says_when_it_saw_a_post(void **state)
{
    (void)state;
    gives("",
          "{'uri':'at://a/b/c','indexedAt':'2025-03-12T09:10:01.000Z',"
          "'record':{'text':'','embed':{'media':{'images':[{},{}]}}}}",
          "|2025-03-12T09:10:01Z|||2");
    gives("",
          "{'uri':'at://a/b/c','record':{'text':''},'embed':{'playlist':'a'}}",
          "||||1");
}

static void edits_have_their_time(void **state)
{
    (void)state;
    gives("",
          "{'account':{'acct':'a'},'content':'','media_attachments':[{'id':1}],"
          "'edited_at':'2026-09-01T12:00:00+02:00'}",
          "||2026-09-01T10:00:00Z|edited|1");
    gives("", "{'kind':'t1','data':{'id':'a','edited':1773479460.0}}",
          "||2026-03-14T09:11:00Z|edited|0");
    gives("", "{'kind':'t1','data':{'id':'a','edited':true}}", "|||edited|0");
    gives("",
          "{'post_number':1,'cooked':'','version':2,'updated_at':'2026-09-"
          "01T10:00:00Z'}",
          "||2026-09-01T10:00:00Z|edited|0");
}

static void discourse_marks_translations_and_files(void **state)
{
    (void)state;
    gives("",
          "{'post_number':1,'is_localized':true,'version':1,"
          "'updated_at':'2026-09-01T10:00:00Z','cooked':'<img src=a>"
          "<img class=emoji><aside><img></aside><a class=attachment></a>'}",
          "|||translated|2");
}

static void telegram_marks_forwards(void **state)
{
    (void)state;
    gives("",
          "{'messages':[{'date':'a','from':'ann','text':'','photo':'a.jpg','"
          "forwarded_from':null}]}",
          "|||forwarded|1");
    gives(
        "",
        "<div class='message default'><div class=from_name>ann</div>"
        "<div class='forwarded body'><div class=media_wrap></div></div></div>",
        "|||forwarded|1");
}

static void whatsapp_shows_attachments_in_any_language(void **state)
{
    (void)state;
    gives("", "14/03/2026, 09:10 - ann: <Medien ausgeschlossen>\n", "||||1");
    gives("",
          "14/03/2026, 09:10 - ann: IMG-20260314-WA0001.jpg (fichier joint)\n",
          "||||1");
    gives("", MARK "[14.03.26, 21:11:00] ann: " MARK "Bild weggelassen\n",
          "||||1");
    gives("", "14/03/2026, 09:10 - ann: It sank (twice)\n", "||||0");
}

static void only_a_total_makes_the_missing_count_exact(void **state)
{
    struct fmt_thread thread;

    (void)state;
    read_file("", "{'uri':'at://a/b/c','replyCount':1,'record':{'text':''}}",
              &thread);
    assert_true(thread.missing_count == 1 && thread.is_missing_more);
    fmt_thread_clear(&thread);
    read_file("",
              "{'post_stream':{'posts':[{'post_number':1}],'stream':[1,2]}}",
              &thread);
    assert_true(thread.missing_count == 1 && !thread.is_missing_more);
    fmt_thread_clear(&thread);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_given_address_names_the_host),
        cmocka_unit_test(bluesky_says_when_it_saw_a_post),
        cmocka_unit_test(edits_have_their_time),
        cmocka_unit_test(discourse_marks_translations_and_files),
        cmocka_unit_test(telegram_marks_forwards),
        cmocka_unit_test(whatsapp_shows_attachments_in_any_language),
        cmocka_unit_test(only_a_total_makes_the_missing_count_exact),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
