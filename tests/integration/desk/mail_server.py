# SPDX-License-Identifier: Apache-2.0
"""mail_server.py FOLDER: mail servers on the loopback, for notices.js.

Prints their ports, and then each message, as lines of JSON. FOLDER has cert.pem and key.pem.
While it has a file named "refuse", every recipient is refused; with "refuse-sender", the sender.
The mailbox gone@example.org doesn't exist.
"""
import asyncio
import email
import email.policy
import hmac
import json
import logging
import pathlib
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult

FOLDER = pathlib.Path(sys.argv[1])
TURNED_OFF = "535-5.7.139 Passwords are turned off.\r\n535 Ask your \x1badmin."


class Handler:
    async def handle_MAIL(self, server, session, envelope, address, options):
        if (FOLDER / "refuse-sender").exists():
            return "550 Unknown sender"
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):
        if (FOLDER / "refuse").exists():
            return "450 Not now"
        if address == "gone@example.org":
            return "550 No such mailbox"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        print(json.dumps({"to": ",".join(envelope.rcpt_tos), "subject": message["Subject"],
                          "text": message.get_content()}), flush=True)
        return "250 OK"


class Office(Handler):
    """Offers the logins of Exchange, and wants a domain in the greeting, as Google's relay does."""

    async def handle_EHLO(self, server, session, envelope, name, responses):
        session.host_name = name
        return responses if "." in name else ["421 4.7.0 Give a full name"]

    async def auth_GSSAPI(self, server, words):
        return AuthResult(success=False, handled=False)

    auth_NTLM = auth_GSSAPI


class OnlyCram(Handler):
    async def auth_CRAM__MD5(self, server, words):
        digest = hmac.new(b"sesame", b"<1@localhost>", "md5").hexdigest()
        answer = await server.challenge_auth("<1@localhost>")
        return AuthResult(success=answer == f"desk {digest}".encode(), handled=False)


def log_in(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"desk", b"sesame"), handled=False,
                      message=None if data.password == b"sesame" else TURNED_OFF)


async def listen(tls=None, handler=Handler, **options):
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(handler(), hostname="localhost", **options), "127.0.0.1", 0, ssl=tls)
    return server.sockets[0].getsockname()[1]


async def main():
    logging.disable()
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(FOLDER / "cert.pem", FOLDER / "key.pem")
    login = {"tls_context": tls, "authenticator": log_in, "auth_required": True}
    print(json.dumps({
        "plain": await listen(),
        "tls": await listen(tls),
        "starttls": await listen(**login),
        "office": await listen(handler=Office, auth_exclude_mechanism=["PLAIN"], **login),
        "cram": await listen(handler=OnlyCram, auth_exclude_mechanism=["PLAIN", "LOGIN"], **login),
    }), flush=True)
    await asyncio.Event().wait()


asyncio.run(main())
