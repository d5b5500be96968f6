# SPDX-License-Identifier: Apache-2.0
"""Readers find a wording by its meaning only while they may read it."""

import functools

from stories.newsroom.turn import action
from stories.runner.area import expect
from integration.search import word_model

server = functools.cache(word_model.WordModel)


@action(1, commands="model use")
def search_by_meaning(turn):
    world, model = turn.world, turn.model
    world.server.run("model", "use", server().url)
    for check in model.checks:
        for wording in check.wordings:
            word = word_model.foreign(wording.marker)
            found = world.server.get(f"api/v1/claims?q={word}+{word}")
            if not check.may_show(wording):
                expect(wording.id not in found and wording.marker not in found,
                       "a secret is found by its meaning", wording.marker)
            elif check.public_wordings() == [wording] and check.is_shown():
                expect(wording.id in found, "a claim is not found by its meaning", found)
