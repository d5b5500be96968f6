# SPDX-License-Identifier: Apache-2.0
"""The text of captures by rule 1. Signed quotes depend on these results: never
change one.

    rule.py READ_TEXT
"""
import hashlib
import html.entities
import io
import subprocess
import sys

HTML = [
    ("<title>T</title><h1>A  b</h1>c<b>d</b>\r\n e<br>f", "A b\ncd e\nf"),
    ("a<!-- x --><script>'<p>x'</script><style>x</style><img alt=x>b", "ab"),
    ("<script><!--<script></script>x--></script>a", "a"),
    ("<pre>a\n  b</pre>&lt;&notit;&#146;&nbsp;\0c", "a b\n<¬it;’\xa0c"),
    ("a<div hidden><div>x</div>x</div>b", "ab"),
    ("<p style='color:red; DISPLAY : none'>x<p>a", "a"),
    ("<ul><li hidden>x<ul><li>x</ul><li>a</ul>", "a"),
    ("<table><tr><td hidden>x</div>x<td>a<tr hidden><td>x<tr><th>b", "a\nb"),
    ("<div><span hidden>x</div>a<span hidden/>x", "a"),
    ("<template><td>x</template><template shadowrootmode=open>a", "a"),
    ("<svg><title/><desc>x</desc><text><![CDATA[a<]]></text></svg>b", "a<\nb"),
    ("<ruby>漢<rp>(<rt>kan<rp>)</ruby>字", "漢kan字"),
    ("<noscript>x</noscript><select><option>x</select>a<body hidden>x", "a"),
    ("<svg><text>10</text><text>2<tspan>0</tspan></text></svg>", "10\n20"),
    ("<dialog>x</dialog><dialog open>a<meter>x</meter><progress>x", "a"),
    ("<!--x-->да".encode("utf-16-le"), "да"),
    ("<!--x-->да".encode("utf-16-be"), "да"),
    (b"caf\xe9", "café"),
    (b"<meta charset=nonsense>caf\xc3\xa9", "café"),
    (b"<meta charset=utf-8>caf\xe9<p>a", "caf\ufffd\na"),
    (b"<!--<meta charset=big5>--><meta charset=koi8-r>\xc4\xc1", "да"),
    ("<meta charset=big5>да".encode("utf-16"), "да"),
]

MAIL = """Subject: =?utf-8?Q?Caf=C3=A9_o?=\r
 =?latin1?B?cGVucw==?= today\r
Content-Type: multipart/mixed;\r
 boundary="a;b"\r
\r
x
--a;b
Content-Type: multipart/alternative; boundary=c

--c

x
--c
Content-Type: text/html; charset=latin1
Content-Transfer-Encoding: quoted-printable

<p class=3Dq>gr=FC=
n</p>
--c--
--a;b
Content-Disposition: attachment

x
--a;b
Content-Length: 99999
Content-Transfer-Encoding: base64

Y3V0IH
Nob3J0I"""

RELATED = "Subject: x\nContent-Type: multipart/related; boundary=b"

OTHERS = [
    ("text/plain", " a <b>\r\n\r\n\tc\rd\x1be ", "a <b>\nc\nd e"),
    ("text/plain", "", ""),
    ("image/png", "a", None),
    ('Text/HTML; Charset="sjis"', b"<meta charset=big5>\x87\x40\x81\x60", "①～"),
    ("application/xhtml+xml", "<script/>a<script><![CDATA[</script>x]]></script>", "a"),
    ("application/x-subrip",
     "1\n0:01 --> 0:02\n{\\an8}<i>a</i> <5\n \n2\n0:02 --> 0:03\nb", "a <5\nb"),
    ("text/vtt", "WEBVTT\n\nNOTE x\n\nx\n1 --> 2\n<v x>a <0:01>&amp; b", "a & b"),
    ("message/rfc822", MAIL, "Café opens today\ngrün\ncut short"),
    ("multipart/related", RELATED + "\n\n--b\n\na\n--b\n\nx\n--b--", "a"),
    ("multipart/related", RELATED + ";start=2\n\n--b\n\nx\n--b\nContent-ID: 2\n\na", "a"),
    ("multipart/related", RELATED + "\n\n--c\n\nx", ""),
] + [(f"text/plain;charset={name}", text.encode(name), text) for name, text in [
    ("gb18030", "事实😀ß"), ("big5", "事實"), ("euc-kr", "사실"), ("euc-jp", "事実ｱé"),
    ("iso-2022-jp", "a事実"), ("tis-620", "จริง"), ("cp1256", "حقيقة")]]


def large():
    """With more than linear time, these would take hours."""
    yield "text/html", "<div>" * 100_000 + "a<p hidden>x</p>b", "ab"
    yield "text/html", "a<p hidden>" + "<i>" * 100_000 + "x", "a"
    yield "text/html", "<i>" * 100_000 + "</b>" * 100_000 + "a", "a"
    yield "text/html;charset=utf-8", "a<img src='" + "x" * 50_000_000 + "'>b", "ab"
    yield "text/html", "<i " + "a=b " * 500_000 + ">a<!--" + "-" * 1_000_000, "a"
    yield "text/vtt", "-->\na" + "<" * 1_000_000, "a"
    yield ("message/rfc822", "Content-Type: multipart/mixed; boundary=b\n\n"
           + "--b\n" * 1_000_000 + "\na", "a")
    yield "message/rfc822", "Content-Type: message/rfc822\n\n" * 100_000 + "\nx", ""
    entities = html.entities.html5
    yield ("text/html", "".join(f"&{name}|" for name in entities),
           "".join((text.strip("\t\n") or " ") + "|" for text in entities.values()))


def merkle(lines):
    if len(lines) == 1:
        return hashlib.sha256(b"\0" + lines[0]).digest()
    half = 1 << (len(lines) - 1).bit_length() - 1
    return hashlib.sha256(b"\1" + merkle(lines[:half]) + merkle(lines[half:])).digest()


def read(program, captures):
    """The texts of (media type, bytes) pairs, with their roots checked."""
    request = b"".join(f"{len(data)} {media_type}\n".encode() + data
                       for media_type, data in captures)
    answers = io.BytesIO(subprocess.check_output(program, input=request))
    texts = []
    for _ in captures:
        length, root = answers.readline().decode().split()
        text = answers.read(int(length))
        assert root in ("none", merkle(text.split(b"\n")).hex()), text
        texts.append(None if root == "none" else text.decode())
    return texts


def main():
    counted = ["\n".join(map(str, range(count))) for count in range(1, 20)]
    cases = [("text/html", *case) for case in HTML] + OTHERS + list(large())
    cases += [("text/plain", text, text) for text in counted]
    texts = read(sys.argv[1], [
        (media_type, data if isinstance(data, bytes) else data.encode())
        for media_type, data, _ in cases])
    for (media_type, data, expected), text in zip(cases, texts):
        assert text == expected, (media_type, data[:200], text)
    print(len(cases), "captures have their text")


if __name__ == "__main__":
    main()
