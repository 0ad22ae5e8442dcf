// The script in index.html that shows the prerendered first screen until the live page takes over
// (src/dashboard/shell/app/placeholder.ts). The build replaces the constant `screen` (plugin.mjs).
//
// Invariants
// - It does nothing for a link that names a run, a page or a frame.
// - Each control that was pressed is pressed once in the live page, in order.
// - What is typed after a press of Search goes to its field, and is no shortcut.

/**
 * @typedef {{ texts: string[], steps: number[][] }} Template markup with gaps, and each gap's differences over the grid of sizes
 * @typedef {{ templates: Template[], templateAt: number[] }} Part a template's index for each size of the grid
 * @typedef {{ media: Record<string, boolean>, html: string }} Layout
 * @typedef {{ nowUs: number, widths: number[], heights: number[], parts: Part[], layouts: Layout[] }} Screen
 */
const screen = /** @type {Screen & { style: string }} */ (JSON.parse("{}"));

const CONTROL = "button, a, summary, [role=button]";
const SEARCH = '[aria-keyshortcuts="Control+K"]';
/** There a picture is drawn for a smaller size and enlarged (src/dashboard/parts/picture/picture.tsx). */
const PROJECTOR = "(min-width: 1800px) and (min-height: 950px)";
const STARTING = "Starting the cluster…";

if (/^#?\/?$/.test(location.hash)) show();

function show() {
  const view = document.createElement("div");
  view.id = "first-screen";
  view.innerHTML = `${bestLayout()?.html}<p class="first-screen-status" role="status">${STARTING}</p>`;
  // What is typed or dragged could not be carried over.
  for (const field of view.querySelectorAll("input, select, textarea, [role=slider], [role=application]"))
    field.toggleAttribute("inert", true);
  const style = Object.assign(document.createElement("style"), { textContent: screen.style });
  document.head.append(style);
  document.getElementById("still")?.prepend(view);
  const parts = [...view.querySelectorAll("[data-part]")];
  const fitted = parts.map(fittedMarkup);
  for (const [index, part] of parts.entries()) part.innerHTML = fitted[index] ?? "";
  const input = recordInput(view);
  globalThis.firstScreen = {
    nowUs: screen.nowUs,
    remove() {
      globalThis.firstScreen = undefined;
      view.remove();
      style.remove();
    },
    ...input,
  };
  addEventListener("hashchange", () => globalThis.firstScreen?.remove());
}

/** The layout that agrees with this device in most of the media queries that the components asked. */
function bestLayout() {
  const isDark = document.documentElement.dataset["theme"] === "dark";
  const misses = (/** @type {Layout} */ { media }) =>
    Object.entries(media).filter(
      ([query, answer]) => answer !== (query.includes("dark") ? isDark : matchMedia(query).matches),
    ).length;
  return screen.layouts.sort((a, b) => misses(a) - misses(b))[0];
}

/**
 * The template of the nearest size in the grid, with its numbers interpolated for the element's size.
 *
 * @param {Element} element
 */
function fittedMarkup(element) {
  const { templates, templateAt } = /** @type {Part} */ (
    screen.parts[Number(element.getAttribute("data-part"))]
  );
  const zoom = element.matches(".picture-container") && matchMedia(PROJECTOR).matches ? 1.2 : 1;
  const columns = progress(screen.widths, element.clientWidth / zoom);
  const rows = progress(screen.heights, element.clientHeight / zoom);
  const nearest = (/** @type {number[]} */ shares) => shares.findLastIndex((share) => share >= 0.5);
  const { texts, steps } = /** @type {Template} */ (
    templates[templateAt[nearest(rows) * columns.length + nearest(columns)] ?? 0]
  );
  const shares = rows.flatMap((row) => columns.map((column) => row * column));
  const numbers = steps.map((own) => own.reduce((sum, step, cell) => sum + step * (shares[cell] ?? 0), 0));
  return texts.map((text, gap) => text + (numbers[gap]?.toFixed(2) ?? "")).join("");
}

/**
 * How far a size has come towards each grid line from the one before, from 0 to 1.
 *
 * @param {number[]} lines
 * @param {number} size
 */
function progress(lines, size) {
  return lines.map((line, at) => {
    const before = lines[at - 1];
    return before === undefined ? 1 : Math.max(0, Math.min(1, (size - before) / (line - before)));
  });
}

/** @param {HTMLElement} view */
function recordInput(view) {
  /** @type {Element[]} */
  let presses = [];
  /** @type {Set<Element>} */
  const scrolled = new Set();
  let released = Promise.resolve();
  let release = () => {};
  const press = (/** @type {Event} */ event) => {
    const control = /** @type {Element} */ (event.target).closest(CONTROL);
    if (control === null || control.ariaDisabled === "true") return;
    event.preventDefault();
    event.stopPropagation();
    keep(control);
  };
  const keep = (/** @type {Element[]} */ ...controls) => {
    // A second press is impatience, and a menu gives way to whatever is pressed after it.
    presses = [...new Set([...presses.filter((one) => !one.ariaHasPopup), ...controls])];
    for (const one of view.querySelectorAll(CONTROL))
      one.toggleAttribute("data-pressed", presses.includes(one));
    const last = controls[0] ?? presses.at(-1);
    /** @type {Element} */ (view.lastChild).textContent = last
      ? `${STARTING} “${nameOf(last)}” will follow.`
      : STARTING;
  };
  const isSearching = () => presses.at(-1)?.matches(SEARCH);
  let query = "";
  const typeQuery = (/** @type {KeyboardEvent} */ event) => {
    if (!view.isConnected) return;
    const { key } = event;
    if (event.ctrlKey || event.metaKey) {
      if (key.toLowerCase() !== "k") return;
      keep(...[...view.querySelectorAll(SEARCH)].filter((one) => one.getClientRects().length > 0));
    } else if (!isSearching()) return;
    else if (key.length === 1) query += key;
    else if (key === "Backspace") query = query.slice(0, -1);
    else if (key === "Escape") {
      query = "";
      keep();
    } else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  // The live page listens for its shortcuts before it takes over.
  addEventListener("keydown", typeQuery, true);
  const hold = () => {
    release();
    released = new Promise((resolve) => {
      release = resolve;
    });
  };
  view.addEventListener("click", press);
  view.addEventListener("pointerdown", hold);
  view.addEventListener("keydown", (event) => {
    if (event.key === " " && !event.repeat) hold();
    // Only a native button turns these keys into a click.
    if (["Enter", " "].includes(event.key) && event.target instanceof SVGElement) press(event);
  });
  for (const type of ["pointerup", "pointercancel", "keyup", "contextmenu", "blur"])
    addEventListener(type, () => setTimeout(release));
  view.addEventListener("scroll", ({ target }) => scrolled.add(/** @type {Element} */ (target)), true);
  return {
    released: () => released,
    presses: () => presses,
    query: () => (isSearching() ? query : ""),
    scrolled,
    nameOf,
  };
}

/** @param {Element} control */
function nameOf(control) {
  return (control.ariaLabel ?? control.querySelector("title")?.textContent ?? control.textContent).trim();
}
