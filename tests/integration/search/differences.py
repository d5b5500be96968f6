# SPDX-License-Identifier: Apache-2.0
"""assay similar never passes another claim off as the one that was asked for."""

from driver import check, main, same
from integration.search.searching import SearchCorpus, ask, claim, marked, verdict

# A claim's language, the claim and a text with their marks, and what differs.
PAIRS = """
en|Crime in Eastport [rose] by 20 percent|Crime in Eastport [fell] by 20 percent|word
en|Garlic is [safe]|Garlic is [unsafe]|word
en|Prices changed by [5]% in May|Prices changed by [-5]% in May|number
en|Tap water contains lead|Officials confirm today that tap water contains [no] lead|negation
en|Mayor Lind closed [12] schools|Please share: Mayor Lind closed [40] schools|number
en|[Norland] attacked [Sudland] on Monday|[Sudland] attacked [Norland] on Monday|order
en|Voters were bribed [before] polling day|Voters were bribed [after] polling day|word
en|Joblessness grew by [5] percent|Joblessness grew by [0.5] percent|number
en|The tunnel cost [€40] million|The tunnel cost [$40] million|number
en|Governor Oz sold [12] ferries|Governor Oz sold [40] ferries. 12 Reposts|number
en|Otters chased seals in June|Otters [were] chased [by] seals in June|word
en|The dam is safe to cross|It is [false] that the dam is safe to cross|negation
en|The court [reverses] its ruling|The court [reserves] its ruling|word
sv|Vaccinet orsakar cancer hos barn|Vaccinet orsakar [inte] cancer hos barn|word
tr|Belediye başkanı okulları [kapattı]|Belediye başkanı okulları [kapatmadı]|word
th|กระเทียมป้องกันไข้หวัดได้|กระเทียมป้องกันไข้หวัด[ไม่]ได้|word
bn|টিকায় ক্যান্সার হয়|টিকায় ক্যান্সার হয় [না]|word
pt|O prefeito fechou escolas no centro|O prefeito [não] fechou escolas no centro|negation
"""


def plain(text):
    return text.replace("[", "").replace("]", "")


def what_differs_is_marked(folder, start):
    corpus = SearchCorpus(folder)
    pairs = [line.split("|") for line in PAIRS.strip().splitlines()]
    corpus.load_claims(*(claim(f"c{n}", plain(pair[1]), lang=pair[0]) for n,
                         pair in enumerate(pairs)))
    for n, (_, held, asked, kind) in enumerate(pairs):
        hit = corpus.json("similar", "--", plain(asked))["hits"][0]
        same((corpus.keys([hit]), hit["is_likely"], hit["differences"], marked(hit)),
             (f"c{n}", False, [kind], held))
        passage = marked({"match": hit["asked"]})
        check("[" in passage and passage in asked, passage)
    node = start(corpus, "--http", "127.0.0.1:0")
    same(ask(node, q="Sudland attacked Norland")["hits"][0]["differences"], ["order"])
    corpus.load_claims(claim("myth", "It is a myth that wind turbines kill whales."))
    same(ask(node, q="wind turbines kill whales")["hits"][0]["differences"], ["negation"])
    node.end()


def a_looser_opposite_is_not_likely(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("jab", "The measles vaccine causes autism in young children"),
                       claim("crime", "Crime rose in Harbor City last year"),
                       claim("fuel", "Fuel prices went up after the reform in Sudland"),
                       claim("vote", "The senator voted for the pension bill on Tuesday."),
                       claim("thefts", "Bicycle thefts rose in Old Westport last year."),
                       claim("schools", "Mayor Lind closed 12 schools in the northern district."))
    for text in ("New study: the measles vaccine does not actually cause any autism in kids",
                 "Crime fell sharply in Harbor City this year",
                 "Last year in Harbor City, crime fell", "Harbor City: crime is down",
                 "Crime rose in Harbor City last year? No way. It halved.",
                 "Doctors have debunked that the measles vaccine causes autism in young children",
                 "Fuel prices went down in Sudland after the reform",
                 "Bicycle thefts in Old Westport have fallen", "Old Westport: bicycle thefts fall",
                 "On Tuesday the senator voted against the pension bill",
                 "Last year Mayor Lind shut down 40 northern district schools, parents say"):
        hit = corpus.json("similar", text)["hits"][0]
        check(not hit["is_likely"] and hit["asked"], text)


