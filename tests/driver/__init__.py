# SPDX-License-Identifier: Apache-2.0
"""Runs assay and assayd for the tests. index.js is the same for JavaScript.

    from driver import main, new_desk, new_ledger, until

    def a_claim_reaches_a_reader(folder, start):
        desk = new_desk(folder)
        reader = new_ledger(folder, "reader").trust(desk.team)
        start(reader, "--peer", start(desk, "--allow=open").address())
        claim = desk.add_claim("The ferry is free.")
        until(lambda: reader.has_record(claim), "the claim arrives")

    main([a_claim_reaches_a_reader])

ctest sets the environment. To run a script without ctest, set:

    PYTHONPATH             tests:tests/conformance/interop
    ASSAY_BIN, ASSAYD_BIN  the programs; by default those of build/debug
    ASSAY_SET_CLOCK        libassay_set_clock.so; by default that of the same build
    ASSAY_TEST_TIMEOUT     the seconds after which a wait fails; by default 120
    ASSAY_ONLY             runs only the tests whose names contain this text
"""

from .checks import TIMEOUT_S, check, fail, same, until
from .clock import Clock, next_second
from .frozen import Scene
from .http_client import free_port, request, send
from .ledger import Ledger, files_with, found_in, new_desk, new_ledger
from .node import Node, parse_line
from .programs import (ASSAY, ASSAYD, RELEASED, SOURCE, TODAY, Programs,
                       attempt, document, preloading, run, run_daemon)
from .runner import main

__all__ = [
    "ASSAY", "ASSAYD", "RELEASED", "SOURCE", "TIMEOUT_S", "TODAY", "Clock",
    "Ledger", "Node", "Programs", "Scene", "attempt", "check", "document",
    "fail", "files_with", "found_in", "free_port", "main", "new_desk",
    "new_ledger", "next_second", "parse_line", "preloading", "request", "run",
    "run_daemon", "same", "send", "until"]
