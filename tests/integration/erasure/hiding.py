# SPDX-License-Identifier: Apache-2.0
"""A black-out changes nothing about which wordings and sources an operator has hidden."""

import itertools
import re
import shutil

from driver import Clock, Ledger, main, new_desk, same
from integration.erasure.removing import NAME, WHY, public


class Check:
    """Each wording has the name, a mark and a source. It begins as a draft."""

    def __init__(self, folder, name):
        self.desk = new_desk(folder, name)
        self.clock, self.now_s = Clock(self.desk.folder), 0
        self.desk.env = self.clock.env
        self.desk.run("team", "profile", "--hold", "yes")
        self.wordings, self.marks = [], []
        self.reword()

    def wait(self):
        self.now_s += 100
        self.clock.set(self.now_s)

    def new_server(self):
        server = Ledger(self.desk.folder, f"{self.desk.path.name}-server")
        shutil.copytree(self.desk.path, server.path, dirs_exist_ok=True)
        return server

    def send(self, server):
        server.run("import", self.desk.export("export", "--all", "--unpublished"))

    def reword(self):
        wording, source = f"zzwording{len(self.wordings)}", f"zzsource{len(self.wordings)}"
        command = ("correct", self.newest) if self.wordings else ("add",)
        self.newest = self.desk.run("claim", *command, "--text", f"{NAME} stole {wording}.")
        self.desk.run("source", "add", self.newest, "--url", "https://b.example/",
                      "--stance", "context", "--note", f"{NAME} saw {source}.")
        self.wordings.append(self.newest)
        self.marks += wording, source

    def publish(self):
        """A rewording has the name again, also after a black-out."""
        cites = [f"--cite={each['id']}" for each in self.desk.json("list", "sources")["records"]
                 if each["state"]["is_waiting"] and not each["state"]["retraction"]]
        return self.desk.add_verdict(self.newest, "false", "No.", *cites, "--publish",
                                     "--publish-blacked-out")

    def black_out(self, words=NAME):
        self.newest = self.desk.run("blackout", self.newest, "--words", words).split()[0]

    def hide(self, index, *options):
        """Names a wording by the id that it had before any black-out."""
        self.desk.run("hide", self.wordings[index], *options)

    def public(self):
        return {mark[2:] for mark in public(self.desk, *self.marks)}


def reworded(folder, name, *are_published):
    check = Check(folder, name)
    for index, is_published in enumerate(are_published):
        if index > 0:
            check.reword()
        if is_published:
            check.publish()
    return check


def a_typing_fix_does_not_let_a_hidden_draft_out(folder, _):
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold", "yes")
    claim = desk.add_claim(f"{NAME} stole teh ferry.")
    desk.add_verdict(claim, "false", "No.")
    desk.run("hide", claim, "--all", *WHY)
    desk.run("edit", claim, "--text", f"{NAME} stole the ferry.", "--publish")
    same(set(public(desk, NAME)), set())


def a_hidden_draft_hides_its_later_wordings(folder, _):
    for count in 1, 2:
        check = Check(folder, f"desk{count}")
        check.hide(0, *WHY)
        for _ in range(count):
            check.reword()
        check.black_out()
        check.black_out("stole")
        check.publish()
        same(check.public(), set())
        check.hide(0, "--undo")
        same(check.public(), {f"wording{count}", *(f"source{at}" for at in range(count + 1))})


def a_hidden_rewording_is_not_lost(folder, _):
    check = reworded(folder, "desk", True, False)
    check.hide(1)
    check.black_out()
    same(check.public(), {"wording0", "source0"})
    check.publish()
    same(check.public(), set())
    check.hide(1, "--undo")
    same(check.public(), {"wording0", "source0", "wording1", "source1"})


def an_earlier_wording_does_not_lead_again(folder, _):
    check = reworded(folder, "desk", True, True)
    check.hide(1)
    check.black_out()
    same(check.public(), set())
    check.hide(1, "--undo")
    same(check.public(), {"wording0", "source0", "wording1", "source1"})


def hiding_an_original_does_not_show_its_copy(folder, _):
    check = reworded(folder, "desk", True, True)
    check.hide(1)
    check.black_out()
    check.wait()
    check.hide(0)
    same(check.public(), set())


def an_earlier_wording_that_was_shown_again_stays(folder, _):
    check = reworded(folder, "desk", True, True)
    check.hide(1)
    check.hide(0, "--undo")
    check.black_out()
    same(check.public(), {"wording0", "source0"})


def a_wording_that_the_order_kept_stays(folder, _):
    for number, is_published in enumerate((True, False)):
        check = reworded(folder, f"desk{number}", is_published, True)
        check.hide(0)
        for words in NAME, "stole":
            check.black_out(words)
            same(check.public(), {"wording1", "source1"})


def a_later_wording_that_was_shown_again_stays(folder, _):
    check = reworded(folder, "desk", True)
    check.hide(0)
    check.reword()
    check.publish()
    check.hide(1, "--undo")
    check.black_out()
    same(check.public(), {"wording1", "source1"})


