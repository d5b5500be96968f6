// SPDX-License-Identifier: Apache-2.0
//
// Browsers have their own hash functions only on pages that came over TLS.
import * as sha2 from "./vendor/noble-hashes/sha2.js";

// The library has no such comment of its own, and bundles must keep the notice.
/*! noble-hashes - MIT License (c) 2022 Paul Miller (paulmillr.com) */

/** @type {(bytes: Uint8Array) => Uint8Array<ArrayBuffer>} */
export const sha256 = (bytes) => sha2.sha256(bytes);

/** @type {(bytes: Uint8Array) => Uint8Array<ArrayBuffer>} */
export const sha512 = (bytes) => sha2.sha512(bytes);
