# SPDX-License-Identifier: Apache-2.0
"""Struck-out words, raised digits and reading aids keep their meaning."""

import json

from pages import cite, flat, page_of, place_of, refuses, save, struck, topic_of

from driver import check, files_with, main, new_desk, same

HALF = "<mfrac><mn>1</mn><mn>2</mn></mfrac>"


def the_text_has_the_markup(folder, _):
    desk = new_desk(folder)
    for body, text in [
            ("a <s>b c</s> d", f"a {struck('b c')} d"),
            ("<span style='text-decoration: line-through'>no</span> yes", struck("no") + " yes"),
            ("<p><s>a<p>b</s><p>c", f"{struck('a')}\n{struck('b')}\nc"),
            ("<strike><p>a</strike><p>b", struck("a") + "\nb"),
            ("<table><td><s>a<td>b</table>", struck("a") + "\nb"),
            ("<del>नहीं है</del>", "नहीं\u0336 है\u0336"),
            ("<del>दंड। रु॰ कर१०</del>", "दंड\u0336।\u0336 रु\u0336॰\u0336 कर\u0336१\u0336०\u0336"),
            (f"About <math>{HALF}</math> died", "About 1/2 died"),
            (f"<math><mn>2</mn>{HALF}<mn>3</mn><msqrt><mn>4</mn></msqrt></math>", "2 1/2 3√4"),
            (f"<math><msup><mn>9</mn><mrow><mo>−</mo>{HALF}</mrow></msup></math>", "9⁻¹/²"),
            ("<math><mtr><mtd>1</mtd><mtd>2</mtd></mtr></math>", "1 2"),
            (f"<span><span><math>{HALF}</math></span><span class=katex-html>21</span></span>.", "1/2."),
            ("<span><span class=katex-html>x=1</span></span>", "x=1"),
            ("10<sup>−3</sup> 1<sup>st</sup> 7<sup>[4]</sup> 11<sub>2</sub>", "10⁻³ 1st 7[4] 11₂"),
            ("a<sup>[b]</sup><p><sup>12</sup>40 days", "a[b]\n¹²40 days"),
            ("<math><msup><mn>10</mn><mrow><mo>−</mo><mn>6</mn></mrow></msup><mo>+</mo>"
             "<msubsup><mi>x</mi><mn>1</mn><mn>2</mn></msubsup></math>", "10⁻⁶+x₁²"),
            ("5<span style='vertical-align:super'>1,2</span>", "5¹,²"),
            ("a <rt>b c</rt> d<p><rt>e</rt><p>f <rt>g</rt>", "a d\nf")]:
        same(desk.run("capture", "--text", save(desk, body)), text)


def rule_3_is_signed_only_where_rule_1_reads_the_lines_otherwise(folder, start):
    desk = new_desk(folder)
    node, law = start(desk, "--http", "127.0.0.1:0"), save(desk)
    for typed, signed, rule in [
            ("The fine is 60 euros.", None, 1), ("Wardens carry a badge.", None, 1),
            ("ends in 2030[2]", None, 1), ("It is paid in cash.", None, 3),
            ("held 10⁶ germs", None, 3), ("had CO2 in them", "had CO₂ in them", 3),
            ("東京は大きい", None, 3), ("900 euros", struck("900 euros"), 3),
            ("Section 4. The fine", None, 3),
            ("Towing costs 20 euros.", f"Towing costs {struck('80')} 20 euros.", 3)]:
        claim = cite(desk, law, typed)
        place = place_of(desk, claim)
        same([place["text_quote"], place["text_rule"], place["state"], place["page_quote"]],
             [signed or typed, rule, "found", None])
        proof = desk.write("proof", node.get(f"/api/v1/claims/{claim}/proof")[1])
        verified = desk.run("verify", proof)
        check("whose hash was signed" in flat(verified), verified)
        for wrong in ("900 euros", "costs 80", "106 germs", "481 patients", "とうきょう"):
            check(wrong not in page_of(node, claim) + flat(verified), f"{typed}: {wrong}")


