# SPDX-License-Identifier: Apache-2.0
"""What readers and partners get of a phone's files, at the command line."""

import json
import pathlib
import shutil
import subprocess

from driver import check, main, new_desk, new_ledger, same, web
from integration.media.films import hash_of, photo_with_position, recorded, write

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
    desk = new_ledger(folder, "desk").keep_files()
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


def a_cited_photo_goes_out_as_a_copy(folder, _):
    desk = holding_desk(folder)
    original = desk.run("capture", photo_with_position(folder), "--author", "The port")
    for options in ("--show", "picture"), ():
        claim, copy, file, _ = show(desk, original, *options)
        check(copy["derived"] == "converted" and b"Exif" not in file.read_bytes(), copy)
        same((copy["author"], desk.json("chain", claim)["claim"]["speaker"]), ("The port", None))
    same(show(desk, original, "--quote", "No entry")[2].read_bytes(), b"A file that the desk keeps private")
    same(show(desk, original, "--show", "picture", "--whole")[1]["record"]["id"], original)


def nothing_of_a_recording_leaves_unless_it_is_shown(folder, _):
    desk, path = new_desk(folder).keep_files(), write(folder, "a.mp4", recorded()["mp4"])
    claim, _, file, _ = show(desk, path, "--moment", "1")
    same(file.read_bytes(), b"A file that the desk keeps private")
    same(desk.json("chain", claim)["claim"]["places"][0]["moment_s"], 1)
    same(show(desk, path, "--quote", "It is red")[2].read_bytes(), b"A file that the desk keeps private")
    same(show(desk, path, "--moment", "1", "--show", "picture")[1]["derived"], "still")
    same(show(desk, path, "--show", "player")[1]["derived"], "converted")
    check(recorded()["mp4"] not in pathlib.Path(desk.export()).read_bytes(), "the video has left")


def a_public_voice_note_is_converted(folder, _):
    desk, path = new_desk(folder).keep_files(), write(folder, "note.m4a", b"")
    run("ffmpeg", "-f", "lavfi", "-i", "sine=d=1:r=8000", "-brand", "3gp4",
        "-metadata", f"location={POSITION}", "-f", "mp4", "-y", path)
    original = desk.run("capture", path, "--whole")
    _, copy, file, _ = show(desk, original, "--show", "player")
    same((copy["media_type"], copy["derived"]), ("audio/mp4", "converted"))
    check(b"loci" not in file.read_bytes(), "readers get the position")


def refusal(desk, capture, **more):
    done = desk.attempt("claim", "add", "--text", "It hums.", "--capture", capture,
                        "--show", "player", **more)
    check(done.returncode != 0 and not done.stdout, done.stdout)
    return " ".join(done.stderr.split())


def without_ffmpeg_no_recording_is_shown(folder, _):
    desk, bare = new_desk(folder).keep_files(), {"env": {"PATH": str(folder)}}
    said = refusal(desk, desk.run("capture", write(folder, "a.mp4", recorded()["mp4"])), **bare)
    check("package ffmpeg" in said, said)


