# SPDX-License-Identifier: Apache-2.0
"""One made-up chat in many forms, and what a partner gets of a desk's files."""

import io
import json
import zipfile

from conformance.reading.small_pdf import pdf
from driver import found_in, new_ledger

SECRET = "biopsy"
QUOTE = "The ferry sank twice."
MESSAGES = [("Ann", f"My {SECRET} came back, tell nobody."), ("Bob", f"Hello all. {QUOTE} Really."),
            *((name, f"That {SECRET} stays among us, {name} says.") for name in ("Cy", "Ann", "Bob"))]


def each(form, between="\n"):
    return between.join(form.format(name=name, text=text, n=20 + n)
                        for n, (name, text) in enumerate(MESSAGES))


def as_json(message):
    return json.dumps({"name": "Family", "messages": [
        message(n, name, text) for n, (name, text) in enumerate(MESSAGES)]}, indent=1)


def zipped(name, text, method=zipfile.ZIP_STORED):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", method) as archive:
        archive.writestr(name, text)
    return file.getvalue()


WHATSAPP = each("27/03/2026, 21:{n} - {name}: {text}")
TELEGRAM = as_json(lambda n, name, text: {
    "id": n + 1, "type": "message", "date": "2026-03-27T21:20:00", "from": name, "text": text})
TEXTS = {
    "whatsapp.txt": WHATSAPP,
    "telegram.json": TELEGRAM,
    "telegram.html": "<!DOCTYPE html><html><body>" + each(
        '<div class="message default" id="message{n}"><div class="from_name">{name}</div>'
        '<div class="text">{text}</div></div>') + "</body></html>",
    "telegram.txt": each("{name}, [27.03.2026 21:{n}]\n{text}", "\n\n"),
    "discord.txt": each("{name} — 03/27/2026 9:{n} PM\n{text}"),
    "line.txt": "[LINE] Chat history in Family\nSaved on: 2026/03/28 08:00\n\n2026/03/27(Fri)\n"
                + each("21:{n}\t{name}\t{text}"),
    "viber.txt": each("[ Friday, March 27, 2026 9:{n} PM ] {name}: {text}"),
    "messenger.json": as_json(lambda n, name, text: {
        "sender_name": name, "timestamp_ms": 1774646400000 + n, "content": text}),
}
FORMS = {
    **{name: text.encode() for name, text in TEXTS.items()},
    "whatsapp.zip": zipped("_chat.txt", WHATSAPP),
    "telegram.zip": zipped("ChatExport/result.json", TELEGRAM),
    "slack.zip": zipped("general/2026-03-27.json", json.dumps([
        {"type": "message", "ts": "1774646400.1", "user": name, "text": text}
        for name, text in MESSAGES])),
    "whatsapp.pdf": pdf(*WHATSAPP.splitlines()),
}


def partner_gets(desk, *words):
    """Those of the words that are in a partner's ledger after an import."""
    partner = new_ledger(desk.folder, f"partner{len(list(desk.folder.iterdir()))}")
    partner.run("import", desk.export("export", "--all", "--captures"))
    return sorted(found_in(partner, words))
