# SPDX-License-Identifier: Apache-2.0
"""A page's own styles and its formulas decide what can be quoted."""

import quopri

from pages import cite, flat, page_of, place_of, refuses, save, struck

from driver import check, main, new_desk, same

STYLES = ("<style>.old{text-decoration:line-through}.up{vertical-align:super}"
          ".off{display:none}</style>")
RULES = (f"{STYLES}<p><span class=old>The fine is 900 euros.</span> It is 60 euros."
         "<p>The limit is 10<span class=up>6</span> germs.<p>It has CO<span class=up>2</span> in it."
         "<p>The ferry runs. <span class=off>Nora Quill says that it sank.</span>"
         "<p class=off>Tickets are free.<p>Tickets are free.<p>Ask Tom Vane.")


def text_of(desk, body):
    return desk.run("capture", "--text", save(desk, body)).strip()


def plain_rules_count_as_in_a_browser(folder, _):
    desk = new_desk(folder)
    hidden = [
        ".x{display:none}", "i{visibility:hidden}", "#n{opacity:0}", "I.x.y{font-size:0px}",
        "b,.x{DISPLAY: NONE}", "<!-- /* } */ .x{display:none} -->", "@media screen{.x{display:none}}",
        "@layer a{.x{display:none}}", ".x{display:none}i{display:inline}",
        ".x{display:none!important}#n{display:inline}", ".x{display:none}.x::after{display:block}",
        ".x{display:none}nav i{display:inline}", ".x{display:none}@media print{.x{display:inline}}",
        '@import "a";b{content:"}"}.x{background:url(data:a;b);display:none}', r".md\:z{display:none}",
        ".x{display:none}[open]{display:inline}", ".x{opacity:0;transition:none}", ".x{color:transparent}",
        r'b{content:"\\"}.x{display:none}', "b{background:url(it's/*)}.x{display:none}",
        'b{background:url("a)}")}.x{display:none}']
    shown = [
        ".X{display:none}", ".x.z{display:none}", "b.x{display:none}", "nav .x{display:none}",
        ".x:hover{display:none}", ".x[open]{display:none}", ".x:before{display:none}",
        "b:not(.a, .x, .b){display:none}", "@media print{.x{display:none}}",
        "@media (max-width:9px){.x{display:none}}", ".x{display:none}.y{display:inline}",
        r".x{display:none}@media (min-width:9px){.md\:z{display:inline}}",
        r".x{display:none}.md\:z{@media (width>9px){display:inline}}",
        ".x{display:none}p:hover .x{display:inline}", ".x{opacity:0;transition:1s}",
        ".x{opacity:0.5;font-size:0.8em}", "body{display:none}", "@keyframes a{i{opacity:0}}",
        ".x{color:transparent;background-clip:text}",
        "p{font-size:0}p i,p>u{font-size:9px}", "p{font-size:0}p>*{font-size:9px}",
        "p .x{display:none}", ".x{display:none}.open .x{display:inline}",
        "i{display:none}p i{display:inline}", ".x{display:none}[id=n]{display:inline}",
        "p{visibility:hidden;font-size:0}.x,u{visibility:visible;font:9px a}"]
    for rules in hidden + shown:
        text = text_of(desk, f"<p><u>a</u> <i id=n class='x y md:z'>b</i></p><style>{rules}</style>")
        same([rules, text], [rules, "a" if rules in hidden else "a b"])
    striking = ["p .x", "html>body p > i", ".x[id]", "b,p>#n"]
    for selector in striking + ["body>i", "u i", "b+i", "[id]", ".x[id=m]", "body.a i", "p :hover>i"]:
        text = text_of(desk, f"<p><u>a</u> <i id=n class=x>b</i><style>{selector}{{text-decoration:line-through}}")
        same([selector, text], [selector, "a " + (struck("b") if selector in striking else "b")])
    for body, text in [
            ("a <b style='visibility: hidden'>b</b>", "a"),
            ("<style>b{display:none}</style>a <b style='display:inline'>b</b>", "a b"),
            ("<style media=print>b{display:none}</style>a <b>b</b>", "a b"),
            ("<template><style>b{display:none}</style></template>a <b>b</b>", "a b"),
            ("<style>p{vertical-align:super}b{vertical-align:sub}</style><p>1<b>2</b>", "1₂"),
            ("<style>.a{text-decoration:line-through}.a:hover{text-decoration:none}</style><b class=a>b",
             struck("b")),
            ("10<b style='position:relative;top:-5.0pt'>5</b> 10<b style='vertical-align:33%'>6</b>", "10⁵ 10⁶"),
            ("1<b style='position:relative;top:-1px'>5</b> 1<b style='top:-.5em;vertical-align:-4px'>6</b>",
             "15 16"),
            ("<style>.a .b{text-decoration:line-through}.a ins .b{text-decoration:none}</style>"
             "<p class=a><u><b class=b>9</b></u> <ins><b class=b>6</b></ins><p><b class=b>7", struck("9") + " 6\n7"),
            ("<style>.b{display:none}.a>b{display:inline}</style><body class=a><b class=b>a</b> <i><b class=b>b", "a"),
            ("1 <b style='font-size:.7em;vertical-align:top'>It was 25</b>", "1 It was 25"),
            ("$19<b style='font-size:.6em;vertical-align:top'>99</b> 1<b style='font-size:90%;vertical-align:top'>2</b>"
             " 10<b style='position:relative;top:-3.0pt'>6</b>", "$19⁹⁹ 12 10⁶"),
            ("<style>p{text-decoration:red line-through}</style><p>a <b>b</b>", struck("a b"))]:
        same([body, text_of(desk, body)], [body, text])


