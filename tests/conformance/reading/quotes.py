# SPDX-License-Identifier: Apache-2.0
"""A fact-checker pastes quotes: what is signed, refused, and shown in a chain."""
import base64
import json
import os
import pathlib
import re
from unicodedata import normalize

from driver import Ledger, check, main, terminal
from conformance.reading import chromium
from conformance.reading.small_pdf import pdf

PAGE = """<title>News</title><!-- The mayor has resigned. -->
<script>var story = "Few cases are open.";</script>
<p>&ldquo;We&rsquo;ve cut <b>burglaries</b> by 12&nbsp;% in 2021&ndash;23,&rdquo;
   the o&#xfb03;ce of the bur&shy;go&#x200b;master said at the caf&eacute;.
<p>Few cases are open. Nobody resigned. It is 10² m\xa0wide.
<p>Ann said no comment today.<p>Bob said <i>no</i> comment too. §
<p>市长说<b>犯罪率</b>
下降了。<p>انخفضت <b>الجريمة</b>&rlm; هذا العام<p>อาชญากรรม&#x200b;<b>ลดลง</b>แล้ว"""


class QuotedPage(Ledger):
    """A desk that quotes from the page that it saved last."""

    def __init__(self, folder):
        super().__init__(folder)
        self.init().new_team("Desk")
        self.save(PAGE.encode())

    def save(self, data, media_type="text/html"):
        (self.folder / "page").write_bytes(data)
        self.capture = self.run("capture", str(self.folder / "page"),
                                "--media-type", media_type)

    def words(self, quote, *options):
        return ["claim", "add", "--text", "So.", "--capture", self.capture,
                "--quote", quote, *options]

    def quote(self, *words, code=0, says=(), **environment):
        done = self.attempt(*self.words(*words), env=dict(os.environ, **environment))
        check(done.returncode == code and "\x1b" not in done.stderr
              and all(part in done.stderr for part in says), done)
        return done.stdout.strip()

    def places(self, claim):
        return json.loads(self.run("chain", "--json", claim))["claim"]["places"]

    def expect(self, claim, **members):
        place = self.places(claim)[0]
        check(members.items() <= place.items(), (members, place))

    def cache(self):
        return list(pathlib.Path(self, "cache").iterdir())


def the_pages_own_words_are_signed(folder, _start):
    desk = QuotedPage(folder)
    for typed, signed in [
        (' "WE\'VE cut  burglaries\nby 12 % in 2021-23," the office ',
         "“We’ve cut burglaries by 12\xa0% in 2021–23,” the oﬃce"),
        ("burgomaster said at the CAFE\u0301", "bur\xadgo\u200bmaster said at the café"),
        ("today. Bob", "today.\nBob"),
        ("§市长", "§\n市长"),
        ("犯罪率下降", "犯罪率 下降"),
        ("الجريمة هذا", "الجريمة\u200f هذا"),
        ("กรรมลดลง", "กรรม\u200bลดลง"),
        ("Few cases are open.", "Few cases are open."),
    ]:
        claim = desk.quote(typed)
        desk.expect(claim, text_quote=signed, quote=None, state="found", found_in="text")
    tree = desk.run("chain", claim)
    check("“Few cases are open.”" in tree and "✓ quote found" in tree, tree)
    desk.expect(desk.quote("§"), quote=None, text_quote="§", found_in="text")
    longest = " ".join(map(str, range(4000)))[:16383] + "."
    desk.save(longest.replace(" ", " <i></i>").encode())
    desk.expect(desk.quote(longest), text_quote=longest, state="found")
    desk.quote(longest.replace("2500", "x"), code=3, says=["2499 [2500] 2501"])


