# SPDX-License-Identifier: Apache-2.0
"""assay peers shows a partner's version, whichever version each program has."""

import json

from versions import new, old


def each_program_asks_each_node(folder, start):
    today = start(new.new_ledger(folder, "today"), "--allow=open")
    released = start(old.new_ledger(folder, "released"), "--peer",
                     today.address(), program=[old.ASSAYD])
    for node, partner in (today, old), (released, new):
        node.wait("peer-open")
        version = partner.run("--version").split()[1]
        words = "--ledger", node.ledger, "peers"
        text = new.run(*words)
        new.check(f"  version {version}" in text, text)
        (peer,) = new.document(new.run(*words, "--json"))["peers"]
        new.check(peer["version"] == version, peer)
        (same,) = json.loads(old.run(*words, "--json"))["peers"]
        new.check(same["agent"] == peer["agent"], same)


new.main([each_program_asks_each_node])