def a_browsers_copy_has_its_sheets_in_other_parts(folder, _):
    desk = new_desk(folder)
    parts = [("text/html", "https://laws.example/", '<link rel="stylesheet" href="cid:a"><p>a <b>b</b> <i>c</i>'),
             ("text/css", "cid:a", "b { display: none; }"),
             ("text/css", "cid:of-a-frame", "i { display: none; }")]
    file = 'MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary="B"\r\n\r\n' + "".join(
        f"--B\r\nContent-Type: {kind}\r\nContent-Transfer-Encoding: quoted-printable\r\n"
        f"Content-Location: {url}\r\n\r\n{quopri.encodestring(text.encode()).decode()}\r\n"
        for kind, url, text in parts) + "--B--\r\n"
    copy = desk.run("capture", desk.write("page.mhtml", file))
    same(desk.run("capture", "--text", copy).strip(), "a c")


def a_whole_page_is_quoted_only_where_its_words_stand(folder, start):
    desk = new_desk(folder)
    copy = save(desk, RULES)
    for words, told in [("The fine is 900 euros.", "a signed quote can't keep that"),
                        ("limit is 106 germs", "The page has: limit is [10⁶] germs"),
                        ("limit is 10⁶ germs", "a signed quote can't keep that"),
                        ("says that it sank", "hides these words")]:
        check(told in flat(refuses(desk, copy, words)), desk.said)
    node = start(desk, "--http", "127.0.0.1:0")
    for words in ["It is 60 euros.", "CO2 in it", "The ferry runs.", "Tickets are free."]:
        claim = cite(desk, copy, words)
        place, page = place_of(desk, claim), page_of(node, claim)
        same([place["text_quote"], place["state"], place["flaw"]], [words, "found", None])
        check("Quill" not in page and "is 900" not in page and "is 106" not in page, page)


def a_released_page_shows_readers_no_more(folder, start):
    desk = new_desk(folder)
    words = "The ferry runs every day of the week."
    copy = save(desk, f"{RULES}<p>{words}")
    claim = desk.run("claim", "add", "--text", words, "--capture", copy, "--quote", words)
    desk.add_verdict(claim, "false", "See there.", "--publish")
    desk.run("room", "release", copy)
    node = start(desk, "--http", "127.0.0.1:0")
    for path in ("thread", "saved"):
        page = node.get(f"/{path}/{copy}/")[1].decode()
        check(words in page and "Quill" not in page and "is 900" not in page, page)


def a_copy_keeps_what_the_styles_say(folder, _):
    desk = new_desk(folder).keep_files()
    copy = save(desk, RULES)
    for words, signed in [("The fine is 900 euros.", struck("The fine is 900 euros.")),
                          ("10⁶ germs", "10⁶ germs")]:
        place = place_of(desk, cite(desk, copy, words))
        same([place["text_quote"], place["flaw"]], [signed, None])
    check("hides these words" in flat(refuses(desk, copy, "says that it sank")), desk.said)


def a_file_is_quoted_alike_by_its_name(folder, _):
    desk = new_desk(folder).keep_files()
    words = ["claim", "add", "--text", "So.", "--capture", desk.write("rules.html", RULES), "--quote", "10⁶ germs"]
    desk.run(*words, "--whole", code=3)
    check("“10⁶ germs”" in desk.run("chain", desk.run(*words), "--full", code=(0, 1)), desk.said)


def a_post_is_judged_by_its_page(folder, _):
    desk = new_desk(folder)
    copy = save(desk, f"{STYLES}<table class=fatitem></table><table class=comment-tree><tr><td indent=0></td>"
                "<td class=default><span class=comhead><a class=hnuser>bob</a><a href=item?id=2>now</a></span>"
                "<div class=comment>It is late. <span class=old>It sank twice.</span></div></table>",
                "https://news.ycombinator.com/item?id=1")
    check(struck("It sank twice.") in flat(refuses(desk, copy, "It sank twice.")), desk.said)
    claim = desk.run("claim", "add", "--text", "Late.", "--capture", copy, "--quote", "It is late.")
    same(desk.json("chain", claim, code=(0, 1))["claim"]["speaker"], "bob")


