// SPDX-License-Identifier: Apache-2.0
//
// The wall clock, as the programs see it.
import fs from "node:fs";
import { join } from "node:path";

import { scratch, source } from "./programs.js";

const library =
  process.env.ASSAY_SET_CLOCK ??
  join(source, "build/debug/tests/driver/libassay_set_clock.so");

/** The wall clock of programs that run with its env (integration/set_clock.c). */
export class Clock {
  constructor(seconds = 0) {
    this.file = join(fs.mkdtempSync(join(scratch, "clock-")), "clock");
    this.env = {
      LD_PRELOAD: library,
      ASSAY_TEST_CLOCK: this.file,
      ASAN_OPTIONS: `${process.env.ASAN_OPTIONS ?? ""}:verify_asan_link_order=0`,
    };
    fs.writeFileSync(this.file, "");
    this.set(seconds);
  }

  /** Ahead of the real time; also for running programs, which map the file. */
  set(seconds) {
    this.ahead = seconds;
    fs.writeFileSync(this.file, BigInt64Array.of(BigInt(seconds)), { flag: "r+" });
  }

  advance(seconds) {
    this.set(this.ahead + seconds);
  }

  /** Lets time pass for timers. */
  skip(seconds) {
    this.skipped = (this.skipped ?? 0) + seconds;
    fs.writeFileSync(this.file, BigInt64Array.of(BigInt(this.ahead), BigInt(this.skipped)), { flag: "r+" });
  }

  /** In seconds since 1970. */
  now() {
    return Math.floor(Date.now() / 1000) + this.ahead;
  }
}
