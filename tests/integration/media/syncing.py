# SPDX-License-Identifier: Apache-2.0
"""Videos between nodes: limits, breaks, and the pages beside them."""

import pathlib
import signal

from driver import check, main, new_desk, new_ledger, until
from integration.media.films import LARGE, MIB, cite, configure, film, hash_of, write

SLOW = "[captures]", "rate = 256K"
FAST = "[captures]", "rate = 1G"


def partners(folder):
    ours = new_desk(folder)
    theirs = new_ledger(folder, "partner")
    theirs.trust(ours.team)
    return ours, theirs


def publish(ledger, path):
    cite(ledger, path)
    return hash_of(path)


def arrived(ledger, sha256):
    path = pathlib.Path(ledger, "incoming", sha256)
    return path.stat().st_size if path.exists() else 0


def a_video_goes_on_after_restarts(folder, start):
    """The quota has room for the video, but not for its first part twice."""
    ours, theirs = partners(folder)
    sha256 = publish(ours, film(folder, "flood.mp4", LARGE))
    sender = start(ours, "--allow=open", configure(ours, *SLOW))
    words = "--peer", sender.address(), configure(
        theirs, "[captures]", f"quota = {LARGE * 10 // 9 + 1000}")
    receiver = start(theirs, *words)
    until(lambda: arrived(theirs, sha256) > MIB // 2, "a part")
    receiver.kill()
    before = arrived(theirs, sha256)
    receiver = start(theirs, *words)
    until(lambda: arrived(theirs, sha256) > before, "more")
    sender.kill()
    # A byte that was sent again would be wrong.
    with open(ours.saved_file(sha256), "r+b") as file:
        file.write(bytes(100))
    sender = start(ours, "--allow=open", configure(ours, *FAST),
                   listen=sender.ready()["listen"])
    receiver.wait("capture-kept", sha256=sha256)
    check(hash_of(theirs.saved_file(sha256)) == sha256, "it differs")
    receiver.end()


def pages_pass_videos(folder, start):
    ours, theirs = partners(folder)
    videos = [publish(ours, film(folder, f"{count}.mp4", 9 * MIB))
              for count in range(5)]
    page = publish(ours, write(folder, "page.txt", b"No flood."))
    sender = start(ours, "--allow=open",
                   configure(ours, "[captures]", "rate = 2M"))
    receiver = start(theirs, "--peer", sender.address(), configure(theirs))
    receiver.wait("capture-kept", sha256=page)
    kept = [line for line in receiver.seen if "event=capture-kept" in line]
    check(not any(video in line for video in videos for line in kept),
          "the page has waited for a video")
    receiver.end()


def an_operators_limits_hold(folder, start):
    ours, theirs = partners(folder)
    video = publish(ours, film(folder, "flood.mp4", 9 * MIB))
    sender = start(ours, "--allow=open", configure(ours, *FAST))
    for limit in "size-max = 8M", "media-max = 8M", "quota = 9500K":
        page = publish(ours, write(folder, "page.txt", limit.encode()))
        receiver = start(theirs, "--peer", sender.address(),
                         configure(theirs, "[captures]", limit))
        receiver.wait("capture-kept", sha256=page)
        check(not arrived(theirs, video) and not theirs.saved_file(video).exists(),
              limit)
        if not limit.startswith("quota"):
            receiver.end()
    configure(theirs, "[captures]", "size-max = 8M", "media-max = 9M")
    receiver.process.send_signal(signal.SIGHUP)
    receiver.wait("capture-kept", sha256=video)
    receiver.end()


main([a_video_goes_on_after_restarts, pages_pass_videos,
      an_operators_limits_hold])
