// SPDX-License-Identifier: Apache-2.0
//
// Seals or opens one seed. Argon2id takes seconds and 256 MiB, so it runs in a
// worker: the page stays alive, and the memory is freed with the worker.
import "./vendor/hash-wasm/argon2.umd.min.js";
import { xchacha20poly1305 } from "./vendor/noble-ciphers/chacha.js";

addEventListener("message", async ({ data }) => {
  const [passes, memory, salt, nonce, input] = data.seal;
  let error = "no-memory";
  try {
    const key = await Reflect.get(globalThis, "hashwasm").argon2id({
      password: data.passphrase,
      salt,
      iterations: passes,
      memorySize: Math.floor(memory / 1024),
      parallelism: 1,
      hashLength: 32,
      outputType: "binary",
    });
    error = "passphrase";
    const cipher = xchacha20poly1305(key, nonce, data.context);
    postMessage({ bytes: Reflect.get(cipher, data.action)(input) });
  } catch {
    postMessage({ error });
  }
});
