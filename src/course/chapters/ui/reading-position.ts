/**
 * Where the reader is in a page of the course. It is kept as blocks and their distances from the window's top, because a
 * scroll offset changes whenever a figure loads or a question is answered.
 */

/** Blocks of the page with their distances from the window's top, the best anchor first. An empty list stands for the page's top. */
export type ReadingPosition = readonly (readonly [block: string, topPx: number])[];

const BLOCKS = ".chapter > :not(.chapter-section), .chapter-section > *, .course-overview > li";
const NAME_LENGTH = 40;
const INPUTS = ["wheel", "touchstart", "keydown"];

/** The page's blocks by name. A name is the same in the static page and in the live one, and does not depend on the reader's answers. */
function blocksIn(page: Element): ReadonlyMap<string, HTMLElement> {
  const blocks = new Map<string, HTMLElement>();
  for (const block of page.querySelectorAll<HTMLElement>(BLOCKS)) {
    const { section, figure } = block.dataset;
    let name =
      section ?? figure ?? block.getAttribute("aria-label") ?? block.textContent.slice(0, NAME_LENGTH);
    if (name === "") continue;
    while (blocks.has(name)) name += "+";
    blocks.set(name, block);
  }
  return blocks;
}

/**
 * Measures the position. The block that the reader has `pressed` comes first, because a figure between it and the window's top may
 * still grow. Then come the blocks that begin in view; those above them, back to their heading, are fallbacks.
 */
export function measurePosition(page: Element, pressed?: EventTarget | null): ReadingPosition {
  const viewTop = Math.max(0, page.getBoundingClientRect().top);
  const all = [...blocksIn(page)].map(([name, block]) => ({
    name,
    block,
    top: Math.round(block.getBoundingClientRect().top),
  }));
  const shown = all.filter(({ block, top }) => block.offsetHeight > 0 && top < innerHeight);
  const above = shown.filter(({ top }) => top < viewTop);
  const heading = above.findLastIndex(({ block }) => block.matches("h2"));
  const chosen = [...shown.slice(above.length), ...above.slice(Math.max(0, heading)).reverse()];
  const own = shown.filter(({ block }) => pressed instanceof Node && block.contains(pressed));
  return [...new Set([...own, ...chosen])].map(({ name, top }) => [name, top]);
}

/** Scrolls to the first block of the position that still exists, and returns that block. */
function scrollToPosition(page: Element, position: ReadingPosition): HTMLElement | undefined {
  const blocks = blocksIn(page);
  const [name = "", topPx = 0] = position.find(([one]) => blocks.has(one)) ?? [];
  const block = blocks.get(name);
  page.scrollTop = block ? page.scrollTop + block.getBoundingClientRect().top - topPx : 0;
  return block;
}

/**
 * Scrolls and moves the focus to the position, and keeps the page there while its content grows. The reader's first input ends
 * that, and so does `signal`. Returns a function that tells whether the position is still held.
 */
export function holdPosition(page: Element, position: ReadingPosition, signal: AbortSignal): () => boolean {
  let isHeld = true;
  const release = (): void => {
    isHeld = false;
    observer.disconnect();
  };
  const first = scrollToPosition(page, position) ?? page.querySelector("h1");
  if (first !== null && !first.hasAttribute("tabindex")) first.tabIndex = -1;
  first?.focus({ preventScroll: true });
  let { scrollTop, scrollHeight } = page;
  const observer = new ResizeObserver(() => {
    scrollToPosition(page, position);
    ({ scrollTop, scrollHeight } = page);
  });
  for (const child of page.children) observer.observe(child);
  // A search in the page, or a drag of its scroll bar, may come without any input event.
  const wasMoved = (): boolean => page.scrollHeight === scrollHeight && page.scrollTop !== scrollTop;
  page.addEventListener("scroll", () => wasMoved() && release(), { signal });
  for (const type of INPUTS) addEventListener(type, release, { signal, capture: true, passive: true });
  // A press holds the page until it ends, so that no figure moves its target away from under the pointer.
  const settle = (): void => {
    if (isHeld && !wasMoved()) scrollToPosition(page, position);
    release();
  };
  addEventListener("click", settle, { signal, capture: true });
  signal.addEventListener("abort", release);
  return () => isHeld;
}
