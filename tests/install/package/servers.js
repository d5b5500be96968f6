// SPDX-License-Identifier: Apache-2.0
//
// Booted servers for the stories that servers.sh runs. This process is the
// office, where members and readers sit.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const { SERVERS_SYSTEM: system, SERVERS_WORK: work } = process.env;
const here = dirname(fileURLToPath(import.meta.url));
const SKIPPED = 77;
const PATIENCE_MS = 1000 * (process.env.SERVERS_PATIENCE_S ?? 120);

// Assay fetches links only from public addresses. These exist only in the
// test's namespace, which has no way out.
const NETWORK = "11.0.0";
export const OFFICE = `${NETWORK}.1`;
const NAMES = ["north", "south", "walled"];
const addressOf = (name) => `${NETWORK}.${NAMES.indexOf(name) + 2}`;

const HOSTS = [
  "127.0.0.1 localhost",
  `${OFFICE} office.example`,
  ...NAMES.map((name) => `${addressOf(name)} ${name}.example`),
].join("\n");

export const CERTIFIED = "--cert site.crt --key site.key";

const running = new Set();

const shell = (lines) =>
  execFileSync("sh", ["-ec", lines], { cwd: work, encoding: "utf8" });

/** Gives the first answer that is neither false nor an error. */
export async function until(what, ask, limitMs = PATIENCE_MS) {
  const end = Date.now() + limitMs;
  for (;;) {
    let failure;
    try {
      const answer = await ask();
      if (answer) return answer;
    } catch (error) {
      failure = error;
    }
    assert.ok(Date.now() < end, `Waited in vain for ${what}. ${failure ?? ""}`);
    await pause(200);
  }
}

/** The test's authority certifies a name. Gives certificate and key. */
export function certify(name) {
  shell(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \\
    -days 2 -subj /CN=${name} -addext subjectAltName=DNS:${name} \\
    -addext basicConstraints=CA:FALSE -CA authority.crt -CAkey authority.key \\
    -keyout ${name}.key -out ${name}.crt 2>/dev/null`);
  return ["crt", "key"].map((end) => fs.readFileSync(join(work, `${name}.${end}`)));
}

function makeNetwork() {
  fs.writeFileSync(join(work, "hosts"), `${HOSTS}\n`);
  shell(`mkdir -p /run/netns
    mount -t tmpfs none /run/netns
    mount --bind hosts /etc/hosts
    ip link set lo up
    ip link add world up type bridge
    ip address add ${OFFICE}/24 dev world`);
  for (const name of NAMES) {
    shell(`ip netns add ${name}
      ip link add ${name} up master world type veth peer eth0 netns ${name}
      ip -n ${name} address add ${addressOf(name)}/24 dev eth0
      ip -n ${name} link set eth0 up
      ip -n ${name} link set lo up`);
  }
  // It sends to other servers only at port 443, so it can't answer them either.
  shell(`ip -n walled rule add priority 1 to ${OFFICE} lookup main
    ip -n walled rule add priority 2 iif lo ipproto tcp dport 443 lookup main
    ip -n walled rule add priority 3 iif lo prohibit`);
}

/** The first process of the system whose files are at root. */
function initOf(root) {
  const { dev, ino } = fs.statSync(root);
  return fs.readdirSync("/proc").find((pid) => {
    try {
      const top = fs.statSync(`/proc/${pid}/root`);
      const status = fs.readFileSync(`/proc/${pid}/status`, "utf8");
      return top.dev === dev && top.ino === ino && /^NSpid:.*\t1$/m.test(status);
    } catch {
      return false; // Not a process, or it has ended.
    }
  });
}

export class Server {
  /** A new machine, with its certificate and the package in root's folder. */
  static async boot(name) {
    const child = spawn("sh", [join(here, "machine.sh"), system, name], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(child, "exit").then(([code]) => {
      if (code === SKIPPED) process.exit(SKIPPED);
    });
    const root = String((await once(child.stdout, "data"))[0]).trim();
    child.stdout.pipe(process.stdout);
    const domain = `${name}.example`;
    const server = Object.assign(new Server(), {
      name, domain, root, ended, url: `https://${domain}/`, typed: [],
    });
    server.init = await until(`${name} to start`, () => initOf(root));
    running.add(server);
    await until(`${name} to boot`, () => server.sh("systemctl is-active basic.target"));
    const [certificate, key] = certify(domain);
    server.write("/booted", "");
    server.write("/etc/hosts", `${HOSTS}\n`);
    server.write("/root/site.crt", certificate);
    server.write("/root/site.key", key, 0o600);
    server.write(
      "/usr/local/share/ca-certificates/test.crt",
      fs.readFileSync(join(work, "authority.crt")),
    );
    return server;
  }

  write(path, content, mode = 0o644) {
    fs.mkdirSync(dirname(this.root + path), { recursive: true });
    fs.writeFileSync(this.root + path, content, { mode });
  }

  read(path) {
    return fs.readFileSync(this.root + path, "utf8");
  }

  /** Runs lines as root in root's folder. Gives {code, out, errors}. */
  async attempt(lines) {
    const child = spawn(
      "nsenter",
      ["--all", "--target", this.init, "sh", "-ec", `cd; ${lines}`],
      {
        stdio: ["ignore", "pipe", "pipe"],
        signal: AbortSignal.timeout(PATIENCE_MS + 120_000),
        env: {
          HOME: "/root",
          PATH: "/usr/sbin:/usr/bin",
          LC_ALL: "C.UTF-8",
          DEBIAN_FRONTEND: "noninteractive",
        },
      },
    );
    const said = { out: "", errors: "" };
    child.stdout.on("data", (bytes) => (said.out += bytes));
    child.stderr.on("data", (bytes) => (said.errors += bytes));
    const [code] = await once(child, "close");
    return { code, ...said };
  }

  /** The same for lines that must succeed. Gives what they print. */
  async sh(lines) {
    const { code, out, errors } = await this.attempt(lines);
    assert.equal(code, 0, `${this.name}: ${lines}\n${out}${errors}`);
    return out.trim();
  }

  /** The same for one command of the operator's, which is counted. */
  type(command) {
    assert.doesNotMatch(command, /[;&|>\n]|(team|node|key)1/);
    console.log(`${this.name}# ${command}`);
    this.typed.push(command);
    return this.sh(command);
  }

  install() {
    return this.type("apt-get install ./assay.deb");
  }

  /** Pulls the plug, and throws the disk away. */
  async destroy() {
    running.delete(this);
    process.kill(Number(this.init), "SIGKILL");
    await this.ended;
  }
}

export async function step(name, body) {
  const begin = Date.now();
  console.log(`-- ${name}`);
  await body();
  console.log(`   took ${Math.round((Date.now() - begin) / 1000)} s`);
}

/** Runs a story, and leaves no machine behind. */
export async function tell(story) {
  makeNetwork();
  try {
    await story();
  } catch (error) {
    console.error(error);
    for (const server of running) {
      const { out } = await server.attempt("journalctl -o cat -n 12 -u assayd -u caddy");
      console.error(`== ${server.name}\n${out}`);
    }
    process.exitCode = 1;
  }
  await Promise.all([...running].map((server) => server.destroy()));
  process.exit();
}
