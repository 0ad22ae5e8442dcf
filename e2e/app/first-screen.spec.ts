/** The prerendered first screen (tools/first-screen/). The page's script is held back until a test lets it start. */

import { expect, type Locator, type Page, test } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { inPage, readRun, waitForRun } from "../helpers/page.ts";

const CRASH = { name: "Crash the leader" };
const PHONE = { width: 390, height: 844 };

interface Held {
  readonly screen: Locator;
  /** Lets the app start, and waits until it has taken over. */
  readonly start: () => Promise<void>;
  readonly release: () => void;
}

async function openHeld(page: Page, hash = ""): Promise<Held> {
  page.on("pageerror", (error) => expect(error).toBeUndefined());
  page.on("console", (message) => expect(message.type(), message.text()).not.toBe("error"));
  const { promise, resolve: release } = withResolvers();
  await page.route("**/assets/index-*.js", (route) => promise.then(() => route.continue()));
  await page.goto(`./${hash}`);
  const start = (): Promise<void> => {
    release();
    return expect(page.locator("#still")).toHaveCount(0);
  };
  return { screen: page.locator("#first-screen"), start, release };
}

function withResolvers(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}

/** Runs in the page. Compares the edges of bars, cards and nodes before and at the moment of the takeover. */
function watchTakeover(): void {
  const edgesIn = (selector: string): number[] =>
    [...document.querySelectorAll(selector)].flatMap((element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      return element.checkVisibility() ? [left, top, right, bottom] : [];
    });
  const measure = (within: string) => ({
    boxes: edgesIn(
      `${within} :is(.top-bar, nav, .page-intro, .story-cards, main, .transport, .part-card, .picture, .button-primary)`,
    ),
    nodes: edgesIn(`${within} [data-node] circle.picture-body`),
  });
  const before = measure("#first-screen");
  new MutationObserver((_, observer) => {
    if (document.getElementById("still") !== null) return;
    observer.disconnect();
    Object.assign(window, { takeover: { before, after: measure("#root") } });
  }).observe(document.body, { childList: true });
}

function largestShift(before: readonly number[], after: readonly number[]): number {
  expect(before.length).toBeGreaterThan(0);
  expect(after).toHaveLength(before.length);
  return Math.max(...before.map((edge, index) => Math.abs(edge - Number(after[index]))));
}

async function crashesAfterElection(page: Page): Promise<number> {
  const crashes = 'client.inputs().filter(({ action }) => action.kind === "crash_node").length';
  await expect.poll(() => inPage(page, crashes)).toBeGreaterThan(0);
  await waitForRun(page, ({ outcome }) => outcome !== null);
  return inPage(page, crashes);
}

for (const [viewport, colorScheme] of [
  [{ width: 1440, height: 900 }, "light"],
  [{ width: 1366, height: 650 }, "dark"],
  [PHONE, "dark"],
] as const)
  test(`at ${viewport.width} px, ${colorScheme}, it is accessible, and the live page takes its place`, {
    tag: "@gate",
  }, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme });
    const { screen, start } = await openHeld(page);
    await expect(screen.getByText("Starting the cluster…")).toBeInViewport();
    await expect(screen.locator("[data-node]")).toHaveCount(5);
    await expect(screen.getByRole("button", CRASH)).toBeInViewport();
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    expect(await axeFindings(page)).toEqual([]);
    await page.evaluate(watchTakeover);
    await start();
    const { before, after } = await page.evaluate(() => Reflect.get(window, "takeover"));
    expect(largestShift(before.boxes, after.boxes)).toBeLessThanOrEqual(1);
    // Between the prerendered sizes, a picture is interpolated.
    expect(largestShift(before.nodes, after.nodes)).toBeLessThanOrEqual(8);
    expect(await inPage(page, "client.inputs()")).toEqual([]);
  });

test("an impatient double press crashes one machine", async ({ page }) => {
  const { screen, start } = await openHeld(page);
  await screen.getByRole("button", CRASH).dblclick();
  await expect(screen.getByText(`“${CRASH.name}” will follow.`)).toBeVisible();
  await start();
  expect(await crashesAfterElection(page)).toBe(1);
});

