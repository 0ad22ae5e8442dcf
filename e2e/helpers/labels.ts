/** The check that no label is cut or covered. It reads HTML and SVG, but not the text in a canvas or a form field. */

import { expect, type Locator, type Page } from "playwright/test";

/** The texts that may be cut, each with its reason. They must still not be covered. */
const MAY_BE_CUT: readonly string[] = [
  // A phone shows only the logo, and the whole name is left for screen readers.
  ".top-bar-brand",
];

/** Lists the texts within `scope` that are cut or covered, with the cause of each. */
export function listLabelFaults(scope: Locator): Promise<readonly string[]> {
  return scope.evaluate(findFaults, MAY_BE_CUT);
}

/** A soft assertion, so that a tour of many pages reports them all. */
export async function expectWholeLabels(page: Page, place: string): Promise<void> {
  const { width, height } = page.viewportSize() ?? {};
  let faults = await listLabelFaults(page.locator("body"));
  // Charts follow a change of size on a timer, so only a fault that stays counts.
  for (let retry = 0; retry < 2 && faults.length > 0; retry++) {
    await page.waitForTimeout(300);
    faults = await listLabelFaults(page.locator("body"));
  }
  expect.soft(faults, `${place} at ${width}×${height}`).toEqual([]);
}

/** Runs in the page, so it can use nothing else of this file. */
async function findFaults(scope: Element, mayBeCut: readonly string[]): Promise<string[]> {
  type Box = Record<"left" | "top" | "right" | "bottom", number>;
  interface Line {
    readonly node: Text;
    readonly element: Element;
    readonly name: string;
    /** What is left after clipping, wherever it is scrolled to. */
    readonly box: Box;
    /** The nearest ancestor that scrolls. */
    readonly scroller: Element | null;
    /** The part that is on screen now. */
    readonly shown: Box;
  }
  const TOLERANCE_PX = 1;
  /** A line's box includes the font's leading. This share at its top and bottom has next to no ink. */
  const LEADING = 0.22;
  const OPAQUE = 0.6;
  const AXES = [
    { start: "left", end: "right", overflow: "overflowX", scrolled: "scrollLeft" },
    { start: "top", end: "bottom", overflow: "overflowY", scrolled: "scrollTop" },
  ] as const;
  const WINDOW: Box = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };

  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const grow = ({ left, top, right, bottom }: Box, px: number): Box => ({
    left: left - px,
    top: top - px,
    right: right + px,
    bottom: bottom + px,
  });
  const hasArea = (box: Box): boolean => Math.min(box.right - box.left, box.bottom - box.top) > TOLERANCE_PX;
  const isVisible = (element: Element): boolean =>
    getComputedStyle(element).display === "contents" && element.parentElement
      ? isVisible(element.parentElement)
      : element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const describe = (element: Element): string =>
    element.classList.length > 0 || element.parentElement === null
      ? [element.localName, ...element.classList].join(".")
      : `${describe(element.parentElement)} > ${element.localName}`;
  const alphaOf = (color: string): number =>
    color === "none" ? 0 : Number(/(?:^rgba\(.*,|\/) ([\d.]+)\)$/.exec(color)?.[1] ?? 1);
  const opacityOf = (element: Element | null): number =>
    element ? Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement) : 1;

  /** The element and the ancestors that can clip it. A positioned element escapes those below its containing block. */
  function listContainers(element: Element | null): Element[] {
    if (element === null || element === document.documentElement) return [];
    const { position, display } = getComputedStyle(element);
    const escapes = element instanceof HTMLElement && /absolute|fixed/.test(position);
    const outer = listContainers(escapes ? element.offsetParent : element.parentElement);
    const hasBox =
      element instanceof HTMLElement ? !/^(inline|contents)$/.test(display) : element.matches("svg");
    return hasBox ? [element, ...outer] : outer;
  }

  function measureInk(node: Text, element: Element): Box[] {
    const range = document.createRange();
    range.setStart(node, node.data.search(/\S/));
    range.setEnd(node, node.data.trimEnd().length);
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const isUpright =
      getComputedStyle(element).writingMode !== "horizontal-tb" ||
      Math.abs(matrix?.b ?? 0) > Math.abs(matrix?.a ?? 1);
    return [...range.getClientRects()].map(({ left, top, right, bottom, width, height }) => {
      const [x, y] = isUpright ? [LEADING * width, 0] : [0, LEADING * height];
      return { left: left + x, top: top + y, right: right - x, bottom: bottom - y };
    });
  }

  /** Follows a line of text out through its containers to the window. */
  function clip(
    ink: Box,
    containers: readonly Element[],
  ): Omit<Line, "node" | "element" | "name"> & { cutBy?: string } {
    const [box, shown] = [{ ...ink }, { ...ink }];
    let scroller: Element | null = null;
    let cutBy: string | undefined;
    for (const { start, end, overflow, scrolled } of AXES) {
      let canScroll = false;
      for (const container of [...containers, document.documentElement]) {
        const style = getComputedStyle(container);
        const isWindow = container === document.documentElement;
        if (!isWindow && style[overflow] === "visible") continue;
        const edges = isWindow ? WINDOW : container.getBoundingClientRect();
        const scrolls = isWindow
          ? start === "top" && container.scrollHeight > innerHeight
          : container instanceof HTMLElement && /auto|scroll/.test(style[overflow]);
        shown[start] = Math.max(shown[start], edges[start]);
        shown[end] = Math.min(shown[end], edges[end]);
        if (canScroll) continue;
        const hasEllipsis = start === "left" && style.textOverflow === "ellipsis";
        // Nobody can scroll to what lies before the start. An ellipsis replaces letters at the slightest overflow.
        const first = edges[start] - (scrolls ? container[scrolled] : 0);
        const last = scrolls
          ? Infinity
          : edges[end] - (hasEllipsis ? Number.parseFloat(style.paddingRight) : 0);
        if (box[start] < first - TOLERANCE_PX || box[end] > last + (hasEllipsis ? 0.05 : TOLERANCE_PX))
          cutBy ??= isWindow ? "the window" : describe(container);
        box[start] = Math.max(box[start], first);
        box[end] = Math.min(box[end], last);
        canScroll = scrolls;
        if (scrolls && (scroller === null || scroller.contains(container))) scroller = container;
      }
    }
    return { box, shown, scroller, ...(cutBy === undefined ? {} : { cutBy }) };
  }

  /** Whether `cover` is above the line at a point on screen. */
  function liesOver({ element }: Line, cover: Element, x: number, y: number): boolean {
    if (cover.contains(element) || isSticky(cover) !== isSticky(element)) return false;
    const stack = document.elementsFromPoint(x, y);
    return stack.includes(cover) && stack.indexOf(cover) < stack.findIndex((one) => one.contains(element));
  }

  function isCoveredBy(line: Line, cover: Element, bounds: Box): boolean {
    const isShape = cover instanceof SVGGeometryElement;
    // Within one picture later elements lie on top, which can also be told off screen.
    const isSamePicture = isShape && cover.ownerSVGElement === line.element.closest("svg");
    if (isSamePicture && cover.compareDocumentPosition(line.element) & Node.DOCUMENT_POSITION_FOLLOWING)
      return false;
    const ink = isSamePicture ? line.box : line.shown;
    const { left, top, right, bottom } = intersect(grow(ink, -TOLERANCE_PX), bounds);
    if (left >= right || top >= bottom) return false;
    if (!isShape) return liesOver(line, cover, (left + right) / 2, (top + bottom) / 2);
    const style = getComputedStyle(cover);
    const [fills, strokes] = (["fill", "stroke"] as const).map(
      (paint) => alphaOf(style[paint]) * Number(style[`${paint}Opacity`]) * opacityOf(cover) >= OPAQUE,
    );
    const toShape = cover.getScreenCTM()?.inverse();
    for (let x = left; (fills || strokes) && x <= right; x++)
      for (let y = top; y <= bottom; y++) {
        const point = new DOMPoint(x, y).matrixTransform(toShape);
        if ((fills && cover.isPointInFill(point)) || (strokes && cover.isPointInStroke(point)))
          return isSamePicture || liesOver(line, cover, x, y);
      }
    return false;
  }

  /** Text that has scrolled under a sticky header comes out again. */
  function isSticky(element: Element | null): boolean {
    return (
      element !== null && (getComputedStyle(element).position === "sticky" || isSticky(element.parentElement))
    );
  }

  /** A list that shows as many items as fit wraps the others out of sight, each as a whole. */
  function isLeftOut(item: Element): boolean {
    const list = item.parentElement;
    if (list === null) return false;
    const { flexWrap, overflow } = getComputedStyle(list);
    if (flexWrap !== "wrap" || !/^(hidden|clip)$/.test(overflow)) return isLeftOut(list);
    return !hasArea(intersect(item.getBoundingClientRect(), list.getBoundingClientRect()));
  }

  await document.fonts.ready;
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  const faults = new Set<string>();
  const lines: Line[] = [];
  const walker = document.createTreeWalker(scope, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    const element = node.parentElement;
    if (element === null || node.data.trim() === "" || !isVisible(element)) continue;
    const containers = listContainers(element);
    // Text for screen readers is clipped to one pixel.
    const isHidden = (one: Element): boolean =>
      getComputedStyle(one).overflow === "hidden" && Math.max(one.clientWidth, one.clientHeight) <= 1;
    if (containers.some(isHidden) || element.matches("details:not([open])") || isLeftOut(element)) continue;
    const name = `"${node.data.trim().slice(0, 60)}" (${describe(element)})`;
    // CSS cannot shorten text in SVG, so a picture does that itself. An ellipsis alone stands for a log's older entries.
    const shortenedBy = element instanceof SVGElement && /.…|…./.test(node.data) ? "its picture" : undefined;
    for (const ink of measureInk(node, element).filter(hasArea)) {
      const { cutBy = shortenedBy, ...line } = clip(ink, containers);
      if (cutBy && !mayBeCut.some((selector) => element.closest(selector)))
        faults.add(`${name} is cut by ${cutBy}`);
      lines.push({ node, element, name, ...line });
    }
  }

  for (const [index, a] of lines.entries())
    for (const b of lines.slice(index + 1)) {
      // Text with an ellipsis has two boxes: the whole, and what is left of it.
      if (a.node === b.node) continue;
      const part = a.scroller === b.scroller ? "box" : "shown";
      if (hasArea(intersect(a[part], b[part])) && isSticky(a.element) === isSticky(b.element))
        faults.add(`${a.name} overlaps ${b.name}`);
    }

  // Hit testing skips elements that let the pointer through, although they cover as well as any.
  const hittable = new CSSStyleSheet();
  hittable.replaceSync("* { pointer-events: auto !important }");
  document.adoptedStyleSheets.push(hittable);
  for (const cover of document.body.querySelectorAll("*")) {
    const isShape = cover instanceof SVGGeometryElement;
    const hasBackground = cover.matches("img") || alphaOf(getComputedStyle(cover).backgroundColor) >= OPAQUE;
    if (!(isShape || (hasBackground && opacityOf(cover) >= OPAQUE)) || !isVisible(cover)) continue;
    if (cover.closest("defs, clipPath, mask")) continue;
    // The box of a shape leaves out its stroke.
    const bounds = grow(cover.getBoundingClientRect(), isShape ? 2 : 0);
    for (const line of lines)
      if (hasArea(intersect(line.box, grow(bounds, TOLERANCE_PX))) && isCoveredBy(line, cover, bounds))
        faults.add(`${line.name} is covered by ${describe(cover)}`);
  }
  document.adoptedStyleSheets.pop();
  return [...faults];
}
