# SPDX-License-Identifier: Apache-2.0
"""What 0.1.0 and 0.2.0 signed in forms of their own, under today's rules."""

from integration.archives.importing import exported_column, newest, row, sheet, takes
from integration.cli.cli_join import is_published
from integration.publishing.drafts import ratings_of, waiting_in, words_at
from driver import main, same
from driver.frozen import Scene
from releases import lines

SECRET = "https://ann:madeup@harbor.example/9"


def open_scene(folder, name, commit="48cc4dc"):
    scene = Scene(folder, f"{commit}/checks", name)
    return scene.ledger(env=scene.clock().env), scene


def erased_checks_stay_out(folder, _):
    """The release has imported these rows, and signed their addresses as they were."""
    urls = ["https://WWW.harbor.example/%31/?b=1&&utm_a=2&a#c", "", SECRET,
            "https://m.harbor.example?mc_cid=1", "https://harbor.example/5"]
    rows = [row(n, URL=url) for n, url in enumerate(urls)]
    desk, scene = open_scene(folder, "addresses")
    for claim in scene.claims:
        desk.run("erase", claim, "--reason", "Court order.")
    rows[-1]["URL"] += "?mc_cid=1"
    takes(desk, sheet(rows), "--own", kept_out=len(rows))


def a_sheet_is_known_again_and_its_erased_source_stays_out(folder, _):
    """The release has imported these rows from a pipe. A file would need no --yes."""
    rows = [row(1), row(2, Sources=SECRET)]
    desk, scene = open_scene(folder, "sources")
    for source in scene.sources:
        desk.run("erase", source, "--reason", "Court order.")
    rows[0]["Claim"] = "Boats cost nothing."
    questions = desk.json("import", "--yes", "-", stdin=sheet(rows), code=5)["questions"]
    (question,) = [each for each in questions if each["answer"] is None]
    same(question["doubt"], "wording")
    report = desk.json("import", "--yes", "-", f"--answer={question['key']}=import",
                       stdin=sheet(rows))
    same([report[fate] for fate in ("new", "changed", "unchanged")], [0, 1, 1])
    same(words_at(desk, {row(1)["Sources"], "harbor.example/9"}), set())


def a_correction_drops_a_password(folder, _):
    """The release has imported row 1, and added a claim, both with the address SECRET."""
    desk, scene = open_scene(folder, "password")
    takes(desk, sheet([row(1, URL="", Rating="True")]), "--own", changed=1)
    same(exported_column(desk, "url"), ["https://harbor.example/9"])
    desk.run("claim", "correct", scene.claim, "--text", "Boats float.")
    same(desk.json("show", newest(desk, "claim"))["body"]["places"][0]["url"],
         "https://harbor.example/9")


def a_corrected_verdict_stays_replaced(folder, _):
    """True, mixed, misleading, false: each verdict names only the one before it."""
    desk, scene = open_scene(folder, "corrected")
    desk.by("cyd", "retract", scene.verdicts[2], "--erase", "--reason", "A name.")
    same(ratings_of(desk, scene.claim), ["false"])
    same(desk.state(scene.verdicts[0])["body"], "held")


def a_schedule_is_stopped_only_if_it_would_fall(folder, _):
    """Cyd has scheduled a verdict, and was revoked with the schedule as her last good
    record. 0.1.0 doesn't name the planned records as good; later releases do."""
    for commit, wanted in ("48cc4dc", "stopped"), ("9f9045c", "hour"):
        desk, scene = open_scene(folder, f"scheduled-{commit}", commit)
        same(waiting_in(desk)[scene.verdict]["waits_for"], wanted)


def a_double_role_signs_as_before_and_approves_as_editor(folder, _):
    """Ben was admitted as a checker, and then as an editor. Cyd is a checker."""
    desk, _ = open_scene(folder, "roles", "9f9045c")
    own, other = (desk.add_claim(f"The ferry of {by} is free.", by=by) for by in ("ben", "cyd"))
    desk.add_verdict(own, "false", "No.", by="ben")
    desk.by("ben", "endorse", desk.add_verdict(other, "false", "No.", by="cyd"))
    same([is_published(desk, own), is_published(desk, other)], [False, True])
    same(lines.pages(desk), {other: "False The ferry of cyd is free."})
    desk.by("ben", "takedown", other, "--reason", "It names a minor.")
    same(lines.pages(desk), {})


main([erased_checks_stay_out, a_sheet_is_known_again_and_its_erased_source_stays_out,
      a_correction_drops_a_password, a_corrected_verdict_stays_replaced,
      a_schedule_is_stopped_only_if_it_would_fall,
      a_double_role_signs_as_before_and_approves_as_editor])
