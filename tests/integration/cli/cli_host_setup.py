# SPDX-License-Identifier: Apache-2.0
"""What assay host setup makes of its words. With --print it changes nothing, so
this needs no machine of its own; tests/install/package/ has the rest."""
from driver import attempt


def setup(*words):
    return attempt("host", "setup", "--print", "nginx", *words)


for typed, name in {
        "desk.example": "desk.example",
        " HTTPS://Desk.Example/ ": "desk.example",
        "http://desk.example": "desk.example",
        "desk.example.": "desk.example",
        "desk.example:443/": "desk.example",
        "https://PRÜFUNG.example/": "xn--prfung-4ya.example"}.items():
    assert f"server_name {name};" in setup(typed).stdout, (typed, setup(typed))

assert "server_name b.example a.example;" in setup("b.example", "--former", "A.example").stdout

for words, code, sentence in [
        (["news.example/checks"], 3, "host name of its own"),
        (["https://news.example/checks/"], 3, "setup checks.news.example"),
        *(([typed], 2, "not a host name") for typed in [
            "", "192.0.2.1", "[::1]", "desk.example:8443", "a b.example",
            "ann@desk.example", "desk..example", "*.desk.example", "a.example{",
            "a.example\n}", "a." * 100 + "example"]),
        (["desk.example", "--former", "a.example{"], 2, "not a host name"),
        (["desk.example", "--drop", "desk.example"], 2, "is the server's name"),
        (["desk.example", "--cert", "a.crt"], 2, "go together"),
        (["desk.example", "--proxy", "socks5://a:1"], 2, "must have the form"),
        (["desk.example", "--backup", "here"], 2, "whole path"),
        (["desk.example", "--desks", "101"], 2, "from 0 to 100")]:
    done = setup(*words)
    assert (done.returncode, done.stdout) == (code, ""), done
    assert sentence in done.stderr, done
