# SPDX-License-Identifier: Apache-2.0
"""Encrypted objects as docs/engineers/store.md has them, without libsodium."""

import hashlib
import json
import struct

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305

CHUNK, SEALED_CHUNK, NAME_LEN = 65536, 65552, 144


def xchacha(key, nonce):
    """The cipher and its short nonce. HChaCha20 is the first and the last row
    of a ChaCha20 block, less the rows that went in."""
    block = Cipher(algorithms.ChaCha20(key, nonce[:16]), None).encryptor().update(bytes(64))
    pairs = zip(struct.unpack("<8I", block[:16] + block[48:]),
                struct.unpack("<8I", b"expand 32-byte k" + nonce[:16]))
    subkey = struct.pack("<8I", *((after - before) % 2**32 for after, before in pairs))
    return ChaCha20Poly1305(subkey), bytes(4) + nonce[16:]


class Key:
    def __init__(self, text):
        self.key = bytes.fromhex(text)

    @classmethod
    def of(cls, ledger):
        return cls(json.loads((ledger.path / "bucket/settings").read_text())["encryption"]["key"])

    def derive(self, size, data):
        return hashlib.blake2b(data, key=self.key, digest_size=size).digest()

    def name(self, content):
        sha256 = hashlib.sha256(content).digest()
        nonce = self.derive(24, b"nonce" + sha256)
        cipher, short = xchacha(self.derive(32, b"name"), nonce)
        return (nonce + cipher.encrypt(short, sha256, None)).hex()

    def hash_in(self, name):
        name = bytes.fromhex(name)
        cipher, short = xchacha(self.derive(32, b"name"), name[:24])
        return cipher.decrypt(short, name[24:], None)

    def for_chunk(self, sha256, index, is_last):
        return xchacha(self.derive(32, b"file" + sha256), struct.pack(">Q?15x", index, is_last))

    def encrypt(self, content):
        sha256, chunks = hashlib.sha256(content).digest(), []
        for index in range(len(content) // CHUNK + 1):
            chunk = content[index * CHUNK:(index + 1) * CHUNK]
            cipher, short = self.for_chunk(sha256, index, len(chunk) < CHUNK)
            chunks.append(cipher.encrypt(short, chunk, None))
        return b"".join(chunks)

    def decrypt_chunk(self, name, index, chunk):
        cipher, short = self.for_chunk(self.hash_in(name), index, len(chunk) < SEALED_CHUNK)
        return cipher.decrypt(short, chunk, None)
