# SPDX-License-Identifier: Apache-2.0
"""Video and sound at the command line: in, out, and what is refused."""

import json
import os
import pathlib

from driver import check, main, new_desk, new_ledger, run
from integration.media.films import LARGE, MIB, cite, film, hash_of, recorded, write


def capture(ledger, *words, code=0, **more):
    """Returns the capture's body, and what the command said."""
    done = ledger.attempt("capture", "--unsigned", *words, text=False, **more)
    check(done.returncode == code, done)
    return bytes.fromhex(done.stdout.decode()), done.stderr.decode()


def says(answer, words):
    check(words in answer[1], answer)


def the_bytes_tell_the_type_and_a_cut(folder, _):
    ledger = new_ledger(folder, "desk")
    types = {"mp4": "video/mp4", "mov": "video/quicktime", "webm": "video/webm",
             "mkv": "video/matroska", "ogg": "audio/ogg", "wav": "audio/wav",
             "mp3": "audio/mpeg", "flac": "audio/flac", "m4a": "audio/mp4"}
    for ending, wanted in types.items():
        data = recorded()[ending]
        body, said = capture(ledger, "-", stdin=data)
        check(wanted.encode() in body and said == "", (ending, body, said))
        if ending != "flac":
            cut = data[:len(data) * 3 // 4]
            says(capture(ledger, "-", stdin=cut), "is cut off. It is saved")


def unusual_recordings_are_not_mislabelled(folder, _):
    ledger = new_ledger(folder, "desk")
    films = recorded()
    for name, data, wanted in (("a.wav", films["rf64"], b"audio/wav"),
                               ("a.mpg", films["m2v"], b"video/mpeg"),
                               ("a.mp3", bytes(400) + films["mp3"], b"audio/mpeg"),
                               ("b.mp3", bytes(4000) + films["mp3"], b"")):
        body, said = capture(ledger, write(folder, name, data))
        check(wanted in body and said == "", (name, body, said))


def small_faulty_files_are_saved_with_a_warning(folder, _):
    ledger = new_ledger(folder, "desk")
    says(capture(ledger, write(folder, "text.mp4", b"Log in first.")),
         "is not the video or sound")
    says(capture(ledger, "-", "--media-type=audio/wav",
                 stdin=recorded()["mp4"]), "is not the video or sound")
    hollow = b"\0\0\0\x0cftypisom\0\0\0\x08moov\0\0\0\x08mdat"
    says(capture(ledger, "-", stdin=hollow), "No video or sound can be read")
    says(capture(ledger, "-", stdin=recorded()["mp4"],
                 env={**os.environ, "PATH": folder}), "the package ffmpeg")


def large_faulty_files_are_refused(folder, _):
    ledger = new_ledger(folder, "desk")
    text = write(folder, "text.mp4", b"Log in first.")
    cut = film(folder, "cut.mp4", 2 * LARGE, box=b"mdat")
    for path in text, cut:
        os.truncate(path, LARGE)
    says(capture(ledger, text, code=3), "at most 64 MiB")
    says(capture(ledger, cut, code=3), "is cut off")
    says(capture(ledger, film(folder, "long.mp4", 2048 * MIB + 1), code=3),
         "at most 2 GiB")
    says(capture(ledger, film(folder, "a.mp4", LARGE), "--media-type=text/html",
                 code=3), "is video/mp4")
    left = list(pathlib.Path(ledger, "captures").iterdir())
    check(left == [], left)


def a_large_video_goes_in_and_out(folder, _):
    ledger = new_desk(folder)
    path = film(folder, "flood.mp4", LARGE)
    sha256 = hash_of(path)
    saved, claim = cite(ledger, path)
    capture(ledger, "-", stdin=pathlib.Path(path).read_bytes())
    ledger.run("load", write(folder, "m.json", json.dumps({
        "format": "assay-manifest/1",
        "captures": [{"file": "flood.mp4", "sha256": sha256}]}).encode()))
    ledger.run("chain", claim)
    ledger.run("capture", "--text", saved, code=1)
    os.environ.update(TMPDIR=folder, DISPLAY="", WAYLAND_DISPLAY="")
    copy = ledger.run("capture", "--open", saved)
    del os.environ["TMPDIR"]
    check(hash_of(copy) == sha256, "the copy differs")

    exported, other = f"{folder}/all.assay", new_ledger(folder, "other")
    ledger.run("export", "--all", "--captures", "--output", exported)
    other.run("import", exported)
    check(hash_of(other.saved_file(sha256)) == sha256, "the import differs")


def an_erased_video_is_linked_aside_and_back(folder, _):
    ledger = new_desk(folder)
    path = film(folder, "flood.mp4", LARGE)
    saved = ledger.run("capture", path)
    member = ledger.run("key", "new", "--name", "thief", stdin="")
    root = "--ledger", ledger, "--as", "desk"
    run(*root, "team", "member", member, "--name", "Thief", "--role", "editor")
    ledger.run("--as", "thief", "retract", saved, "--erase",
               "--reason", "Private.")
    check(not ledger.saved_file(hash_of(path)).exists(), "it is still there")
    (aside,) = pathlib.Path(ledger, "aside").glob("*.page")
    check(hash_of(aside) == hash_of(path), "it is not set aside")
    inode = aside.stat().st_ino
    run(*root, "team", "revoke", member, "--nothing-good")
    check(ledger.saved_file(hash_of(path)).stat().st_ino == inode, "it is a copy")
    ledger.run("check")


main([the_bytes_tell_the_type_and_a_cut,
      unusual_recordings_are_not_mislabelled,
      small_faulty_files_are_saved_with_a_warning,
      large_faulty_files_are_refused, a_large_video_goes_in_and_out,
      an_erased_video_is_linked_aside_and_back])
