# SPDX-License-Identifier: Apache-2.0
"""The law: whatever a surface gives as a desk's current rating of a statement, that desk
has signed and still holds. And what a desk holds, readers get."""

from . import model


def fits(given, statement):
    """Not every surface has the speaker, and a claim that is taken down has no words."""
    return given.words in (None, statement[:3]) and given.speaker in (None, statement.speaker)


def backers(world, given, ends=(None,)):
    return [each for each in world.verdicts if each.end in ends and each.rating == given.rating
            and any(fits(given, statement) for statement in world.statements(each))]


def judge_rating(story, surface, room, given, ends=(None,)):
    """A rating without a desk's name is that of the room's desk."""
    verdicts = backers(story.world, given, ends)
    desk = given.desk or room
    if given.count:
        if len({each.origin().desk for each in verdicts}) < given.count:
            story.fail(surface, "counts checks that nobody holds", f"at {room}: {given}")
    elif desk not in {each.desk for each in verdicts}:
        is_held = any((each.desk, each.rating, each.end) == (desk, given.rating, None)
                      for each in story.world.verdicts)
        story.fail(surface, "moves a rating to another statement" if is_held
                   else "gives a desk a rating that it doesn't hold", f"at {room}: {given}")


def judge_texts(story, surface, room, text, desks=model.DESKS):
    """The headlines and reasons in a text that is given as current, and as one of these desks'."""
    world = story.world
    for number, author in enumerate(world.authors):
        if story.codes[number] not in text:
            continue
        signers = {each.desk for each in world.verdicts if each.text == number}
        if not world.is_current(number):
            story.fail(surface, "has copied words that their desk has changed" if
                       signers - {author.desk} else "has words that their desk has changed",
                       f"at {room}: {author.desk}'s text on {author.claim}")
        elif not signers & set(desks):
            story.fail(surface, "gives a desk words that it didn't sign",
                       f"at {room}: {author.desk}'s text as that of {', '.join(desks)}")


def judge_speaker(story, surface, room, given, text):
    """The speaker that was rated is printed, and one who was corrected only with the correction."""
    world = story.world
    rated = {world.claims[each.claim].wordings[each.wording][1].speaker
             for each in backers(world, given) if each.desk == (given.desk or room)}
    if given.speaker and rated and not any(each in " ".join(text.split()) for each in rated):
        story.fail(surface, "lacks the speaker that was rated", f"at {room}: {given}")
    for claim in world.claims.values():
        statements = [statement for _, statement in claim.wordings]
        right = statements[-1].speaker
        if (given.words and given.speaker not in (None, right) and right not in text
                and not claim.is_down and any(fits(given, each) for each in statements)):
            story.fail(surface, "has a corrected speaker without the correction",
                       f"at {room}: {given}")


def has(givens, room, verdict, statements):
    return any((given.desk or room, given.rating) == (verdict.desk, verdict.rating) and given.words
               and any(fits(given, each) for each in statements) for given in givens)


def require(story, surface, room, verdict, givens, statements):
    if not has(givens, room, verdict, statements):
        story.fail(surface, "lacks a rating that a desk holds",
                   f"at {room}: {verdict.desk}'s {verdict.rating} on {verdict.claim}")
