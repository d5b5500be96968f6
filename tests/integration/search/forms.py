# SPDX-License-Identifier: Apache-2.0
"""Words as people type them: other forms and typing errors."""

from driver import main, same
from integration.search.searching import SearchCorpus, ask, claim, marked, verdict

# A language, a claim with its marks, and what finds it.
FORMS = [
    ("en", "[COVID-19] [vaccines] made [10 000] sailors sick",
     "covid19 vaccine 10000"),
    ("en", "Wafers of [14 nm] are banned from [November]", "14nm Nov"),
    ("en", "Drones lift [25kg] since [Sept].", "25 kg September"),
    ("de", "Die Fähre ruht ab [Oktober]", "Okt"),
    ("en", "[Sars2] cost [25,000] jobs", "sars 2 25 000"),
    ("en", "Join #Save[Our]Pier and #[lighthousekeepers]", "our keepers"),
    ("ar", "[اللقاح] الجديد يسبب الصداع [للأطفال]", "لقاح الأطفال"),
    ("he", "[החיסונים] מסוכנים [לילדים]", "חיסון ילד"),
    ("fa", "[واکسن‌های] تازه", "واکسن"),
    ("hi", "सरकार [किसानों] को बिजली देगी", "किसान"),
    ("tr", "Su [çocuklarda] ateş yapıyor", "cocuk"),
    (None, "Мэр купил две [яхты]", "яхта"),
    ("nb", "[Skolene] stenger", "skole"),
    ("es", "La [vacunación] mata", "vacunar"),
    ("de", "Die [Masernimpfpflicht] gilt in [München]", "Impfpflicht Muenchen"),
    ("de", "Die [Hafenbruecke] wankt", "Brücken"),
    ("zh", "喝[热水]可以杀死[病毒]", "熱水病毒"),
    ("zh", "[颱風]來了", "台风"),
    ("th", "น้ำ[มะนาว]รักษา[มะเร็ง]ได้", "มะนาวมะเร็ง"),
    ("en", "[Penguins] [steal] [bicycles]", "pengiuns steaal bicyles"),
    ("en", "[Six] [red] [cats] [ate] [all] [ten] [big] [pies] [in] [Marseille]",
     "six red cat ate all ten big pie in Marsielle"),
    ("ru", "[Правительство] молчит", "провительство")]


def other_forms_are_found_and_marked(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(*(claim(f"c{n}", text.replace("[", "").replace("]", ""), lang=lang)
                         for n, (lang, text, _) in enumerate(FORMS)))
    for n, (_, text, typed) in enumerate(FORMS):
        hit, = corpus.finds(f"c{n}", typed)
        same(marked(hit).replace("]-[", "-"), text)
    for nothing in ("10001", "sich", "水热病毒", "benguins", "14mm", "14nm Dec"):
        corpus.finds("", nothing)


def a_longer_form_hides_no_compound(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("stem", "Das Kindergeld steigt", lang="de"),
                       claim("form", "Die Hilfsgelder fehlen", lang="de"))
    corpus.finds("form stem", "Gelder")


def exact_hits_come_first(folder, start):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("exact", "Old bridges fell."),
                       claim("note", "Cars wait.", verdict("true", rationale="Bridges.")),
                       claim("form", "The old bridge costs a toll."),
                       claim("typo", "Old brides sing."),
                       claim("hidden", "A bridge for pelicans."))
    corpus.finds("exact note hidden form typo", "bridges")
    corpus.finds("exact note", '"bridges"')
    corpus.finds("form", 'bridges "costs a"')
    corpus.finds("exact note hidden typo", "bridges -toll -tolls")
    corpus.finds("exact form typo", "old bridges -fall")
    corpus.finds("hidden form note exact", "bridges", "--sort", "spread")
    corpus.run("hide", corpus.named["hidden"])
    corpus.by("harbor", "team", "profile", "--hold", "yes")
    corpus.load_claims(claim("draft", "A bridge for an albatross."))
    node = start(corpus, "--http", "127.0.0.1:0")
    page = ask(node, q="bridges", limit=1)
    hits = page["hits"]
    while page["next"]:
        page = ask(node, q="bridges", limit=1, after=page["next"])
        hits += page["hits"]
    same(corpus.keys(hits), "exact note form typo")
    for words in ("pelican", "albatros", "albartoss"):
        page = ask(node, q=words)
        same((page["hits"], page["next"]), ([], None))
    node.end()


def enough_hits_have_no_typing_error(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("typo", "Old brides sing."),
                       *(claim(f"c{n}", f"Bridges fell {n} times.") for n in range(4)))

    def paged(limit):
        pages = [corpus.json("search", "bridges", "--limit", limit)]
        while pages[-1]["next"]:
            pages.append(corpus.json("search", "bridges", "--limit", limit,
                                     "--after", pages[-1]["next"]))
        return corpus.keys([hit for page in pages for hit in page["hits"]])

    same({paged(limit) for limit in "1349"}, {"c3 c2 c1 c0 typo"})
    corpus.load_claims(claim("form", "A bridge."))
    same({paged(limit) for limit in "1349"}, {"c3 c2 c1 c0 form"})


def all_of_a_post_and_a_headline_counts(folder, _):
    corpus = SearchCorpus(folder)
    thai = "น้ำมะนาวผสมโซดารักษามะเร็งได้"
    corpus.load_claims(claim("thai", thai), claim("ferry", "Look at this", verdict(
        "false", rationale="Ferry collision video is from a film",
        review_url="https://desk.example/fake-news/124")))
    corpus.finds("thai", "สวัสดีตอนเช้าทุกคน " * 60 + thai, command="similar")
    corpus.finds("ferry", "Ferry collision video", command="similar")


main([other_forms_are_found_and_marked, a_longer_form_hides_no_compound, exact_hits_come_first,
      enough_hits_have_no_typing_error, all_of_a_post_and_a_headline_counts])
