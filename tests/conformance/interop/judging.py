# SPDX-License-Identifier: Apache-2.0
"""Says what the records of a proof amount to, as sections 8, 9 and 10.3 of
docs/engineers/records.md have it."""
import hashlib

from proofs import FOUND, MEMBER, REVOKE, ROTATE, decode

ROOTS = (FOUND, ROTATE)
VERDICT, ENDORSE, RETRACT = 19, 20, 24
AUTHORITY_MAX = 15
ON, SUPERSEDES = 1, 4
EDITOR = 2

# Why a record does not stand.
MISSING = "authority-missing"
MISPLACED = "out-of-place"
NO_ROOT = "root-not-in-force"
ROTATED = "rotated"
REVOKED = "revoked"
GRANT_FELL = "grant-fell"


class Judgement:
    """why maps the id of each record that does not stand to the reason."""

    def __init__(self, proof):
        self.records = proof.records
        self.payloads = proof.steps | {
            each.id: each.payload for each in proof.records.values()
        }
        self.claim = proof.subject
        self.why = {}
        self.team = {}     # Of each grant in force: the found record's id.
        self.next = {}     # Of each root grant that ended: the rotate record.
        self.revokes = {}  # Of each grant: its team's standing revoke records.
        self.root_keys = set()
        # Section 8.5, steps 1 to 4.
        self.follow_roots()
        self.judge_logs(self.of_kind(*ROOTS))
        of_roots = self.of_logs(*ROOTS)
        self.judge_logs(of_roots)
        self.find_members(of_roots)
        self.judge_logs(self.records.values())

    def of_kind(self, *kinds):
        return [
            each for each in self.records.values() if each.payload[1] in kinds
        ]

    def of_logs(self, *kinds):
        grants = {each.id for each in self.of_kind(*kinds)}
        return [
            each for each in self.records.values() if each.payload[2] in grants
        ]

    def follow_roots(self):
        for root in self.of_kind(FOUND):
            team = root.id
            while root:
                self.team[root.id] = team
                self.root_keys.add((team, root.key))
                following = [
                    each for each in self.of_kind(ROTATE)
                    if each.payload[2] == root.id and is_under(each, root)
                ]
                if following:
                    self.next[root.id] = min(following, key=lambda each: each.id)
                root = self.next.get(root.id)

    def find_members(self, records):
        for record in records:
            if record.id in self.why:
                continue
            team = self.team_of(record)
            if record.payload[1] == MEMBER:
                self.team[record.id] = team
            elif record.payload[1] == REVOKE:
                ended = (team, record.payload[7][0])
                self.revokes.setdefault(ended, []).append(record)

    def judge_logs(self, records):
        for record in records:
            if record.id not in self.why:
                why = self.judge(record)
                if why:
                    self.why[record.id] = why

    def judge(self, record):
        """Why a record does not stand; None where it does."""
        kind, auth = record.payload[1], record.payload[2]
        if kind == FOUND or record.id in self.team:
            return None
        if not self.has_authority(record):
            return MISSING
        if kind == ROTATE:
            return NO_ROOT
        is_root = self.records[auth].payload[1] in ROOTS
        if not is_root and kind <= AUTHORITY_MAX:
            return MISPLACED
        if auth not in self.team:
            return NO_ROOT if self.why[auth] == NO_ROOT else GRANT_FELL
        if is_root:
            ends = [self.next[auth]] if auth in self.next else []
            return None if self.is_spared(record, ends) else ROTATED
        ends = self.revokes.get((self.team[auth], auth), [])
        return None if self.is_spared(record, ends) else REVOKED

    def has_authority(self, record):
        """Section 8.1: whether all grants up to the found record are there, and
        each record is its grant's."""
        may_be_member = True
        while record.payload[1] != FOUND:
            grant = self.records.get(record.payload[2])
            if grant is None or not is_under(record, grant):
                return False
            if grant.payload[1] == MEMBER and not may_be_member:
                return False
            may_be_member = False
            record = grant
        return True

    def is_spared(self, record, ends):
        return all(self.is_good(record, each) for each in ends)

    def is_good(self, record, end):
        """Whether a record is one of the last good ones that a revoke or
        rotate record names, or an ancestor of one."""
        seen = set()
        found = list(end.payload[7][1])
        while found:
            each = found.pop()
            if each == record.id:
                return True
            if each in seen or each not in self.payloads:
                continue
            seen.add(each)
            found += self.followed(self.payloads[each])
        return False

    def followed(self, payload):
        for each in payload[4]:
            below = self.payloads.get(each)
            if below and below[2] == payload[2] and below[3] < payload[3]:
                yield each

    # 8.5, step 5: what standing records say.

    def counts(self, record):
        return record.id not in self.why

    def team_of(self, record):
        return self.team[record.payload[2]]

    def is_root(self, record):
        return self.records[record.payload[2]].payload[1] != MEMBER

    def is_editor(self, record):
        grant = self.records[record.payload[2]]
        return self.is_root(record) or grant.payload[7][1] == EDITOR

    def person(self, record):
        if (self.team_of(record), record.key) in self.root_keys:
            return "root"
        return record.key

    def on(self, kind, target):
        """Records of a kind that count and speak of another, with its team's
        authority."""
        return [
            each for each in self.of_kind(kind)
            if self.counts(each) and names(each, ON, target.id)
            and self.team_of(each) == self.team_of(target)
        ]

    def is_retracted(self, record):
        if record.payload[1] <= AUTHORITY_MAX or record.payload[1] == RETRACT:
            return False
        return any(
            self.is_editor(each) or self.person(each) == self.person(record)
            for each in self.on(RETRACT, record)
        )

    def is_published(self, verdict):
        if self.is_root(verdict):
            return True
        persons = {
            self.person(each) for each in self.on(ENDORSE, verdict)
            if self.is_editor(each) and not self.is_retracted(each)
        }
        asked = self.records[verdict.payload[2]].payload[7][2]
        return len(persons - {self.person(verdict)}) >= asked

    def is_superseded(self, verdict):
        return any(
            names(each, SUPERSEDES, verdict.id)
            and self.is_published(each) and not self.is_retracted(each)
            for each in self.verdicts()
            if self.counts(each) and self.team_of(each) == self.team_of(verdict)
        )

    def verdicts(self):
        return [
            each for each in self.of_kind(VERDICT)
            if names(each, ON, self.claim)
        ]

    def verdict(self, verdict):
        if verdict.id in self.why:
            return {"current": False}
        said = {
            "published": self.is_published(verdict),
            "superseded": self.is_superseded(verdict),
            "retracted": self.is_retracted(verdict),
        }
        said["current"] = (
            said["published"] and not said["superseded"]
            and not said["retracted"] and self.counts(verdict)
            and verdict.body is not None and not verdict.is_malformed
        )
        return said


def names(record, relation, target):
    return [relation, target] in record.payload.get(8, [])


def is_under(record, grant):
    """Whether a record is signed with the key of the grant that it names."""
    if record.payload[1] == ROTATE:
        hashed = hashlib.sha256(record.key).digest()
        return grant.payload[1] in ROOTS and grant.payload[7][0] == hashed
    if grant.payload[1] == MEMBER:
        return grant.payload[7][0] == record.key
    return grant.payload[1] in ROOTS and grant.key == record.key


def standing_of(ratings):
    if len(ratings) < 2:
        return ["none", "single"][len(ratings)]
    if len(set(ratings)) == 1:
        return "agreed"
    if set(ratings) <= {1, 2} or set(ratings) <= {4, 5, 6}:
        return "close"
    return "contested"


def judge(proof):
    """Why records do not stand, what the verdicts are, and the standing."""
    judgement = Judgement(proof)
    verdicts = {
        each.id: judgement.verdict(each) for each in judgement.verdicts()
    }
    ratings = [
        decode(proof.records[each].body)[1]
        for each, said in verdicts.items() if said["current"]
    ]
    return judgement.why, verdicts, standing_of(ratings)
