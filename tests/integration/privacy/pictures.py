# SPDX-License-Identifier: Apache-2.0
"""A black-out loses no evidence, and names the files that it takes or can't search."""

import base64
import io
import zipfile

from PIL import Image
from pictures_support import NAME, QUOTE, in_chat, new_check, new_partner, picture, show, shown

from driver import check, found_in, main, new_desk, same, web
from integration.publishing.rights import site_of


def effect_of(desk, claim, *options):
    return desk.json("blackout", claim, *options, "--dry-run")


def lost(effect):
    return {each["id"]: each["cause"] for each in effect["lost_files"]}


def staying(effect, reason):
    return {each["id"] for each in effect["stays"] if each["reason"] == reason}


def pdf(desk, name, drawing):
    drawing = f"BT /F 9 Tf 9 9 Td (The bridge stands.) Tj ET\n{drawing}\n"
    objects = ["<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
               "<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R/Resources"
               "<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>",
               f"<</Length {len(drawing)}>>stream\n{drawing}endstream"]
    text, table = "%PDF-1.4\n", "xref\n0 5\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    return desk.write(name, f"{text}{table}trailer\n<</Size 5/Root 1 0 R>>\n"
                      f"startxref\n{len(text)}\n%%EOF\n")


def pictures_stay_at_both_desks_and_later_ones_are_shown(folder, _):
    desk = new_desk(folder)
    claim, photo = new_check(desk, *in_chat(desk))
    partner = new_partner(desk)
    theirs = show(partner, claim, picture(partner, "blue"))
    partner.add_verdict(claim, "false", "So does ours.")
    same(lost(effect_of(desk, claim, *NAME)), {})
    for words in "Zora Quill", "says":
        current = desk.run("blackout", claim, "--words", words)
        partner.run("import", desk.export())
        same([shown(desk, current), shown(partner, current)], [{photo}, {photo, theirs}])
    later = show(desk, current, picture(desk, "red"))
    same(shown(desk, claim), {photo, later})
    newcomer = new_desk(folder, "newcomer").trust(desk.team)
    newcomer.run("import", desk.export())
    same(shown(newcomer, current), {photo, later})
    same(found_in(site_of(partner), {"Quill"}), set())


def pictures_stay_after_corrections(folder, _):
    desk = new_desk(folder)
    page = desk.run("capture", desk.write("post.html", f"<p>{QUOTE}"))
    claim, photo = new_check(desk, "--capture", page, "--quote", QUOTE)
    desk.run("retract", desk.run("claim", "correct", claim, "--speaker", "Ole"), "--reason", "No.", "--go-back")
    better = desk.run("claim", "correct", claim, "--speaker", "Mia")
    desk.run("claim", "correct", better, "--capture",
             desk.run("capture", desk.write("post.txt", QUOTE)))
    same(shown(desk, desk.run("blackout", claim, *NAME)), {photo})


def hide_first_wording(desk, *place):
    """Gives the second wording, and its photo."""
    first = desk.run("claim", "add", "--text", QUOTE, *place)
    desk.add_verdict(first, "false", "No.")
    claim = desk.run("claim", "correct", first, "--text", "It fell.", "--url", "https://a.example/")
    photo = show(desk, claim, picture(desk, "green"))
    desk.add_verdict(claim, "false", "The photo shows the bridge.")
    desk.run("hide", first, "--reason", "It names somebody.")
    return claim, photo


def pictures_stay_if_a_hidden_wording_has_quoted_a_text(folder, _):
    for name in "chat", "page":
        desk = new_desk(folder, name)
        place = in_chat(desk) if name == "chat" else ("--capture", desk.write("post.txt", QUOTE))
        claim, photo = hide_first_wording(desk, *place)
        same(lost(effect_of(desk, claim, *NAME)), {})
        claim = desk.run("blackout", claim, *NAME)
        same(shown(desk, claim), {photo})
        partner = new_desk(folder, f"{name}-partner").trust(desk.team)
        partner.run("import", desk.export())
        same(shown(partner, claim), {photo})
        same(shown(desk, desk.run("blackout", claim, "--words", "fell")), {photo})


def pictures_stay_if_a_hidden_wording_had_a_screenshot(folder, _):
    desk = new_desk(folder)
    screenshot = picture(desk, "white")
    claim, photo = hide_first_wording(desk, "--capture", screenshot)
    same(shown(desk, desk.run("blackout", claim, *NAME, "--file", screenshot)), {photo})


