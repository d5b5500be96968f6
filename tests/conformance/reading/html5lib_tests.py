# SPDX-License-Identifier: Apache-2.0
"""Runs the tokenizer and encoding tests of html5lib, if they are at hand.

    html5lib_tests.py TOKENIZE READ_TEXT

Parse errors and the fields of a DOCTYPE are not compared, since no text depends
on them. Inputs with lone surrogates are left out: no decoder makes those.
"""
import json
import re
import subprocess
import sys

from driver import real_data
from rule import read

STATES = ["Data state", "RCDATA state", "RAWTEXT state", "Script data state",
          "PLAINTEXT state", "CDATA section state"]


def tokenizer_cases(folder):
    for path in sorted(folder.glob("*.test")):
        for test in json.loads(path.read_bytes()).get("tests", []):
            if test.get("doubleEscaped"):
                test = json.loads(json.dumps(test).replace("\\\\u", "\\u"))
            if re.search("[\ud800-\udfff]", test["input"]):
                continue
            tokens = [token[:1] if token[0] == "DOCTYPE" else token
                      for token in test["output"]]
            for state in test.get("initialStates", STATES[:1]):
                yield [test["input"], STATES.index(state),
                       test.get("lastStartTag")], tokens


def as_html5lib(line):
    tokens = []
    for kind, data, attributes, is_self_closing in json.loads(line):
        start = ["StartTag", data, dict(reversed(attributes))]
        if kind == 0 and tokens and tokens[-1][0] == "Character":
            tokens[-1][1] += data
        elif kind != 0 or data:
            tokens.append([["Character", data], start + [True] * is_self_closing,
                           ["EndTag", data], ["Comment", data], ["DOCTYPE"]][kind])
    return tokens


def check_tokenizer(program, folder):
    inputs, expected = zip(*tokenizer_cases(folder))
    lines = subprocess.check_output(program, input=json.dumps(inputs).encode())
    for source, tokens, line in zip(inputs, expected, lines.splitlines(), strict=True):
        assert as_html5lib(line) == tokens, (source, tokens, line)
    print(len(inputs), "tokenizer cases agree")


def check_encodings(program, folder):
    """A page reads as it does when its media type names the expected encoding.
    Bytes at its start, which are not UTF-8, tell the encodings apart."""
    cases = [(page if page.startswith(b"\xef") else b"\xa1\xb1\xe0\xf8 " + page, name)
             for path in sorted(folder.glob("*.dat"))
             for page, name in re.findall(rb"#data\n(.*?)\n#encoding\n(\S+)",
                                          path.read_bytes(), re.S)]
    found = read(program, [("text/html", page) for page, _ in cases])
    told = read(program, [("text/html;charset=" + name.decode(), page)
                          for page, name in cases])
    wrong = [case for case, a, b in zip(cases, found, told) if a != b]
    assert cases and not wrong, wrong
    print(len(cases), "encoding cases agree")


if __name__ == "__main__":
    tests = real_data.path("html5lib")
    check_tokenizer(sys.argv[1], tests / "tokenizer")
    check_encodings(sys.argv[2], tests / "encoding")
