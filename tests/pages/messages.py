# SPDX-License-Identifier: Apache-2.0
"""The message files have their form, agree, and fit the code that uses them."""
import json
import re
from pathlib import Path

WEB = Path(__file__).resolve().parents[2] / "web"
ENGLISH = json.loads((WEB / "assets/messages/en.json").read_text())


def placeholders(message):
    return sorted(re.findall(r"{.*?}", message))


for path in (WEB / "assets/messages").glob("??.json"):
    text = path.read_text()
    messages = json.loads(text)
    form = json.dumps(messages, indent=2, sort_keys=True, ensure_ascii=False)
    assert text == form + "\n", f"{path}: sort it, one member a line"
    assert "\\" not in text, f"{path}: use no backslash"
    assert messages.keys() == ENGLISH.keys(), messages.keys() ^ ENGLISH.keys()
    for key, message in messages.items():
        assert placeholders(message) == placeholders(ENGLISH[key]), key

stems = {key.rpartition(".")[0] for key in ENGLISH}
for path in [*WEB.glob("pages/*.c"), *WEB.glob("html/*.c")]:
    code = path.read_text()
    strings = "".join(re.findall(r'(?<!\')"((?:[^"\\\n]|\\.)*)"', code))
    for key in re.findall(r"{([a-z.-]+)}", strings):
        assert key in ENGLISH, f"{path}: no message {key}"
    for key in re.findall(r'(?:WEB_SAY|web_word)\(\s*"(.*?)"', code):
        assert key in ENGLISH or key in stems, f"{path}: no message {key}"
