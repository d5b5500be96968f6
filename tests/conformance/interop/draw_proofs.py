# SPDX-License-Identifier: Apache-2.0
"""Draws proofs that no ledger would make.

Each record is sealed as it should be, but what it says is drawn: whose grant and
which key it uses, what it follows, revokes, supersedes and retracts.
"""
import hashlib
import random

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from judging import ENDORSE, ON, ROOTS, RETRACT, SUPERSEDES, VERDICT
from proofs import CLAIM, FOUND, MEMBER, REVOKE, ROTATE
from verify_records import encode, make, public

PROFILE, VOUCH, UNKNOWN_AUTHORITY, UNKNOWN = 2, 6, 9, 26
KINDS = (
    FOUND, PROFILE, MEMBER, MEMBER, MEMBER, REVOKE, ROTATE, VOUCH, VERDICT,
    VERDICT, VERDICT, VERDICT, ENDORSE, ENDORSE, ENDORSE, RETRACT, CLAIM,
    UNKNOWN_AUTHORITY, UNKNOWN,
)
OF_ROOTS = (PROFILE, MEMBER, REVOKE, ROTATE, VOUCH, UNKNOWN_AUTHORITY)
SECRETS = [
    Ed25519PrivateKey.from_private_bytes(bytes([each]) * 32)
    for each in range(1, 7)
]
KEYS = [public(each) for each in SECRETS]
HASHES = [hashlib.sha256(each).digest() for each in KEYS]


class Made:
    def __init__(self, key, payload, body):
        self.key, self.payload, self.kind = key, payload, payload[1]
        self.item, self.id = make(SECRETS[key], payload, body)

    def next_key(self):
        """The key that signs under this record, or the one after it does."""
        if self.kind == MEMBER:
            return KEYS.index(self.payload[7][0])
        return self.key


class Drawer:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.made = [self.draw(FOUND)]
        self.claim = self.made[0]
        self.claim = self.add(CLAIM)
        for _ in range(self.random.randrange(40)):
            self.add(self.random.choice(KINDS))

    def once_in(self, count):
        return self.random.randrange(count) == 0

    def add(self, kind):
        self.made.append(self.draw(kind))
        return self.made[-1]

    def pick(self, *kinds):
        """A record of these kinds; now and then, another one."""
        wanted = [each for each in self.made if each.kind in kinds]
        is_odd = not wanted or self.once_in(16)
        return self.random.choice(self.made if is_odd else wanted)

    def pick_grant(self, kind):
        is_root = kind in OF_ROOTS or self.once_in(5)
        return self.pick(*(ROOTS if is_root else (MEMBER,)))

    def pick_key(self, kind, grant):
        if self.once_in(16):
            return self.random.randrange(len(KEYS))
        if kind == ROTATE and grant.kind in ROOTS:
            return HASHES.index(grant.payload[7][0])
        return grant.next_key()

    def place(self, payload, grant):
        """Follows records of the log, as a rule."""
        log = [
            each for each in self.made
            if each.payload[2] == grant.id and each.kind not in ROOTS
        ]
        if grant.kind in ROOTS:
            log.append(grant)
        if self.once_in(16):
            log = self.made
        if log and not self.once_in(8):
            prev = {each.id: each for each in self.random.choices(log, k=2)}
            payload[4] = sorted(prev)
            payload[3] = 1 + max(each.payload[3] for each in prev.values())
            if self.once_in(10):
                payload[3] = self.random.randrange(2, 9)

    def grant(self, kind):
        if kind == MEMBER:
            role = self.random.choice((1, 2, 2, 3))
            signoffs = self.random.choice((0, 0, 1, 2))
            return [self.random.choice(KEYS), role, signoffs]
        if kind == FOUND:
            return [self.random.choice(HASHES)]
        last = self.random.choices(self.made, k=self.random.randrange(4))
        ends = self.pick(MEMBER).id if kind == REVOKE else None
        return [
            ends or self.random.choice(HASHES), sorted({each.id for each in last})
        ]

    def about(self, kind):
        if kind == VERDICT:
            on = self.claim if not self.once_in(8) else self.pick()
            about = [[ON, on.id]]
            if self.once_in(3):
                about.append([SUPERSEDES, self.pick(VERDICT).id])
            return about
        targets = {
            ENDORSE: (VERDICT,), RETRACT: (VERDICT, ENDORSE), VOUCH: (FOUND,),
        }
        return [[ON, self.pick(*targets[kind]).id]] if kind in targets else []

    def body(self, kind):
        """A body that is malformed now and then."""
        body = {0: self.random.randbytes(16)}
        if kind == VERDICT:
            body |= {1: self.random.randrange(1, 10), 4: "So."}
        elif kind in (FOUND, MEMBER, CLAIM, RETRACT):
            body[1] = "Words."
        if self.once_in(12):
            body[1] = -1
        return encode(body)

    def draw(self, kind):
        body = self.body(kind)
        payload = {
            1: kind, 2: bytes(32), 3: 1, 4: [], 5: self.random.randrange(1 << 40),
            6: hashlib.sha256(body).digest(),
        }
        key = self.random.randrange(2)
        if kind != FOUND:
            grant = self.pick_grant(kind)
            payload[2] = grant.id
            key = self.pick_key(kind, grant)
            if kind != ROTATE:
                self.place(payload, grant)
        if kind in (FOUND, MEMBER, REVOKE, ROTATE):
            payload[7] = self.grant(kind)
        about = self.about(kind)
        if about and not self.once_in(30):
            payload[8] = about
        return Made(key, payload, None if self.once_in(20) else body)

    def proof(self):
        items = list({each.id: each.item for each in self.made}.values())
        self.random.shuffle(items)
        return b"".join([
            encode(["assay-records", 2]), encode(["proof", self.claim.id]),
            *items, encode(["end", len(items)]),
        ])


def draw_proof(seed):
    return Drawer(seed).proof()