def a_failed_conversion_publishes_nothing(folder, _):
    desk, path = holding_desk(folder), write(folder, "talk.mkv", b"")
    run("ffmpeg", "-f", "lavfi", "-i", "sine=d=30", "-c:a", "flac", "-metadata", "artist=Pia",
        "-y", path)
    original = desk.run("capture", path)
    # A converter that fails has written nothing but its own output.
    (desk.folder / "ffprobe").symlink_to(shutil.which("ffprobe"))
    desk.write("ffmpeg", f"#!/bin/sh\necho >>/dev/stdin\necho >>{path}\nexit 1\n", 0o755)
    before = hash_of(path)
    said = refusal(desk, original, env={"PATH": str(folder)})
    check("no copy of the file" in said, said)
    same({hash_of(path), hash_of(desk.saved_file(before))}, {before})
    # The file has its full size, but ffmpeg stops without an error in the middle.
    data = pathlib.Path(path).read_bytes()
    half = data[:len(data) // 2].ljust(len(data), b"\0")
    said = refusal(desk, desk.run("capture", write(folder, "half.mkv", half)))
    check("plays to its end" in said, said)


def a_longer_second_track_is_no_damage(folder, _):
    desk, path = holding_desk(folder), write(folder, "two.mp4", b"")
    run("ffmpeg", "-f", "lavfi", "-i", "sine=d=2", "-f", "lavfi", "-i", "sine=d=20",
        "-map", "0", "-map", "1", "-y", path)
    same(show(desk, desk.run("capture", path), "--show", "player")[1]["derived"], "converted")


def a_manifest_names_only_copies(folder, _):
    desk = new_desk(folder).keep_files()
    photo_with_position(desk.folder)
    ids = desk.load(captures=[{"key": "a", "file": "photo.jpg"}], claims=[
        {"key": "b", "text": "It is blue.", "places": [{"capture": "a", "show": "picture"}, {"capture": "a"}]}])
    same([place["archived"]["derived"] for place in desk.json("chain", ids["b"])["claim"]["places"]],
         ["converted"] * 2)
    check(desk.state(ids["a"])["is_waiting"], "the original is public")


def a_private_original_takes_its_copy_along(folder, _):
    desk = holding_desk(folder)
    original = desk.run("capture", photo_with_position(folder))
    claim, copy, file, _ = show(desk, original, "--show", "picture")
    desk.run("publish", claim)
    desk.run("hide", original)
    desk.run("site", desk.folder / "site")
    check(not list(desk.folder.glob("site/claim/*/evidence/*")), "the copy is shown")
    desk.run("hide", "--undo", original)
    desk.run("site", desk.folder / "site")
    check(list(desk.folder.glob("site/claim/*/evidence/*")), "the copy stays hidden")
    desk.run("retract", original, "--erase", "--reason", "Asked.")
    check(desk.state(copy["record"]["id"])["retraction"] and not file.exists(), "the copy stays")


def a_whole_file_must_play_as_it_is(folder, _):
    desk, path = new_desk(folder).keep_files(), write(folder, "a.mp4", recorded()["mp4"])
    same(show(desk, path, "--show", "player", "--whole")[1]["sha256"], hash_of(path))
    unplayable, before = write(folder, "a.mkv", recorded()["mkv"]), desk.run("log")
    desk.refuses("browsers don't play", "claim", "add", "--text", "So.", "--capture", unplayable,
                 "--show", "player", "--whole", code=3)
    same(desk.run("log"), before)
    same(show(desk, unplayable, "--show", "player")[1]["media_type"], "video/mp4")


def a_fetched_recording_is_converted_only_to_play(folder, _):
    desk = new_desk(folder).keep_files()
    site = web.Web({"/a.mp4": web.answer(recorded()["mp4"], Content_Type="video/mp4"),
                    "/a.mkv": web.answer(recorded()["mkv"], Content_Type="video/x-matroska")})
    for path, derived in ("/a.mp4", None), ("/a.mkv", "converted"):
        capture = desk.run("capture", site.url(path), "--allow-private")
        same(show(desk, capture, "--show", "player")[1]["derived"], derived)


if __name__ == "__main__":
    main([only_a_clean_copy_of_a_video_is_published,
          a_cited_photo_goes_out_as_a_copy,
          nothing_of_a_recording_leaves_unless_it_is_shown,
          a_public_voice_note_is_converted,
          without_ffmpeg_no_recording_is_shown,
          a_failed_conversion_publishes_nothing,
          a_longer_second_track_is_no_damage,
          a_manifest_names_only_copies,
          a_private_original_takes_its_copy_along,
          a_whole_file_must_play_as_it_is,
          a_fetched_recording_is_converted_only_to_play])
