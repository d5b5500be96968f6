# SPDX-License-Identifier: Apache-2.0
"""Prints a WACZ file with two pages and a picture of the first."""
import sys

from integration.capture.archives import response, screenshot, wacz

sys.stdout.buffer.write(wacz({"archive/data.warc": b"".join([
    response("/one", b"<p>One."), screenshot("/one"),
    response("/two", b"<p>Two.")])}))
