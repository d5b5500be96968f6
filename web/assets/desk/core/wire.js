// SPDX-License-Identifier: Apache-2.0
//
// Calls to a node, and the session that they need.
import { DeskError, hasCode } from "./error.js";
import { checkChoices } from "./evidence.js";
import { statement } from "./seal.js";

/** @import { Signer } from "./seal.js" */
/** @typedef {(name: string, body?: object) => Promise<any>} Call */

// Longer than the node takes to fetch a page.
const PATIENCE_MS = 90_000;

/**
 * For answers of a proxy or the server, which have no code.
 * @type {Record<number, string | undefined>}
 */
const CODES = { 403: "forbidden", 404: "off", 413: "too-long", 429: "busy" };

/** @param {Response} response */
async function refusalOf(response) {
  const problem = await response.json().catch(() => null);
  const error = new DeskError(
    String(problem?.code ?? CODES[response.status] ?? "offline"),
    String(problem?.detail ?? `The node answered ${response.status}.`)
      .replace(/^assay: /gm, "")
      .trim(),
    problem?.field ? String(problem.field) : undefined,
  );
  return Object.assign(
    error,
    problem?.room && { room: String(problem.room) },
    problem?.sender && { sender: String(problem.sender) },
    problem?.words && { words: String(problem.words) },
    problem?.choices && { choices: checkChoices(problem) },
  );
}

export class Wire {
  /**
   * @param {URL} url
   * @param {typeof fetch} send
   */
  constructor(url, send) {
    this.url = url;
    this.send = send;
  }

  /**
   * @param {string} name
   * @param {object} body A Blob, or what becomes JSON.
   * @returns {Promise<any>}
   */
  async call(name, body = {}, session = "none") {
    const isBlob = body instanceof Blob;
    const type = isBlob ? "application/octet-stream" : "application/json";
    try {
      const response = await this.send(new URL(name, this.url), {
        method: "POST",
        headers: { "Assay-Session": session, "Content-Type": type },
        body: isBlob ? body : JSON.stringify(body),
        redirect: "error",
        signal: AbortSignal.timeout(PATIENCE_MS),
      });
      if (!response.ok) {
        throw await refusalOf(response);
      }
      return ["bytes", "download-part", "draw"].includes(name)
        ? new Uint8Array(await response.arrayBuffer())
        : await response.json();
    } catch (error) {
      throw error instanceof DeskError
        ? error
        : new DeskError("offline", "The node does not answer. Try again.");
    }
  }

  /** @type {(signer: Signer, grant: string) => Promise<string>} */
  async logIn(signer, grant) {
    const { challenge } = await this.call("hello");
    const proof = await statement(signer, "assay-login/1", {
      origin: this.url.origin,
      grant,
      challenge: String(challenge),
    });
    return (await this.call("login", proof)).session;
  }

  /**
   * Gives a call that logs in whenever it has to.
   * @type {(signer: Signer, grant: string) => Call}
   */
  as(signer, grant) {
    /** @type {string | undefined} */
    let session;
    /** @type {Promise<string> | undefined} */
    let login;
    return async (name, body) => {
      try {
        if (session) {
          return await this.call(name, body, session);
        }
      } catch (error) {
        if (!hasCode(error, "no-session")) {
          throw error;
        }
      }
      login ??= this.logIn(signer, grant).finally(() => (login = undefined));
      session = await login;
      return this.call(name, body, session);
    };
  }
}
