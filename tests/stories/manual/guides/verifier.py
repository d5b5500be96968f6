# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/fact-checkers/verifier.md."""
import re

from driver import check, main, new_ledger
from driver.guide import Guide


def the_examples_work(folder, start):
    guide = Guide("verifier", folder).begin_with_ferry_check()
    harbor = guide.ledger()
    inland = new_ledger(folder, "inland")
    inland.run("import", harbor.export())
    inland.trust(re.search(r"team1\w{20,}", harbor.run("list", "claims", "--json"))[0])
    for name, ledger in (("harbor", harbor), ("inland", inland)):
        node = start(ledger, "--http", "127.0.0.1:0")
        guide.words[f"https://{name}.example.org"] = node.url().rstrip("/")

    def the_files_have_the_check():
        for name, language in (("chain.html", "en"), ("kette.html", "de")):
            page = (guide.folder / name).read_text(encoding="utf-8")
            check(f'lang="{language}"' in page and "The timetable gives 35 minutes" in page, name)

    def the_folder_is_as_described():
        for name in ("index.html", "claim.html", "claim.proof", "files", "time-stamps", "SHA256SUMS"):
            check((guide.folder / "evidence" / name).exists(), name)

    guide.follow(after={"A chain in one file": the_files_have_the_check,
                        "Prepare evidence for a court": the_folder_is_as_described})


if __name__ == "__main__":
    main([the_examples_work])
