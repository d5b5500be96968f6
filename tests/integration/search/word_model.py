# SPDX-License-Identifier: Apache-2.0
"""An operator's own server for /v1/embeddings. Its model counts words, and knows
one other language: that in which words are written backwards."""

import http.server
import json
import random
import re
import threading

SAME = {"lorries": "trucks", "cross": "closed"}
UNHEARD = {"the", "is", "to", "may", "not", "in", "a"}


def foreign(text):
    return re.sub(r"\w+", lambda word: word[0][::-1], text)


class WordModel(http.server.ThreadingHTTPServer):
    """trouble, if set, answers in its place with a status and a body."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1/embeddings"
        self.texts, self.seed, self.trouble, self.letters_max = [], "", None, 200
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *_):
        """Clients give up on a slow answer."""

    def vector(self, text):
        total = [0] * 256
        for word in set(re.findall(r"\w+", text.lower())):
            word = SAME.get(word, word)
            if not UNHEARD & {word, word[::-1]}:
                bits = random.Random(self.seed + min(word, word[::-1])).getrandbits(256)
                total = [sum + (bits >> at & 1) * 2 - 1 for at, sum in enumerate(total)]
        return total

    def answer(self, texts):
        if max(map(len, texts)) > self.letters_max:
            return 500, "{}"
        self.texts += texts
        return 200, json.dumps({"data": [
            {"index": index, "embedding": self.vector(text)}
            for index, text in enumerate(texts)][::-1]})


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        texts = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["input"]
        status, body = (self.server.trouble or self.server.answer)(texts)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self):
        """As a model hub, it has only wrong files."""
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"{}")

    def log_message(self, *_):
        pass