def a_difference_is_refused_and_marked(folder, _start):
    desk = QuotedPage(folder)
    desk.quote("cut burglaries by 13 % in", code=3, says=[
        "You gave:     cut burglaries by [13] % in\n"
        "The page has: cut burglaries by [12] % in\n"])
    desk.quote("cut burglaries by 12% in", code=3, says=["Only a space"])
    desk.quote("said at the cafe", code=3, says=["at the [café]"])
    desk.quote("It is 102 m wide", code=3, says=["[102]"])
    desk.quote("Few cases are not open. Nobody", code=3, says=["are [not] open"])
    desk.quote("市长说犯罪率上升了", code=3, says=["[下降]"])
    desk.quote("Penguins like jazz", code=3, says=["nothing there is similar"])
    desk.quote("\u2060", code=3)
    desk.quote("It is 10² m wide", "--in-source", code=3, says=["m[<U+00A0>]wide"])
    desk.save(b"The sea \x1b[2J is dry")
    desk.quote("The sea [2J is dry", "--in-source", code=3, says=["U+001B"])


def words_of_the_source_get_no_tick(folder, _start):
    desk = QuotedPage(folder)
    desk.quote("The mayor has resigned.", code=3, says=["--in-source"])
    desk.quote("at the caf&eacute;", code=3, says=["Quote what the page shows"])
    claim = desk.quote("The mayor has resigned.", "--in-source")
    desk.expect(claim, state="found", found_in="source", text_quote=None)
    tree = desk.run("chain", claim)
    check("only in the page's source" in tree and "✓ quote" not in tree, tree)
    check("quote found" not in desk.run("chain", "--dot", claim), "the graph")
    tree = desk.run("chain", desk.quote("resigned", "--prefix", "mayor has ", "--in-source"))
    check("mayor" not in tree, tree)


def one_of_two_places_is_chosen(folder, _start):
    desk = QuotedPage(folder)
    desk.quote("no comment", code=3, says=[
        "2 times", "Ann said [no comment]", "Bob said [no comment]", "--prefix"])
    desk.expect(desk.quote("no comment", "--prefix", "bob said"),
                text_prefix="Bob said ", state="found")
    code, seen = terminal.run(desk.command(*desk.words("no comment")), b"7\n2\n")
    check(code == 0 and seen.count("Which place") == 2, seen)
    place = desk.places(re.search(r"claim1\w+", seen)[0])[0]
    check(place["state"] == "found" and place["text_prefix"].endswith("Bob said "), place)
    check(terminal.run(desk.command(*desk.words("no comment")), b"\n")[0] == 3,
          "no answer")
    desk.save(b"<p>They sell Apple shares.<p>They sell apple pies.")
    desk.expect(desk.quote("sell apple"), text_quote="sell apple", state="found")
    desk.quote("SELL APPLE", code=3, says=["2 times"])


def a_manifest_quotes_alike(folder, _start):
    desk = QuotedPage(folder)
    (desk.folder / "m.json").write_text(json.dumps({
        "format": "assay-manifest/1",
        "captures": [{"key": "p", "file": "page", "media_type": "text/html", "whole": True}],
        "claims": [{"key": "c", "text": "So.", "places": [
            {"capture": "p", "quote": "we've cut burglaries"},
            {"capture": "p", "quote": "The mayor", "in_source": True}]}]}))
    loaded = desk.run("load", "--json", str(desk.folder / "m.json"))
    found = [(place["text_quote"], place["found_in"])
             for place in desk.places(re.search(r"claim1\w+", loaded)[0])]
    check(found == [("We’ve cut burglaries", "text"), (None, "source")], found)


def the_cache_never_changes_an_answer(folder, _start):
    desk = QuotedPage(folder)
    claim = desk.quote("cut burglaries")
    answer = desk.places(claim)
    check(len(desk.cache()) == 2, "the text and the place are kept")
    for spoil in (lambda path: path.write_bytes(b"\2" + path.read_bytes()[1:]),
                  lambda path: path.write_bytes(b""), pathlib.Path.unlink):
        for path in desk.cache():
            spoil(path)
        check(desk.places(claim) == answer and len(desk.cache()) == 2, "made again")
    saved, = pathlib.Path(desk).glob("captures/*/*")
    saved.write_bytes(PAGE.replace("12", "13").encode())
    desk.expect(claim, state="bad-bytes")
    saved.write_bytes(PAGE.encode())
    for erased in (claim, desk.capture):
        desk.quote("Nobody")
        desk.run("erase", erased, "--reason", "An order.")
        check(desk.cache() == [], "an erasure empties the cache")


