# SPDX-License-Identifier: Apache-2.0
"""The helpers of tests/integration/nodes.py, once for each version:
new.run() runs today's assay, old.run() the released one, and so does all else
in there. Without the released programs there is no old."""

import importlib.util
import os
import pathlib
import sys

INTEGRATION = pathlib.Path(__file__).resolve().parents[1] / "integration"


def load(name, assay, assayd):
    spec = importlib.util.spec_from_file_location(name,
                                                  INTEGRATION / "nodes.py")
    module = importlib.util.module_from_spec(spec)
    os.environ["ASSAY_BIN"], os.environ["ASSAYD_BIN"] = assay, assayd
    spec.loader.exec_module(module)
    return module


sys.path.append(str(INTEGRATION))
_today = os.environ["ASSAY_BIN"], os.environ["ASSAYD_BIN"]
old = None
if "RELEASED_ASSAY" in os.environ:
    old = load("old", os.environ["RELEASED_ASSAY"],
               os.environ["RELEASED_ASSAYD"])
    old.COMMIT = os.path.basename(os.environ["RELEASED_DIR"])
new = load("new", *_today)
