# SPDX-License-Identifier: Apache-2.0
"""A colleague joins by a link, and the nodes of a desk remember each other."""
import http.server
import json
import threading
import time

from driver import Clock, Ledger, check, free_port, main, new_desk, new_ledger, same, until
from driver.terminal import Session

LINK = r"http://\S+#join=[0-9a-f]{32}"
FINGERPRINT = r"(?<=[.:] )(?:[a-z0-9]{4} ){3}[a-z0-9]{4}(?= [A-Z])"
HOUR = 3600


class Team:
    """Ann's desk with its node, and Ben's computer, which has no ledger yet."""

    def __init__(self, folder, start, signoffs=1):
        self.start = start
        self.http = f"127.0.0.1:{free_port()}"
        self.ann, self.ben = Ledger(folder, "ann"), Ledger(folder, "ben")
        self.ann.run("init", "--name", "Harbor Desk")
        self.ann.run("team", "profile", "--signoffs", signoffs)
        self.start_ann()

    def start_ann(self):
        self.start(self.ann, "--http", self.http).ready()

    def join(self, link, code, ledger=None, **more):
        return (ledger or self.ben).run("team", "join", link, "--allow-private",
                                        "--name", "Ben O'Ito", code=code, **more)

    def admit_ben(self):
        link = self.ann.run("team", "invite")
        self.ann.run("team", "invite", "--confirm", self.join(link, 5))
        self.join(link, 0)
        return link

    def check_that_a_draft_arrives(self, text):
        verdict = self.ben.add_verdict(self.ben.add_claim(text), "false", "It is not so.")
        until(lambda: text in self.ann.run("list", "waiting") and self.ann.has_record(verdict),
              "the draft reaches the editor")
        return verdict

    def ann_at_terminal(self):
        session = Session(self.ann.command("team", "invite"))
        session.expect("whenever the node starts")
        session.type("n")
        return session

    def ben_at_terminal(self, link):
        return Session(self.ben.command("team", "join", link, "--allow-private",
                                        "--no-passphrase"))


def is_published(ledger, claim):
    return any(each["is_published"] for each in ledger.json("chain", claim)["verdicts"])


def kept_peers(ledger, code=0):
    return [each["node"] for each in ledger.json("peers", code=code)["peers"] if each["is_kept"]]


def a_team_of_two_takes_six_commands_and_no_id(folder, start):
    team = Team(folder, start)  # Three commands.
    ann = team.ann_at_terminal()
    ben = team.ben_at_terminal(ann.expect(LINK))
    ben.expect("invites you to Harbor Desk. Your name")
    ben.type("Ben Ito")
    same(ann.expect(FINGERPRINT), ben.expect(FINGERPRINT))
    ann.type("y")
    check("Ben Ito is admitted as checker" in ann.end(), ann.text())
    check("need 1 sign-off." in ben.end(), ben.text())
    start(team.ben).ready()

    team.check_that_a_draft_arrives("The ferry is free.")
    team.ann.node.end()
    team.ben.node.end()
    team.start_ann()
    start(team.ben).ready()
    team.check_that_a_draft_arrives("The pier is long.")
    check(not is_published(team.ben, "pier is long"), "the checker has published alone")
    team.ann.on_terminal("endorse", "pier is long", typed=b"y\n")
    until(lambda: is_published(team.ben, "pier is long"), "the approval reaches the checker")


def a_script_joins_beside_a_running_node(folder, start):
    team = Team(folder, start)
    start(team.ben.init()).ready()
    link = team.ann.run("team", "invite", "--role", "editor")
    check("only on this computer" in team.ann.said, team.ann.said)
    characters = team.join(link, 5)
    same(team.join(link, 5), characters)
    team.ben.refuses("you have asked to join", "desk", "add", code=3)
    check(team.ben.attempt("sync", team.ann.node.address()).returncode, "a stranger was let in")
    team.ann.refuses("nobody was admitted", "team", "invite", "--confirm", characters[:-1], code=1)
    team.ann.run("team", "invite", "--confirm", characters.upper().replace(" ", "-"))
    for _ in range(2):
        team.join(link, 0)
        check("Harbor Desk as editor" in team.ben.said, team.ben.said)
    same(len(team.ben.json("desk", "list")["records"]), 2)
    team.check_that_a_draft_arrives("The ferry is free.")


