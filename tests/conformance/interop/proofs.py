# SPDX-License-Identifier: Apache-2.0
"""Reads proofs, as docs/engineers/records.md describes them.

read() returns a Proof, or raises Refused where the bytes break a rule. It does
not look for keys and points of small order.
"""
import functools
import hashlib
import pathlib
import re

import cbor2
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from cddl import Schema
from verify_records import KINDS, check, encode, head, sig_structure

ROOT = pathlib.Path(__file__).resolve().parents[3]
SCHEMA = Schema((ROOT / "docs/engineers/records.cddl").read_text(encoding="utf-8"))

FOUND, MEMBER, REVOKE, ROTATE, CLAIM = 1, 3, 4, 5, 17
NO_ID = bytes(32)
RECORD_MAX = 32768
SIMPLE = {20: False, 21: True, 22: None}
CONTROL = re.compile("[\0-\x08\x0b-\x1f\x7f-\x9f]")
# What is not known may be nested 8 deep, inside a map or array that is known.
DEPTH_MAX = 9
# In front of an envelope: the tag 18.
TAG = b"\xd2"


class Refused(Exception):
    """The bytes are no proof."""


# What reading raises where bytes are not in form.
NOT_IN_FORM = (
    AssertionError, InvalidSignature, LookupError, StopIteration, TypeError,
    ValueError,
)


# ------------------------------------------------------------- section 1


def read_head(data, pos):
    """The major type and number of a head, and where it ends."""
    major, info = data[pos] >> 5, data[pos] & 31
    if info < 24:
        return major, info, pos + 1
    check(major != 7 and info < 28, "a definite length, and no float")
    end = pos + 1 + (1 << info - 24)
    number = int.from_bytes(data[pos + 1 : end], "big")
    check(head(major, number) == data[pos:end], "the shortest head")
    return major, number, end


def read_string(data, pos, size):
    check(pos + size <= len(data), "a string ends within the input")
    return data[pos : pos + size], pos + size


def read_text(data, pos, size):
    text, pos = read_string(data, pos, size)
    text = text.decode("utf-8")
    check(not CONTROL.search(text), "no control characters")
    return text, pos


def read_array(data, pos, count, room):
    values = []
    for _ in range(count):
        value, pos = read_item(data, pos, room)
        values.append(value)
    return values, pos


def read_map(data, pos, count, room):
    values, last = {}, b""
    for _ in range(count):
        begin = pos
        key, pos = read_item(data, pos, 0)
        check(data[begin:pos] > last, "keys are sorted and unique")
        last = data[begin:pos]
        values[key], pos = read_item(data, pos, room)
    return values, pos


def read_item(data, pos, room=DEPTH_MAX):
    """The item at pos and where it ends. room is how deep it may be nested."""
    major, number, pos = read_head(data, pos)
    if major < 2:
        return (-1 - number if major else number), pos
    if major < 4:
        return (read_string, read_text)[major - 2](data, pos, number)
    if major < 6:
        check(room > 0, "not nested too deep")
        return (read_array, read_map)[major - 4](data, pos, number, room - 1)
    check(major == 7 and number in SIMPLE, "no tag, and no other simple value")
    return SIMPLE[number], pos


def decode(data):
    value, end = read_item(data, 0)
    check(end == len(data), "nothing is behind the item")
    return value


# ------------------------------------------------------ sections 3 and 4


def is_id(value):
    return isinstance(value, bytes) and len(value) == 32


def is_uint(value, least=0, most=(1 << 64) - 1):
    return type(value) is int and least <= value <= most


def is_sorted(values):
    return all(one < next for one, next in zip(values, values[1:]))


def are_ids(value, most):
    return (
        isinstance(value, (list, tuple)) and len(value) <= most
        and all(map(is_id, value)) and is_sorted(value)
    )


def check_grant(kind, payload):
    if kind not in (FOUND, MEMBER, REVOKE, ROTATE):
        known = 1 <= kind <= 6 or 16 <= kind <= 24
        check(not known or 7 not in payload, "this kind has no grant")
        return
    grant = payload.get(7)
    check(isinstance(grant, list) and grant, "a grant")
    check(is_id(grant[0]), "a key, hash or id of 32 bytes")
    if kind == MEMBER:
        check(len(grant) == 3, "key, role and sign-offs")
        check(is_uint(grant[1], 1, 3) and is_uint(grant[2], 0, 16), "a role")
    elif kind == FOUND:
        check(len(grant) == 1, "a hash alone")
    else:
        check(len(grant) == 2 and are_ids(grant[1], 64), "last good records")