def a_joined_number_is_refused(folder, _):
    desk = new_desk(folder)
    law = save(desk)
    check("10⁶" in refuses(desk, law, "The samples held 106 germs."), desk.said)
    study = save(desk, f"Of all, <math>{HALF}</math> died.")
    check("1/2" in refuses(desk, study, "all, 12 died."), desk.said)
    check("48¹" in refuses(desk, law, "Doctors saw 481 patients."), desk.said)


def a_quote_without_its_exponent_is_cut(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save(desk), "The samples held 10")
    check("cuts a word or number" in flat(desk.said), desk.said)
    same(place_of(desk, claim)["is_cut"], True)


def a_refusal_marks_the_raised_digits(folder, _):
    desk = new_desk(folder)
    said = refuses(desk, save(desk, "The risk is 3 × 10<sup>−4</sup> a year."), "is 3 × 10-4 a year")
    check("⁻⁴]" in said and "Only a space" not in said, said)


def a_search_shows_the_markup(folder, _):
    desk = new_desk(folder)
    cite(desk, save(desk), "Wardens carry a badge.")
    for words, shown in (("900 euros", struck("900")), ("germs", "10⁶"), ("CO2", "CO₂")):
        found = flat(desk.run("search", words))
        check(shown in found and "is 106" not in found and "is 900" not in found, found)
    check("On a cited page: [Wardens]" in desk.run("search", "wardens"), "It seems to be the speaker's.")


def struck_words_are_told_everywhere(folder, start):
    desk = new_desk(folder)
    claim = cite(desk, save(desk), "The fine is 900 euros.")
    check("strikes out" in flat(desk.said), desk.said)
    for form in ("--brief", "--full"):
        text = flat(desk.run("chain", claim, form))
        check("which strikes out words" in text and "✓ in the" not in text, text)
    check("strikes out the marked" in page_of(start(desk, "--http", "127.0.0.1:0"), claim), "page")


def a_source_is_in_doubt_once_its_words_are_struck_out(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save(desk, "<p>The fine is 900 euros."), "The fine is 900 euros.")
    save(desk, "<p><s>The fine is 900 euros.</s><p>The fine is 60 euros.")
    check("in doubt" in flat(desk.run("chain", claim, "--brief", code=(0, 1))), "It still stands.")


def a_black_out_keeps_the_strokes_and_finds_a_struck_name(folder, _):
    desk = new_desk(folder)
    copy = save(desk, "<p><s>Quentor Vale is banned.</s> The gate is open.")
    claim = cite(desk, copy, "Quentor Vale is banned.")
    claim = desk.run("blackout", claim, "--words", "Quentor Vale", "--yes").split()[0]
    words = place_of(desk, claim)["text_quote"]
    check(struck("is banned.") in words and "Q" not in words, words)
    same(files_with(desk.export(), struck("Quentor")), [])


def a_black_out_finds_a_name_before_a_footnote(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save(desk, "<p>The witness Ann Lee<sup>1</sup> saw it."), "witness Ann Lee1 saw")
    claim = desk.run("blackout", claim, "--words", "Ann Lee", "--yes").split()[0]
    same(place_of(desk, claim)["text_quote"], "witness █████¹ saw")


def a_struck_phone_number_is_warned_of(folder, _):
    desk = new_desk(folder)
    copy = save(desk, "<p>Call <s>+49 171 5551234</s> today. The gate is open.")
    claim = desk.add_claim("The gate is shut.")
    desk.run("source", "add", claim, "--stance", "refutes", "--capture", copy, "--quote", "The gate is open.")
    said = desk.said
    desk.add_verdict(claim, "false", "See there.", "--cite-all", "--publish")
    check("49 171 5551234\", which looks like a phone" in flat(said + desk.said), said + desk.said)


def a_post_keeps_its_markup(folder, _):
    desk = new_desk(folder)
    toot = {"id": "1", "account": {"acct": "ann"}, "content": "<p>It cost <del>9</del> 10<sup>3</sup>."}
    chat = {"messages": [{"type": "message", "date": "2026-03-01T10:00:00", "from": "Ann",
                          "text": ["It cost ", {"type": "strikethrough", "text": "9"}, " 10³."]}]}
    for thread in (toot, chat):
        posts = desk.json("thread", desk.write("thread.json", json.dumps(thread)), code=(0, 1))["posts"]
        same(posts[0]["text"], f"It cost {struck('9')} 10³.")