def an_erased_screenshot_takes_its_twins_and_no_other_picture(folder, _):
    desk = new_desk(folder)
    screenshot = picture(desk, "white")
    claim, photo = new_check(desk, "--capture", screenshot, "--show", "picture")
    twin = show(desk, claim, picture(desk, "white", "--title", "Again"))
    unused = picture(desk, "white", "--title", "Never cited")
    partner = new_partner(desk)
    theirs = show(partner, claim, picture(partner, "white", "--title", "The same", ending="jpg"))
    partner.add_verdict(claim, "false", "We saw it, too.")
    check(theirs in shown(partner, claim), "the partner shows no picture of its own")
    options = *NAME, "--file", screenshot
    same(lost(effect_of(desk, claim, *options)), dict.fromkeys([screenshot, twin, unused], "erased"))
    current = desk.run("blackout", claim, *options)
    later = show(desk, current, picture(desk, "red"))
    partner.run("import", desk.export())
    same([shown(desk, current), shown(partner, current)], [{photo, later}] * 2)
    same({partner.state(each)["body"] for each in (screenshot, twin, unused)}, {"erased"})
    partner.run("verify", site_of(partner) / "api/v1/claims" / current / "proof")
    # The sentence in the screenshot's place has this word, too.
    same(len(shown(desk, desk.run("blackout", claim, "--words", "file", "--keep-forms"))), 2)


def a_private_originals_copies_go_together(folder, _):
    """With the default for files, the same photo is saved twice, and each time gets a copy."""
    desk = new_desk(folder).keep_files()
    claim = desk.run("claim", "add", "--text", "It fell.", "--capture", picture(desk, "white"),
                     "--show", "picture")
    old = desk.json("chain", claim)["claim"]["places"][0]["capture"]
    show(desk, claim, picture(desk, "green"))
    photo, = shown(desk, claim) - {old}
    original = show(desk, claim, picture(desk, "white", "--title", "Again"))
    desk.add_verdict(claim, "false", "No.")
    same(len(shown(desk, claim)), 3)
    effect = effect_of(desk, claim, "--file", old)
    same([len(lost(effect)), len(staying(effect, "original"))], [2, 2])
    claim = desk.run("blackout", claim, "--file", old)
    same([shown(desk, claim), desk.state(original)["body"]], [{photo}, "held"])
    desk.refuses("blacked this out before", "source", "add", claim, "--stance", "context",
                 "--capture", desk.folder / "white.png", "--show", "picture", code=3)


def an_erased_picture_is_not_published_again(folder, _):
    desk = new_desk(folder)
    screenshot = picture(desk, "white")
    claim, photo = new_check(desk, "--capture", screenshot, "--show", "picture")
    claim = desk.run("blackout", claim, "--file", screenshot)
    again = ("source", "add", claim, "--stance", "context", "--show", "picture",
             "--capture", desk.folder / "white.png")
    desk.refuses("blacked this out before", *again, code=3)
    same(shown(desk, claim), {photo})
    desk.run(*again, "--publish-blacked-out")
    same(len(shown(desk, claim)), 2)


def covered(desk):
    exif = Image.Exif()
    exif[0x013B] = "Wombat"
    Image.new("RGB", (90, 60), "black").save(desk.folder / "covered.jpg", exif=exif)
    return desk.folder / "covered.jpg"


def a_covered_picture_takes_the_old_ones_place(folder, _):
    desk = new_desk(folder)
    old = picture(desk, "white")
    claim = desk.run("claim", "add", "--text", "It fell.", "--capture", old, "--show", "picture")
    photo = show(desk, claim, picture(desk, "green"))
    desk.add_verdict(claim, "false", f"Look:\n\n![The message]({old})", "--markdown")
    other = desk.add_claim("It snows.")
    twin = show(desk, other, picture(desk, "white", "--title", "Again"))
    desk.add_verdict(other, "false", "No.")
    partner = new_partner(desk)
    options = "--file", old, "--cover", covered(desk)
    same([each["id"] for each in effect_of(desk, claim, *options)["other_checks"]], [other])
    claim = desk.run("blackout", claim, *options)
    partner.run("import", desk.export())
    for ledger in desk, partner:
        chain = ledger.json("chain", claim)
        new = chain["claim"]["places"][0]["capture"]
        same(shown(ledger, claim), {new, photo})
        same(chain["verdicts"][0]["rationale"], f"Look:\n\n![The message]({new})")
        same([len(shown(ledger, other) - {twin}), ledger.state(old)["body"], ledger.state(twin)["body"]],
             [1, "erased", "erased"])
        same(found_in(ledger.path / "captures", {"Wombat"}), set())
        ledger.run("check", "--complete")


