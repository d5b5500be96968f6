# SPDX-License-Identifier: Apache-2.0
"""What a desk last meant by its acts on one check. It knows no records.

An act's turn (0 to 2) chooses its new words, so no two acts write the same."""

from collections import namedtuple

MUST, MAY, CANNOT = "must", "may", "cannot"  # Whether an act takes effect.
NAME, BLACK = "<name>", "█████"
# A large mend and two small ones, since an import matches rows by their likeness.
TYPOS = [("teh samll yelolw fihsing", "the small yellow fishing"),
         ("woden", "wooden"), ("peir", "pier")]
VERBS = ["sold", "stole", "painted"]
FIRST_SPEAKER = "Mayor Quill"
SPEAKERS = ["Deputy Marsh", "Captain Reed", "Judge Alder"]
HEADLINES = ["What the logbook says", "What the pilot saw", "What divers found"]

MINOR = {"mend-claim", "mend-reasons", "edit-source"}
CORRECTIONS = {"reword", "speaker", "reverse", "import"}
EDITS = MINOR | CORRECTIONS

# A finding was given for some words and a speaker. A minor edit changes it in place.
Finding = namedtuple("Finding", "rating headline words speaker")
# findings: those that may count, oldest first. rival: a concurrent one.
# loss: why there is none; "unrated" stands for any reason.
# borrowed: the ratings that a partner has taken over. earlier: a finding that stays
# with its words, while today's words are not rated.
Check = namedtuple("Check", "words speaker findings rival loss is_down has_source "
                   "sheet_rating is_finding_edited borrowed earlier", defaults=[None])

WORDS = f"{NAME} sank teh samll yelolw fihsing woden boat at <town> peir."
FIRST = Check(WORDS, FIRST_SPEAKER, (Finding("false", "What the port says", WORDS, FIRST_SPEAKER),),
              None, None, False, True, "false", False, ())


def shown(check):
    """The findings that readers get."""
    return [] if check.is_down else [*check.findings[-1:], *filter(None, [check.rival])]


def given(check):
    """The ratings that the desk stands by, for whichever words."""
    return {each.rating for each in [*shown(check), check.earlier] if each}


def state(check):
    if check.is_down:
        return "taken-down"
    return "rated" if check.findings else check.loss


def applies(check, act):
    is_rated, is_black = bool(check.findings), BLACK in check.words
    if act in ("takedown", "undo"):
        return MUST if check.is_down == (act == "undo") else CANNOT
    if act == "blackout":
        return CANNOT if is_black else MUST
    if act == "borrow":
        return MUST if shown(check) else CANNOT
    if (check.loss == "withdrawn" or (act in ("retract", "mend-reasons") and not is_rated)
            or (act in ("edit-source", "withdraw-source") and not check.has_source)):
        return CANNOT
    if act == "import":
        if is_black or not shown(check):
            return CANNOT
        return MAY if check.is_finding_edited else MUST
    if act in ("retract", "withdraw", "withdraw-source"):
        return MUST
    return MUST if shown(check) else MAY


def sheet_rating(check):
    """The rating of the next changed row."""
    return "mostly-true" if "false" in check.sheet_rating else "mostly-false"


def with_claim(check, words, speaker, is_minor=False):
    if not check.findings:
        return check._replace(words=words, speaker=speaker, loss="unrated")
    kept = check.findings[:-1] if is_minor else check.findings
    finding = check.findings[-1]._replace(words=words, speaker=speaker)
    return check._replace(words=words, speaker=speaker, findings=(*kept, finding))


def with_rating(check, rating, turn):
    finding = Finding(rating, HEADLINES[turn], check.words, check.speaker)
    return check._replace(findings=(*check.findings, finding), loss=None)


def blacked_out(check):
    """Earlier findings have the name in their reasons, so they are erased."""
    words = check.words.replace(NAME, BLACK)
    return check._replace(
        words=words, loss="unrated" if check.loss == "retracted" else check.loss,
        findings=tuple(each._replace(words=words) for each in check.findings[-1:]))


def after(check, act, turn):
    """The check after an act that has taken effect."""
    words, speaker, findings = check.words, check.speaker, check.findings
    if act == "mend-claim":
        return with_claim(check, words.replace(*TYPOS[turn]), speaker, is_minor=True)
    if act == "reword":
        return with_claim(check, words.replace(words.split()[1], VERBS[turn]), speaker)
    if act == "speaker":
        return with_claim(check, words, SPEAKERS[turn])
    if act == "reverse":
        rating = "false" if findings and "true" in findings[-1].rating else "true"
        return with_rating(check, rating, turn)._replace(is_finding_edited=True)
    if act == "import":
        rating = sheet_rating(check)
        return with_rating(check, rating, turn)._replace(sheet_rating=rating)
    if act == "retract":
        if len(findings) > 1 and findings[-2][2:] == (words, speaker):
            return check._replace(findings=findings[:-1], is_finding_edited=True)
        return check._replace(findings=(), loss="retracted")
    if act == "blackout":
        return blacked_out(check)
    if act == "borrow":
        return check._replace(borrowed=(*check.borrowed, findings[-1].rating))
    return check._replace(**{
        "mend-reasons": {"is_finding_edited": True},
        "withdraw-source": {"has_source": False},
        "withdraw": {"findings": (), "loss": "withdrawn"},
        "takedown": {"is_down": True}, "undo": {"is_down": False}}.get(act, {}))


# Of two acts that missed each other, the one in the earlier group decides.
RANKS = [{"blackout"}, {"withdraw"}, {"retract"}, CORRECTIONS, MINOR, {"place"}]


def rank(act):
    return next((n for n, group in enumerate(RANKS) if act in group), len(RANKS))


def merged_without_finding(*sides):
    """No record tells a new rating and a new wording from the same two in turn."""
    rated, other = sorted(sides, key=lambda side: not side.findings)
    if other.findings:
        return [rated._replace(rival=other.findings[-1])]
    if not rated.findings:
        return sides
    if rated.words == other.words:
        return [with_claim(rated, other.words, other.speaker)]
    return [other._replace(earlier=rated.findings[-1])]


def merged(base, *sides):
    """The checks that are right after two acts on nodes that were apart. A side
    is (act, check); its act is None if it had no effect."""
    (act, one), (other_act, other) = sorted(sides, key=lambda side: rank(side[0]))
    if act == "blackout" and other_act in ("withdraw", "retract"):
        loss = "withdrawn" if other_act == "withdraw" else "unrated"
        right = [one._replace(findings=(), loss=loss)]
    elif act == "blackout" and other_act in EDITS:
        # The edit is late. A rating that it has changed must not stay.
        right = [one] if other_act not in ("reverse", "import") else []
        right += [one._replace(findings=(), loss="unrated")] if other_act in CORRECTIONS else []
    elif not base.findings and {act, other_act} <= EDITS | {"place"}:
        right = merged_without_finding(one, other)
    elif {act, other_act} <= CORRECTIONS:
        right = [one._replace(rival=other.findings[-1]),
                 other._replace(rival=one.findings[-1])]
    else:
        right = [one, other] if {act, other_act} <= MINOR | {"place"} else [one]
    is_down = one.is_down if one.is_down != base.is_down else other.is_down
    has_source = one.has_source and other.has_source
    # A late edit has retracted the source, and its new version waits for an editor.
    has_source &= (act, other_act) != ("blackout", "edit-source")
    return [each._replace(is_down=is_down, has_source=has_source) for each in right]