def a_cut_word_or_number_gets_a_warning(folder, _start):
    desk = QuotedPage(folder)
    desk.save(b"<p>It cost 25 million, an illegal sum of 1.7 billion.")
    cut = desk.quote("5 million", says=["cuts a word", "cost 2[5 million]"])
    for _ in "read", "recalled":
        desk.expect(cut, state="found", is_cut=True)
    chain = desk.run("chain", cut)
    check("! quote found, but it cuts a word" in chain, chain)
    desk.expect(desk.quote("7 billion", "--in-source"), is_cut=True)
    desk.expect(desk.quote("an illegal sum"), is_cut=False)
    desk.quote("LEGAL sum", says=["il[legal sum]"])
    desk.quote("of 1", "--prefix", "sum ", says=["[of 1].7"])
    whole = desk.attempt(*desk.words("25 million"), code=0, text=False)
    check(b"cuts" not in whole.stderr, whole)


# One line, because Chromium damages the line ends of UTF-16 when it saves MHTML.
SCRIPTED = """<!doctype html><meta charset=%s><title>Secret</title><!-- Secret -->
<h1 lang=tr style="text-transform:uppercase">Işık kapalı</h1>
<p>“We’ve cut <b>burglaries</b> by 12&nbsp;%% at the café,” she said.<p id=late></p>
<svg><text y=20>30</text><text y=40>40</text></svg>
<table><tr><td>North<td>7<tr><td>South<td>8</table>
<p>Some 10-<br>20 saw the well-<br>known permit gran-<br>ted.<dialog>Secret</dialog>
<script>late.textContent = "A script " + "wrote this."</script>""".replace("\n", "")

SELECT_EACH = """[...document.querySelectorAll("h1, p, svg, table")].map(element => {
    getSelection().selectAllChildren(element);
    return String(getSelection());
})"""


def what_chromium_saved_is_quoted_as_selected(folder, _start):
    desk = QuotedPage(folder)
    with chromium.tab(desk.folder / "profile") as tab:
        for charset in ("utf-8", "windows-1252", "utf-16"):
            page, saved = (desk.folder / (charset + end) for end in (".html", ".mhtml"))
            page.write_bytes((SCRIPTED % charset).encode(charset, "xmlcharrefreplace"))
            tab.open(page)
            saved.write_bytes(tab.call("Page.captureSnapshot")["data"].encode())
            desk.capture = desk.run("capture", str(saved))
            selected = "\n".join(tab.evaluate(SELECT_EACH))
            check("A script wrote" in selected, selected)
            desk.expect(desk.quote(selected), state="found", found_in="text")
            desk.quote("Secret", code=3, says=["only in the page's source"])
        desk.save(base64.b64decode(tab.call("Page.printToPDF")["data"]), "application/pdf")
    signed = "10-20 saw the well-known permit gran-ted"
    for typed in (signed.replace("-", "- "), "10-20 saw the well-known permit granted"):
        desk.expect(desk.quote(typed), quote=signed, found_in="pdf")
    desk.expect(desk.quote("the well", "--suffix", "known"), found_in="pdf")
    desk.quote("Some 1020 saw", code=3)


SENTENCES = {
    "en": ["Nine in ten households drink well-known brands of water, at 10-20 cents a litre.",
           "We tested twelve homes (all rented) & found 3.5 times the limit."],
    "ar": ["أعلنت الوزارة أن عدد المدارس ارتفع إلى 1,250 مدرسة بين 2010-2020.",
           "وقالت منظمة World Health Organization إن الأطفال لا يشربون (بنسبة 35%) خلال الإجازة.",
           "هل قَالَ والله «لا» عام ٢٠١٩؟"],
    "he": ["המשרד הודיע כי מספר בתי הספר עלה השנה ל-1,250 בכל הארץ.",
           "לפי OECD, כ-35% מהתלמידים (בעיקר בצפון) לא למדו בשנת 2020."],
    "fa": ["وزارت اعلام کرد که دانش\u200cآموزان نمی\u200cتوانند در سال ۱۴۰۲ به مدرسه بروند."],
    "hi": ["मंत्रालय ने कहा कि इस साल कुछ स्कूलों के लिए कृषि केंद्र की संख्या 1,250 हो गई है।"]}