def the_old_id_of_a_draft_names_all_wordings(folder, _):
    check = reworded(folder, "desk", True, False)
    check.black_out()
    check.hide(1, "--all")
    same(check.public(), set())
    check.hide(1, "--all", "--undo")
    same(check.public(), {"wording0", "source0"})


def the_old_id_of_a_wording_names_its_copy(folder, _):
    check = reworded(folder, "desk", True)
    for words in NAME, "stole":
        check.black_out(words)
        for _ in range(2):
            check.hide(0)
            same(check.public(), set())
        check.hide(0, "--undo")
        same(check.public(), {"wording0", "source0"})


def the_old_id_of_an_earlier_wording_spares_the_newest(folder, _):
    check = reworded(folder, "desk", True, True)
    check.black_out()
    check.hide(0)
    same(check.public(), {"wording1", "source1"})


def two_hidden_rewordings_hide_the_first(folder, _):
    check = reworded(folder, "desk", True, True)
    check.desk.run("team", "profile", "--hold", "no")
    other = check.desk.add_claim(f"{NAME} took it.")
    check.desk.run("link", other, "replaces", check.wordings[0])
    check.desk.run("hide", other)
    check.hide(1)
    same(check.public(), set())
    check.black_out()
    same(check.public(), set())


def a_draft_that_is_erased_here_is_not_shown_in_a_copy(folder, _):
    for count in 0, 1:
        check = Check(folder, f"desk{count}")
        server = check.new_server()
        server.env = check.desk.env
        server.run("erase", check.newest, *WHY)
        check.wait()
        for _ in range(count):
            check.reword()
        check.black_out()
        check.publish()
        check.send(server)
        same(public(server, *check.marks), set())
        server.run("hide", check.newest, "--undo")
        same(public(server, f"zzwording{count}"), {f"zzwording{count}"})


def erasing_what_lies_aside_spares_the_copy(folder, _):
    """The desk's clock is ahead of the server's."""
    check = Check(folder, "desk")
    server = check.new_server()
    check.wait()
    check.black_out()
    check.publish()
    check.send(server)
    for ledger in check.desk, server:
        ledger.run("erase", check.wordings[0], *WHY)
        same(public(ledger, *check.marks), set(check.marks))


def a_black_out_names_what_only_an_operator_has_erased(folder, _):
    check = reworded(folder, "desk", True, True)
    desk, first = check.desk, check.wordings[0]

    def missing():
        effect = desk.json("blackout", check.newest, "--words", NAME, "--dry-run")
        return [each["id"] for each in effect["stays"] if each["reason"] == "missing"]

    server = check.new_server()
    desk.run("erase", first, "--keep-check", *WHY)
    same(missing(), [first])
    desk.run("retract", first, "--erase", *WHY)
    same(missing(), [])
    check.black_out()
    check.send(server)
    same(public(server, NAME, "zzwording1"), {"zzwording1"})


def the_old_id_of_an_earlier_draft_spares_the_newest(folder, _):
    check = reworded(folder, "desk", False, False)
    check.black_out()
    check.publish()
    check.hide(0)
    same(check.public(), {"wording1", "source1"})


def the_old_id_of_a_draft_shows_its_copy_again(folder, _):
    check = Check(folder, "desk")
    check.hide(0)
    check.reword()
    check.black_out()
    check.publish()
    check.hide(1, "--undo")
    same(check.public(), {"wording1", "source1"})


def hiding_again_by_an_old_id_covers_the_later_wordings(folder, _):
    check = reworded(folder, "desk", True, False)
    check.hide(1)
    check.black_out()
    check.reword()
    check.publish()
    check.wait()
    check.hide(1)
    same(check.public(), set())


def showing_a_copy_again_shows_the_sources_of_its_originals(folder, _):
    check = Check(folder, "inherited")
    check.hide(0)
    check.reword()
    check.black_out()
    check.publish()
    check.black_out("stole")
    check.desk.run("hide", check.newest, "--undo")
    same(check.public(), {"wording1", "source1"})

    for number, options in enumerate(((), ("--all",))):
        check = reworded(folder, f"own{number}", True)
        check.hide(0, *options)
        for words in "stole", NAME:
            check.black_out(words)
        check.desk.run("hide", check.newest, "--undo")
        same(check.public(), {"wording0", "source0"})
        same(public(check.desk, NAME), set())


def showing_a_copy_again_does_not_show_a_colleagues_version(folder, _):
    commands = ("blackout", "--words", "stole"), ("claim", "correct", "--text", f"{NAME} took it.")
    cases = itertools.product(commands, (False, True), (False, True))
    for number, (command, is_published, comes_later) in enumerate(cases):
        name = f"desk{number}"
        check = reworded(folder, name, is_published)
        desk, original = check.desk, check.newest
        desk.add_member("cyd", "editor")
        laptop = check.new_server()
        laptop.env = desk.env
        if "correct" in command and not is_published:
            laptop.by("cyd", "publish", original)
        check.hide(0)
        check.wait()
        version = laptop.by("cyd", *command, original).split()[0]
        laptop.add_verdict(version, "false", "No.", "--publish", by="cyd")
        copy = desk.by(name, "blackout", original, "--words", NAME).split()[0]
        steps = [("import", laptop.export()), ("hide", copy, "--undo")]
        for step in reversed(steps) if comes_later else steps:
            desk.run(*step)
        same((number, public(desk, NAME)), (number, set()))
        if not is_published:
            desk.run("hide", copy)
            desk.run("hide", copy, "--all", "--undo")
            same((number, public(desk, NAME)), (number, set()))
        elif "blackout" in command and not comes_later:
            for named in copy, original:
                desk.run("hide", named, "--undo")
                said = " ".join(desk.said.split())
                same(("another node" in said, "--all" in said), (True, False))


