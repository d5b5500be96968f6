# SPDX-License-Identifier: Apache-2.0
"""Writes WARC records and WACZ files, right or wrong."""
import base64
import hashlib
import io
import json
import zipfile

SITE = "https://news.example"
PNG = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQ"
    "AAAABJRU5ErkJggg==")


def sha1(data):
    return "sha1:" + base64.b32encode(hashlib.sha1(data).digest()).decode()


def sha256(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def record(kind, url, block, **given):
    """Fields have "_" for "-"; None leaves one out."""
    fields = {"WARC_Type": kind, "WARC_Target_URI": url,
              "WARC_Date": "2024-05-01T12:00:00.250Z",
              "WARC_Block_Digest": sha1(block), "Content_Length": len(block),
              **given}
    lines = "".join(f"{name.replace('_', '-')}: {value}\r\n"
                    for name, value in fields.items() if value is not None)
    return f"WARC/1.1\r\n{lines}\r\n".encode() + block + b"\r\n\r\n"


def response(path, body, *head, status=200, kind="response", **fields):
    lines = [f"HTTP/1.1 {status} X", *head, "Content-Type: text/html", "", ""]
    fields.setdefault("WARC_Payload_Digest", sha1(body))
    block = "\r\n".join(lines).encode() + (b"" if kind == "revisit" else body)
    return record(kind, SITE + path, block, **fields)


def screenshot(path):
    return record("resource", f"urn:view:{SITE}{path}", PNG,
                  Content_Type="image/png")


def wacz(members, changed=(), method=zipfile.ZIP_STORED):
    """changed replaces members after they were hashed; None removes one."""
    package = json.dumps({"software": "Crawler 2", "resources": [
        {"path": name, "hash": sha256(data)} for name, data in members.items()]})
    digest = json.dumps({"hash": sha256(package.encode())})
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for name, data in {**members, "datapackage.json": package,
                           "datapackage-digest.json": digest,
                           **dict(changed)}.items():
            if data is not None:
                archive.writestr(zipfile.ZipInfo(name), data, method)
    return out.getvalue()
