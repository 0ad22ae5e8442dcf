/**
 * Finds interactive elements that are smaller than a minimum width and height. Targets inside a sentence are exempt (WCAG
 * 2.5.8, exception "inline").
 */

import type { Page } from "playwright/test";

/** Lists reachable targets that are too small, one per kind, with its size. Elements that match `besides` are exempt. */
export function smallTargets(page: Page, minPx: number, besides = "html"): Promise<readonly string[]> {
  return page.evaluate(
    ([min, left]) => {
      const PRESSABLE =
        "button, a[href], input, select, textarea, summary, [tabindex='0'][role], [role=tab], [role=option], [role=menuitem], [data-entity]";
      const found = new Map<string, string>();
      const room = document.querySelector("dialog[open]") ?? document.body;
      for (const element of room.querySelectorAll<HTMLElement>(PRESSABLE)) {
        if (element.matches(left)) continue;
        const box = boxOf(element);
        if (isOutOfPlay(element, box) || isWordInSentence(element) || isLargeEnough(element, box)) continue;
        const name = `${element.tagName.toLowerCase()}.${element.getAttribute("class") ?? ""}`;
        const text = (element.getAttribute("aria-label") ?? element.textContent ?? "").slice(0, 40);
        found.set(name, `${name} “${text}” ${Math.round(box.width)}×${Math.round(box.height)}`);
      }
      return [...found.values()];

      /** The element's bounds, including the label of a checkbox, radio or file input, since a click on the label counts. */
      function boxOf(element: HTMLElement): DOMRect {
        const own = element.getBoundingClientRect();
        const isBox = element.matches("[type=checkbox], [type=radio], [type=file]");
        const label = isBox ? (element as HTMLInputElement).labels?.[0]?.getBoundingClientRect() : undefined;
        if (label === undefined) return own;
        const [left, top] = [Math.min(own.left, label.left), Math.min(own.top, label.top)];
        const [right, bottom] = [Math.max(own.right, label.right), Math.max(own.bottom, label.bottom)];
        return new DOMRect(left, top, right - left, bottom - top);
      }

      /** Whether the element is invisible, for screen readers only, or disabled. */
      function isOutOfPlay(element: HTMLElement, { width, height }: DOMRect): boolean {
        const { visibility, pointerEvents } = getComputedStyle(element);
        if (width <= 1 || height <= 1 || visibility === "hidden" || pointerEvents === "none") return true;
        return element.matches(":disabled") || element.closest(".visually-hidden, [inert]") !== null;
      }

      function isWordInSentence(element: HTMLElement): boolean {
        const isText = element.matches("a, button") && getComputedStyle(element).display.startsWith("inline");
        const beside = [...(element.parentNode?.childNodes ?? [])];
        return (
          isText && beside.some((node) => node.nodeType === Node.TEXT_NODE && node.nodeValue?.trim() !== "")
        );
      }

      /** Whether its box is large enough, or a pointer that is half the minimum size off its centre still hits it. */
      function isLargeEnough(element: HTMLElement, { left, top, width, height }: DOMRect): boolean {
        if (width >= min - 0.5 && height >= min - 0.5) return true;
        const [x, y, off] = [left + width / 2, top + height / 2, min / 2 - 1];
        const hits = (dx: number, dy: number): boolean => {
          const hit = document.elementFromPoint(x + dx, y + dy);
          return hit !== null && (element.contains(hit) || hit.closest("[data-entity]") === element);
        };
        // A covered element cannot be pressed at all, so its size does not matter.
        if (x >= 0 && y >= 0 && x < innerWidth && y < innerHeight && !hits(0, 0)) return true;
        return hits(-off, 0) && hits(off, 0) && hits(0, -off) && hits(0, off);
      }
    },
    [minPx, besides] as const,
  );
}
