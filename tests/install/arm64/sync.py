# SPDX-License-Identifier: Apache-2.0
"""An emulated arm64 node and a native one sync the sample, in both directions.

    sync.py NATIVE-BUILD EMULATOR...
"""
import pathlib
import shlex
import sys

from driver import SOURCE, TODAY, Programs, main, new_ledger, same, until

NATIVE = Programs(f"{sys.argv[1]}/cli/assay", f"{sys.argv[1]}/node/assayd")
CLAIMS = "ASML magnet usage", "95% AI ROI statistic", "Mountain Pass permit story"
ELF_AARCH64 = 183


def emulated(folder):
    scripts = []
    for program in map(pathlib.Path, (TODAY.assay, TODAY.assayd)):
        same(program.read_bytes()[18], ELF_AARCH64)
        script = pathlib.Path(folder, program.name)
        script.write_text(f'#!/bin/sh\nexec {shlex.join([*sys.argv[2:], str(program)])} "$@"\n')
        script.chmod(0o700)
        scripts.append(script)
    return Programs(*scripts)


def sync_sample(folder, start, writing, reading):
    desk = new_ledger(folder, "desk", writing)
    teams = [desk.new_team(f"{key.title()} Desk (sample)", key=key)
             for key in ("harbor", "inland")]
    desk.run("load", SOURCE / "samples/rare-earths-thread/manifest.json")
    reader = new_ledger(folder, "reader", reading).trust(*teams)
    start(reader, "--peer", start(desk, "--allow=open").address())
    reader.node.wait_for_records(desk.json("stats")["records"])
    for kind in "claims", "sources", "verdicts":
        wanted = set(desk.ids(kind))
        until(lambda: set(reader.ids(kind)) == wanted, f"the {kind} arrive")
    for words in CLAIMS:
        until(lambda: reader.run("chain", words, code=None) == desk.run("chain", words),
              f"both print the same chain for {words}")
    reader.node.end()
    desk.node.end()
    reader.run("check")


def arm64_reads_what_was_signed_natively(folder, start):
    sync_sample(folder, start, NATIVE, emulated(folder))


def a_native_node_reads_what_arm64_signed(folder, start):
    sync_sample(folder, start, emulated(folder), NATIVE)


main([arm64_reads_what_was_signed_natively, a_native_node_reads_what_arm64_signed])
