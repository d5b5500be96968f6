# SPDX-License-Identifier: Apache-2.0
"""Tampers with proofs: each function below yields proofs made of a good one."""
import random

import cbor2

from proofs import id_of, items_of
from verify_records import encode


def is_record(item):
    return isinstance(item[0], bytes)


class Parts:
    """A proof in parts that can be put together anew."""

    def __init__(self, data):
        items = [value for value, _ in items_of(data)]
        self.data = data
        self.head, self.items = items[:2], items[2:-1]
        self.records = [each for each in self.items if is_record(each)]
        self.paths = [each for each in self.items if each[0] == "path"]

    def join(self, items, count=None):
        if count is None:
            count = sum(map(is_record, items))
        return b"".join(map(encode, [*self.head, *items, ["end", count]]))

    def replace(self, item, *by):
        at = self.items.index(item)
        return self.join([*self.items[:at], *by, *self.items[at + 1 :]])


def flip(chance, data):
    """Changes one bit."""
    changed = bytearray(data)
    changed[chance.randrange(len(data))] ^= 1 << chance.randrange(8)
    return bytes(changed)


def tamper_with_records(chance, parts, other):
    record = chance.choice(parts.records)
    yield parts.replace(record)
    yield parts.replace(record, [record[0], None])
    yield parts.replace(record, chance.choice(other.records))
    yield parts.replace(record, record, record)
    yield parts.join(parts.items[1:], len(parts.records))
    yield parts.join(chance.sample(parts.items, len(parts.items)))
    yield parts.join(
        parts.items + [each for each in other.items if each not in parts.items]
    )


def tamper_with_form(chance, parts, other):
    data = parts.data
    for _ in range(4):
        yield flip(chance, data)
    yield data[: chance.randrange(len(data))]
    yield data + b"\0"
    yield other.join(parts.items)
    for item in (["x", [1, {2: b""}]], ["x", 1, 2], ["x", "\1"], parts.head[1]):
        yield parts.join([*parts.items, item])
    subject = ["proof", id_of_record(chance.choice(parts.records))]
    yield encode(parts.head[0]) + encode(subject) + parts.join(parts.items)[
        len(encode(parts.head[0]) + encode(parts.head[1])) :
    ]


def id_of_record(item):
    protected, _, payload, _ = cbor2.loads(item[0]).value
    return id_of(cbor2.loads(protected)[4], payload)[0]


def tamper_with_path(chance, parts, path):
    key, log, below, steps = path[1]

    def put(steps, key=key, log=log, below=below):
        return parts.replace(path, ["path", [key, log, below, steps]])

    step = chance.randrange(len(steps))
    first, second, third = steps[step]
    payload = steps[0][0] + log + steps[0][1] + below + steps[0][2]
    envelope = cbor2.CBORTag(
        18, [encode({1: -8, 4: key}), {}, payload, bytes(64)]
    )
    yield parts.replace(path)
    yield parts.replace(path, path, path)
    yield parts.replace(path, path, [encode(envelope), None])
    yield put(steps[:-1])
    yield put(steps[1:])
    yield put(steps[:step] + steps[step + 1 :])
    yield put(steps[::-1])
    yield put(steps + steps)
    yield put(steps, key=flip(chance, key))
    yield put(steps, log=flip(chance, log))
    yield put(steps, below=flip(chance, below))
    yield put([*steps[:step], [first, second, flip(chance, third)]])
    yield put([*steps[:step], [flip(chance, first), second, third]])
    yield put([*steps[:step], [first + log, second, third]])
    if len(steps) > 1:
        after, _ = id_of(key, payload)
        yield parts.replace(
            path, ["path", [key, log, after, steps[1:]]],
            ["path", [key, log, below, steps[:1]]],
        )


def tamper(data, other, seed):
    """Proofs made of one and of another."""
    chance = random.Random(seed)
    parts, other = Parts(data), Parts(other)
    yield from tamper_with_records(chance, parts, other)
    yield from tamper_with_form(chance, parts, other)
    for path in parts.paths:
        yield from tamper_with_path(chance, parts, path)
