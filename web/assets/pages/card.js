// SPDX-License-Identifier: Apache-2.0
//
// Keeps an open card up to date, and tells the page around it its height.
// This is no module: in a sandbox, a module needs a header that plain web
// servers don't send.

// Caches add up to 20 seconds.
const EVERY_MS = 25_000;

async function refresh() {
  const response = await fetch(location.href, {
    cache: "no-cache",
    credentials: "omit",
  });
  const card = document.getElementById("card");
  const gone = document.querySelector("template")?.content;
  if (response.ok) {
    const fresh = new DOMParser()
      .parseFromString(await response.text(), "text/html")
      .getElementById("card");
    if (fresh && !fresh.isEqualNode(card)) card?.replaceWith(fresh);
  } else if ([403, 404].includes(response.status) && gone) {
    // S3 answers 403 for a file that is gone.
    card?.replaceChildren(gone.cloneNode(true));
  }
}

// Offline, the card stays as it is.
const look = () => document.hidden || refresh().catch(() => {});
setInterval(look, EVERY_MS);
document.addEventListener("visibilitychange", look);

// WordPress gives its frame a secret, and heeds only messages that have it.
let secret = new URLSearchParams(location.hash.slice(1)).get("secret");

function tellHeight() {
  const value = document.body.offsetHeight + 1;
  parent.postMessage({ assayHeight: value }, "*");
  if (secret) parent.postMessage({ message: "height", value, secret }, "*");
}

// WordPress hides the frame until the first message, and browsers don't observe
// sizes in a hidden frame.
new ResizeObserver(tellHeight).observe(document.body);
addEventListener("load", tellHeight);
addEventListener("resize", tellHeight);
addEventListener("message", ({ source, data }) => {
  if (source !== parent || data?.message !== "ready") return;
  secret = data.secret;
  tellHeight();
});

// Its sandbox stops links, so WordPress follows them for the frame. It does
// that only within the room that was pasted, which may have moved since.
document.addEventListener("click", (event) => {
  const link = event.target instanceof Element && event.target.closest("a");
  if (!secret || !link) return;
  const room = new URLSearchParams(location.search).get("room");
  const path = link.getAttribute("href")?.replace(/^(\.\.\/)+/, "");
  const value = room ? room + path : link.href;
  event.preventDefault();
  parent.postMessage({ message: "link", value, secret }, "*");
});
