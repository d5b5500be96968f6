// SPDX-License-Identifier: Apache-2.0
//
// Debian's WordPress on the loopback, with a MariaDB of its own. Both are gone
// when the test ends. Without them, the test is skipped, except in CI.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { scratch, source, until } from "../../driver/index.js";

const PHP = "/usr/bin/php";
const MARIADB = "/usr/sbin/mariadbd";
const HERE = join(source, "tests/browser/wordpress");
const ROOT = join(source, "build/wordpress/usr/share/wordpress");

for (const path of [PHP, MARIADB, ROOT].filter((one) => !fs.existsSync(one))) {
  console.log(`${path} is missing. Run: tools/install_deps.sh extra`);
  process.exit(process.env.CI === "true" ? 1 : 77);
}

/** Starts a server, and returns the match once it has printed `ready`. */
async function start(program, words, ready, options) {
  const stdio = ["ignore", "ignore", "pipe"];
  const child = spawn(program, words, { stdio, ...options });
  let printed = "";
  child.stderr.on("data", (bytes) => (printed += bytes)).unref();
  child.unref();
  // It must end before the driver removes its folder.
  process.prependListener("exit", () => child.kill("SIGKILL"));
  return until(program, () => {
    assert.equal(child.exitCode, null, printed);
    return printed.match(ready);
  });
}

/** Without accounts, it needs no installation. Only we can open its socket. */
function startDatabase(folder, socket) {
  const words = [
    ...["--no-defaults", `--datadir=${folder}`, `--tmpdir=${folder}`],
    ...[`--socket=${socket}`, "--skip-networking", "--skip-grant-tables"],
    ...["--skip-innodb", "--default-storage-engine=MyISAM", "--skip-sync-frm"],
    ...(process.getuid() === 0 ? ["--user=root"] : []),
  ];
  return start(MARIADB, words, /ready for connections/);
}

/** An article in the fields of WordPress. What is undefined stays as it is. */
function fieldsOf({ title, slug, content, status, date, claim, rating, speaker, correction }) {
  return {
    post_title: title,
    post_name: slug,
    post_content: content,
    post_status: status,
    post_date: date,
    meta_input: { claim, rating, speaker, correction },
  };
}

/** What the block editor makes of a link that is pasted on a line of its own. */
export const pasted = (url) =>
  `<!-- wp:embed ${JSON.stringify({ url })} -->
<figure class="wp-block-embed"><div class="wp-block-embed__wrapper">
${url}
</div></figure>
<!-- /wp:embed -->`;

/**
 * Starts an empty site with pretty permalinks, feeds, /wp-sitemap.xml and
 * /wp-json/. Returns its url, and:
 *
 *   await publish(article)             gives { id, url }
 *   await change({ id }, article)      sets only the members that are given
 *   await trash({ id }), untrash({ id })
 *   setMaintenance(isOn)               as during an update
 *
 * An article has title and content (HTML), and may have slug, status ("draft")
 * and date ("2024-05-01 08:00:00"). With claim, rating and perhaps speaker and
 * correction, its page has ClaimReview.
 */
export async function startWordPress(name = "Harbor Desk") {
  const folder = fs.mkdtempSync(join(scratch, "wp-"));
  const env = {
    WORDPRESS_CONFIG: join(HERE, "config.php"),
    WORDPRESS_SOCKET: join(folder, "socket"),
    WORDPRESS_MAINTENANCE: join(folder, "maintenance"),
  };
  const serving = ["-q", "-S", "127.0.0.1:0", join(HERE, "router.php")];
  const [[address]] = await Promise.all([
    start(PHP, serving, /http:[^)]+(?=\))/, { cwd: ROOT, env }),
    startDatabase(folder, env.WORDPRESS_SOCKET),
  ]);
  const run = async (script, word) => {
    const options = { cwd: ROOT, env: { ...env, WORDPRESS_URL: address } };
    const words = [join(HERE, script), word];
    return (await promisify(execFile)(PHP, words, options)).stdout;
  };
  const save = async (fields) =>
    JSON.parse(await run("save.php", JSON.stringify(fields)));
  await run("install.php", name);
  return {
    url: `${address}/`,
    publish: (article) => save(fieldsOf({ status: "publish", ...article })),
    change: ({ id }, article) => save({ ID: id, ...fieldsOf(article) }),
    trash: ({ id }) => save({ ID: id, post_status: "trash" }),
    untrash: ({ id }) => save({ ID: id, post_status: "publish" }),
    setMaintenance: (isOn) => (isOn
      ? fs.writeFileSync(env.WORDPRESS_MAINTENANCE, "")
      : fs.rmSync(env.WORDPRESS_MAINTENANCE)),
  };
}
