# SPDX-License-Identifier: Apache-2.0
"""Checks that have lost their pictures in a released version's black-out."""

from pictures_support import NAME, in_chat, new_check, new_partner, picture, shown, withheld

from driver import RELEASED, TODAY, main, new_desk, same


def pictures_return_only_if_a_text_was_erased(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    screenshot = picture(desk, "white")
    of_text, photo = new_check(desk, *in_chat(desk))
    of_picture, _ = new_check(desk, "--capture", screenshot, text="Zora Quill saw it.")
    partner = new_partner(desk, programs=RELEASED)
    for words in "Zora Quill", "says":
        of_text = desk.run("blackout", of_text, "--words", words)
    of_picture = desk.run("blackout", of_picture, *NAME, "--file", screenshot)
    partner.run("import", desk.export())
    for ledger in desk, partner:
        ledger.programs = TODAY
        same([shown(ledger, of_text), shown(ledger, of_picture)], [{photo}, set()])
    same([withheld(desk), withheld(partner)], [[(of_picture, "The bridge today")], []])


main([pictures_return_only_if_a_text_was_erased])
