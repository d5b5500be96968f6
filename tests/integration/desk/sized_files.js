// SPDX-License-Identifier: Apache-2.0
//
// Files of a given size, for each way of saving.
import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";

export const text = (size) => new Blob([randomBytes(size / 2).toString("hex")]);

/** A WAV file of noise. */
export function sound(size) {
  const file = randomBytes(size);
  file.write("RIFF....WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data", "latin1");
  file.writeUInt32LE(size - 8, 4);
  file.writeUInt32LE(size - 44, 40);
  return new Blob([file]);
}

/** A small web archive with pages of these sizes. */
export function archive(...sizes) {
  const records = sizes.map((size, index) => {
    const answer = `HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<p>${`${index}`.repeat(size)}`;
    return gzipSync([
      "WARC/1.1", "WARC-Type: response", `WARC-Target-URI: https://a.example/${index}`,
      "WARC-Date: 2025-01-01T00:00:00Z", "Content-Type: application/http; msgtype=response",
      `Content-Length: ${answer.length}`, "", answer, "", "",
    ].join("\r\n"));
  });
  return Object.assign(new Blob(records), { name: "pages.warc.gz" });
}
