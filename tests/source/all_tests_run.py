# SPDX-License-Identifier: Apache-2.0
"""Each test is run by .ci/run or .ci/release.

This reads the calls of tools/run_tests.sh in the scripts' stages, and asks ctest
which tests they choose. Nothing is compiled."""
import functools
import json
import re
import shlex
import tempfile

from driver import SOURCE, check, main, same
from driver.programs import execute

OPTIMISED = "release"
# Some tests exist only with sanitizers, or only without.
PRESETS = OPTIMISED, "dev"
# How a stage calls the tests that these presets don't have.
OTHER_CALLS = ["tools/fuzz.sh --seeded", "tests/install/package/run.sh",
               "tests/install/container/run.sh", "tests/install/minimal/story.py",
               "|install/arm64", "tsan_tests -L '^tsan$'"]
BUILDS = tempfile.TemporaryDirectory()


@functools.cache
def configure(preset):
    build = f"{BUILDS.name}/{preset}"
    execute(["cmake", "-S", SOURCE, "-B", build, "--preset", preset,
             "-D", "ASSAY_TESTS=ON", "-D", "ASSAY_BENCH=OFF"], 0)
    return build


@functools.cache
def tests_of(preset, *options):
    """Returns pairs of the preset and a test's name."""
    listed = execute(["ctest", "--test-dir", configure(preset), "--show-only=json-v1",
                      *options], 0)
    return {(preset, test["name"]) for test in json.loads(listed.stdout)["tests"]}


def calls_in(text):
    found = re.findall(r"^ +(?:exec )?tools/run_tests\.sh (.*)", text, re.MULTILINE)
    return [shlex.split(words) for words in found]


def stages_of(script):
    """The text of each stage's function, by its name."""
    text = (SOURCE / script).read_text().replace("\\\n", "")
    return dict(re.findall(r"^stage_(\w+)\(\)\n{\n(.*?)^}", text, re.MULTILINE | re.DOTALL))


def tests_run_by(stages):
    """The first call in ./test is the one without an option."""
    calls = [call for text in stages for call in calls_in(text)]
    if any("./test;" in text for text in stages):
        calls.append(calls_in((SOURCE / "test").read_text())[0])
    return {test for preset, _targets, *options in calls if preset in PRESETS
            for test in tests_of(preset, *options)}


def forgotten_by(stages):
    """Users get the optimised build, so a test that it has must run there."""
    run = tests_run_by(stages)
    names = {name for _, name in run}
    return {name for preset in PRESETS for _, name in tests_of(preset) - run
            if preset == OPTIMISED or name not in names}


GATE, RELEASE = stages_of(".ci/run"), stages_of(".ci/release")


def a_whole_run_has_every_stage(_folder, _start):
    for script, stages in (".ci/run", GATE), (".ci/release", RELEASE):
        listed = execute([SOURCE / script, "--help"], 0).stdout.rpartition(":")[2]
        same(sorted(listed.split()), sorted(stages))


def some_stage_runs_each_test(_folder, _start):
    stages = [*GATE.values(), *RELEASE.values()]
    forgotten = [*sorted(forgotten_by(stages)),
                 *(call for call in OTHER_CALLS if call not in "".join(stages))]
    check(not forgotten, "\n  ".join([
        "Neither .ci/run nor .ci/release runs these tests, or not in the optimised build.\n"
        "Compare their labels (tests/README.md) with the stages' filters:", *forgotten]))


def a_missing_stage_is_noticed(_folder, _start):
    others = [text for name, text in RELEASE.items() if name != "browsers"]
    forgotten = forgotten_by([*GATE.values(), *others])
    check("browser_inbox" in forgotten and "browser_desk" not in forgotten, forgotten)


def the_gate_has_the_c_tests_and_bad_input_under_the_sanitizers(_folder, _start):
    same(tests_of("dev", "-L", "^asan$") - tests_run_by(GATE.values()), set())


def the_gate_has_every_ledger_and_the_newest_data(_folder, _start):
    in_gate = {name for _, name in tests_run_by(GATE.values())}
    newest = re.search(r"set\(ASSAY_LAST_RELEASE (\w+)\)",
                       (SOURCE / "cmake/AssayReleases.cmake").read_text())[1]
    wanted = {name for _, name in tests_of(OPTIMISED, "-R", "^release_stored_[0-9a-f]+$")
              | tests_of(OPTIMISED, "-R", f"^release_stored.*_{newest}$", "-E", "browser|bucket")}
    same({"eslint", "tsc", "newsroom", "browser_desk", *wanted} - in_gate, set())


with BUILDS:
    main([a_whole_run_has_every_stage, some_stage_runs_each_test, a_missing_stage_is_noticed,
          the_gate_has_the_c_tests_and_bad_input_under_the_sanitizers,
          the_gate_has_every_ledger_and_the_newest_data])