def showing_all_wordings_again_shows_a_drafts_sources(folder, _):
    check = Check(folder, "desk")
    check.hide(0, "--all")
    check.reword()
    check.black_out()
    check.publish()
    check.desk.run("hide", check.newest, "--all", "--undo")
    same(check.public(), {"source0", "wording1", "source1"})


def the_last_of_two_quick_orders_counts(folder, _):
    """Decisions about one wording in the same second are dated ahead of the clock."""
    check = reworded(folder, "desk", True, True)
    for _ in range(5):
        check.hide(0)
        check.hide(0, "--undo")
    check.hide(1)
    same(check.public(), set())

    check = reworded(folder, "copies", False, False)
    check.black_out()
    for _ in range(5):
        check.hide(1)
        check.hide(1, "--undo")
    check.hide(0)
    check.publish()
    same(check.public(), set())

    check = Check(folder, "drafts")
    check.hide(0)
    check.reword()
    check.hide(1)
    for _ in range(5):
        check.hide(0)
    check.black_out()
    check.desk.run("hide", check.newest, "--undo")
    check.publish()
    same(check.public(), {"wording1", "source1"})


def the_copies_of_a_hidden_check_are_no_late_edits(folder, _):
    check = reworded(folder, "desk", True)

    def late():
        return [each["id"] for each in check.desk.json("room", "list")["late"]]

    check.hide(0)
    check.black_out()
    same(late(), [])
    check.desk.run("show", check.newest)
    same("is hidden" in check.desk.said, True)
    check.reword()
    check.publish()
    same(late()[:1], [check.newest])
    check.hide(1, "--all")
    check.black_out()
    check.desk.run("hide", check.newest, "--undo")
    same(late(), [])


def hints_do_not_name_a_blacked_out_wording(folder, _):
    check = reworded(folder, "desk", True, True)
    check.black_out()
    check.desk.run("hide", check.newest)
    hint, = re.findall(r"assay (hide \S+ --undo)", " ".join(check.desk.said.split()))
    check.desk.run(*hint.split())
    same(check.public(), {"wording0", "source0"})


def an_undoing_says_what_stays_hidden(folder, _):
    def has_said(words):
        return words in " ".join(check.desk.said.split())

    for number, is_published in enumerate((True, False)):
        check = reworded(folder, f"desk{number}", is_published)
        check.hide(0)
        check.reword()
        verdict = check.publish()
        check.desk.run("hide", verdict)
        check.desk.run("hide", verdict, "--undo")
        same((has_said("still don't see"), has_said("no longer hidden")), (True, False))
        check.black_out()
        check.hide(1, "--undo")
        same(has_said(f"assay hide {check.wordings[1]} --all --undo"), True)
        check.desk.run("hide", check.newest, "--all", "--undo")
        same(public(check.desk, NAME, "zzsource0"), {"zzsource0"})
        check.desk.run("hide", check.newest)
        check.desk.run("hide", check.newest, "--undo")
        same(has_said("stays hidden"), False)


main([a_typing_fix_does_not_let_a_hidden_draft_out,
      a_hidden_draft_hides_its_later_wordings, a_hidden_rewording_is_not_lost,
      an_earlier_wording_does_not_lead_again, hiding_an_original_does_not_show_its_copy,
      an_earlier_wording_that_was_shown_again_stays, a_wording_that_the_order_kept_stays,
      a_later_wording_that_was_shown_again_stays, the_old_id_of_a_draft_names_all_wordings,
      the_old_id_of_a_wording_names_its_copy, the_old_id_of_an_earlier_wording_spares_the_newest,
      two_hidden_rewordings_hide_the_first, a_draft_that_is_erased_here_is_not_shown_in_a_copy,
      erasing_what_lies_aside_spares_the_copy, a_black_out_names_what_only_an_operator_has_erased,
      the_old_id_of_an_earlier_draft_spares_the_newest, the_old_id_of_a_draft_shows_its_copy_again,
      hiding_again_by_an_old_id_covers_the_later_wordings,
      showing_a_copy_again_shows_the_sources_of_its_originals,
      showing_a_copy_again_does_not_show_a_colleagues_version,
      showing_all_wordings_again_shows_a_drafts_sources, the_last_of_two_quick_orders_counts,
      the_copies_of_a_hidden_check_are_no_late_edits, hints_do_not_name_a_blacked_out_wording,
      an_undoing_says_what_stays_hidden])
