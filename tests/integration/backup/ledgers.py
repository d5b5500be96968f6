# SPDX-License-Identifier: Apache-2.0
"""Ledgers with a desk, for the tests of this folder."""

from driver import check, request


def get(port, path, **form):
    answer = request(f"127.0.0.1:{port}", f"/{path}", form=form)
    check(answer.status < 400, f"{answer.status} for {path}")
    return answer.data.decode()


def with_team(desk, name="Harbor Desk", holds=False):
    """Makes the ledger, and a team with the root key ann."""
    desk.init().new_team(name, key="ann")
    if holds:
        desk.run("team", "profile", "--hold", "yes")
    return desk


def save_page(desk, text):
    page = desk.folder / "page.html"
    page.write_text(f"<p>{text}</p>")
    return desk.run("capture", page, "--url", "https://news.example/")


def quoted_claim(desk, text):
    """A claim with the page that it quotes."""
    return desk.run("claim", "add", "--text", text, "--capture",
                    save_page(desk, text), "--quote", text)


def pages_of(desk):
    return sorted(path.relative_to(desk.path)
                  for path in desk.path.glob("captures/*/*"))


def check_whole(desk):
    found = desk.json("check", "--complete")
    check(found["unlisted"] == [], found)
