# SPDX-License-Identifier: Apache-2.0
"""Opens ledgers and files that a released version has written.

tests/releases/COMMIT/scenes/SUBJECT.tar.gz has a folder for each scene. The
release's programs made it, and its made.json has the ids that a test needs.
"""

import json
import pathlib
import time

from .clock import Clock
from .ledger import Ledger
from .programs import SOURCE, execute


class Scene:
    """Scene(folder, "COMMIT/SUBJECT", name) unpacks a scene into folder/name.
    The members of made.json are its attributes. Every scene has the desk's
    team, and the time at which the release had finished."""

    def __init__(self, folder, archive, name):
        commit, subject = archive.split("/")
        execute(["tar", "--no-same-owner", "-C", folder, "-xzf",
                 SOURCE / f"tests/releases/{commit}/scenes/{subject}.tar.gz", name], code=0)
        self.folder = pathlib.Path(folder, name)
        vars(self).update(json.loads((self.folder / "made.json").read_bytes()))

    def ledger(self, name="desk", env=None):
        ledger = Ledger(self.folder, name, env=env)
        ledger.team = self.team
        return ledger

    def age_s(self):
        """Less a minute, so that nothing of the scene lies in the future."""
        return int(time.time()) - self.time - 60

    def clock(self):
        """A clock that goes on from the scene's time."""
        clock = Clock(self.folder)
        clock.set(-self.age_s())
        return clock
