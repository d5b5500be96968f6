# SPDX-License-Identifier: Apache-2.0
"""Each message that the C code names exists, and each key stands once."""
import json
import re
from pathlib import Path

WEB = Path(__file__).resolve().parents[2] / "web"
ENGLISH = json.loads((WEB / "assets/messages/en.json").read_text())

stems = {key.rpartition(".")[0] for key in ENGLISH}
for path in [*WEB.glob("pages/*.c"), *WEB.glob("html/*.c")]:
    code = path.read_text()
    strings = "".join(re.findall(r'(?<!\')"((?:[^"\\\n]|\\.)*)"', code))
    for key in re.findall(r"{([a-z.-]+)}", strings):
        assert key in ENGLISH, f"{path}: no message {key}"
    for key in re.findall(r'(?:WEB_SAY|web_word)\(\s*"(.*?)"', code):
        assert key in ENGLISH or key in stems, f"{path}: no message {key}"

for path in WEB.glob("assets/**/messages/*.json"):
    keys = json.loads(path.read_text(), object_pairs_hook=lambda pairs: [k for k, _ in pairs])
    assert len(keys) == len(set(keys)), f"{path}: a key stands twice"
