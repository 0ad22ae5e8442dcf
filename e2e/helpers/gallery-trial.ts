/** Tries an entry of the gallery as a new visitor does, and measures its text. `npm run bench -- gallery-trial` uses it too. */

import type { Page } from "playwright/test";
import { choose, primaryButton } from "../../tools/generate/open-scenario.mjs";
import { waitForRun } from "./page.ts";
import { advance } from "./virtual-time.ts";

/** What a visitor sees at one moment. */
export interface Look {
  readonly sentence: string;
  readonly smallestPx: number;
  /** Of the words and numbers on screen, those of the shell included. */
  readonly percentUnder13Px: number;
  /** Some of those under 13 px, the smallest first. */
  readonly small: readonly string[];
  /** Null on a page without a picture. */
  readonly pictureHeightPx: number | null;
}

export interface Trial {
  readonly before: Look;
  readonly pressed: string;
  readonly after: Look;
}

/** How long the visitor watches before and after the press, in seconds at the entry's own speed. */
const WATCHED = { before: 6, after: 10 };
const SPEED_MAX = 5;
const WORK_TIMEOUT_MS = 60_000;

/** The page must be open with `openPaused`. `onLook` is called while each of the two moments is on screen. */
export async function tryEntry(
  page: Page,
  id: string,
  onLook?: (moment: "before" | "after") => Promise<unknown>,
): Promise<Trial> {
  // The previous entry's button may have opened the editor.
  await page.evaluate(() => window.mabeam?.uiStore.setState({ editorOpen: false }));
  await choose(page, id);
  const watch = async (seconds: number): Promise<void> => {
    const { speed } = await waitForRun(page, (run) => run.scenario === id);
    await advance(page, seconds * Math.min(speed, SPEED_MAX));
  };
  const look = async (moment: "before" | "after"): Promise<Look> => {
    await page.mouse.move(0, 0);
    await page.locator(".page-waiting").waitFor({ state: "detached" });
    await onLook?.(moment);
    return lookAt(page);
  };
  const button = primaryButton(page);
  await watch(WATCHED.before);
  for (let more = 0; more < 5 && (await button.count()) === 0; more++) await watch(2);
  const before = await look("before");
  if ((await button.count()) === 0) throw new Error(`${id} has no primary button that can be pressed.`);
  const pressed = (await button.textContent()) ?? "";
  const plays = await page.evaluate(() => window.heldRun.plays);
  await button.click();
  // A press ends by playing the run, unless it leaves the clock alone. One that starts workers first says so with "…".
  const timeout = pressed.includes("Python") ? WORK_TIMEOUT_MS : 3_000;
  await page
    .waitForFunction((old) => window.heldRun.plays > old, plays, { polling: 100, timeout })
    .catch(() =>
      page
        .locator(".topic-bar", { hasText: "…" })
        .waitFor({ state: "detached", timeout: WORK_TIMEOUT_MS })
        .catch(() => undefined),
    );
  await watch(WATCHED.after);
  return { before, pressed, after: await look("after") };
}

/** It lets a few frames pass first, in which a picture follows a change of the window's size. */
export async function lookAt(page: Page): Promise<Look> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 6; frame++) await new Promise(requestAnimationFrame);
  });
  return page.evaluate(readScreen);
}

/** Runs in the page. It counts the text that is neither hidden nor outside the page, even if one must scroll to it in a picture. */
function readScreen(): Look {
  const isShown = (element: Element, box: DOMRect): boolean => {
    if (box.width < 2 || box.height < 2) return false;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return false;
    if (element.closest(".picture-container") !== null) return true;
    const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
    for (let parent: Element | null = element; parent; parent = parent.parentElement) {
      const { overflow, display } = getComputedStyle(parent);
      if (overflow === "visible" || display === "contents") continue;
      const clip = parent.getBoundingClientRect();
      if (clip.width < 3 || x < clip.left || x > clip.right || y < clip.top || y > clip.bottom) return false;
    }
    return x >= 0 && y >= 0 && x <= innerWidth && y <= innerHeight;
  };
  const texts: { text: string; words: number; px: number }[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    const [text, element] = [walker.currentNode.textContent?.trim(), walker.currentNode.parentElement];
    range.selectNodeContents(walker.currentNode);
    if (!text || element === null || !isShown(element, range.getBoundingClientRect())) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const px =
      Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(matrix?.a ?? 1, matrix?.b ?? 0);
    texts.push({ text, words: text.split(/\s+/).length, px: Math.round(10 * px) / 10 });
  }
  texts.sort((a, b) => a.px - b.px);
  const small = texts.filter(({ px }) => px < 13);
  const count = (some: typeof texts): number => some.reduce((sum, { words }) => sum + words, 0);
  const sentence = [".topic-question", ".topic-outcome", ".story-cards", ".page-intro > p", ".headline p"]
    .map((selector) => document.querySelector<HTMLElement>(selector))
    .find((element) => element?.checkVisibility());
  return {
    // biome-ignore lint/performance/useDomNodeTextContent: hidden words must not count
    sentence: sentence?.innerText.replace(/\s+/g, " ") ?? "",
    smallestPx: texts[0]?.px ?? 0,
    percentUnder13Px: Math.ceil((100 * count(small)) / count(texts)),
    small: [...new Set(small.map(({ text, px }) => `${px} ${text}`))].slice(0, 12),
    pictureHeightPx: document.querySelector("main .picture-container")?.clientHeight ?? null,
  };
}