for (const way of ["a click", "Ctrl K"])
  test(`keys that follow ${way} reach the search while the page and the search load`, async ({ page }) => {
    const palette = withResolvers();
    await page.route("**/assets/*palette-dialog*.js", (route) =>
      palette.promise.then(() => route.continue()),
    );
    const { screen, start } = await openHeld(page);
    const search = { name: "Search", exact: true };
    await (way === "a click" ? screen.getByRole("button", search).click() : page.keyboard.press("Control+k"));
    await page.keyboard.type("learning tx");
    await page.keyboard.press("Backspace");
    await start();
    await page.keyboard.type("oge");
    await expect(page.getByRole("textbox", search)).toHaveValue("learning toge");
    palette.resolve();
    const field = page.getByRole("combobox", { name: "Command" });
    await expect(field).toBeFocused();
    await page.keyboard.type("ther");
    await expect(field).toHaveValue("learning together");
    expect(await inPage(page, "uiStore.getState().teachOpen")).toBe(false);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+k");
    await page.keyboard.type("raft");
    await expect(field).toHaveValue("raft");
    await page.keyboard.press("Escape");
    if (way === "a click") await expect(page.getByRole("button", search)).toBeFocused();
  });

test("the three actions are kept together", async ({ page }) => {
  const { screen, start } = await openHeld(page);
  for (const name of ["10× traffic", "Kill an agent", CRASH.name])
    await screen.getByRole("button", { name }).click();
  await start();
  for (const name of ["End the surge", /^Restart n\d$/])
    await expect(page.getByRole("button", { name })).toBeVisible();
  await expect
    .poll(() => inPage(page, "client.inputs().map(({ action }) => action.kind)"))
    .toContain("kill_process");
});

test("presses by key are kept in order, and so is the focus", { tag: "@gate" }, async ({ page }) => {
  const { screen, start } = await openHeld(page);
  await screen.getByRole("button", { name: "n2" }).press("Enter");
  await screen.getByRole("button", { name: "Pause" }).press("Space");
  await screen.getByRole("button", CRASH).focus();
  await start();
  await waitForRun(page, ({ playing }) => !playing);
  expect(await inPage(page, "uiStore.getState().selection")).toBe("n2");
  await expect(page.getByRole("button", CRASH)).toBeFocused();
});

test("a press that is still held when the run is live is not lost", async ({ page }) => {
  const { screen, release } = await openHeld(page);
  await screen.getByRole("button", CRASH).hover();
  release();
  await page.mouse.down();
  await page.locator("#root [data-node]").first().waitFor({ state: "attached" });
  await page.mouse.up();
  expect(await crashesAfterElection(page)).toBe(1);
});

test.describe("on a touch screen", () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test("a tap is kept, and so is the scroll position", async ({ page }) => {
    const { screen, start } = await openHeld(page);
    await screen.getByRole("button", CRASH).tap();
    await screen.locator(".part-page").evaluate((element) => {
      element.scrollTo(0, 120);
      return new Promise((resolve) => element.addEventListener("scroll", resolve));
    });
    await start();
    expect(await page.locator(".part-page").evaluate(({ scrollTop }) => scrollTop)).toBe(120);
    expect(await crashesAfterElection(page)).toBe(1);
  });
});

test("a stored theme wins over the system's, and the introduction is there in any narration style", async ({
  page,
}) => {
  const stored = JSON.stringify({ themeChoice: "dark", level: "operator_de" });
  await page.addInitScript((text) => localStorage.setItem("mabeam.preferences", text), stored);
  const { screen, start } = await openHeld(page);
  await expect(screen.locator(".page-area")).toHaveCSS("color-scheme", "dark");
  await expect(screen.locator(".page-intro > p")).toBeVisible();
  await start();
  await expect(page.locator(".page-intro > p")).toBeVisible();
});

test("other links get the skeleton", async ({ page }) => {
  await page.route("**/assets/index-*.js", () => undefined);
  for (const hash of ["#/run/platform", "#/run/platform?embed=1", "#/?seed=7", "#/labs"]) {
    await page.goto("about:blank");
    await page.goto(`./${hash}`);
    await expect(page.locator("#still-sentence")).toBeVisible();
    await expect(page.locator("#first-screen")).toHaveCount(0);
  }
});

test("a link that is pasted meanwhile drops the screen and its presses", async ({ page }) => {
  const { screen, start } = await openHeld(page);
  await screen.getByRole("button", { name: "Pause" }).click();
  await page.goto("./#/run/supervision-basics");
  await expect(screen).toHaveCount(0);
  await start();
  expect(await readRun(page)).toMatchObject({ scenario: "supervision-basics", playing: true });
});

test("a worker that does not arrive shows its error in place of the screen", { tag: "@gate" }, async ({
  page,
}) => {
  await page.route("**/assets/sim.worker-*.js", (route) => route.fulfill({ status: 404 }));
  await page.goto("./");
  await expect(page.getByText("The cluster could not start")).toBeVisible();
  await expect(page.locator("#still")).toHaveCount(0);
});
