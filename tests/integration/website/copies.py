# SPDX-License-Identifier: Apache-2.0
"""Old, private and moved copies of an article are not news."""

from driver import check, main, same
from driver.ledger import files_with
from integration.website.newsdesk import BRIBES, BRIDGE, FERRY, review, with_newsdesk
from integration.website.sites import Site

PASSWORD = '<form class="post-password-form"><input name="post_password"></form>'
PRIVATE = "Zebrafinch keeps a second passport."


def stamp(name, day):
    return f'<meta property="article:{name}_time" content="2025-04-{day:02}T10:00:00Z">'


def corrected(desk):
    desk.put("/bridge", review(BRIDGE, "True"), head=stamp("modified", 9))
    desk.signs("corrected")


def an_old_copy_that_goes_away_is_never_asked_about(desk):
    corrected(desk)
    desk.put("/bridge", review(BRIDGE), head=stamp("modified", 2))
    desk.signs()
    desk.put("/bridge", review(BRIDGE, "True"), head=stamp("modified", 9))
    desk.rests()
    same(desk.public("assay-rating")[BRIDGE], "true")


def an_old_copy_that_stays_is_asked_about(desk):
    corrected(desk)
    desk.put("/bridge", review(BRIDGE, "Misleading"), head=stamp("modified", 2))
    desk.signs()
    question = desk.asks("older", "corrected")
    same(desk.public("assay-rating")[BRIDGE], "true")
    desk.answer(question, "import")
    same(desk.public("assay-rating")[BRIDGE], "misleading")
    desk.rests()


def an_old_copy_is_known_by_its_headers_or_microdata(desk):
    def serve(word, headers=(), head=""):
        desk.put("/bridge", review(BRIDGE, word), head=head)
        route = desk.site.routes["/bridge"]
        desk.site.routes["/bridge"] = (200, {"Content-Type": "text/html", **dict(headers)},
                                       route if isinstance(route, str) else route[2])

    modified = "Tue, 0{} Apr 2025 10:00:00 GMT".format
    item = '<time itemprop="dateModified" datetime="2025-04-0{}T10:00:00Z"></time>'.format
    for word, new, old in (
            ("True", {}, {"headers": {"Age": "7200"}}),
            ("Misleading", {}, {"headers": {"Date": modified(1)}}),
            ("Mixed", *({"headers": {"Last-Modified": modified(day)}} for day in (8, 1))),
            ("Unproven", {"head": item(8)}, {"head": item(1)})):
        serve(word, **new)
        desk.signs("corrected")
        serve("False", **old)
        desk.signs()
        desk.asks("older", "corrected")
        same(desk.public("assay-rating")[BRIDGE], word.lower())


def another_posts_password_stops_no_correction(desk):
    boxed = '<body class="single postid-7"><{}><input name="post_password" id="pwbox-{}">'.format
    desk.put("/protected", review(PRIVATE), head=boxed("aside", 7))
    for word, form in (("True", f"<aside>{PASSWORD}</aside>"), ("Unproven", boxed("li", 71)),
                       ("Mixed", f"<article><h1>Ours</h1></article><article>{PASSWORD}</article>"),
                       ("False", f"<div class='widget'>{PASSWORD}</div><article><h1>Ours</h1>")):
        desk.put("/bridge", review(BRIDGE, word), head=form)
        desk.signs("corrected")
    desk.put("/private", review(PRIVATE), head=f"<article><h1>Ours</h1>{PASSWORD}</article>")
    desk.rests()


def a_post_behind_a_password_is_left_out(desk):
    desk.put("/private", review(PRIVATE), head=PASSWORD, title="Protected: A passport")
    desk.rests()
    same(files_with(desk.path / "db", "Zebrafinch"), [])
    desk.put("/private", review(PRIVATE), title="A passport")
    desk.signs("new")


def move(desk, redirects=True):
    """The same articles on the host localhost. Returns the new site."""
    old, new = desk.site, Site(0, "feed", "undated")
    new.url = new.url.replace("127.0.0.1", "localhost")
    for path in old.posts:
        new.post(path)
        new.routes[path] = old.routes[path]
        if redirects:
            old.routes[path] = 301, {"Location": new.url + path}, ""
    return new


def a_move_to_the_imported_domain_keeps_the_checks(desk):
    desk.put("/bribes", review(BRIBES))
    desk.signs("new")
    desk.by("ann", "retract", desk.claim(BRIBES), "--all", "--reason=We erred.")
    desk.follow(move(desk))
    desk.signs("moved", "moved")
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry"})
    desk.put("/bridge", review(BRIDGE, "True"))
    desk.signs("corrected")
    same(desk.public("assay-rating"), {BRIDGE: "true", FERRY: "false"})
    desk.rests()


def a_redirect_to_an_unnamed_domain_is_asked_about(desk):
    move(desk)
    question = desk.asks("moved", "moved", "moved")
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry"})
    desk.answer(question, "skip")
    desk.cron()
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry"})


def a_redirect_to_a_named_domain_is_a_move(desk):
    new = move(desk)
    desk.by("ann", "team", "profile", "--url", new.url)
    desk.signs("moved", "moved")
    same(desk.public(), {BRIDGE: new.url + "/bridge", FERRY: new.url + "/ferry"})


def a_copy_without_a_redirect_is_asked_about(desk):
    desk.follow(move(desk, redirects=False))
    desk.answer(desk.asks("moved", "moved", "moved"), "import")
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry"})
    desk.rests()


def an_erased_article_with_a_new_claim_and_address_is_not_signed(desk):
    desk.put("/passport", review(PRIVATE), head=stamp("published", 1))
    desk.signs("new")
    desk.by("ann", "retract", desk.claim(PRIVATE), "--all", "--erase", "--reason=Private.")
    desk.rests()
    desk.put("/passport", review("Two countries issued papers to Zebrafinch."),
             head=stamp("published", 1))
    desk.rename("/passport", "/papers")
    for _ in range(2):
        done = desk.attempt("import", desk.url, "--own", "--allow-private", "--quiet", by="ann")
        check(done.returncode in (0, 5) and "Zebrafinch" not in done.stdout + done.stderr, done)
    same(sorted(desk.public()), [FERRY, BRIDGE])
    same(files_with(desk.path / "db", "Zebrafinch"), [])


main(with_newsdesk([
    an_old_copy_that_goes_away_is_never_asked_about, an_old_copy_that_stays_is_asked_about,
    an_old_copy_is_known_by_its_headers_or_microdata, another_posts_password_stops_no_correction,
    a_post_behind_a_password_is_left_out, a_move_to_the_imported_domain_keeps_the_checks,
    a_redirect_to_an_unnamed_domain_is_asked_about, a_redirect_to_a_named_domain_is_a_move,
    a_copy_without_a_redirect_is_asked_about,
    an_erased_article_with_a_new_claim_and_address_is_not_signed]))
