# SPDX-License-Identifier: Apache-2.0
"""assay thread --enter, on a terminal."""

import os
import signal

from driver import check, main, new_desk, new_ledger, same, web
from driver.terminal import Session
from integration.threads.chats import QUOTE, SECRET, WHATSAPP
from integration.threads.working import TEXT, WORDS, forum, steps_of

STUDY = b"<!doctype html><title>A study</title><p>No owl has ever voted. Piers are wooden."


def lines(*answers):
    return "".join(f"{answer}\n" for answer in answers).encode()


def enter(desk, *words, typed):
    """What a person sees, with single spaces in place of the line ends."""
    return " ".join(desk.on_terminal("thread", *words, "--enter", typed=typed, NO_COLOR="1").split())


def public_bytes(desk):
    with open(desk.export("export", "--all", "--captures"), "rb") as file:
        return file.read()


def only_drafts_are_entered_also_in_an_open_desk(folder, _):
    desk = new_desk(folder).keep_files()
    file = desk.write("thread.txt", TEXT)
    study = web.Web({"/study": web.answer(STUDY, Content_Type="text/html")}).url("/study")
    seen = enter(desk, file, "--allow-private", typed=lines(
        "no such words", "owls VOTE", "Ann Birch", "Owls have the vote.",
        "no-file.txt", study, "", study, "maybe", "R", "Every owl has voted", "No owl has ever voted", "",
        "wrong", "Mostly false", "They have no vote.",
        '"made of gold"', "", "The pier is golden.", study, "refutes", "Piers are wooden", "", "",
        ""))
    for words in ["doesn't have these words", "The source was not added", "The ratings are",
                  "no such file", "Type s, r or c", "will go out whole", "--enter --allow-private",
                  "2 claims from this text: 1 being written, 1 waiting to be published."]:
        check(words in seen, f"no {words!r}: {seen}")
    pier, owls = (desk.json("chain", claim) for claim in desk.ids("claims"))
    same([owls["claim"]["text"], owls["claim"]["speaker"], owls["claim"]["places"][0]["text_quote"]],
         ["Owls have the vote.", "Ann Birch", WORDS[0]])
    same(pier["claim"]["places"][0]["text_quote"], "made of gold")
    (source,), (verdict,) = owls["sources"], owls["verdicts"]
    same([source["stance"], source["place"]["state"], len(verdict["cites"])], ["refutes", "found", 1])
    same(pier["sources"][0]["place"]["capture"], source["place"]["capture"])
    public = public_bytes(desk)
    check(not any(words in public for words in (b"Owls", b"owl has", b"golden", b"no vote")), "public")
    desk.run("publish", verdict["record"]["id"])
    public = public_bytes(desk)
    check(b"no vote" in public and b"door code" not in public and b"golden" not in public, "wrong")


def work_is_kept_at_ctrl_c_and_goes_on_later(folder, _):
    desk = new_desk(folder).keep_files()
    file = desk.write("thread.txt", TEXT)
    session = Session(desk.command("thread", file, "--enter"))
    os.write(session.fd, lines("bark", "", "", desk.write("vet.txt", "Cats only purr."),
                               "A vet's letter", "r", "only purr", ""))
    session.expect("The rating")
    session.process.send_signal(signal.SIGINT)
    session.end(-signal.SIGINT)
    same(steps_of(desk, file), ["writing"])
    seen = enter(desk, file, typed=lines(
        " in ", "2", "", "") + b"\x04")
    check("1. “Owls vote in May.”" in seen and "2 claims from this text" in seen, seen)
    seen = enter(desk, file, typed=lines(
        "bark", "1", "", "false", "They purr.", "bark", "", ""))
    check("1. Go on with: Cats bark" in seen and "These words have a check: Cats" in seen, seen)
    same(steps_of(desk, file), ["ready", "not-begun"])


def a_fetched_thread_is_saved_once_and_a_chat_names_nobody(folder, _):
    desk = new_desk(folder).keep_files()
    url = forum().url("/t/ferry/7")
    enter(desk, url, "--allow-private", typed=lines("Owls", "", "", "", "", "pier", "", "", "", "", ""))
    pier, owls = (desk.json("chain", claim)["claim"] for claim in desk.ids("claims"))
    same([owls["speaker"], pier["speaker"]], ["user1", "user2"])
    threads = [desk.json("show", claim["places"][0]["capture"])["about"][0]["id"]
               for claim in (owls, pier)]
    same(threads[0], threads[1])
    check(b"Owls" not in public_bytes(desk), "the thread is public")

    chat = desk.write("chat.txt", WHATSAPP)
    enter(desk, chat, typed=lines(QUOTE, "", "", "", "false", "No.", ""))
    claim = desk.ids("claims")[0]
    same(desk.json("chain", claim)["claim"]["speaker"], None)
    desk.run("publish", desk.ids("verdicts")[0])
    check(SECRET.encode() not in public_bytes(desk), "the chat has left")


def the_passphrase_is_asked_once(folder, _):
    desk = new_ledger(folder, "desk").keep_files()
    desk.env = os.environ | {"ASSAY_PASSPHRASE_FILE": str(desk.write("phrase", "green heron\n"))}
    desk.new_team("Harbor")
    file = desk.write("thread.txt", TEXT)
    session = Session(["setsid", "--ctty", "--wait", *desk.command("thread", file, "--enter")])
    session.expect("Passphrase for the key")
    session.type("green heron")
    session.expect("Some words")
    os.write(session.fd, lines("bark", "", "", "", "false", "They purr.", ""))
    same(session.end().count("Passphrase"), 1)
    same(steps_of(desk, file), ["ready"])


def it_needs_a_terminal_and_a_file(folder, _):
    desk = new_desk(folder).keep_files()
    file = desk.write("thread.txt", TEXT)
    desk.refuses("needs a terminal", "thread", file, "--enter", code=2)
    desk.refuses("standard input", "thread", "-", "--enter", code=2)
    desk.refuses("doesn't go with --json", "--json", "thread", file, "--enter", code=2)
    desk.refuses("needs --enter", "thread", file, "--apart", code=2)
    enter(desk, file, typed=lines(""))
    same(desk.json("list", "captures", code=1)["records"], [])


if __name__ == "__main__":
    main([only_drafts_are_entered_also_in_an_open_desk, work_is_kept_at_ctrl_c_and_goes_on_later,
          a_fetched_thread_is_saved_once_and_a_chat_names_nobody, the_passphrase_is_asked_once,
          it_needs_a_terminal_and_a_file])
