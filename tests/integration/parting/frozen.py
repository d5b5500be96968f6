# SPDX-License-Identifier: Apache-2.0
"""Partings and orders of 0.5.0."""

import os

from newsroom import NAME

from driver import Scene, check, files_with, main, same, until
from integration.website.sites import Site


def expect_unasked(scene, start):
    """The proxy answers for every host, so it sees each request to the former partner."""
    proxy = Site()
    desk = scene.ledger(env={**os.environ, "ASSAY_PROXY": proxy.url, "no_proxy": ""})
    node = start(desk, "--http", "127.0.0.1:0", desk.configure("[network]", "private-links = yes"))
    node.ready()
    desk.attempt("sync")  # It asks former partners, too. Its exit code is about the peers.
    until(lambda: b"has not been updated" in node.get(f"/claim/{scene.claim}/")[1], "the notice")
    check(NAME.encode() in node.get(f"/claim/{scene.claim}/")[1], "The borrowed check is gone.")
    node.end()
    same(proxy.asked, [])


def a_partner_of_an_old_parting_is_not_asked(folder, start):
    """With 0.5.0, the desk has borrowed a check of http://harbor.example/, and parted."""
    expect_unasked(Scene(folder, "3eb75266/parting", "parted"), start)


def nor_while_the_question_is_open(folder, start):
    """A node of 0.6.0 has run on that ledger, and no editor has said yes."""
    expect_unasked(Scene(folder, "ea1367b3/parting", "unanswered"), start)


def an_old_order_leaves_later_edits(folder, _):
    """With 0.5.0, the desk has erased a check of Harbor's for a court order."""
    scene = Scene(folder, "3eb75266/parting", "erased")
    desk, harbor = scene.ledger(), scene.ledger("harbor")
    harbor.run("edit", scene.claim, "--text", f"{NAME} stole the bell.", "--minor", "--publish")
    desk.run("import", harbor.export())
    check(files_with(desk, "stole the bell"), "The edit is erased.")
    same(files_with(desk, "stole the bel."), [])


main([a_partner_of_an_old_parting_is_not_asked, nor_while_the_question_is_open,
      an_old_order_leaves_later_edits])