def printed_pdfs_read_as_they_were_written(folder, _start):
    desk = QuotedPage(folder)
    page = desk.folder / "page.html"
    style = "<meta charset=utf-8><body style='font: 14pt \"Noto Sans\", \"Noto Naskh Arabic\"'>"
    paragraphs = [" ".join(sentences * 3) for sentences in SENTENCES.values()]
    clauses = [f"home {i} has far more lead in its tap water than the law allows"
               for i in range(30)]
    with chromium.tab(desk.folder / "profile") as tab:
        def save(html, **options):
            page.write_text(style + html)
            tab.open(page)
            desk.save(base64.b64decode(tab.call("Page.printToPDF", **options)["data"]),
                      "application/pdf")
            return desk.run("capture", "--text", desk.capture, "--pages").split("\f")

        pages = save("".join(
            f"<p dir=auto style='columns: 2; text-align: justify; break-after: page'>{text}"
            for text in paragraphs))
        check([" ".join(text.split()) for text in pages] == paragraphs, pages)
        for number, (sentences, text) in enumerate(zip(SENTENCES.values(), paragraphs), 1):
            desk.expect(desk.quote(text), page=number, found_in="pdf")
            desk.quote(" ".join(reversed(sentences[0].split())), code=3)
        mixed = [*SENTENCES["ar"], "بلغ 1\xa0250\xa0000 ثم 3 250 000 ثم 45² في المدينة.",
                 "The minister said سلام on Monday in parliament today again.",
                 "500 شخص حضروا في المدينة وفي القرى منذ يوم الجمعة حتى اليوم.",
                 "It was 45² or 10⁶."]
        pages = save("".join(f"<p dir=auto style='margin: 0'>{text}" for text in mixed)
                     .replace("²", "<sup>2</sup>").replace("⁶", "<sup>6</sup>"))
        check(" ".join(pages[0].split()) == " ".join(" ".join(mixed).split())
              and "again.\n" in pages[0], pages)
        # As released versions have signed it.
        desk.expect(desk.quote("was 452 or 106", "--in-source"), found_in="pdf")
        # This font has one glyph for lam-alef.
        line = "قال خالد خلال الاجتماع إن الألم لا يساوي دولارا"
        pages = save(f"<p dir=rtl style='font-family: Noto Sans Arabic'>{line}")
        check(pages[0].strip() == line, pages)
        # A sentence goes on behind the page's foot.
        pages = save("<p style='width: 17em'>" + ", ".join(clauses) + ".",
                     displayHeaderFooter=True)
        check(len(pages) > 1 and pages[0].endswith(" \n"), pages)
        desk.expect(desk.quote(", ".join(clauses)), page=1, found_in="pdf")
        desk.expect(desk.quote(clauses[29]), page=len(pages))
    # Released versions saw the foot within the sentence.
    desk.expect(desk.quote(f"page.html 1/{len(pages)}", "--in-source"), page=None, found_in="pdf")


def drawn_from_the_left(line, further_left=""):
    """A PDF as LibreOffice writes it. Letters such as ﻻ stand for ligatures."""
    letters = sorted(set(line + further_left))
    table = "".join(f"<{i + 33:02x}><{normalize('NFKC', letter).encode('utf-16-be').hex()}>"
                    for i, letter in enumerate(letters))
    table = (f"1 begincodespacerange<00><ff>endcodespacerange {len(letters)} "
             f"beginbfchar{table}endbfchar")
    widths = " ".join(str(400 + 10 * i) for i in range(len(letters)))
    pieces = ["".join(f"\\{letters.index(letter) + 33:03o}" for letter in piece[::-1])
              for piece in (line, further_left)]
    return pdf(") ' -24 14 Td (".join(pieces),
               font=f"/ToUnicode 5 0 R/FirstChar 33/LastChar {32 + len(letters)}/Widths[{widths}]",
               more=[f"<</Length {len(table)}>>stream\n{table}\nendstream"])


