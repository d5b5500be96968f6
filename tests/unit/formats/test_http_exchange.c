/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/warc/http_exchange.h"

#include "testing.h"

#include <string.h>

static struct assay_bytes field(const char *head, const char *name)
{
    return fmt_http_field(assay_bytes_of(head), name);
}

static void assert_text(struct assay_bytes bytes, const char *text)
{
    assert_int_equal(bytes.len, strlen(text));
    assert_memory_equal(bytes.data, text, bytes.len);
}

static void a_status_is_three_digits(void **state)
{
    static const struct {
        const char *head;
        unsigned status;
    } cases[] = {
        {"HTTP/1.1 200 OK\r\n\r\n", 200},
        {"HTTP/1.0 404", 404},
        {"HTTP/2 301 \r\n", 301},
        {"HTTP/1.1 20", 0},
        {"HTTP/1.1 2x0 OK\r\n", 0},
        {"HTTP/1.1", 0},
        {"HTTP/", 0},
        {"ICY 200 OK", 0},
        {"", 0},
    };
    (void)state;

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(fmt_http_status(assay_bytes_of(cases[i].head)),
                         cases[i].status);
    }
}

static void a_field_is_found_in_any_case(void **state)
{
    static const char head[] = "HTTP/1.1 200 OK\r\n"
                               "Content-Type-Not: a\r\n"
                               "content-TYPE : \t text/html \r\n"
                               "Content-Type: text/plain\r\n"
                               "Empty:\r\n\r\n";
    (void)state;

    assert_text(field(head, "content-type"), "text/html");
    assert_non_null(field(head, "empty").data);
    assert_int_equal(field(head, "empty").len, 0);
    assert_null(field(head, "content").data);
    assert_null(field("", "content").data);
}

static void what_opens_an_account_is_taken_out(void **state)
{
    static const char head[] = "HTTP/1.1 200 OK\r\n"
                               "Set-Cookie: a=1;\r\n"
                               "\tb=2\r\n"
                               "X: 1\r\n"
                               " 2\r\n"
                               "set-cookie:c\r\n"
                               "Cookie: d\r\n"
                               "Authorization: Basic e\r\n"
                               "Proxy-Authorization: f\r\n"
                               "Transfer-Encoding: chunked\r\n"
                               "X-Client-IP: 203.0.113.9\r\n"
                               "Forwarded: for=\"[2001:db8:0:0:0:0:0:9]\"\r\n"
                               "Cookies: yes\r\n\r\n";
    struct assay_buffer buffer = {0};
    (void)state;

    assert_int_equal(
        fmt_buffer_add(&buffer, assay_bytes_of(head), FMT_HTTP_HEAD_MAX),
        ASSAY_OK);
    fmt_http_clean(&buffer);
    assert_text(assay_buffer_bytes(&buffer),
                "HTTP/1.1 200 OK\r\nX: 1\r\n 2\r\nCookies: yes\r\n\r\n");
    assay_buffer_clear(&buffer);
    fmt_http_clean(&buffer);
    assert_int_equal(buffer.len, 0);
}

static void a_buffer_has_a_limit(void **state)
{
    const struct assay_bytes bytes = assay_bytes_of("12345");
    struct assay_buffer buffer = {0};
    (void)state;

    assert_int_equal(fmt_buffer_add(&buffer, bytes, 4), ASSAY_E_LIMIT);
    assert_int_equal(fmt_buffer_add(&buffer, bytes, 9), ASSAY_OK);
    assert_int_equal(fmt_buffer_add(&buffer, bytes, 9), ASSAY_E_LIMIT);
    assert_int_equal(fmt_buffer_add(&buffer, bytes, 10), ASSAY_OK);
    assert_text(assay_buffer_bytes(&buffer), "1234512345");
    assay_buffer_clear(&buffer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_status_is_three_digits),
        cmocka_unit_test(a_field_is_found_in_any_case),
        cmocka_unit_test(what_opens_an_account_is_taken_out),
        cmocka_unit_test(a_buffer_has_a_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