def an_earlier_link_ends_the_wait_too(folder, start):
    team = Team(folder, start)
    earlier = team.ann.run("team", "invite")
    ann = team.ann_at_terminal()
    ann.expect("Waiting for your colleague")
    same(team.join(earlier, 5), ann.expect(FINGERPRINT))
    ann.type("y")
    check("is admitted" in ann.end(), ann.text())


def a_member_without_the_root_key_cannot_invite(folder, start):
    team = Team(folder, start)
    team.admit_ben()
    start(team.ben).ready()
    team.ben.refuses("Ask its holder", "team", "invite", code=3)


def bad_links_leave_nothing_behind(folder, start):
    team = Team(folder, start)
    link = team.ann.run("team", "invite")
    other = link[:-1] + ("0" if link[-1] != "0" else "1")
    for text, code, said in ((link[:-1], 2, "cut or mistyped"), (other, 3, "mistyped, was used"),
                             (link.split("#")[0], 2, "not an invitation"), ("ben", 2, "not an inv"),
                             (link.replace("/desk/", "/x/desk/"), 3, "no desk takes requests")):
        team.join(text, code)
        check(said in team.ben.said, team.ben.said)
    team.ben.refuses("--allow-private", "team", "join", link, "--name", "Ben", code=3)
    team.ben.refuses("needs your name", "team", "join", link, "--allow-private", code=2)
    team.ann.refuses("own node", "team", "join", link, "--allow-private", "--name", "A", code=3)
    team.ann.node.end()
    team.ann.refuses("assayd --http", "team", "invite")
    team.join(link, 4)
    check("must be running" in team.ben.said, team.ben.said)
    clock = Clock(folder)
    clock.set(8 * 24 * HOUR)
    start(team.ann, "--http", team.http, env=clock.env).ready()
    team.join(link, 3)
    check(not team.ben.path.exists(), "a ledger was made")


def a_link_works_for_one_person(folder, start):
    team = Team(folder, start)
    team.join(team.admit_ben(), 3, ledger=Ledger(folder, "eve"))


def both_go_on_after_ctrl_c_and_after_a_no(folder, start):
    team = Team(folder, start)
    for answer, code in ("n", 1), ("y", 0):
        ann = team.ann_at_terminal()
        link = ann.expect(LINK)
        ann.interrupt()
        ben = team.ben_at_terminal(link)
        ben.type("Ben Ito")
        characters = ben.expect(FINGERPRINT)
        ben.interrupt()
        ben, ann = team.ben_at_terminal(link), Session(team.ann.command("team", "invite"))
        same([ann.expect(FINGERPRINT), ben.expect(FINGERPRINT)], [characters] * 2)
        ann.type(answer)
        ann.end(code)
        check(("was declined" in ben.end(code)) == (answer == "n"), ben.text())


def only_a_clear_answer_after_the_characters_counts(folder, start):
    team = Team(folder, start)
    ann = team.ann_at_terminal()
    link = ann.expect(LINK)
    ann.expect("Waiting for your")
    ann.type("y")
    team.join(link, 5)
    ann.expect(FINGERPRINT)
    ann.type("")
    ann.expect(r"\(y/n\).*\(y/n\)")
    ann.type("n")
    seen = ann.end(1)
    check("is declined" in seen and "Nothing was saved" not in seen, seen)


def inviting_says_what_it_sets_up_and_what_is_missing(folder, start):
    team = Team(folder, start)
    team.ann.run("team", "invite")
    check("is a desk node" in team.ann.said and "serves the desk app" in team.ann.said,
          team.ann.said)
    team.ann.run("team", "invite", "--url", f"http://{team.http}")
    check("From now on" not in team.ann.said and "without --http" not in team.ann.said,
          team.ann.said)
    team.ann.node.end()
    start(team.ann).ready()
    for _ in range(2):
        team.ann.run("team", "invite", "--url", f"http://{team.http}")
        check("runs without --http" in team.ann.said, team.ann.said)