def a_black_out_copies_the_page_as_it_is_shown(folder, _):
    desk = new_desk(folder)
    copy = save(desk, RULES)
    claim = desk.run("blackout", cite(desk, copy, "The ferry runs."), "--words", "Tom Vane", "--yes").split()[0]
    text = desk.run("capture", "--text", place_of(desk, claim)["capture"])
    check(struck("900 euros.") in text and "10⁶" in text and "Quill" not in text, text)


def a_formula_must_mean_what_its_text_says(folder, _):
    desk = new_desk(folder)
    one, two, n, plus = "<mn>1</mn>", "<mn>2</mn>", "<mi>n</mi>", "<mo>+</mo>"
    total = f"<mrow>{one}{plus}{two}</mrow>"
    for formula, text, is_right in [
            (f"<mfrac>{one}{two}</mfrac>", "1/2", True),
            (f"<mfrac>{total}{two}</mfrac>", "1+2/2", False),
            (f"<mfrac>{two}{total}</mfrac>", "2/1+2", False),
            (f"<mfrac><mrow><mo>(</mo>{total}<mo>)</mo></mrow>{two}</mfrac>", "(1+2)/2", True),
            (f"<mfrac linethickness=0>{n}{two}</mfrac>", "n/2", False),
            (f"<msqrt>{two}</msqrt>", "√2", True), (f"<msqrt>{total}</msqrt>", "√1+2", False),
            (f"<msup>{n}<mrow><mo>−</mo>{two}</mrow></msup>", "n⁻²", True),
            (f"<msup>{two}{n}</msup>", "2n", False),
            (f"<msup>{two}<msup>{two}{one}</msup></msup>", "2²¹", False),
            ("<mroot><mn>27</mn><mn>3</mn></mroot>", "27 3", False),
            (f"{one}<mphantom>{two}</mphantom>", "12", False)]:
        copy = save(desk, f"<p>It is <math>{formula}</math> in all.")
        for words, code in (("It is", 0), (f"is {text} in all", 0 if is_right else 3)):
            desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", words, code=code)


def a_drawn_formula_needs_its_mathml(folder, _):
    desk = new_desk(folder)
    drawn = "<span class=katex-html>10<span class=vlist><span>6</span></span></span>"
    for mathml, text, code in [("", "106", 3), ("<math><msup><mn>10</mn><mn>6</mn></msup></math>", "10⁶", 0)]:
        copy = save(desk, f"<p>It is <span class=katex>{mathml}{drawn}</span> in all.")
        desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", f"is {text} in all", code=code)


def a_raised_letter_is_a_power_or_an_ordinal(folder, _):
    desk = new_desk(folder)
    copy = save(desk, "<p>It has 2<sup>n</sup> coins on the 2<sup>nd</sup> day.")
    check("formula" in refuses(desk, copy, "2n coins"), desk.said)
    desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", "the 2nd day")


def what_the_page_shows_goes_before_its_source(folder, _):
    desk = new_desk(folder)
    copy = save(desk, '<meta name=description content="We found 106 germs in 9 lakes.">'
                "<p>We found 10<sup>6</sup> germs in 8 lakes.")
    said = refuses(desk, copy, "We found 106 germs")
    check("[10⁶]" in said and "--in-source" not in said, said)
    said = refuses(desk, copy, "germs in 9 lakes.")
    check(0 <= said.find("[8]") < said.find("--in-source"), said)


def a_quote_that_the_desks_copy_lacks_is_refused(folder, _):
    desk = new_desk(folder)
    save(desk, "<p>Every crossing takes 35 minutes." + "<p>Other words of the page." * 30)
    desk.run("claim", "add", "--text", "Slow.", "--url", "https://laws.example/parking",
             "--quote", "takes 53 minutes", code=3)
    check("[35]" in desk.said and "--save" in desk.said, desk.said)


main([plain_rules_count_as_in_a_browser, a_browsers_copy_has_its_sheets_in_other_parts,
      a_whole_page_is_quoted_only_where_its_words_stand, a_released_page_shows_readers_no_more,
      a_copy_keeps_what_the_styles_say, a_file_is_quoted_alike_by_its_name,
      a_drawn_formula_needs_its_mathml,
      a_post_is_judged_by_its_page, a_black_out_copies_the_page_as_it_is_shown,
      a_formula_must_mean_what_its_text_says, what_the_page_shows_goes_before_its_source,
      a_raised_letter_is_a_power_or_an_ordinal, a_quote_that_the_desks_copy_lacks_is_refused])
