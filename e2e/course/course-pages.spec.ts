/** The course as web pages: what arrives without JavaScript, how it comes alive, and where Back leads. */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, type Locator, type Page, test } from "playwright/test";
import { withholdAnswers } from "../../src/course/chapters/model/contents.ts";
import { wordsOf } from "../../src/course/chapters/model/prose.ts";
import { readChapters } from "../../tools/generate/chapters.mjs";
import { axeFindings } from "../helpers/axe.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";

const PAGE_BYTES_MAX = 40_000;

let host: StaticHost;
test.beforeEach(() => {
  host = new StaticHost();
});
test.afterEach(() => host.stop());

const title = (page: Page) => page.getByRole("main").getByRole("heading", { level: 1 });
const topOf = async (element: Locator) => Math.round((await element.boundingBox())?.y ?? Number.NaN);
const expectTop = (element: Locator, top: number) =>
  expect.poll(async () => Math.abs((await topOf(element)) - top)).toBeLessThanOrEqual(2);
/** `click` would scroll the page and try again if a loading figure moved the element by a fraction of a pixel. */
const clickInPlace = async (element: Locator) => {
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {};
  await element.page().mouse.click(x + width / 2, y + height / 2);
};
const expectLive = async (page: Page) => {
  await expect(page.locator("#root .chapter")).toBeVisible();
  await expect(page.locator("#static-page")).toHaveCount(0);
};

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });

  test("the first page leads to each chapter, which is one small file without answers", {
    tag: "@gate",
  }, async ({ page }) => {
    await page.goto(await host.start());
    await expect(page.getByRole("link", { name: "the manual" })).toBeVisible();
    await page.getByRole("link", { name: "the course" }).click();
    await page.getByRole("link", { name: /^Start chapter 1/ }).click();
    await expect(page.getByRole("main")).toContainText("defmodule Counter");
    const requested = () => host.requests.filter(({ file }) => file !== "fonts/geist.woff2");
    expect(requested().at(-1)).toEqual({ file: "course-processes.html" });
    for (const chapter of readChapters().chapters) {
      const html = readFileSync(join(DIST, `course-${chapter.id}.html`), "utf8");
      expect(gzipSync(html).length, chapter.id).toBeLessThanOrEqual(PAGE_BYTES_MAX);
      await expect(page).toHaveTitle(`${chapter.title} · MABEAM Live`);
      await expect(page.locator('[property="og:description"]')).toHaveAttribute("content", chapter.summary);
      await expect(page.locator("button, input, textarea, form, [hidden]")).toHaveCount(0);
      await expect(page.locator("[role=listbox], [role=option], .picture-control > title")).toHaveCount(0);
      await expect(page.locator(".chapter-still svg").first()).toBeVisible();
      await expect(page.locator(".picture-legend > li:visible", { hasText: /^Click/ })).toHaveCount(0);
      const text = await page.locator("body").textContent();
      const steps = chapter.sections.flatMap(({ blocks }) => withholdAnswers(blocks));
      const answers = steps.flatMap(({ block, withheld }) => [
        ...(block.kind === "predict" ? [wordsOf(block.because)] : []),
        ...(block.kind === "exercise" ? [wordsOf(block.answer), block.coding?.solution.code ?? ""] : []),
        ...(block.kind === "figure" ? [wordsOf(block.goal?.because ?? [])] : []),
        ...withheld.flatMap((one) => (one.kind === "paragraph" ? wordsOf(one.parts) : [])),
      ]);
      expect(answers.filter((answer) => answer !== "" && text?.includes(answer))).toEqual([]);
      host.requests.length = 0;
      await page.locator("a[rel=next]").click();
      await page.waitForURL((url) => !url.pathname.endsWith(`-${chapter.id}.html`));
      // The last chapter leads to the index, which has pictures.
      if (!page.url().endsWith("course-index.html")) expect(requested()).toHaveLength(1);
    }
  });
});

test("a chapter comes alive where it was being read, and Back returns there from the dashboard", async ({
  page,
}) => {
  const address = await host.start();
  let start = (): void => undefined;
  const mayStart = new Promise<void>((resolve) => {
    start = resolve;
  });
  await page.route("**/course.txt", (route) => mayStart.then(() => route.continue()));
  await page.goto(`${address}course-agents.html`);
  expect(await axeFindings(page)).toEqual([]);
  const link = page.getByRole("link", { name: "Open the original team" });
  await link.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 200));
  const top = await topOf(link);
  start();
  await expectLive(page);
  await expect(page).toHaveURL(`${address}course-agents.html#/course/agents`);
  await expectTop(link, top);
  await clickInPlace(link);
  await expect(page).toHaveURL(new RegExp(`^${address}#/run/platform`));
  await expect(page).toHaveTitle(`${await page.locator(".scenario-title").innerText()} · MABEAM Live`);
  await page.goBack();
  await expect(page).toHaveURL(`${address}#/course/agents`);
  await expectTop(link, top);
});

