# SPDX-License-Identifier: Apache-2.0
"""Prometheus's own tool accepts the node's metrics and the manual's rules."""

import re
import subprocess
import sys

from driver import SOURCE, check, free_port, main, new_desk, request, same

PROMTOOL = sys.argv[1]

# promtool would name these otherwise.
RELEASED_NAMES = {"assayd_ingest_last_batch_microseconds", "assayd_last_lsn"}


def the_rules_raise_their_alarms(*_):
    subprocess.run([PROMTOOL, "test", "rules", "prometheus-rules.test.yml"], check=True)


def the_node_has_what_the_rules_ask_for(folder, start):
    desk = new_desk(folder)
    address = f"127.0.0.1:{free_port()}"
    desk.run("backup", "--failed", "The tape has torn.")
    node = start(desk, "--config", desk.write("conf", f"[metrics]\nlisten = {address}\n"))
    node.wait_for_condition("backup-failed")
    text = request(address, "/metrics").data.decode()
    lint = subprocess.run([PROMTOOL, "check", "metrics"], input=text, text=True,
                          capture_output=True, check=False)
    same({line.split()[0] for line in lint.stderr.splitlines()}, RELEASED_NAMES)
    rules = (SOURCE / "docs/operators/prometheus-rules.yml").read_text()
    for name in re.findall(r"assayd_\w+", rules):
        check(f"\n{name}" in text, name)
    for line in "assayd_condition_backup_failed_level 2", "assayd_condition_bucket_level 0":
        check(line in text.splitlines(), text)
    node.end()


main([the_rules_raise_their_alarms, the_node_has_what_the_rules_ask_for])
