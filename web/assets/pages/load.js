// SPDX-License-Identifier: Apache-2.0

/**
 * Loads a page of the room, with links that work from any other page.
 * @param {string} url
 * @param {AbortSignal} [signal]
 */
export async function loadPage(url, signal) {
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`${url} answered ${response.status}.`);
  const html = await response.text();
  const page = new DOMParser().parseFromString(html, "text/html");
  for (const link of page.links) {
    link.href = new URL(link.getAttribute("href") ?? "", response.url).href;
  }
  return page;
}
