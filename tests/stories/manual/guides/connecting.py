# SPDX-License-Identifier: Apache-2.0
"""Follows docs/operators/connecting.md. Olga's computer is a server without a desk."""
from driver import check, free_port, main
from driver.guide import Guide


class ServerGuide(Guide):
    """Hands the server's link to Ann."""

    def type(self, command, person="ann"):
        printed = super().type(command, person)
        if command == "assay host invite":
            self.words["LINK"] = f"'{printed.strip()}' --allow-private"
        return printed


def the_page_works(folder, start):
    guide = ServerGuide("../operators/connecting", folder).begin_with_ferry_check()
    server = guide.ledger("olga").init()
    address = f"127.0.0.1:{free_port()}"
    start(server, server.configure("[http]", f"listen = {address}",
                                   f"url = http://{address}/")).ready()

    def the_server_has_the_desk():
        check("Harbor Desk" in server.run("host", "list"), "the desk is not hosted")
        check(server.has_record(guide.ids["verdict1"]), "the server lacks the check")

    guide.follow(after={"Put a laptop's desk on a server": the_server_has_the_desk})


if __name__ == "__main__":
    main([the_page_works])
