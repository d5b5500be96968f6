# SPDX-License-Identifier: Apache-2.0
"""Stills and copies show what a player shows, also of unusual recordings."""

import json
import pathlib
import shutil
import subprocess

from driver import check, main, new_ledger, same
from integration.media.films import recorded, write

TAG = ("-metadata", "title=A walk")  # So that readers get a copy.


def run(program, *words):
    return subprocess.run([program, "-v", "error", *words], check=True,
                          stdout=subprocess.PIPE).stdout


def make(folder, name, source, *options):
    path = write(folder, name, b"")
    run("ffmpeg", "-f", "lavfi", "-i", source, *options, *TAG, "-y", path)
    return path


def screen_recording(folder, name, frames, *options):
    """Green, red from 0:01 and blue from 0:08 on, with only some of its frames."""
    return make(folder, name, "color=lime:s=64x48:r=10:d=15,drawbox=c=red:t=fill:enable='gte(t,1)',"
                "drawbox=c=blue:t=fill:enable='gte(t,8)'", *options, "-vf", f"select='{frames}'",
                "-fps_mode", "vfr", "-c:v", "libx264", "-bf", "0")


class Shown:
    def __init__(self, folder):
        self.desk = new_ledger(folder, "desk").keep_files()
        self.desk.new_team("Harbor", "--hold", "yes")

    def words(self, path, how, moment):
        return ("claim", "add", "--text", "So.", "--capture", self.desk.run("capture", path),
                "--show", how, "--moment", str(moment))

    def file(self, path, how, moment=0):
        claim = self.desk.run(*self.words(path, how, moment))
        copy = self.desk.json("chain", claim)["claim"]["places"][0]["archived"]
        return self.desk.saved_file(copy["sha256"])

    def colour(self, path, moment):
        return colour_of(pixels_of(self.file(path, "picture", moment))[:3])


def pixels_of(file):
    return run("ffmpeg", "-i", file, "-f", "rawvideo", "-pix_fmt", "rgb24", "-")


def colour_of(pixel):
    return ("red", "green", "blue")[pixel.index(max(pixel))] if max(pixel) > 99 else "black"


def track_of(file, kind):
    return json.loads(run("ffprobe", "-of", "json", "-show_streams", "-select_streams", kind,
                          file))["streams"][0]


def a_still_is_the_frame_on_the_screen(folder, _):
    shown = Shown(folder)
    for name in "indexed.mp4", "plain.ts":
        path = screen_recording(folder, name, "lt(n,15)+gt(n,90)")
        same([shown.colour(path, moment) for moment in (0, 1, 4, 10)],
             ["green", "red", "red", "blue"])


def the_last_frame_stands_while_the_sound_goes_on(folder, _):
    shown = Shown(folder)
    path = screen_recording(folder, "a.mp4", "lt(n,11)", "-f", "lavfi", "-i", "sine=d=14:r=8000")
    same(shown.colour(path, 13), "red")
    shown.desk.run(*shown.words(path, "picture", 60), code=3)


def a_copy_keeps_its_length_and_states_its_colours(folder, _):
    path = screen_recording(folder, "a.mp4", "lt(n,20)+eq(n,140)")
    track = track_of(Shown(folder).file(path, "player"), "v")
    check(float(track["duration"]) > 13, track)
    same({track[f"color_{name}"] for name in ("space", "transfer", "primaries")}, {"bt709"})


def a_reserved_colour_space_counts_as_none(folder, _):
    shown = Shown(folder)
    path = make(folder, "a.mp4", "color=red:s=64x48:r=5:d=1", "-c:v", "libx264",
                "-bsf:v", "h264_metadata=matrix_coefficients=3")
    for how in "picture", "player":
        same(colour_of(pixels_of(shown.file(path, how))[:3]), "red")


def a_part_of_another_shape_gets_bars(folder, _):
    parts = [make(folder, f"{start}.ts", f"color=red:s={size}:r=5:d=1", "-c:v", "libx264",
                  "-bf", "0", "-output_ts_offset", str(start))
             for start, size in enumerate(("96x48", "48x96"))]
    path = write(folder, "turned.ts", b"".join(pathlib.Path(part).read_bytes() for part in parts))
    pixels = pixels_of(Shown(folder).file(path, "player"))
    same({colour_of(corner) for corner in (pixels[:3], pixels[-3:])}, {"red", "black"})


def a_turned_video_with_wide_pixels_gets_no_bars(folder, _):
    path = make(folder, "a.mp4", "color=red:s=64x48:r=5:d=1,setsar=3/2", "-c:v", "libx264")
    with open(path, "r+b") as file:
        file.seek(file.read().index(b"tkhd") + 44)
        file.write(bytes.fromhex("00000000 00010000 00000000 ffff0000 00000000"))
    copy = Shown(folder).file(path, "player")
    pixels, track = pixels_of(copy), track_of(copy, "v")
    same((track["width"], track["height"], colour_of(pixels[:3]), colour_of(pixels[-3:])),
         (32, 64, "red", "red"))


def the_default_sound_is_copied(folder, _):
    path = make(folder, "a.mp4", "sine=d=1:r=44100", "-f", "lavfi", "-i", "sine=d=1:r=48000",
                "-map", "0", "-map", "1", "-disposition:0", "0", "-disposition:1", "default")
    same(track_of(Shown(folder).file(path, "player"), "a")["sample_rate"], "48000")


def a_failure_is_told_in_the_words_of_ffmpeg(folder, _):
    """The lines and the exit code are those of ffmpeg 7.1."""
    shown, path = Shown(folder), write(folder, "a.mkv", recorded()["mkv"])
    (shown.desk.folder / "ffprobe").symlink_to(shutil.which("ffprobe"))
    shown.desk.write("ffmpeg", "#!/bin/sh\nprintf '[graph @ 0x7f] Invalid color space\\n"
                     "Error reinitializing filters!\\nNothing was written\\nprogress=end\\n' >&2\n"
                     "exit 234\n", 0o755)
    for how in "picture", "player":
        done = shown.desk.attempt(*shown.words(path, how, 1), env={"PATH": str(folder)})
        said = " ".join(done.stderr.split())
        check('ffmpeg said: "Invalid color space [...] Nothing was written"' in said, said)
        check("too large" not in said, said)


main([a_still_is_the_frame_on_the_screen, the_last_frame_stands_while_the_sound_goes_on,
      a_copy_keeps_its_length_and_states_its_colours, a_reserved_colour_space_counts_as_none,
      a_part_of_another_shape_gets_bars, a_turned_video_with_wide_pixels_gets_no_bars,
      the_default_sound_is_copied, a_failure_is_told_in_the_words_of_ffmpeg])
