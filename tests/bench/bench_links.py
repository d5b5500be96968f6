# SPDX-License-Identifier: Apache-2.0
"""How well the links that an import offers match those of an article's text.

    ASSAY_BIN=build/release/cli/assay PYTHONPATH=tests \\
        python3 tests/bench/bench_links.py FOLDER [--list]

FOLDER has a folder for each page, with the page as source.html and its article
alone as expected.html. The pages are served on the loopback. Recall counts at
most as many links of a page as an import takes. --list prints the differences.
"""

import collections
import html
import json
import pathlib
import re
import sys
import tempfile
import urllib.parse

from driver import new_desk
from integration.website.sites import Site, page

LINKS_MAX = 20
LINK = r"""<(?:a|iframe)\b[^>]*?\s(?:href|src)=["']\s*(?:https?:)?//([^"']+)"""
OWN = r"""<(?=[^>]*["'](?:canonical|og:url)["'])[^>]*?//([\w.-]+)"""


def key(url):
    url = urllib.parse.unquote(url).lower().strip()
    return re.sub(r"^(https?://)?(www\.)?", "", url).rstrip("/")


def links_in(text):
    return [key(html.unescape(url)) for url in re.findall(LINK, text)]


def own_host(text):
    """The host that the page names as its own, or else mostly links to."""
    hosts = collections.Counter(url.split("/")[0] for url in links_in(text))
    usual = [host for host, count in hosts.most_common(1) if count >= 10]
    return key((re.findall(OWN, text) + usual + ["fakehost"])[0])


def compare(desk, site, folder):
    """The links that are offered, and those that the article has."""
    texts = [(folder / name).read_text(errors="replace")
             for name in ("source.html", "expected.html")]
    here = site.url.removeprefix("http://")
    own = rf"(//|%2F%2F)([\w-]+\.)*({re.escape(own_host(texts[0]))}|fakehost)"
    source, expected = (re.sub(own, rf"\g<1>{here}", text) for text in texts)
    site.routes["/" + folder.name] = page("The ferry is free.", source, "")
    site.routes[f"/{folder.name}.txt"] = f"{site.url}/{folder.name}\n"
    report = json.loads(desk.attempt("--json", "import", "--yes", f"{site.url}/{folder.name}.txt",
                                     "--own", "--allow-private", "--dry-run").stdout)
    return ({key(link["url"]) for check in report["checks"] for link in check["links"]},
            {url for url in links_in(expected) if not url.startswith(here)})


def main():
    right = offered = wanted = empty = 0
    sources = sorted(pathlib.Path(sys.argv[1]).glob("*/source.html"))
    with tempfile.TemporaryDirectory() as temporary:
        desk, site = new_desk(pathlib.Path(temporary)), Site()
        for source in sources:
            got, expected = compare(desk, site, source.parent)
            right += len(got & expected)
            offered += len(got)
            wanted += min(len(expected), LINKS_MAX)
            empty += bool(expected) and not got
            missed = expected - got if len(got) < LINKS_MAX else ()
            for sign, urls in ("+", got - expected), ("-", missed):
                if urls and "--list" in sys.argv:
                    print(source.parent.name, sign, len(urls), *sorted(urls))
    print(f"{len(sources)} pages: precision {right}/{offered} = {right / offered:.1%}, "
          f"recall {right}/{wanted} = {right / wanted:.1%}; {empty} lose all their links")


main()