def a_cover_reaches_reasons_that_cite_no_source(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    claim = desk.add_claim("It fell.")
    show(desk, claim, picture(desk, "white"))
    old = desk.json("chain", claim)["sources"][0]["place"]["capture"]
    desk.run("verdict", "add", claim, "--rating", "false", "--markdown", "--rationale", f"![p]({old})")
    claim = desk.run("blackout", claim, "--file", old, "--cover", covered(desk))
    new, = shown(desk, claim) - {old}
    same([each["rationale"] for each in desk.json("chain", claim)["verdicts"] if each["is_current"]],
         [f"![p]({new})"])
    for words in ("capture",), ("claim", "add", "--text", "Again.", "--capture"):
        desk.refuses("blacked this out before", *words, desk.folder / "white.png", "--whole", "--publish",
                     code=3)


def a_cover_must_fit(folder, _):
    desk = new_desk(folder)
    page = desk.run("capture", desk.write("post.txt", QUOTE))
    claim, photo = new_check(desk, "--capture", page)
    cover = "--cover", covered(desk)
    for options in (NAME, ("--file", page), ("--file", photo, *NAME), ("--file", photo, "--file", page)):
        desk.refuses("--cover needs one picture", "blackout", claim, *options, *cover, code=3)
    desk.refuses("--cover needs one picture", "blackout", claim, *cover, code=2)
    desk.refuses("post.txt is no picture", "blackout", claim, "--file", photo, "--cover", desk.folder / "post.txt", code=3)
    desk.refuses("missing.png", "blackout", claim, "--file", photo, "--cover", "missing.png", code=4)
    same(shown(desk, claim), {photo})


def an_erasure_without_a_copy_withholds_pictures(folder, _):
    desk = new_desk(folder)
    page = desk.run("capture", desk.write("post.txt", QUOTE))
    claim, _ = new_check(desk, "--capture", page)
    desk.run("erase", page, "--reason", "An order.")
    same(shown(desk, claim), set())


def a_picture_stays_if_only_its_title_has_the_words(folder, _):
    desk = new_desk(folder)
    exif = Image.Exif()
    exif[0x010E] = "Wombat"
    meme = picture(desk, "white", "--title", "From Zora Quill")
    claim, photo = new_check(desk, "--capture", meme, "--show", "picture")
    titled = show(desk, claim, picture(desk, "red", "--title", "By Zora Quill", ending="jpg",
                                       exif=exif))
    effect = effect_of(desk, claim, *NAME)
    same([lost(effect), staying(effect, "unread")], [{}, {meme, photo, titled}])
    same(len(shown(desk, desk.run("blackout", claim, *NAME))), 3)
    same(found_in(site_of(desk), {"Wombat", "Quill"}), set())


def files_that_may_have_the_name_in_a_picture_are_listed(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim(QUOTE)
    png = io.BytesIO()
    Image.new("RGB", (9, 9)).save(png, "png")
    data = base64.b64encode(png.getvalue()).decode()
    mail = ("From: a@a.example\nSubject: Bridge\nMIME-Version: 1.0\nContent-Type: multipart/mixed;"
            " boundary=b\n\n--b\nContent-Type: text/plain\n\nThe bridge stands.\n{}--b--\n")
    attached = f"--b\nContent-Type: image/png\nContent-Transfer-Encoding: base64\n\n{data}\n"
    with zipfile.ZipFile(desk.folder / "report.docx", "w") as office:
        office.writestr("word/document.xml", "<document><body><p><r><t>It stands.</t></r></p>"
                        "</body></document>")
        office.writestr("word/media/image1.png", png.getvalue())

    def cite(*files):
        captures = [desk.run("capture", file, "--url", "https://a.example/") for file in files]
        for capture in captures:
            if desk.state(capture)["is_waiting"]:  # A mail is private at first.
                desk.run("publish", capture, "--yes")
            desk.run("source", "add", claim, "--stance", "context", "--capture", capture)
        return captures

    cite(pdf(desk, "plain.pdf", ""), desk.write("plain.eml", mail.format("")),
         desk.write("plain.html", "<p>The bridge stands.<img src='bridge.png'>"))
    listed = cite(pdf(desk, "shot.pdf", "BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID 00> EI"),
                  desk.write("shot.eml", mail.format(attached)),
                  desk.write("shot.html", f"<p>It stands.<img src='data:image/png;base64,{data}'>"),
                  desk.folder / "report.docx")
    same(staying(effect_of(desk, claim, *NAME), "unread"), set(listed))
    options = *NAME, "--file", listed[0]
    same(lost(effect_of(desk, claim, *options)), {listed[0]: "erased"})
    desk.run("blackout", claim, *options)
    same(found_in(desk.path / "captures", {"/AHx"}), set())


def a_page_with_a_screenshot_is_listed_and_goes_with_it(folder, _):
    """The name is white on white, so that it is only in the page's text."""
    desk = new_desk(folder)
    html = b"<p>The bridge fell.<p style='color: white; height: 3000px'>Zora Quill"
    site = web.Web({"/": web.answer(html, Content_Type="text/html")})
    page = desk.run("capture", site.url("/"), "--browser", "--allow-private", "--timeout=600")
    claim = desk.run("claim", "add", "--text", "Ole saw it.", "--capture", page)
    pictures = {each for each in desk.ids("captures")
                if desk.json("show", each)["body"]["media_type"] == "image/png"}
    same(staying(effect_of(desk, claim, "--words", "Ole"), "unread"), {page})
    check(pictures <= set(lost(effect_of(desk, claim, *NAME))), "a picture is not named")
    desk.run("blackout", claim, *NAME)
    same([len(pictures), {desk.state(each)["body"] for each in pictures}], [2, {"erased"}])


def a_partners_capture_of_an_erased_picture_is_named(folder, _):
    desk = new_desk(folder)
    claim, photo = new_check(desk, *in_chat(desk))
    partner = new_partner(desk)
    show(partner, claim, picture(partner, "green", "--title", "Ours"))
    desk.trust(partner.team).run("import", partner.export())
    same(staying(effect_of(desk, claim, *NAME), "their-material"), set())
    same(staying(effect_of(desk, claim, *NAME, "--file", photo), "their-material"), {claim})


def other_checks_of_the_same_material_are_named(folder, _):
    desk = new_desk(folder)
    screenshot = picture(desk, "white")
    claim, _ = new_check(desk, "--capture", screenshot)
    new_check(desk, "--capture", picture(desk, "black"), text="It has only the same photo.")
    twin = desk.run("claim", "add", "--text", "It hails.", "--capture",
                    picture(desk, "white", "--title", "Again"))
    twin = desk.run("claim", "correct", twin, "--text", "It hailed.")
    citing = desk.add_claim("It snows.")
    show(desk, citing, picture(desk, "white", "--title", "Once more"))
    partner = new_partner(desk)
    theirs = partner.run("claim", "add", "--text", "It rains.", "--capture", picture(partner, "white"))
    desk.trust(partner.team).run("import", partner.export())
    effect = effect_of(desk, claim, *NAME)
    same([staying(effect, "same-material"), staying(effect, "their-material")], [{twin, citing}, {theirs}])
    effect = effect_of(desk, claim, *NAME, "--file", screenshot)
    same([{each["id"] for each in effect["other_checks"]}, staying(effect, "same-material"),
          staying(effect, "their-material")], [{twin, citing}, set(), {theirs}])
    said = " ".join(desk.run("blackout", claim, *NAME, "--dry-run").split())
    check("It hailed." in said.partition("show the same chat")[2], said)


def another_check_of_a_chat_is_named(folder, _):
    desk = new_desk(folder)
    place = in_chat(desk)
    claim = desk.run("claim", "add", "--text", QUOTE, *place)
    other = desk.run("claim", "add", "--text", "Ana greets.", *place[:3], "Hi, chat")
    desk.run("claim", "add", "--text", "Ana greets again.", *in_chat(desk, "group")[:3], "Hi, group")
    effect = effect_of(desk, claim, *NAME)
    same({each["id"] for each in effect["other_checks"]} | staying(effect, "same-material"), {other})


main([pictures_stay_if_a_hidden_wording_has_quoted_a_text, pictures_stay_if_a_hidden_wording_had_a_screenshot,
      a_partners_capture_of_an_erased_picture_is_named,
      pictures_stay_at_both_desks_and_later_ones_are_shown, pictures_stay_after_corrections,
      an_erased_screenshot_takes_its_twins_and_no_other_picture,
      an_erasure_without_a_copy_withholds_pictures, a_picture_stays_if_only_its_title_has_the_words,
      files_that_may_have_the_name_in_a_picture_are_listed,
      a_page_with_a_screenshot_is_listed_and_goes_with_it,
      other_checks_of_the_same_material_are_named,
      a_covered_picture_takes_the_old_ones_place, a_cover_reaches_reasons_that_cite_no_source, a_cover_must_fit,
      an_erased_picture_is_not_published_again, a_private_originals_copies_go_together, another_check_of_a_chat_is_named])