def tildes_strike_out_words_of_a_chat(folder, _):
    desk = new_desk(folder)
    said = "It is ~not true~ now, ~5 to ~10 km, a~b~c and ~ so ~."
    chat = desk.write("chat.txt", f"01/03/2026, 10:00 - Ann: {said}\n01/03/2026, 10:01 - Bob: Oh.\n")
    same(desk.json("thread", chat, code=(0, 1))["posts"][0]["text"], said.replace("not true", struck("not true")))
    for words in ("Rent rose by ~20% (~£150) this year.", "@\u2068~Иван\u2069 так @\u2068~Пётр\u2069",
                  "週一~週五，週六~週日", "Type ``` ~a~ ``` there."):
        other = desk.write("other.txt", f"01/03/2026, 10:00 - Ann: {words}\n01/03/2026, 10:01 - Bob: Oh.\n")
        same(desk.json("thread", other, code=(0, 1))["posts"][0]["text"], words)
    claim = desk.run("claim", "add", "--text", "Untrue.", "--capture", chat, "--quote", "not true")
    same(desk.json("chain", claim)["claim"]["places"][0]["text_quote"], struck("not true"))
    chat = desk.write("list.txt", "01/03/2026, 10:00 - Ann: ~Buses are late, trams too~\n01/03/2026, 10:01 - Bob: Oh.\n")
    desk.run("claim", "add", "--text", "Late.", "--capture", chat, "--quote", "Buses are late")
    text = desk.run("thread", chat)
    check(struck(",") in text and "U+0336" not in text, text)
    post = {"kind": "Listing", "data": {"children": [{"kind": "t1", "data": {
        "id": "a", "name": "t1_a", "author": "ann", "body": "It is ~~not~~ ~so~ true."}}]}}
    same(desk.json("thread", desk.write("post.json", json.dumps(post)), code=(0, 1))["posts"][0]["text"],
         f"It is ~~{struck('not')}~~ ~so~ true.")


def another_post_says_nothing_of_a_quote(folder, _):
    desk = new_desk(folder)
    chat = desk.write("result.json", json.dumps({"messages": [
        {"type": "message", "date": "2026-03-01T10:00:00", "from": "Ann", "text": text}
        for text in ([{"type": "strikethrough", "text": "it is shut"}], "So it is shut, they say.")]}))
    claim = desk.run("claim", "add", "--text", "Shut.", "--capture", chat, "--quote", "it is shut",
                     "--prefix", "So")
    same(desk.json("chain", claim)["claim"]["places"][0]["page_quote"], None)
    posts, url = [("bob", f"<p>The tank at the harbour holds {figure} litres of oil.")
                  for figure in ("106", "10<sup>6</sup>")], "https://forum.example/t/pier/7"
    words = "The tank at the harbour holds 106 litres of oil."
    claim = desk.run("claim", "add", "--text", words, "--quote", words, "--capture",
                     desk.run("capture", desk.write("pier.json", topic_of(posts)), "--url", url))
    desk.add_verdict(claim, "false", "No.", "--publish")
    for thread, count in ((posts, 1), (posts[1:], 0)):
        copy = desk.run("capture", desk.write("pier.json", topic_of(thread)), "--url", url)
        same(desk.run("thread", copy, code=(0, 1)).count("FALSE"), count)


main([another_post_says_nothing_of_a_quote,
      tildes_strike_out_words_of_a_chat, the_text_has_the_markup,
      rule_3_is_signed_only_where_rule_1_reads_the_lines_otherwise,
      a_joined_number_is_refused, a_quote_without_its_exponent_is_cut,
      a_refusal_marks_the_raised_digits, a_search_shows_the_markup, struck_words_are_told_everywhere,
      a_source_is_in_doubt_once_its_words_are_struck_out,
      a_black_out_keeps_the_strokes_and_finds_a_struck_name, a_black_out_finds_a_name_before_a_footnote,
      a_struck_phone_number_is_warned_of, a_post_keeps_its_markup])
