/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/workbook/transfer.h"

#include "testing.h"

#include <stdio.h>

/* In the form of formats/text/serializer.c. Each place has a row, a last row
 * and a column. */
#define SHEET(count)                                                           \
    "\17Excel workbook\0"                                                      \
    "\2S\0"                                                                    \
    "\0\0" count
#define CELL_AS(text, place, type) text "\0\0\0" place type "\0"
#define CELL(place) CELL_AS("\2a\0", place, "\0")
#define END                                                                    \
    "\1\0"                                                                     \
    "\1\0"
#define SOUND SHEET("\2") CELL("\1\1\0") CELL("\2\3\4") END

#define READ(literal) read_bytes(literal, sizeof(literal) - 1)

static char seen[64];
static struct fmt_remark remark;

static enum assay_err take(void *context,
                           const struct fmt_workbook_sheet *sheet)
{
    const struct fmt_workbook_cell *last = &sheet->cells[sheet->count - 1];

    (void)context;
    (void)snprintf(seen, sizeof(seen), "%s %s %zu: %s %u %u %u", sheet->format,
                   sheet->name, sheet->count, last->text, last->row,
                   last->last_row, last->column);
    return ASSAY_OK;
}

static enum assay_err read_bytes(const char *bytes, size_t len)
{
    seen[0] = '\0';
    return fmt_workbook_transfer_read(
        (struct assay_bytes){(const uint8_t *)bytes, len}, take, NULL, &remark);
}

static void cells_arrive_with_their_places(void **state)
{
    (void)state;
    assert_int_equal(READ(SOUND), ASSAY_OK);
    assert_string_equal(seen, "Excel workbook S 2: a 2 3 4");
}

static void a_refusal_follows_the_sheets(void **state)
{
    (void)state;
    assert_int_equal(READ(SHEET("\1") CELL("\1\1\0") "\1\0"
                                                     "\4bad\0"),
                     ASSAY_E_MALFORMED);
    assert_string_equal(seen, "Excel workbook S 1: a 1 1 0");
    assert_string_equal(remark.words, "bad");
}

static void shorter_and_longer_output_is_refused(void **state)
{
    (void)state;
    for (size_t len = 0; len < sizeof(SOUND) - 1; len++) {
        assert_int_equal(read_bytes(SOUND, len), ASSAY_E_TRUNCATED);
    }
    assert_int_equal(READ(SOUND "\0"), ASSAY_E_TRUNCATED);
}

static void expect_no_sheet(enum assay_err err)
{
    assert_int_equal(err, ASSAY_E_TRUNCATED);
    assert_string_equal(seen, "");
}

static void a_sheet_with_an_impossible_cell_is_not_handed_over(void **state)
{
    (void)state;
    expect_no_sheet(READ(SHEET("\1") CELL("\0\0\0") END));
    expect_no_sheet(READ(SHEET("\1") CELL("\1\1\200\200\1") END));
    expect_no_sheet(READ(SHEET("\2") CELL("\2\2\0") CELL("\1\1\0") END));
    expect_no_sheet(READ(SHEET("\1") CELL_AS("\0", "\1\1\0", "\0") END));
    expect_no_sheet(READ(SHEET("\1") CELL_AS("\2\377\0", "\1\1\0", "\0") END));
    expect_no_sheet(READ(SHEET("\1") CELL_AS("\2a\0", "\1\1\0", "\3") END));
    expect_no_sheet(READ(SHEET("\377\377\377\377\177") CELL("\1\1\0") END));
}

static void an_impossible_workbook_is_refused(void **state)
{
    static const char sheet[] = SHEET("\1") CELL("\1\1\0");
    struct assay_buffer sheets = {0};
    char refusal[FMT_REMARK_MAX + 5] = "\1\0\201\2";

    (void)state;
    expect_no_sheet(READ("\4CSV\0"
                         "\2S\0"
                         "\0\0\1" CELL("\1\1\0") END));
    memset(refusal + 4, 'a', FMT_REMARK_MAX);
    expect_no_sheet(read_bytes(refusal, sizeof(refusal)));
    for (int i = 0; i < 1001; i++) {
        assay_buffer_add(&sheets, (struct assay_bytes){(const uint8_t *)sheet,
                                                       sizeof(sheet) - 1});
    }
    assay_buffer_add(
        &sheets, (struct assay_bytes){(const uint8_t *)END, sizeof(END) - 1});
    assert_int_equal(read_bytes((const char *)sheets.data, sheets.len),
                     ASSAY_E_TRUNCATED);
    assay_buffer_clear(&sheets);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cells_arrive_with_their_places),
        cmocka_unit_test(a_refusal_follows_the_sheets),
        cmocka_unit_test(shorter_and_longer_output_is_refused),
        cmocka_unit_test(a_sheet_with_an_impossible_cell_is_not_handed_over),
        cmocka_unit_test(an_impossible_workbook_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
