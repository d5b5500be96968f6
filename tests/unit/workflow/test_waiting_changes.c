/* SPDX-License-Identifier: Apache-2.0 */
/* The file of the changes that an import has left waiting. */
#include "desk.h"

#include "formats/text/json_writer.h"
#include "workflow/waiting_changes.h"

struct seen {
    size_t count;
    struct assay_id source;
    struct workflow_waiting_change last;
};

static enum assay_err see(void *context, const struct assay_id *source,
                          const struct workflow_waiting_change *change)
{
    struct seen *seen = context;

    *seen = (struct seen){seen->count + 1, *source, *change};
    return ASSAY_OK;
}

static struct seen look(struct store_ledger *ledger,
                        const struct assay_id *team)
{
    struct seen seen = {0};

    assert_int_equal(workflow_waiting_changes_each(ledger, team, see, &seen),
                     ASSAY_OK);
    return seen;
}

static void each_save_replaces_the_last(void **state)
{
    const struct workflow_change_source source = {"/srv/a.csv", NULL, true,
                                                  false, false};
    const struct workflow_waiting_change changes[] = {
        {{{1}}, "draft", 1}, {{{2}}, "gone", UINT32_MAX}};
    const struct assay_id team = {{7}};
    const struct assay_id stranger = {{8}};
    const struct desk *desk = *state;
    struct store_ledger *ledger = desk->ledger;

    for (size_t step = 0; step < 5; step++) {
        const size_t count = step % 3;

        assert_int_equal(workflow_waiting_changes_save(ledger, &team, &source,
                                                       changes + 2 - count,
                                                       count),
                         ASSAY_OK);
        assert_int_equal(look(ledger, &team).count, count);
    }
    const struct seen seen = look(ledger, &team);
    json_t *kept = workflow_waiting_changes_source(ledger, &team, &seen.source);

    assert_true(assay_id_equal(&seen.last.record, &changes[1].record));
    assert_string_equal(seen.last.cause, "gone");
    assert_int_equal(seen.last.code, UINT32_MAX);
    assert_string_equal(json_string_value(json_object_get(kept, "name")),
                        source.name);
    assert_null(fmt_doc_text(kept, "map").data);
    assert_int_equal(look(ledger, &stranger).count, 0);
    json_decref(kept);
}

int main(void)
{
    const struct CMUnitTest tests[] = {DESK_TEST(each_save_replaces_the_last)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
