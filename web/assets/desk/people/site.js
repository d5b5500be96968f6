// SPDX-License-Identifier: Apache-2.0
//
// The name, colour and logo of the desk's reading room.
import { toBase64 } from "../../verify/bytes.js";
import { button, checkbox, input, link } from "../page/controls.js";
import { ask } from "../page/dialog.js";
import { acts, h } from "../page/dom.js";
import { problem, say, section, t } from "../page/words.js";
import { roomAddress } from "../show/share.js";

/** @typedef {import("../page/dom.js").Json} Json */
/** @typedef {import("../session.js").Session} Session */

// records.md, 6.1.
const LOGO_MAX = 24_576;
// Pixels; more than a page or a link preview shows.
const [WIDTH_MAX, HEIGHT_MAX] = [640, 192];
const FILE_MAX = 20_000_000;
const USUAL_COLOUR = "#1f4e79";

/**
 * As a picture, an SVG runs no script and loads nothing. Unlike a blob's
 * address, this one doesn't belong to the desk's site.
 * @param {File} file
 */
async function decode(file) {
  const picture = new Image();
  const bytes = new Uint8Array(await file.arrayBuffer());
  picture.src = `data:${file.type || "image/png"};base64,${toBase64(bytes)}`;
  await picture.decode();
  return picture;
}

/** @type {(picture: HTMLImageElement, isVector: boolean) => string} */
function asSmallPng(picture, isVector) {
  const width = picture.naturalWidth || HEIGHT_MAX;
  const height = picture.naturalHeight || HEIGHT_MAX;
  const fit = Math.min(WIDTH_MAX / width, HEIGHT_MAX / height);
  for (let scale = isVector ? fit : Math.min(fit, 1); ; scale *= 0.85) {
    const canvas = h("canvas", {
      width: Math.max(Math.round(width * scale), 1),
      height: Math.max(Math.round(height * scale), 1),
    });
    const pen = /** @type {CanvasRenderingContext2D} */ (
      canvas.getContext("2d"));
    pen.imageSmoothingQuality = "high";
    pen.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const [, png] = canvas.toDataURL("image/png").split(",");
    if ((png.length / 4) * 3 <= LOGO_MAX) return png;
  }
}

/**
 * Draws any picture anew, so that only its pixels are published. Gives base64.
 * @param {File} file
 */
async function drawLogo(file) {
  if (file.size > FILE_MAX) throw problem("logo", "logo");
  try {
    return asSmallPng(await decode(file), file.type === "image/svg+xml");
  } catch {
    throw problem("logo", "logo");
  }
}

/** @param {string | null | undefined} logo */
function logoFields(logo) {
  const shown = h("img", { class: "logo", alt: t("site.logo.shown") });
  /** @param {string | null | undefined} png */
  const show = (png) => {
    shown.hidden = !png;
    if (png) shown.src = `data:image/png;base64,${png}`;
  };
  /** @param {{target: HTMLInputElement}} event */
  async function change({ target }) {
    const file = target.files?.[0];
    // Sending says what is wrong with a file.
    show(file ? await drawLogo(file).catch(() => null) : logo);
  }
  show(logo);
  return [
    input("logo", "site.logo", { type: "file", accept: "image/*", change }),
    shown,
    logo && checkbox("dropsLogo", "site.logo.remove"),
  ];
}

function colourFields() {
  const tick = checkbox("hasColour", "site.colour.use");
  const box = /** @type {HTMLInputElement} */ (tick.querySelector("input"));
  const choose = () => (box.checked = true);
  return [
    input("colour", "site.colour", { type: "color", input: choose }),
    tick,
  ];
}

/** @param {Session} session */
async function editSite(session) {
  const now = await session.desk.site();
  /** @type {(values: Json) => Promise<void>} */
  const send = async ({ name, colour, hasColour, logo, dropsLogo }) => {
    const kept = dropsLogo ? null : now.logo;
    await session.desk.changeSite({
      name,
      colour: hasColour ? colour : null,
      logo: logo ? await drawLogo(logo) : kept,
    });
  };
  const values = {
    name: now.name ?? "",
    colour: now.colour ?? USUAL_COLOUR,
    hasColour: !!now.colour,
  };
  return ask(
    "site",
    { send, values },
    input("name", "site.name", { "data-start": true }),
    colourFields(),
    logoFields(now.logo),
  );
}

/** @param {Session} session */
export const siteSection = (session) =>
  section(
    "settings.site",
    say("settings.site.text"),
    acts(
      session.overview.me.role === "editor" &&
        button("site", () => editSite(session)),
      link("site.see", roomAddress(session.overview).href, {
        target: "_blank",
      }),
    ),
  );