test("Back returns to the link that was pressed, although a figure above it loads only then", async ({
  page,
}) => {
  let load = (): void => undefined;
  const mayLoad = new Promise<void>((resolve) => {
    load = resolve;
  });
  await page.route("**/assets/fault-facade-*", (route) => mayLoad.then(() => route.continue()));
  // The figure above the link is shown once its prediction has been made.
  const progress = JSON.stringify({ chapters: { agents: { answers: { needed: null } } } });
  await page.addInitScript((text) => localStorage.setItem("mabeam.course", text), progress);
  await page.goto(`${await host.start()}#/course/agents`);
  const link = page.getByRole("link", { name: "Open the original team" });
  await page.waitForFunction(() => history.state !== null);
  await link.evaluate((element) => element.scrollIntoView({ block: "end" }));
  await expect(page.getByRole("heading", { name: "Try it on the dashboard" })).toBeInViewport();
  await expect(page.locator(".chapter-card[aria-busy]")).toHaveCount(0);
  const top = await topOf(link);
  await clickInPlace(link);
  await expect(page.locator(".course")).toHaveCount(0);
  await page.goBack();
  await expectTop(link, top);
  load();
  const figure = page.locator(".chapter-figure", { hasText: "A proposal against a limit" });
  await expect(figure.locator(".picture-container svg").first()).toBeVisible();
  await expectTop(link, top);
});

for (const hasNavigationApi of [true, false])
  test(`Back returns to each entry's place, ${hasNavigationApi ? "with" : "without"} the Navigation API`, async ({
    page,
  }) => {
    if (!hasNavigationApi) await page.addInitScript(() => Object.assign(window, { navigation: undefined }));
    await page.goto(`${await host.start()}#/course`);
    const follow = async (link: Locator): Promise<readonly [Locator, number]> => {
      await page.waitForFunction(() => history.state !== null);
      await link.evaluate((element) => element.scrollIntoView({ block: "center" }));
      await expect(page.locator(".chapter-figure-waiting, .chapter-card[aria-busy]")).toHaveCount(0);
      await link.hover();
      const top = await topOf(link);
      await link.click();
      return [link, top];
    };
    const main = page.getByRole("main");
    const visits = [await follow(main.getByRole("link", { name: "Tuning a live system", exact: true }))];
    await expect(page).toHaveTitle(/^Tuning.* · MABEAM Live$/i);
    visits.unshift(await follow(main.getByRole("link", { name: "chapter 4" }).first()));
    await expect(title(page)).toContainText("Time");
    await expect(title(page)).toBeInViewport();
    visits.unshift(await follow(main.getByRole("link", { name: "Start the lab" }).first()));
    await expect(page).toHaveTitle(/^Lab \d+: /);
    for (const [link, top] of visits) {
      await page.goBack();
      await expectTop(link, top);
    }
  });

test("the text stays if the app does not arrive, and a section's link opens that section", async ({
  page,
}) => {
  const address = await host.start();
  const heading = page.getByRole("heading", { name: "Sources" });
  await page.route("**/assets/course-screen-*", (route) => route.abort());
  await page.goto(`${address}course-raft.html#sources`);
  await expect(page.locator("#root .load-failure")).toBeAttached();
  await expect(heading).toBeInViewport();
  await page.unrouteAll();
  await page.goto("about:blank");
  await page.goto(`${address}course-raft.html#sources`);
  await expectLive(page);
  await expect(page).toHaveURL(/#\/course\/raft\/sources$/);
  await expect(heading).toBeInViewport();
});

test("a list that was added after the build decides what a chapter's page shows", async ({ page }) => {
  host.root = test.info().outputPath("site");
  mkdirSync(host.root, { recursive: true });
  for (const name of readdirSync(DIST))
    if (name !== "course.txt") symlinkSync(join(DIST, name), join(host.root, name));
  writeFileSync(join(host.root, "course.txt"), "06-raft.md");
  writeFileSync(join(host.root, "06-raft.md"), "# My Raft\n\nNotes.");
  const address = await host.start();
  await page.goto(`${address}course-raft.html`, { waitUntil: "commit" });
  await expect(title(page)).toHaveText("My Raft");
  await expect(page).toHaveURL(`${address}#/course/raft`);
});

test.describe("with the service worker", () => {
  test.use({ serviceWorkers: "allow" });

  test("both spellings open offline, and neither is cached", async ({ page, context }) => {
    host.serveOptions = {};
    const address = await host.start();
    await page.goto(`${address}course-raft.html`);
    await expectLive(page);
    await page.evaluate(async () => {
      await navigator.serviceWorker.register("./sw.js");
      await navigator.serviceWorker.ready;
    });
    expect(await page.evaluate(() => caches.match("course-raft.html"))).toBeUndefined();
    host.stop();
    await context.setOffline(true);
    const routes = {
      "course-finding-bugs.html#sources": "#/course/finding-bugs/sources",
      "course-time": "#/course/time",
      "course-index.html": "#/course",
    };
    for (const [path, route] of Object.entries(routes)) {
      await page.goto(address + path);
      await expectLive(page);
      await expect(page).toHaveURL(address + route);
    }
  });
});
