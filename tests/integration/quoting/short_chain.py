# SPDX-License-Identifier: Apache-2.0
"""The command line cuts no quote, claim or note, and quotes only a speaker's words."""

import re

from pages import cite, flat, save

from driver import check, main, new_desk, same

LEFT_OUT = "left out; see --full"


def sentence(count, number=0):
    return f"Board {number} found that money was taken " + "and so on " * count + "in not one case."


def shown(desk, claim):
    return desk.on_terminal("chain", claim, NO_COLOR="1", LC_ALL="C.UTF-8")


def a_quote_is_whole_or_left_out(folder, _):
    desk = new_desk(folder)
    for count in (10, 20, 50, 200):
        text = flat(shown(desk, cite(desk, save(desk, sentence(count)), sentence(count))))
        same([sentence(count) in text, "was taken" in text, LEFT_OUT in text],
             [count < 200, count < 200, count == 200])


def long_quotes_mean_fewer_sources(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("Money was taken.")
    for number in range(5):
        copy = save(desk, sentence(20, number), f"https://board.example/{number}")
        desk.run("source", "add", claim, "--stance", "refutes", "--capture", copy,
                 "--quote", sentence(20, number))
    desk.add_verdict(claim, "false", "No.", "--cite-all")
    text = shown(desk, claim)
    check(len(text.splitlines()) <= 24 and "shown" in text, text)
    same(flat(text).count("found that"), flat(text).count("in not one case"))


def a_claim_and_a_note_are_whole_on_a_terminal(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim(sentence(90))
    desk.add_verdict(claim, "true", "Yes.")
    desk.run("edit", claim, "--rating", "false", "--correction", sentence(60, 1), "--publish")
    text = flat(shown(desk, claim))
    check(sentence(90) in text and sentence(60, 1) in text, text)
    check(sentence(90) in flat(desk.on_terminal("inbox", NO_COLOR="1")), "The inbox cuts the claim.")
    piped = desk.run("chain", claim, "--brief")
    same([flat(piped).count(LEFT_OUT), "was taken" in piped, len(piped.splitlines()) <= 24],
         [2, False, True])


def only_the_speakers_words_get_quotation_marks(folder, _):
    for name, ours, has_marks in (("own", "Every magnet needs a licence.", False),
                                  ("said", "Some magnets may need a licence.", True)):
        desk = new_desk(folder, name)
        post = desk.write("post.txt", "Hello.\nSome magnets may need a licence.\n")
        claim = desk.run("claim", "add", "--text", ours, "--capture", post, "--speaker", "Kim",
                         "--quote", "Some magnets may need a licence.", "--yes")
        desk.add_verdict(claim, "false", "No.")
        for words in (("chain", claim, "--brief"), ("search", "licence"), ("similar", ours),
                      ("thread", post)):
            text = flat(re.sub(r"[][]", "", desk.run(*words)))
            same([words[0], f"“{ours}”" in text, f"Claim: {ours}" in text],
                 [words[0], has_marks, not has_marks])
        check(f"\n{ours}\n" in desk.run("chain", claim, "--full"), "Scripts get other words.")


main([a_quote_is_whole_or_left_out, long_quotes_mean_fewer_sources,
      a_claim_and_a_note_are_whole_on_a_terminal, only_the_speakers_words_get_quotation_marks])
