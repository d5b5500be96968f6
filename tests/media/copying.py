# SPDX-License-Identifier: Apache-2.0
"""What readers and partners get of a phone's files, at the command line."""

import json
import shutil
import subprocess

from driver import check, main, new_desk, new_ledger, same
from media.films import hash_of, photo_with_position, recorded, write

POSITION = "+12.3456+065.4321/"


def run(program, *words):
    return subprocess.run([program, "-v", "error", *words], check=True,
                          stdout=subprocess.PIPE).stdout


def phone_video(folder):
    """Red HDR video in HEVC, held upright, with a position and a time code."""
    path = write(folder, "phone.mov", b"")
    run("ffmpeg", "-f", "lavfi", "-i", "color=0xbf0000:s=96x64:r=5:d=2", "-f", "lavfi",
        "-i", "sine=d=2", "-vf", "format=gbrp,zscale=tin=bt709:pin=bt709:npl=203:"
        "t=arib-std-b67:p=bt2020:m=bt2020nc:r=tv,format=yuv420p10le", "-c:v", "libx265",
        "-x265-params", "log-level=none", "-timecode", "01:02:03:04",
        "-metadata", f"location={POSITION}", "-metadata:s:v", "handler_name=Secret", "-y", path)
    with open(path, "r+b") as file:
        file.seek(file.read().index(b"tkhd") + 44)
        file.write(bytes.fromhex("00000000 00010000 00000000 ffff0000 00000000"))
    return path


def holding_desk(folder):
    desk = new_ledger(folder, "desk")
    desk.new_team("Harbor", "--hold", "yes")
    return desk


def show(desk, capture, *options, **more):
    """The claim, what its place names, that file, and what the command said."""
    done = desk.attempt("claim", "add", "--text", "It is red.", "--capture", capture,
                        *options, **more)
    check(done.returncode == 0, done.stderr)
    claim = done.stdout.strip()
    copy = desk.json("chain", claim)["claim"]["places"][0]["archived"]
    return claim, copy, desk.saved_file(copy["sha256"]), " ".join(done.stderr.split())


def tracks_of(file):
    return json.loads(run("ffprobe", "-of", "json", "-show_streams", file))["streams"]


def only_a_clean_copy_of_a_video_is_published(folder, _):
    desk = holding_desk(folder)
    original = desk.run("capture", phone_video(folder), "--title", "The flag")
    for shown, derived, codecs in (("player", "converted", ["h264", "aac"]),
                                   ("picture", "still", ["mjpeg"])):
        claim, copy, file, said = show(desk, original, "--moment", "1", "--show", shown)
        same((copy["derived"], copy["title"]), (derived, "The flag"))
        tracks = tracks_of(file)
        same([track["codec_name"] for track in tracks], codecs)
        same((tracks[0]["width"], tracks[0]["height"]), (64, 96))
        check("side_data_list" not in tracks[0] and "Warning" not in said, (tracks, said))
        for trace in b"12.3456", b"loci", b"Secret":
            check(trace not in file.read_bytes(), trace)
        pixel = run("ffmpeg", "-i", file, "-f", "rawvideo", "-pix_fmt", "rgb24", "-")[:3]
        check(abs(pixel[0] - 191) < 20 and max(pixel[1:]) < 20, list(pixel))
        desk.run("publish", claim)
        check(not desk.state(copy["record"]["id"])["is_waiting"], "the copy is a draft")
    check(desk.state(original)["is_waiting"], "the original is public")


def a_photo_loses_its_position_or_its_author_is_told(folder, _):
    desk = holding_desk(folder)
    original = desk.run("capture", photo_with_position(folder))
    _, copy, file, _ = show(desk, original, "--show", "picture")
    check(copy["derived"] == "converted" and b"Exif" not in file.read_bytes(), copy)
    check("GPS position" in show(desk, original)[3], "no warning")


def a_public_voice_note_is_converted_with_a_warning(folder, _):
    desk, path = new_desk(folder), write(folder, "note.m4a", b"")
    run("ffmpeg", "-f", "lavfi", "-i", "sine=d=1:r=8000", "-brand", "3gp4",
        "-metadata", f"location={POSITION}", "-f", "mp4", "-y", path)
    original = desk.run("capture", path)
    _, copy, file, said = show(desk, original, "--show", "player")
    same((copy["media_type"], copy["derived"]), ("audio/mp4", "converted"))
    check(b"loci" not in file.read_bytes() and "partners can already get it" in said, said)
    _, whole, _, said = show(desk, original, "--show", "player", env={"PATH": str(folder)})
    same((whole["media_type"], whole["sha256"]), ("audio/mp4", hash_of(path)))
    check("the package ffmpeg" in said, said)
    # A converter that fails has written nothing but its own output.
    (desk.folder / "ffprobe").symlink_to(shutil.which("ffprobe"))
    desk.write("ffmpeg", f"#!/bin/sh\necho >>/dev/stdin\necho >>{path}\nexit 1\n", 0o755)
    done = desk.attempt("claim", "add", "--text", "It hums.", "--capture", original,
                        "--show", "player", env={"PATH": str(folder)})
    check(done.returncode != 0 and "no copy without it" in done.stderr, done.stderr)
    same({hash_of(path), hash_of(desk.saved_file(whole["sha256"]))}, {whole["sha256"]})


def only_a_plain_file_is_named_itself(folder, _):
    desk, path = new_desk(folder), write(folder, "a.mp4", recorded()["mp4"])
    same(show(desk, desk.run("capture", path), "--show", "player")[1]["sha256"], hash_of(path))
    unplayable = desk.run("capture", write(folder, "a.mkv", recorded()["mkv"]))
    same(show(desk, unplayable, "--show", "player")[1]["media_type"], "video/mp4")


main([only_a_clean_copy_of_a_video_is_published,
      a_photo_loses_its_position_or_its_author_is_told,
      a_public_voice_note_is_converted_with_a_warning,
      only_a_plain_file_is_named_itself])
