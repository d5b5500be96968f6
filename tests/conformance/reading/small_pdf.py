# SPDX-License-Identifier: Apache-2.0
"""Makes a PDF of one page."""


def pdf(*lines, trailer="", font="", more=()):
    words = "BT /F 12 Tf 14 TL 50 700 Td " + "".join(f"({line}) ' " for line in lines) + "ET"
    objects = [
        "<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
        "<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents 4 0 R/Resources"
        f"<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica{font}>>>>>>>>",
        f"<</Length {len(words)}>>stream\n{words}\nendstream", *more]
    size = len(objects) + 1
    text, table = "%PDF-1.4\n", f"xref\n0 {size}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    return (f"{text}{table}trailer\n<</Size {size}/Root 1 0 R{trailer}>>\n"
            f"startxref\n{len(text)}\n%%EOF\n").encode()
