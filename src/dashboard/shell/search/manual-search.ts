/** The search on the manual's pages, which have no React. Their markup is in tools/manual/layout.mjs. */
import { pluralize } from "#beam/base/index.ts";
import { loadIndex } from "./load-index.ts";
import { type Hit, search, type TextIndex } from "./text-index.ts";

const byId = <T extends HTMLElement>(name: string): T => document.getElementById(`manual:${name}`) as T;
const [dialog, field] = [byId<HTMLDialogElement>("search"), byId<HTMLInputElement>("query")];
const [button, list, status] = [byId("open-search"), byId("results"), byId("status")];
const dashboard = byId<HTMLAnchorElement>("app").href;

let loading: Promise<TextIndex> | undefined;

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function itemOf({ kind, title, excerpt, address }: Hit): HTMLElement {
  const parts = excerpt.map(({ text, isMatch }) => (isMatch ? element("mark", text) : text));
  const link = element("a", element("span", kind), " ", element("b", title), " ", element("small", ...parts));
  link.setAttribute("href", new URL(address, dashboard).href);
  return element("li", link);
}

/** A download that has failed is tried again at the next key. */
async function showResults(): Promise<void> {
  if (loading === undefined) status.textContent = "Loading …";
  loading ??= loadIndex(dashboard);
  try {
    const index = await loading;
    const [query, hits] = [field.value.trim(), search(index, field.value)];
    list.replaceChildren(...hits.map(itemOf));
    const count = pluralize(hits.length, "result");
    status.textContent = query === "" ? "" : hits.length === 0 ? `No results for “${query}”.` : count;
  } catch {
    loading = undefined;
    status.textContent = "The search index could not be loaded. You may be offline.";
  }
}

function open(): void {
  if (!dialog.open) dialog.showModal();
  field.select();
  void showResults();
}

button.addEventListener("click", open);
field.addEventListener("input", showResults);

document.addEventListener("keydown", (event) => {
  if (event.key.toLowerCase() !== "k" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  open();
});

dialog.addEventListener("keydown", (event) => {
  const stops = [field, ...list.querySelectorAll("a")];
  const at = stops.indexOf(event.target as HTMLAnchorElement);
  if (event.key === "Enter" && at === 0) void showResults().then(() => list.querySelector("a")?.click());
  else if (event.key === "ArrowDown") stops[(at + 1) % stops.length]?.focus();
  else if (event.key === "ArrowUp") stops.at(at - 1)?.focus();
  else return;
  event.preventDefault();
});

// A result on this very page only scrolls to its section.
dialog.addEventListener("click", ({ target }) => {
  if (target === dialog || (target instanceof Element && target.closest("a") !== null)) dialog.close();
});