def ligatures_and_vowel_signs_may_differ(folder, _start):
    desk = QuotedPage(folder)
    desk.save(drawn_from_the_left("قالوا ﻻ سﻻم خﻻل اﻻجتماع في كل مكان"), "application/pdf")
    text = desk.run("capture", "--text", desk.capture)
    check("قالوا لا " in text and " الاجتماع في " in text, text)
    for typed in ("لا سلام خلال الاجتماع", "سَلَام خلال", "الاجتماع فی کل"):
        desk.expect(desk.quote(typed), page=1, found_in="pdf")
    desk.quote("قالوا السلام", code=3)
    # As released versions have signed it.
    desk.expect(desk.quote("كل في", "--in-source"), found_in="pdf")
    line = "قال خالد خﻻل اﻷلم دوﻻرا ﰲ عاﱂ ﷲ"
    desk.save(drawn_from_the_left(line), "application/pdf")
    # Without pdftohtml, Assay reads as it used to, and that text is cached apart.
    for program in ("pdftotext", "pdftoppm"):
        (desk.folder / program).symlink_to(f"/usr/bin/{program}")
    earlier = desk.quote("دولارا يف", PATH=folder)
    desk.expect(earlier, quote="دوالرا يف", found_in="pdf")
    line = normalize("NFKC", line)
    desk.expect(desk.quote(line), quote=line, page=1, found_in="pdf")
    # The number is drawn first, and right of the Latin word.
    desk.save(drawn_from_the_left("اشترت 63", "53-F"), "application/pdf")
    desk.expect(desk.quote("36 F-35"), page=1)


def a_pdf_is_read_by_poppler(folder, _start):
    desk = QuotedPage(folder)
    desk.save(pdf("The permit was gran-", "ted in 2004."), "application/pdf")
    claim = desk.quote("the permit was gran-\nted")
    desk.expect(claim, quote="The permit was gran-ted", state="not-text", found_in="pdf")
    tree = desk.run("chain", claim)
    check(re.search(r"○ quote found by poppler \d+\.\d+ here", tree), tree)
    desk.quote("was granted in 2005", code=3, says=["[2004]"])
    tree = desk.run("chain", desk.quote("in 2005", "--in-source"))
    check("NOT FOUND by poppler" in tree, tree)
    desk.quote("permit", says=["poppler-utils"], PATH=folder)
    lock = (f"/ID[(a)(a)]/Encrypt<</Filter/Standard/V 1/R 2/P -4"
            f"/O({'o' * 32})/U({'u' * 32})>>")
    for data, reason in [(pdf("a")[:60], "damaged"), (pdf(), "scan"),
                         (pdf("a", trailer=lock), "password")]:
        desk.save(data, "application/pdf")
        claim = desk.quote("a", says=["not checked", reason])
        check(reason in desk.run("chain", claim), reason)
    late = desk.folder / "pdftotext"
    late.write_text('#!/bin/sh\n[ "$1" = -v ] && exec /usr/bin/pdftotext -v\nkill -ALRM $$')
    late.chmod(0o700)
    desk.save(pdf("Too slow."), "application/pdf")
    claim = desk.quote("slow", says=["too much time"], PATH=folder)
    check("too much time" in desk.run("chain", claim), "it is not tried again")
    tall = "/FontDescriptor<</Type/FontDescriptor/Flags 32/Ascent 2500/Descent -2500>>"
    desk.save(pdf("Tall fonts keep their spaces.", font=tall).replace(b"Helvetica", b"Mathfonts")
              .replace(b"/Type1", b"/Type1/FirstChar 32/LastChar 126/Widths[250" + b" 500" * 94 + b"]"),
              "application/pdf")
    desk.expect(desk.quote("keep their spaces"), page=1)
    desk.save(pdf("A huge file.", trailer=" " * 30_000_000), "application/pdf")
    desk.expect(desk.quote("huge file"), found_in="pdf")


main([the_pages_own_words_are_signed, a_difference_is_refused_and_marked,
      words_of_the_source_get_no_tick, one_of_two_places_is_chosen,
      a_manifest_quotes_alike, the_cache_never_changes_an_answer,
      a_cut_word_or_number_gets_a_warning, what_chromium_saved_is_quoted_as_selected,
      a_pdf_is_read_by_poppler, printed_pdfs_read_as_they_were_written,
      ligatures_and_vowel_signs_may_differ])