def more_checks_of_a_rumour_keep_it_likely(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(*(claim(f"c{n}", text) for n, text in enumerate([
        "Warm salt water kills the harbour flu if you gargle",
        "Harbour flu is killed by gargling warm salt water",
        "Gargling with warm salt water kills the harbour flu",
        "Gargling warm salt water can kill harbour flu"])))
    hit = corpus.json("similar", "Doctors say that gargling with warm salt water kills "
                      "the harbour flu, tell your family")["hits"][0]
    same((hit["is_likely"], "[" in marked(hit), marked({"match": hit["asked"]})[:18]),
         (True, False, "[Doctors say] that"))
    hit = corpus.json("similar", "Warm salt water is useless, and will never kill harbour flu "
                      "when people gargle daily")["hits"][0]
    same(hit["is_likely"], False)
    hit = corpus.json("similar", "My cat likes fresh water")["hits"][0]
    same(hit["closeness"], "weak")
    check(corpus.run("similar", "My cat likes fresh water").startswith("Nothing found."),
          "weak")


def an_address_in_a_message_is_looked_up(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("post", "Otters vote.",
                             places=[{"url": "https://a.example/1"}],
                             sources=[{"url": "https://b.example/", "stance": "context"}]))
    for text in ("Is this true? https://a.example/1", "Seen (https://www.a.example/1).",
                 "guck „https://a.example/1“", "看看https://a.example/1，是真的吗",
                 "see https://a.example/1😱😱", "see *https://a.example/1*"):
        hit, = corpus.finds("post", text, command="similar")
        same((hit["match"]["field"], hit["is_likely"]), ("appearance", False))
    corpus.finds("", "Read https://b.example/ today", command="similar")
    hit, = corpus.finds("post", "Otters don't vote! https://a.example/1",
                        command="similar")
    same((hit["is_likely"], hit["differences"]), (False, ["negation"]))
    corpus.load_claims(claim("crime", "Crime rose in Harbor City last year",
                             places=[{"url": "https://a.example/2"}]))
    hit = corpus.json("similar", "Crime has fallen in Harbor City https://a.example/2")["hits"][0]
    check("[rose]" in marked(hit) and "fallen]" in marked({"match": hit["asked"]}), hit)


def a_partial_match_says_that_it_may_not_apply(folder, start):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("law", "The new election law is unconstitutional"),
                       claim("jab", "Vaccines cause autism in children"))
    check("may not apply" in corpus.run("similar", "vaccines cure kids of autism"),
          "no warning")
    hit, = corpus.finds("jab", "vacines casue autsim", command="similar")
    same((hit["closeness"], hit["is_likely"]), ("close", False))
    node = start(corpus, "--http", "127.0.0.1:0")
    for words in ("The new election law is constitutional", "law is constitutional",
                  "election law constitutional", "constitutional election law"):
        hit, = ask(node, q=words)["hits"]
        same((words, hit["differences"]), (words, ["word"]))
    same(ask(node, q="unconstitutional election law")["hits"][0]["differences"], [])
    text = "The mayor of Dover closed all harbour schools on Monday"
    corpus.load_claims(claim("all", text),
                       claim("some", "The mayor of Dover closed several harbour schools last week"))
    corpus.by("harbor", "link", corpus.named["all"], "same-as", corpus.named["some"])
    same(corpus.keys(ask(node, q=f"Breaking: {text}, share")["hits"][:1]), "all")
    node.end()


def a_translation_shows_the_verdict_on_its_original(folder, start):
    corpus = SearchCorpus(folder)
    corpus.load_claims(claim("en", "Garlic cures flu.", verdict("false")),
                       claim("es", "El ajo cura la gripe.", lang="es"))
    link = corpus.by("harbor", "link", corpus.named["es"], "translation-of",
                     corpus.named["en"])
    for words in ("similar", "El ajo"), ("search", "ajo"), ("chain", corpus.named["es"]):
        check("On that original:\nFALSE" in corpus.run(*words), words)
    better = corpus.by("harbor", "claim", "correct", corpus.named["es"],
                       "--text", "Ajos curan gripes.")
    for words in ("similar", "Ajos curan gripes"), ("chain", better):
        check("On that original:\nFALSE" in corpus.run(*words), words)
    corpus.by("harbor", "retract", better, "--reason", "It was right.", "--go-back")
    node = start(corpus, "--http", "127.0.0.1:0")
    hit, = ask(node, q="ajo")["hits"]
    same((hit["claim"]["verdicts"], hit["original"]["verdicts"][0]["rating"]), ([], "false"))
    corpus.run("hide", corpus.named["en"])
    same(ask(node, q="ajo")["hits"][0]["original"], None)
    stranger = SearchCorpus(folder, "stranger")
    corpus.run("export", "--all", "--output", f"{folder}/ours")
    stranger.run("import", f"{folder}/ours")
    stranger.by("harbor", "link", corpus.named["es"], "translation-of", corpus.named["en"])
    stranger.run("export", "--all", "--output", f"{folder}/theirs")
    corpus.run("import", f"{folder}/theirs")
    corpus.by("harbor", "retract", link, "--reason", "Wrong.")
    same(corpus.finds("es", "ajo")[0]["original"], None)
    node.end()


main([what_differs_is_marked, a_partial_match_says_that_it_may_not_apply,
      a_looser_opposite_is_not_likely,
      more_checks_of_a_rumour_keep_it_likely,
      an_address_in_a_message_is_looked_up,
      a_translation_shows_the_verdict_on_its_original])
