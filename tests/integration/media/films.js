// SPDX-License-Identifier: Apache-2.0
//
// Videos for the tests. They need ffmpeg.
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";

import { scratch } from "../../driver/index.js";

let recorded;

/** Two seconds as MP4, with a mark that tells it from others. */
export function film(mark, size = 0) {
  const path = join(scratch, "recorded.mp4");
  if (!recorded) {
    const input = ["-f", "lavfi", "-i", "testsrc=d=2:s=64x48:r=5"];
    const output = ["-pix_fmt", "yuv420p", "-movflags", "+faststart", path];
    execFileSync("ffmpeg", ["-v", "error", ...input, ...output]);
    recorded = fs.readFileSync(path);
  }
  const box = Buffer.from(`....free${mark}`);
  box.writeUInt32BE(Math.max(size - recorded.length, box.length));
  return Buffer.concat([recorded, box]);
}

/** Like a browser's File of that size, with zeros after its first bytes. */
export const padded = (head, size, name) => ({
  name,
  size,
  slice(from, to) {
    const part = Buffer.alloc(Math.min(to, size) - from);
    head.subarray(from, to).copy(part);
    return new Blob([part]);
  },
});

export const longFilm = (mark, size) => padded(film(mark, size), size, "a.mp4");