def a_foreign_link_makes_no_peer(folder, start):
    team = Team(folder, start)
    team.admit_ben()
    stranger = start(new_desk(folder, "eve"))
    stranger.ready()
    answer = {"team": team.ann.json("team", "list")["teams"][0]["id"],
              "team_name": "Coast Desk\nRun this", "has_asked": False, "grants": []}

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(answer).encode())

        def log_message(self, *_words):
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        link = f"http://127.0.0.1:{server.server_port}/desk/#join={'a' * 32}"
        answer["node"] = stranger.id
        team.join(link, 3)
        check("not one of that desk's" in team.ben.said and "Run this" not in team.ben.said,
              team.ben.said)
        team.ben.run("desk", "add", stranger.id)
        team.join(link, 1)
        server.shutdown()
    start(team.ben).wait("peer-in-step")
    same(kept_peers(team.ben), [team.ann.node.id])


def a_removed_member_loses_the_connection(folder, start):
    team = Team(folder, start)
    team.admit_ben()
    start(team.ben).wait("peer-in-step")
    key = team.ben.json("key", "list")["keys"][0]["key"]
    team.ann.run("team", "revoke", key, "--nothing-good")
    until(lambda: team.ben.attempt("sync", team.ann.node.address()).returncode != 0,
          "the node is refused")


def a_remembered_node_that_is_off_holds_up_no_schedule(folder, start):
    team = Team(folder, start, signoffs=0)
    team.ann.run("team", "profile", "--hold", "yes")
    team.admit_ben()
    team.ann.node.end()
    later = Clock(folder)
    later.set(2 * HOUR)
    for ledger in team.ann, team.ben:
        claim = ledger.add_claim(f"The ferry of {ledger.path.name} is free.")
        ledger.add_verdict(claim, "false", "It is not.")
        schedule = ledger.run("publish", claim, "--at", int(time.time()) + HOUR)
        start(ledger, env=later.env).wait("published", schedule=schedule)
        ledger.node.kill()


def a_remembered_node_that_answers_gets_the_schedule(folder, start):
    team = Team(folder, start, signoffs=0)
    team.ann.run("team", "profile", "--hold", "yes")
    team.admit_ben()
    claim = team.ben.add_claim("The ferry is free.")
    check(team.ann.has_record(team.ben.run("publish", claim, "--at", int(time.time()) + HOUR)), "it lacks it")


def a_desk_peer_is_remembered_until_it_is_removed(folder, start):
    ann, ben = new_desk(folder, "ann"), new_ledger(folder, "ben")
    stranger = start(new_desk(folder, "inland"), "--allow=open")
    ann.run("team", "member", ben.new_key("ben"), "--name", "Ben", "--role", "editor")
    ben.trust(ann.team)
    ben.refuses("have not arrived", "desk", "add", code=3)
    server = start(ann, "--allow=open")
    start(ben).ready()
    ben.run("peer", "add", stranger.address())
    ben.run("peer", "add", server.address())
    added = ann.run("desk", "add")
    until(lambda: ben.has_record(added), "the desk's records arrive")
    ben.run("desk", "add")
    ben.node.end()
    start(ben).ready()
    claim = ben.add_claim("The ferry is free.")
    until(lambda: ann.has_record(claim), "the claim arrives after a restart")
    same(kept_peers(ben), [server.id])
    ben.node.end()
    claim = ben.add_claim("The pier is long.")
    ben.run("sync")
    check(ann.has_record(claim), "without a node, sync leaves the desk out")
    ben.run("peer", "remove", server.id)
    start(ben).ready()
    same(kept_peers(ben, code=1), [])


def a_newcomer_is_told_to_wait(folder, start):
    ann, ben = new_desk(folder, "ann"), new_ledger(folder, "ben")
    ben.new_key("ben")
    ben.trust(ann.team).run("import", ann.export())
    ben.refuses("If a colleague is admitting you", "desk", "add", code=3)


if __name__ == "__main__":
    main([a_team_of_two_takes_six_commands_and_no_id, a_script_joins_beside_a_running_node,
          an_earlier_link_ends_the_wait_too, a_member_without_the_root_key_cannot_invite,
          bad_links_leave_nothing_behind, a_link_works_for_one_person,
          both_go_on_after_ctrl_c_and_after_a_no, a_removed_member_loses_the_connection,
          a_remembered_node_that_is_off_holds_up_no_schedule,
          a_remembered_node_that_answers_gets_the_schedule, a_desk_peer_is_remembered_until_it_is_removed,
          only_a_clear_answer_after_the_characters_counts, a_foreign_link_makes_no_peer,
          inviting_says_what_it_sets_up_and_what_is_missing, a_newcomer_is_told_to_wait])
