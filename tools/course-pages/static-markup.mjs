// Turns a page of the course, rendered in its print layout, into markup that needs no script.
//
// Invariants
// - The markup has no answer to a chapter's question, not even a hidden one, and no control that does nothing.
// - Each paragraph, heading and figure keeps its data-section, data-figure, aria-label and opening text. The app finds the
//   reader's place by those when it takes over (src/course/chapters/ui/reading-position.ts).

/** @typedef {import("happy-dom").Element} Element */

const ANSWERS = ".chapter-outcome, details[hidden]";
const PROGRESS = [
  ".course-bar",
  ".course-goal",
  ".course-outline-head > span",
  ".chapter-lab-score > p",
  ".chapter > .chapter-card:has(> h2)",
].join();
/** A `chapter-still` is a figure's recorded picture, and a `question-field` is a question that the reader answers first. */
const CONTROLS = [
  ".chapter-header > .course-actions",
  ".course-actions > :not(a)",
  ":is(.course-outline-head, .course-more) > button",
  ".chapter-figure > .figure:not(.chapter-still) > :not(.figure-title)",
  ".chapter-still + *",
  ".chapter-still [role=status]",
  ".picture-control > title",
  ".program-output",
  ".question-field-number > span",
  "input",
  "textarea",
].join();

const NOTE = "Until the page’s JavaScript has started, the figures stand still and the answers are left out.";

/**
 * Returns the static HTML of the course's outline and of the open chapter. The chapter's element is mutated, because cloning
 * it is slow and the app replaces it for the next chapter. The outline is cloned, because the app keeps it.
 *
 * @param {Element} screen
 * @returns {string}
 */
export function staticMarkup(screen) {
  const [outline, page] = screen.children;
  if (outline === undefined || page === undefined)
    throw new Error("The course must have an outline and a page.");
  const parts = [/** @type {Element} */ (outline.cloneNode(true)), page];
  const all = (/** @type {string} */ selector) =>
    parts.flatMap((part) => [...part.querySelectorAll(selector)]);
  for (const selector of [ANSWERS, PROGRESS, CONTROLS]) for (const element of all(selector)) element.remove();
  for (const options of all(".question-field-options")) {
    for (const label of [...options.children]) rename(label, "li");
    rename(options, "ul").className = "chapter-list";
  }
  for (const form of all("form")) rename(form, "section");
  for (const button of all("button")) rename(button, "span").removeAttribute("type");
  for (const control of all(
    ".chapter-still :is([role=button], [role=slider], [role=listbox], [role=option], [aria-pressed], [aria-expanded])",
  ))
    for (const name of control.getAttributeNames().filter((one) => /^(role$|aria-)/.test(one)))
      control.removeAttribute(name);
  for (const element of all("[tabindex]:not(pre, .chapter-table)")) element.removeAttribute("tabindex");
  // Scrollable regions must be focusable, so that keys can scroll them.
  for (const element of all(".program-code, .figure-picture")) element.setAttribute("tabindex", "0");
  // A reader mode drops what is hidden from screen readers.
  for (const code of all(".program-code > pre")) code.removeAttribute("aria-hidden");
  // Folded code is open only on paper.
  for (const folded of all(".program-folded")) folded.removeAttribute("open");
  for (const heading of all("h2[data-section]")) heading.id = heading.getAttribute("data-section") ?? "";
  for (const name of ["id", "tabindex"]) page.removeAttribute(name);
  page.querySelector(".chapter-header")?.insertAdjacentHTML("beforeend", `<p class="hint">${NOTE}</p>`);
  return `<div class="course">${parts.map((part) => part.outerHTML).join("")}</div>`;
}

/**
 * @param {Element} element
 * @param {string} tag
 */
function rename(element, tag) {
  const renamed = element.ownerDocument.createElement(tag);
  for (const name of element.getAttributeNames())
    renamed.setAttribute(name, element.getAttribute(name) ?? "");
  renamed.append(...element.childNodes);
  element.replaceWith(renamed);
  return renamed;
}