def check_payload(payload):
    """The rules that need the payload alone."""
    check(isinstance(payload, dict), "a payload is a map")
    check(set(range(1, 7)) <= set(payload) <= set(range(1, 9)), "its keys")
    kind, auth, seq, prev = (payload[key] for key in range(1, 5))
    check(is_uint(kind, 1) and is_uint(seq, 1), "kind and seq from 1")
    check(is_uint(payload[5], 0, (1 << 53) - 1), "a time")
    check(is_id(auth) and is_id(payload[6]), "auth and the body's hash")
    check(are_ids(prev, 8), "prev is sorted, and 8 at most")
    check((seq == 1) == (not prev), "seq is 1 where prev is empty")
    check(kind not in (FOUND, ROTATE) or seq == 1, "roots begin their logs")
    check((kind == FOUND) == (auth == NO_ID), "only founders have no auth")
    if 8 in payload:
        about = payload[8]
        check(isinstance(about, list) and 1 <= len(about) <= 64, "about")
        check(
            all(
                isinstance(each, list) and len(each) == 2
                and is_uint(each[0], 1) and is_id(each[1])
                for each in about
            ) and is_sorted(about),
            "about has sorted pairs",
        )
    check_grant(kind, payload)


def reach(number):
    """Section 3.2: how far the record 8 * number links back."""
    row = [1]
    while row[-1] < number:
        row.append(3 * row[-1] + 1)
    if number == row[-1]:
        return number - (row[-2] if number > 1 else 0)
    for each in reversed(row):
        if number % each == 0:
            return each
        number %= each


def links_of(seq):
    """The numbers that a record follows in a log without forks."""
    links = {seq - 1}
    if seq % 8 == 0:
        links |= {seq - 8, seq - 8 * reach(seq // 8)}
    return links - {0}


def id_of(key, payload):
    """A record's id, and the bytes that its author signs."""
    message = sig_structure(encode({1: -8, 4: key}), payload)
    return hashlib.sha256(message).digest(), message


class Record:
    def __init__(self, item):
        envelope, self.body = decode(item)
        check(len(envelope) + len(self.body or b"") <= RECORD_MAX, "its size")
        check(envelope[:1] == TAG, "an envelope's tag")
        protected, unprotected, payload, signature = decode(envelope[1:])
        header = decode(protected)
        check(set(header) == {1, 4} and header[1] == -8, "EdDSA and a key")
        check(unprotected == {}, "no unprotected header")
        self.key = header[4]
        self.id, message = id_of(self.key, payload)
        Ed25519PublicKey.from_public_bytes(self.key).verify(signature, message)
        self.payload = decode(payload)
        check_payload(self.payload)
        if self.body is not None:
            hashed = hashlib.sha256(self.body).digest()
            check(hashed == self.payload[6], "the body that was signed")
        self.item = item

    @functools.cached_property
    def is_malformed(self):
        """Whether the body breaks a rule of sections 5 or 6."""
        if self.body is None:
            return False
        try:
            decode(self.body)
        except NOT_IN_FORM:
            return True
        rule = KINDS.get(self.payload[1], "unknown") + "-record"
        return not SCHEMA.matches(rule, cbor2.loads(self.item))


@functools.lru_cache(maxsize=None)
def open_record(item):
    return Record(item)


# ---------------------------------------------------------- section 10.1


class Proof:
    def __init__(self, subject):
        self.subject = subject
        self.records = {}
        self.steps = {}


def items_of(data):
    """The items of a CBOR sequence, each with its bytes."""
    end = 0
    while end < len(data):
        begin = end
        value, end = read_item(data, begin)
        yield value, data[begin:end]


def read_path(proof, path):
    key, log, below, steps = path
    check(is_id(key) and is_id(log) and is_id(below), "key, log and below")
    for first, second, third in steps:
        payload = first + log + second + below + third
        check(len(payload) <= RECORD_MAX, "no longer than a record")
        fields = decode(payload)
        check_payload(fields)
        check(fields[2] == log and below in fields[4], "a step of this log")
        check(fields[1] not in (FOUND, ROTATE), "a step is no root grant")
        below, _ = id_of(key, payload)
        proof.steps[below] = fields


def read_items(data):
    items = items_of(data)
    check(next(items)[0] == ["assay-records", 2], "a proof's head")
    name, subject = next(items)[0]
    check(name == "proof" and is_id(subject), "a proof's subject")
    proof = Proof(subject)
    for value, item in items:
        first, second = value
        if isinstance(first, bytes):
            record = open_record(item)
            check(record.id not in proof.records, "a record comes once")
            proof.records[record.id] = record
        elif first == "path":
            read_path(proof, second)
        elif first == "end":
            check(second == len(proof.records), "the count is right")
            check(next(items, None) is None, "nothing is behind the end")
            check(subject in proof.records, "the claim is there")
            check(proof.records[subject].payload[1] == CLAIM, "it is a claim")
            return proof
        else:
            check(isinstance(first, str), "a record or a text")
    raise Refused("there is no end mark")


def read(data):
    try:
        return read_items(data)
    except NOT_IN_FORM as error:
        raise Refused(repr(error)) from error
