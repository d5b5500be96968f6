# SPDX-License-Identifier: Apache-2.0
"""The node's settings, given by variables."""

import configparser
import os

from driver import ASSAYD, check, main, new_ledger, same
from driver.programs import execute


def said(code, **variables):
    return execute([ASSAYD, "--check-config"], code, env={**os.environ, **variables}).stderr


def every_key_has_a_variable(_folder, _start):
    sample = configparser.ConfigParser()
    sample.read_string(execute([ASSAYD, "--sample-config"], 0).stdout.replace("\n;", "\n"))
    defaults = {f"ASSAYD_{section}_{key}".upper().replace("-", "_"): value
                for section in sample for key, value in sample[section].items()}
    check(len(defaults) > 40, defaults)
    same(said(0, **defaults), "")


def mistakes_are_named(_folder, _start):
    same(said(3, ASSAYD_BACKUP_HOUR="24"),
         'assayd: ASSAYD_BACKUP_HOUR: "24" must be from 0 to 23.\n')
    check("plain text" in said(3, ASSAYD_HTTP_TITLE="\x1b[2J"), "it is taken")
    for typo in ("ASSAYD_HTTP_URI", "ASSAYD_HTPP_URL", "ASSAYD_URL"):
        check(typo in said(0, **{typo: "x"}), typo)
    same(said(0, ASSAYD_SERVICE_HOST="x", ASSAYD_PORT="x"), "")


def variables_come_between_files_and_options(folder, start):
    ledger = new_ledger(folder, "desk")
    config = ledger.configure("[http]", "url = https://file.example/", "title = Filed",
                              "listen = 127.0.0.2:0")
    node = start(ledger, config, env={
        **os.environ, "ASSAYD_HTTP_URL": "https://variable.example",
        "ASSAYD_HTTP_LISTEN": "127.0.0.1:0", "ASSAYD_NETWORK_LISTEN": "127.0.0.3:0"})
    ready = node.ready()
    same([each.split(":")[0] for each in ready["http"] + ready["listen"]], ["127.0.0.1"] * 2)
    node.reload()
    check(b"Filed" in node.get("/")[1], "the file is not read")
    check(ledger.run("host", "invite").startswith("https://variable.example/desk/"), "no url")
    node.end()


main([every_key_has_a_variable, mistakes_are_named, variables_come_between_files_and_options])
