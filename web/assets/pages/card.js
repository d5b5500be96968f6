// SPDX-License-Identifier: Apache-2.0
//
// Keeps an open card up to date, and tells embed-1.js its height.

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
  } else if (response.status === 404 && gone) {
    card?.replaceChildren(gone.cloneNode(true));
  }
}

// Offline, the card stays as it is.
const look = () => document.hidden || refresh().catch(() => {});
setInterval(look, EVERY_MS);
document.addEventListener("visibilitychange", look);

new ResizeObserver(() => {
  parent.postMessage({ assayHeight: document.body.offsetHeight + 1 }, "*");
}).observe(document.body);
