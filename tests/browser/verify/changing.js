// SPDX-License-Identifier: Apache-2.0
//
// Runs in the browser: changes a page in every small way, one at a time.

/**
 * Returns how the page as it is differs from its proof, how many changes were
 * tried, and those that did not fail.
 */
export async function changeEverything({ html, proof, isFile }) {
  const [{ verify }, { comparer }, { translator }] = await Promise.all(
    ["index", "view/compare", "view/messages"].map(
      (name) => import(`/assets/verify/${name}.js`),
    ),
  );
  const page = new DOMParser().parseFromString(html, "text/html");
  const main = page.querySelector("main");
  const language = page.documentElement.lang;
  const words = await (await fetch(`/assets/messages/${language}.json`)).json();
  const bytes = Uint8Array.from(proof);
  const { quotes, witnessed } = (await verify(bytes)).chain;
  const compare = comparer(bytes, quotes, {
    witnessed,
    say: translator(language, words),
    root: page.querySelector("#check").dataset.root,
    language,
    isFile,
  });
  const honest = compare(main).map(({ code, signed, at }) =>
    `${code}: "${signed}", not "${at?.textContent}"`);

  const missed = [];
  let count = 0;
  /** Puts nodes in the place of one. What an honest room may lack is only left open. */
  const attempt = (what, node, nodes, mayBeOlder) => {
    const mark = page.createComment("");
    node.replaceWith(mark);
    mark.after(...nodes);
    const found = compare(main);
    const isOpen = (d) => ["older", "withdrawn-unshown"].includes(d.code);
    if (!found.some((d) => d.isFailure || (mayBeOlder && isOpen(d)))) {
      missed.push(`${what}: ${node.outerHTML ?? node.data}`);
    }
    nodes.forEach((each) => each.remove());
    mark.replaceWith(node);
    count++;
  };
  const text = (data) => page.createTextNode(data);
  const copyWith = (element, name, value) => {
    const copy = element.cloneNode(true);
    copy.setAttribute(name, value);
    return [copy];
  };

  const elements = [main, ...main.querySelectorAll("*")].filter(
    (each) => !each.closest("aside, #related, #history, #check"),
  );
  for (const node of elements.flatMap((each) => [...each.childNodes])) {
    if (node.nodeType === Node.TEXT_NODE && node.data.trim()) {
      const other = node.data.replace(/\S(?=\s*$)/u, (c) => (c === "x" ? "y" : "x"));
      attempt("changed", node, [text(other)]);
      attempt("removed", node, []);
      attempt("added to", node, [text(node.data), text(" not")]);
    } else {
      attempt("added before", node, [text("not "), node.cloneNode(true)]);
    }
  }
  for (const element of elements.slice(1)) {
    if (element.textContent.trim()) {
      attempt("hidden", element, copyWith(element, "hidden", ""));
    }
    if (element.matches("p, h1, mark, .finding") && element.textContent.trim()) {
      attempt("styled", element, copyWith(element, "style", "font-size: 0"));
      attempt("unseen", element, copyWith(element, "class", "unseen"));
    }
    if (element.matches("a[href]")) {
      attempt("led away", element, copyWith(element, "href", "#elsewhere"));
    }
    if (element.matches("img")) {
      attempt("swapped", element, copyWith(element, "src", "other.png"));
    }
    if (element.matches(".finding, article")) {
      const other = element.matches(".true") ? "finding false" : "finding true";
      attempt("recoloured", element, copyWith(element, "class", other));
    }
    if (element.matches("[data-record], .notice")) {
      attempt("left out", element, [], true);
      attempt("doubled", element, [0, 1].map(() => element.cloneNode(true)));
    }
  }
  return { honest, count, missed };
}
