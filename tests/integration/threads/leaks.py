# SPDX-License-Identifier: Apache-2.0
"""However a chat is cut off, and whichever read of it fails, a partner gets no
message that nobody quoted. leaks.py [SEED [CUTS]] tries more."""

import os
import random
import sys

from driver import check, main, new_desk, same
from integration.threads.chats import FORMS, MESSAGES, QUOTE, SECRET, partner_gets
from integration.threads.samples import FOLDER

SEED = int(sys.argv[1]) if len(sys.argv) > 1 else 1
CUTS = int(sys.argv[2]) if len(sys.argv) > 2 else 4
CLAIM = "claim", "add", "--text", "It sank.", "--quote", QUOTE, "--capture"


def after_first_messages(data):
    last = MESSAGES[1][1].encode()
    return data.index(last) + len(last)


def a_cut_chat_stays(folder, _):
    desk, draw = new_desk(folder).keep_files(), random.Random(SEED)
    files = [(name, data, after_first_messages(data)) for name, data in FORMS.items()]
    for name in ("whatsapp.txt", "whatsapp.zip", "telegram.json", "telegram.html"):
        data = (FOLDER / name).read_bytes()
        files.append((name, data, max(4, data.find(b"never sank"))))
    for name, data, first in files:
        for cut in [len(data), *(draw.randrange(first, len(data)) for _ in range(CUTS))]:
            capture = desk.run("capture", desk.write(name, data[:cut]))
            check(desk.state(capture)["is_waiting"], f"{name}, cut at {cut}, is public")
            desk.attempt(*CLAIM, capture)
    same(partner_gets(desk, SECRET, "Hello all", "40 years", QUOTE), [QUOTE])


def fail_each_read(desk, *words):
    """Runs a command once for each of its reads, which then fails."""
    count = desk.folder / "count"
    env = dict(os.environ, LD_PRELOAD=os.environ["ASSAY_FAIL_CALL"], FAIL_CALL="read",
               FAIL_HOW="once", FAIL_COUNT=str(count),
               ASAN_OPTIONS=os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0")
    desk.run(*words, env=env)
    reads = int(count.read_text())
    check(reads > 0, "no read can fail")
    for nth in range(1, reads + 1):
        done = desk.attempt(*words, env=dict(env, FAIL_N=str(nth)))
        check(done.returncode >= 0, done)
        yield done.stdout.strip()


def a_chat_that_cannot_be_read_stays(folder, _):
    desk = new_desk(folder).keep_files()
    for name in ("telegram.txt", "telegram.zip", "whatsapp.pdf"):
        for capture in filter(None, list(fail_each_read(desk, "capture", desk.write(name, FORMS[name])))):
            check(desk.state(capture)["is_waiting"], f"{name} is public")
    desk.run("team", "profile", "--hold", "yes")
    file = desk.write("telegram.txt", FORMS["telegram.txt"])
    for capture in (file, desk.run("capture", file, "--url", "https://chat.example/")):
        for claim in filter(None, list(fail_each_read(desk, *CLAIM, capture))):
            desk.run("publish", claim)
    same(partner_gets(desk, SECRET, "Hello all", QUOTE), [QUOTE])


main([a_cut_chat_stays, a_chat_that_cannot_be_read_stays])
