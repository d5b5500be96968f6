# SPDX-License-Identifier: Apache-2.0
"""Types the README's examples on a terminal, after the line that ./run prints.
Ids and today's date differ, and "..." stands for lines that are left out."""
import os
import re
import subprocess

from driver import ASSAY, ASSAYD, SOURCE, TIMEOUT_S, check, main, same, terminal
from driver.guide import is_shown

EXAMPLE = re.compile(r"^    \$ (.*)\n((?:(?:    (?!\$ ).*)?\n)*)", re.M)


def run_demo(folder, home):
    """Gives the line to type."""
    printed = subprocess.run(
        [SOURCE / "samples/demo.sh", "--sample", f"{folder}/it's a sample", ASSAY, ASSAYD],
        env=dict(os.environ, HOME=home, ASSAY_LEDGER=f"{home}/own"), stdin=subprocess.DEVNULL,
        capture_output=True, text=True, timeout=3 * TIMEOUT_S, check=True).stdout
    return printed.split("README's examples")[1].splitlines()[1]


def the_examples_work_as_typed(folder, _):
    home = f"{folder}/home"
    os.mkdir(home)
    line = run_demo(folder, home)
    same(os.listdir(home), [])

    clone = f"{folder}/clone"
    os.makedirs(f"{clone}/build")
    os.symlink(SOURCE / "samples", f"{clone}/samples")

    def typed(command, expected_code=0):
        code, seen = terminal.run(["sh", "-ec", f'cd "$0"\n{line}\n{command}', clone],
                                  HOME=home, TMPDIR=str(folder), LC_ALL="C.UTF-8", NO_COLOR="1")
        check(code == expected_code, f"{command}: {seen}")
        return seen

    examples = EXAMPLE.findall((SOURCE / "README.md").read_text())
    same(len(examples), 8)
    check(any("..." not in shown and "✓ in the saved copy" in shown for _, shown in examples),
          "no chain with a quote is shown whole")
    for command, shown in examples:
        seen = typed(command, int("✗" in shown))
        check(is_shown(seen, re.sub(r"(?m)^    ", "", shown)), f"{command} prints:\n{seen}")

    opened = typed(examples[0][0] + " --brief | sed -n 's/^Open.*: //p' | sh")
    check("/capture.txt" in opened, opened)

    typed('assay claim add --text "Somebody has added this."')
    same(run_demo(folder, home), line)
    check("Somebody has added" in typed("assay list claims"), "a second run loses work")


main([the_examples_work_as_typed])
