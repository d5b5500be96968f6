// SPDX-License-Identifier: Apache-2.0
//
// Runs in the browser: changes the checked part of a desk's page in every small
// way, one at a time.

/**
 * Returns how the page as it is differs from its proof, how many changes were
 * tried, and those that did not fail.
 */
export async function changeDesk(url) {
  const [{ verifyDesk }, { compareDesk }, { translator }] = await Promise.all(
    ["desk", "view/desk", "view/messages"].map(
      (name) => import(`/assets/verify/${name}.js`),
    ),
  );
  const html = await (await fetch(url)).text();
  const page = new DOMParser().parseFromString(html, "text/html");
  const main = page.querySelector("main");
  const { lang } = page.documentElement;
  const say = translator(lang, await (await fetch(`/assets/messages/${lang}.json`)).json());
  const { team } = page.querySelector("#check").dataset;
  const proof = await (await fetch(`/api/v1/teams/${team}/proof`)).arrayBuffer();
  const { desk } = verifyDesk(new Uint8Array(proof), team);
  const honest = compareDesk(main, say, desk).map(({ code, signed }) => `${code}: ${signed}`);

  const missed = [];
  let count = 0;
  const attempt = (what, node, ...nodes) => {
    const mark = page.createComment("");
    node.replaceWith(mark);
    mark.after(...nodes);
    if (!compareDesk(main, say, desk).some(({ isFailure }) => isFailure)) {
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
    return copy;
  };
  const wrapped = (name, ...nodes) => {
    const wrapper = page.createElement(name);
    wrapper.append(...nodes.map((node) => node.cloneNode(true)));
    return wrapper;
  };

  const covered = "h1, #to-texts, #texts";
  const all = [...main.querySelectorAll("*")];
  const elements = all.filter((each) => each.closest(covered));
  for (const node of elements.flatMap((each) => [...each.childNodes])) {
    attempt("added before", node, text("not "), node.cloneNode(true));
    if (node.nodeType === Node.TEXT_NODE && node.data.trim()) {
      attempt("changed", node, text(node.data.replace(/\S(?=\s*$)/u, "¤")));
      attempt("removed", node);
      attempt("added to", node, text(`${node.data} not`));
    }
  }
  for (const element of all.filter((each) => each.closest(covered) || each.querySelector(covered))) {
    attempt("hidden", element, copyWith(element, "hidden", ""));
    attempt("styled", element, copyWith(element, "style", "font-size: 0"));
    attempt("unseen", element, copyWith(element, "class", "unseen"));
    attempt("folded", element, wrapped("details", element));
    attempt("left out", element);
    attempt("doubled", element, element.cloneNode(true), element.cloneNode(true));
    if (element.matches("a")) {
      attempt("led away", element, copyWith(element, "href", "#elsewhere"));
    }
    if (element.matches("h3")) {
      attempt("renamed", element, copyWith(element, "id", "other"));
    }
    if (element.matches("h4")) {
      attempt("flattened", element, wrapped("p", ...element.childNodes));
    }
  }
  const check = page.querySelector("#check");
  for (const added of [wrapped("p", text("Never.")), text("Never."), page.querySelector(".reasons")]) {
    attempt("continued", check, added.cloneNode(true), check.cloneNode(true));
  }
  return { honest, count, missed };
}
