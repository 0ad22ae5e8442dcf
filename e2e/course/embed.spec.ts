// A run embedded in a third-party page: it works cross-origin without special headers, fits its frame, leaves the host its
// focus and keys, and locked controls stay locked.

import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, type Frame, type Locator, type Page } from "playwright/test";
import { embedCode } from "../../src/dashboard/parts/figures/embed-code.ts";
import { chooseFromMenu, closePopover, openPopover } from "../helpers/menus.ts";
import { openPage, readRun, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

let server: Server;
let body = "";
let deck = "";
test.beforeAll(async () => {
  server = createServer(({ url }, response) => {
    if (url === "/deck.md") return void response.end(deck);
    const type = {
      "/reveal.js": "text/javascript",
      "/plugin/markdown.js": "text/javascript",
      "/reveal.css": "text/css",
    }[url ?? ""];
    response.writeHead(200, { "content-type": type ?? "text/html; charset=utf-8" });
    response.end(
      type === undefined
        ? `<!doctype html><title>A textbook</title><body style="margin:0">${body}`
        : readFileSync(new URL(`../../node_modules/reveal.js/dist${url}`, import.meta.url)),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
});
test.afterAll(() => {
  server.closeAllConnections();
  server.close();
});

/** Opens a page of another origin with this HTML, and waits for the embed in it. An error in either fails the test. */
async function openHost(page: Page, html: string): Promise<Frame> {
  body = html;
  page.on("console", (message) => expect(message.type(), message.text()).not.toBe("error"));
  page.on("pageerror", (error) => expect(error).toBeUndefined());
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  await expect(page.frameLocator("iframe").getByRole("slider", { name: "Time" })).toBeVisible();
  const frame = page.mainFrame().childFrames()[0] as Frame;
  await expect(frame.locator("#still")).toHaveCount(0);
  return frame;
}

function runIn(frame: Frame): Promise<{ nowUs: number; playing: boolean; inputs: number }> {
  return frame.evaluate(() => {
    const { nowUs = 0, playing = false, inputs = [] } = window.mabeam?.runStore.getState().assigns.run ?? {};
    return { nowUs, playing, inputs: inputs.length };
  });
}

test("a released link: page, time, and the whole page one press away", { tag: "@gate" }, async ({
  page,
  baseURL,
  context,
}) => {
  const hash = "#/run/learning-cluster?seed=42&lens=processes&t=2&embed=1&lock=faults&theme=dark";
  const figure = await openHost(
    page,
    `<iframe src="${baseURL}${hash}" width="720" height="480" title="A cluster"></iframe>`,
  );
  const time = figure.getByRole("status", { name: "Virtual time" });
  await expect(time).toHaveText("t 2.000 s");
  await expect(figure.getByRole("grid")).toBeVisible();
  await expect(figure.getByRole("navigation")).toBeHidden();
  await expect(figure.getByRole("banner")).toBeHidden();
  await figure.getByRole("slider", { name: "Time" }).press("ArrowRight");
  await expect(time).toHaveText("t 2.100 s");
  const opened = context.waitForEvent("page");
  await figure.getByRole("button", { name: "Open dashboard" }).click();
  const full = await opened;
  await waitForRun(full, (run) => !run.playing && run.nowUs === 2_100_000);
  await expect(full.getByRole("navigation", { name: "Pages" })).toBeVisible();
});

/** Runs in the embed. The texts and controls that reach beyond the frame, and the size of the smallest text of the picture. */
function measureFit(): { cropped: string[]; textPx: number } {
  const isCropped = (element: Element): boolean => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return Math.min(left, top) < -1 || right > innerWidth + 1 || bottom > innerHeight + 1;
  };
  const texts = [...document.querySelectorAll<SVGTextElement>(".picture-container text")];
  const parts = [
    ...texts,
    ...document.querySelectorAll(".topic-outcome, .picture-legend li, .embed-bar :is(button, input)"),
  ];
  const sizes = texts.map(
    (text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
  );
  return { cropped: parts.filter(isCropped).map(({ outerHTML }) => outerHTML), textPx: Math.min(...sizes) };
}

test("it fits from 360 to 1,200 px, gets the height that it asks for, and takes no focus", async ({
  page,
  baseURL,
}) => {
  const link = `${baseURL}#/run/platform?v=8&seed=42&t=1&until=2&embed=1`;
  const figure = await openHost(page, `<input aria-label="Notes" autofocus>${embedCode(link, "A cluster")}`);
  const picture = figure.locator(".picture-container");
  // The picture gets what the frame leaves. Its layouts are 360 × 440 and 700 × 340, with 4 px on either side.
  for (const [width, ratio] of [
    [360, 440 / 360],
    [720, 340 / 700],
    [1_200, 340 / 700],
    [720, 340 / 700],
  ] as const) {
    await page.setViewportSize({ width, height: 900 });
    await expect
      .poll(() => picture.evaluate(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]))
      .toEqual([width - 8, Math.ceil(ratio * (width - 8))]);
    await expect.poll(async () => (await figure.evaluate(measureFit)).cropped).toEqual([]);
    await expect.poll(async () => (await figure.evaluate(measureFit)).textPx).toBeGreaterThanOrEqual(8);
  }
  // A host that ignores the message still shows all of it.
  await page.locator("iframe").evaluate((frame) => frame.style.setProperty("height", "300px"));
  await expect.poll(() => figure.evaluate(() => innerHeight)).toBe(300);
  await expect.poll(async () => (await figure.evaluate(measureFit)).cropped).toEqual([]);
  await expect(page.getByLabel("Notes")).toBeFocused();
});

test("Use this figure gives an embed that acts, resets and leaves the host's history alone", async ({
  page,
  context,
}) => {
  await openPage(page, "#/run/rate-limiting?v=8&seed=42&t=1.5&speed=max");
  await page.getByRole("button", { name: "Use this figure" }).press("Enter");
  await page.getByRole("menuitem", { name: /^Embed/ }).press("Enter");
  const code = await page.getByRole("dialog", { name: "Embed" }).getByRole("textbox").inputValue();
  const host = await context.newPage();
  const figure = await openHost(host, code.replace("speed=1", "speed=max"));
  const [address, entries] = [figure.url(), await host.evaluate(() => history.length)];
  const opening = await page.locator(".topic-outcome").innerText();
  await expect(figure.locator(".topic-outcome")).toHaveText(opening);
  await figure.locator(".button-primary").click();
  await expect(figure.getByRole("status", { name: "Virtual time" })).toHaveText("t 11.500 s");
  await expect(figure.locator(".topic-outcome")).not.toHaveText(opening);
  await figure.getByRole("button", { name: "Reset" }).click();
  await expect.poll(() => runIn(figure)).toEqual({ nowUs: 1_500_000, playing: false, inputs: 0 });
  await expect(figure.locator(".topic-outcome")).toHaveText(opening);
  expect([figure.url(), await host.evaluate(() => history.length)]).toEqual([address, entries]);
});

test("the embed of a chapter's figure keeps a button that only plays", async ({ page, baseURL }) => {
  const link = `${baseURL}#/run/rate-limiting?v=8&seed=42&t=1&until=2&speed=max&embed=1&show=button:Watch`;
  const figure = await openHost(page, embedCode(link, "Limits"));
  await figure.getByRole("button", { name: "Watch" }).click();
  await expect.poll(() => runIn(figure)).toEqual({ nowUs: 2_000_000, playing: false, inputs: 0 });
});

test.describe("with motion", () => {
  test.use({ reducedMotion: "no-preference" });

  test("Share gives the Overview as a loop that crashes the leader", async ({ page, context }) => {
    await openPage(page, "#/run/platform?v=8&seed=42&t=1");
    await chooseFromMenu(page, "Share", /^Embed/);
    const dialog = page.getByRole("dialog", { name: "Embed" });
    await dialog.getByRole("checkbox", { name: /loop/ }).check();
    const code = await dialog.getByRole("textbox").inputValue();
    await page.keyboard.press("Escape");
    await expect(page.getByRole("button", { name: "Share" })).toBeFocused();
    const figure = await openHost(await context.newPage(), code);
    await expect.poll(() => runIn(figure)).toMatchObject({ playing: true, inputs: 1 });
  });

  test("a loop acts by itself, starts again, and stops while it is scrolled away", async ({
    page,
    baseURL,
  }) => {
    const link = `${baseURL}#/run/rate-limiting?v=8&seed=42&t=1&until=3&embed=1&loop=1`;
    const figure = await openHost(page, `${embedCode(link, "Limits")}<div style="height:300vh"></div>`);
    const poll = () => expect.poll(() => runIn(figure), { intervals: [50] });
    await poll().toMatchObject({ nowUs: 3_000_000 });
    const { inputs } = await runIn(figure);
    expect(inputs).toBeGreaterThan(0);
    await page.evaluate(() => scrollTo(0, 1_500));
    // It goes back to its start, and waits there.
    await poll().toMatchObject({ nowUs: 1_000_000, playing: false });
    await expect(figure.getByRole("button", { name: "Pause" })).toBeAttached();
    await page.waitForTimeout(500);
    expect(await runIn(figure)).toMatchObject({ nowUs: 1_000_000, playing: false });
    await page.evaluate(() => scrollTo(0, 0));
    await poll().toMatchObject({ nowUs: 3_000_000, inputs });
  });
});

test("in reveal.js the slide keys work after a click in the figure, and it stops on another slide", async ({
  page,
  baseURL,
}) => {
  const link = `${baseURL}#/run/rate-limiting?v=8&seed=42&t=1&embed=1`;
  const figure = await openHost(
    page,
    `<link rel="stylesheet" href="/reveal.css"><script src="/reveal.js"></script>
    <div class="reveal"><div class="slides"><section>${embedCode(link, "Limits")}</section><section>Next</section></div></div>
    <script>Reveal.initialize({ transition: "fade", preventIframeAutoFocus: false })</script>`,
  );
  const slide = () => page.evaluate("Reveal.getIndices().h");
  const isPlaying = async () => (await runIn(figure)).playing;
  await figure.getByRole("button", { name: "Play" }).click();
  await expect.poll(isPlaying).toBe(true);
  await page.keyboard.press("ArrowRight");
  await expect.poll(slide).toBe(1);
  await expect.poll(isPlaying).toBe(false);
  await page.keyboard.press("ArrowLeft");
  await expect.poll(slide).toBe(0);
  await expect.poll(isPlaying).toBe(true);
  // The scrubber keeps its arrows, but not the keys of a presenter's remote.
  const scrubber = figure.getByRole("slider", { name: "Time" });
  await scrubber.press("ArrowRight");
  await expect.poll(isPlaying).toBe(false);
  expect(await slide()).toBe(0);
  await scrubber.press("PageDown");
  await expect.poll(slide).toBe(1);
});

/** Opens reveal.js with two slides, the first of which has the embed. */
function openTalk(page: Page, code: string): Promise<Frame> {
  return openHost(
    page,
    `<link rel="stylesheet" href="/reveal.css"><script src="/reveal.js"></script>
    <div class="reveal" style="height:100vh"><div class="slides"><section>${code}</section><section>Next</section></div></div>
    <script>Reveal.initialize({ transition: "none" })</script>`,
  );
}

async function copyEmbedCode(page: Page, figure: Locator): Promise<string> {
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator(".picture")).toBeVisible();
  await figure.getByRole("button", { name: "Use this figure" }).click();
  await page.getByRole("menuitem", { name: /^Embed/ }).click();
  return page.getByRole("dialog", { name: "Embed" }).getByRole("textbox").inputValue();
}

test("in reveal.js a clicker plays a figure, resets it and goes on", async ({ page, context }) => {
  await page.goto("./#/course/supervision");
  const code = await copyEmbedCode(page, page.locator('.chapter-figure[data-figure="counters"]'));
  const host = await context.newPage();
  const figure = await openTalk(host, code);
  await host.keyboard.press("PageDown");
  await expect.poll(() => runIn(figure)).toMatchObject({ nowUs: 46_000_000, playing: false });
  await expect(figure.locator(".topic-outcome")).toContainText("starts again from");
  await host.keyboard.press("PageUp");
  await expect.poll(() => runIn(figure)).toEqual({ nowUs: 42_500_000, playing: false, inputs: 0 });
  await host.keyboard.press("PageDown");
  expect(await host.evaluate("Reveal.getIndices().h")).toBe(0);
  await host.keyboard.press("PageDown");
  await expect.poll(() => host.evaluate("Reveal.getIndices().h")).toBe(1);
});

for (const place of ["a file", "the page"])
  test(`a figure plays and gets its height in a reveal.js deck whose Markdown is in ${place}`, async ({
    page,
    context,
  }) => {
    await page.goto("./#/course/supervision");
    const code = await copyEmbedCode(page, page.locator('.chapter-figure[data-figure="counters"]'));
    deck = `## Counters\n\n${code}\n\n---\n\nNext\n`;
    const section =
      place === "a file"
        ? '<section data-markdown="deck.md"></section>'
        : `<section data-markdown><textarea data-template>${deck}</textarea></section>`;
    const host = await context.newPage();
    const figure = await openHost(
      host,
      `<link rel="stylesheet" href="/reveal.css"><script src="/reveal.js"></script><script src="/plugin/markdown.js"></script>
      <div class="reveal" style="height:100vh"><div class="slides">${section}</div></div>
      <script>Reveal.initialize({ transition: "none", plugins: [RevealMarkdown] })</script>`,
    );
    await expect(host.locator("iframe")).not.toHaveAttribute("height", "520");
    await host.keyboard.press("PageDown");
    await expect.poll(() => runIn(figure)).toMatchObject({ nowUs: 46_000_000, playing: false });
    await host.keyboard.press("PageDown");
    await expect.poll(() => host.evaluate("Reveal.getIndices().h")).toBe(1);
  });

const OWN_GOAL = `# Restarts

## Limits

\`\`\`figure limit
title: Survive four crashes
scenario: let-it-crash
set: intensity = 3
plan: at 1.1 s: queue 4 bad jobs for n1:faulty
from: 1 s
until: 5 s
speed: 10
control: Restarts allowed: intensity = 1, 3, 5, 10
goal: No escalation
check: count: exceeded its restart intensity
solution: intensity = 5
\`\`\`
`;

test("an embed keeps its goal and slider, and a clicker plays its start and its solution in reveal.js", async ({
  page,
  browser,
}) => {
  await page.goto("./#/course");
  const file = { name: "restarts.md", mimeType: "text/markdown", buffer: Buffer.from(OWN_GOAL) };
  await page.getByLabel("Chapter file").setInputFiles(file);
  const code = await copyEmbedCode(page, page.locator(".chapter-figure"));
  // Another browser does not have the chapter.
  const host = await browser.newPage();
  const figure = await openTalk(host, code);
  const slider = figure.getByRole("slider", { name: "Restarts allowed" });
  const time = figure.getByRole("status", { name: "Virtual time" });
  await expect(time).toHaveText("t 1.000 s");
  await expect.poll(async () => (await figure.evaluate(measureFit)).cropped).toEqual([]);
  await host.keyboard.press("PageDown");
  await expect(figure.locator('.story-cards > [data-tone="problem"]')).toBeVisible();
  await slider.press("Home");
  await expect(figure.getByText("Goal missed.")).toBeVisible();
  await slider.press("PageDown");
  await expect(figure.getByText("Goal met.")).toBeVisible();
  await expect(slider).toHaveAttribute("aria-valuenow", "5");
  await slider.press("PageDown");
  await expect.poll(() => host.evaluate("Reveal.getIndices().h")).toBe(1);
  expect(await figure.evaluate(() => Object.keys(localStorage).join())).not.toContain("mabeam.chapter");
  await host.close();
});

test("locks hold against keys and buttons, and say whose they are", async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?seed=42&t=2&sel=n1&lock=faults,time,lens&hide=seed,figures");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 2_000_000);
  await expect(page.getByRole("button", { name: "Kill the leader" })).toBeHidden();
  await page.keyboard.press("x");
  await expect(page.getByText("The author of this link has locked interventions.")).toBeVisible();
  await page.keyboard.press("ArrowRight");
  await expect(page.getByText("The author of this link has locked time travel.")).toBeVisible();
  await page.keyboard.press("3");
  await expect(page.getByText("The author of this link has locked the page.")).toBeVisible();
  expect((await readRun(page))?.nowUs).toBe(2_000_000);
  const details = await openPopover(page, "Run details");
  await expect(details.getByLabel("Seed")).toHaveCount(0);
  await expect(details.getByText(/State hash|Branches/)).toHaveCount(0);
  await closePopover(details);
  await page.getByRole("main").focus();
  await page.keyboard.press("Space");
  await waitForRun(page, (run) => run.nowUs > 2_000_000);
});
