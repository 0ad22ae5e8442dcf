// The Roadmap page as a user meets it: its five steps, their runs and code, measuring again, exports, and what is folded below.

import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openDetails, readRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1366, height: 650 } });

const LINK = "#/run/platform?v=8&seed=42&t=1&lens=roadmap";

/** The title of each step, and what its picture and cards say. */
const STEPS = [
  ["Ignored backend", /2 owners.*1 owner.*configured backend.*0%.*100%.*Target met/s],
  [
    "Unsupervised processes",
    /Nobody notices.*noticed in 1.1.s.*under a supervisor.*82.8%.*89.6%.*100%.*Target met/s,
  ],
  ["Blocking calls", /stop: 4 tasks.*16 tasks.*GenServer.cast.*78.6%.*Target met/s],
  ["Failover", /2 of 6 agents stay dead.*All 6 agents run again.*across nodes.*Target met/s],
  ["Scorecard", /all 6 targets are met.*1 of 6.*6 of 6.*propose_variable_change/s],
] as const;

const steps = (page: Page) => page.getByRole("navigation", { name: "Steps of the roadmap" });
const openStep = (page: Page) => steps(page).locator("[aria-current=step]");
const row = (page: Page, title: string) => page.getByRole("row").filter({ hasText: title });

test("the arrow keys tell the five steps on the first screen, and a link keeps the step", async ({
  page,
}) => {
  await openPaused(page, LINK);
  for (const [title, text] of STEPS) {
    await expect(openStep(page)).toContainText(title);
    await expect(page.locator(".roadmap")).toContainText(text);
    await expect(page.locator(".roadmap-cards")).toBeInViewport({ ratio: 1 });
    expect(await axeFindings(page, "main")).toEqual([]);
    await page.keyboard.press("ArrowRight");
  }
  await page.keyboard.press("ArrowLeft");
  await expect(page).toHaveURL(/show=step:failover/);
  expect((await readRun(page))?.nowUs).toBe(1_000_000);
  await page.reload();
  await expect(openStep(page)).toContainText("Failover");
});

test("a presenter's remote turns the steps, and a released slide opens its step", async ({ page }) => {
  await openPaused(page, `${LINK}&present=1&slide=4`);
  await expect(openStep(page)).toContainText("Blocking calls");
  await page.keyboard.press("PageDown");
  await expect(openStep(page)).toContainText("Failover");
  await expect(page).not.toHaveURL(/slide=/);
  // Bookmarks that are opened in this tab: of the same run, and of another.
  await page.evaluate((hash) => location.assign(hash), `${LINK}&slide=3`);
  await expect(openStep(page)).toContainText("Unsupervised processes");
  await page.evaluate((hash) => location.assign(hash), `${LINK.replace("42", "7")}&slide=4`);
  await expect.poll(async () => (await readRun(page))?.seed).toBe(7);
  await expect(openStep(page)).toContainText("Blocking calls");
});

test("on a phone, each step's text lies inside the screen", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPaused(page, LINK);
  // The ribbon to the backend passes below the setting's right end.
  const rightOf = (text: string) =>
    page
      .getByText(text, { exact: true })
      .last()
      .evaluate((one) => one.getBoundingClientRect().right);
  expect(await rightOf("followed")).toBeLessThan((await rightOf("backend: partitioned")) - 40);
  for (const [title] of STEPS) {
    await steps(page).getByRole("button", { name: title }).click();
    await expect(page.getByRole("figure", { name: title }).locator("text").first()).toBeVisible();
    const outside = await page.locator(".roadmap :is(text, button, code, li)").evaluateAll((all) =>
      all.flatMap((one) => {
        const { left, right } = one.getBoundingClientRect();
        return left < 0 || right > innerWidth ? one.textContent : [];
      }),
    );
    expect(outside).toEqual([]);
  }
});

test("either side opens live with its fault, and the way back leads to the step", async ({ page }) => {
  await openPaused(page, `${LINK}&show=step:failover`);
  await page.getByRole("button", { name: "Open this run: before phase 4" }).press("Enter");
  await expect(page).toHaveURL(/seed=1\b.*stage:3/);
  await advanceUntil(
    page
      .getByRole("main")
      .getByText(/n2 crashed/)
      .filter({ visible: true })
      .first(),
  );
  await page.getByRole("button", { name: "Back to the roadmap" }).click();
  await expect(openStep(page)).toContainText("Failover");
  await steps(page).getByRole("button", { name: "Ignored backend" }).click();
  await page.getByRole("button", { name: "Open this run: before phase 1" }).click();
  await advanceUntil(page.getByRole("gridcell", { name: /name different holders/ }));
  await expect(page.getByRole("region", { name: "Backends" })).toBeInViewport();
  const notice = page.getByRole("log", { name: "About this run" });
  await expect(notice).toHaveText(
    /^Before phase 1\. .* a name has 2 owners\. .*1 owner.*Back to the roadmap$/,
  );
  const [above, below] = [await notice.boundingBox(), await page.locator(".page-container").boundingBox()];
  expect((above?.y ?? 0) + (above?.height ?? Infinity)).toBeLessThanOrEqual(below?.y ?? 0);
  await expect(page.getByRole("log", { name: "Notices" })).toBeEmpty();
  await page.getByRole("navigation").getByText("Roadmap", { exact: true }).first().click();
  await expect(notice).toBeHidden();
});

test("Run before and Run after run each program in the Playground, and Back leads to the step", async ({
  page,
}) => {
  await withoutTypeChecker(page);
  await openPaused(page, `${LINK}&show=step:calls`);
  await page.getByRole("button", { name: "Run before" }).click();
  await expect(page.getByText("agents that still wait: 4 of 4").first()).toBeVisible({ timeout: 60_000 });
  await page.goBack();
  await page.getByRole("button", { name: "Run after" }).click();
  await expect(page.getByText("agents that still wait: 0 of 4").first()).toBeVisible({ timeout: 60_000 });
});

test("a debt's program leads to its fix, and both ways back lead to the step", async ({ page }) => {
  await withoutTypeChecker(page);
  await openPaused(page, LINK);
  const notices = page.getByRole("log", { name: "Notices" });
  const output = (text: string) => expect(page.locator(".console")).toContainText(text, { timeout: 60_000 });
  await steps(page).getByRole("button", { name: "Unsupervised processes" }).click();
  await page.getByRole("button", { name: "Run before" }).click();
  await output("the monitor is back: false");
  await expect(page.locator(".cm-activeLine")).toHaveText(/Task.start\(&Health/);
  await expect(page.locator(".cm-line").getByText("Supervisor")).toBeInViewport({ ratio: 1 });
  await expect(page).not.toHaveURL(/lens=roadmap/);
  await page.goBack();
  await expect(openStep(page)).toContainText("Unsupervised processes");
  await expect(notices).toBeEmpty();
  await page.getByRole("button", { name: "Run before" }).click();
  await output("the monitor is back: false");
  await notices.getByRole("button", { name: "Run after" }).click();
  await output("the monitor is back: true");
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(async () => (await notices.boundingBox())?.height).toBeLessThan(70);
  await notices.getByRole("button", { name: "Back to the roadmap" }).click();
  await expect(openStep(page)).toContainText("Unsupervised processes");
});

test("the live debt 2 draws the hung server, and its timeline fits a narrow page", async ({ page }) => {
  await openPaused(page, `${LINK}&show=step:supervision`);
  await page.getByRole("button", { name: "Open this run: before phase 1" }).click();
  await advanceUntil(page.locator(".timeline-axis").getByText(/^8\ss$/));
  await expect(page.getByRole("treeitem", { name: /config_server.*suspended/ })).toBeInViewport();
  await expect(page.getByRole("treeitem", { name: /health_monitor.*no supervisor/ })).toBeInViewport();
  await expect(page.locator(".page-intro")).not.toContainText("distributed");
  await expect(page.getByRole("main")).not.toContainText(/You (suspended|killed)/);
  await page.setViewportSize({ width: 830, height: 900 });
  const compare = page.getByRole("button", { name: "Compare without one fault" });
  const overflowPx = () =>
    compare.evaluate(
      (one) => one.getBoundingClientRect().right - (one.closest("li")?.getBoundingClientRect().right ?? 0),
    );
  await expect.poll(overflowPx).toBeLessThan(0);
  const gapsPx = await page.locator(".timeline-axis > span > span:visible").evaluateAll((labels) => {
    const boxes = labels.map((one) => one.getBoundingClientRect());
    return boxes.slice(1).map(({ left }, at) => left - (boxes[at]?.right ?? left));
  });
  expect(gapsPx.length).toBeGreaterThan(0);
  expect(Math.min(...gapsPx)).toBeGreaterThan(10);
});

test("a snippet runs in the open run, and the debts lead to the diagnosis", async ({ page }) => {
  await page.goto("./");
  await page.getByRole("button", { name: "10× traffic" }).click();
  await page.getByRole("navigation").getByText("Roadmap", { exact: true }).first().click();
  await steps(page).getByRole("button", { name: "Scorecard" }).click();
  await expect(page.getByRole("link", { name: "Find these debts in your own code" })).toHaveAttribute(
    "href",
    "#/run/example-shop",
  );
  await page
    .getByRole("region", { name: /^Propose a change/ })
    .getByRole("button", { name: "Run" })
    .click();
  await expect(page.locator(".console")).toContainText("propose_variable_change(:batch_size, 128)", {
    timeout: 60_000,
  });
  await expect(page.locator(".console [data-kind=result]")).toContainText("outcome:");
  await expect(page.getByRole("button", { name: "End the surge" })).toBeVisible();
});

test("Measure again shows its progress, and then the figures of the next seed", async ({ page }) => {
  test.slow();
  await openPaused(page, `${LINK}&show=step:supervision`);
  await expect(page.locator(".roadmap")).toContainText(/Recorded on seed 1.*restarts it in 15.µs/s);
  await page.getByRole("button", { name: "Measure again" }).click();
  await expect(page.getByRole("progressbar", { name: "Measurements done" })).toBeVisible();
  await expect(page.getByText("Measured here on seed 2")).toBeVisible({ timeout: 120_000 });
  await expect(page.locator(".roadmap")).toContainText(/restarts it in 75.µs/);
});

test("Share saves a step as an image, and all five as slides", async ({ page }) => {
  await openPaused(page, `${LINK}&show=step:calls`);
  await expect(page.getByRole("figure", { name: "Blocking calls" })).toContainText("call, and wait");
  const save = async (entry: RegExp): Promise<Buffer> => {
    const download = page.waitForEvent("download");
    await chooseFromMenu(page, "Share", entry);
    return readFileSync(await (await download).path());
  };
  const svg = String(await save(/^SVG/));
  expect(svg).toMatch(/call, and wait.*cast, and go on/s);
  expect(svg).not.toContain("Open this run");
  const files = unzipSync(await save(/^Steps for slides/));
  const slides = Object.entries(files).flatMap(([name, data]) =>
    name.endsWith(".svg") ? strFromU8(data) : [],
  );
  const words = ["Own store 1", "nobody checks", "blocked", "Distributed supervisor", "Targets met"];
  expect(slides.map((slide, index) => slide.includes(`>${words[index]}<`))).toEqual(words.map(() => true));
});

test("a stage is rolled back and a flag switched while the system runs, and its tests follow", async ({
  page,
}) => {
  await openPaused(page, "#/run/platform?v=8&seed=42&t=1&lens=tests");
  await expect(openStep(page)).toContainText("Unsupervised processes");
  await openDetails(page, "Stage and feature flags");
  await page.getByRole("button", { name: /^Stage 1/ }).click();
  const stage = page.getByRole("list", { name: "Stages" }).locator("[aria-current=step]");
  await advanceUntil(stage, { text: "Stage 1" });
  await page.getByText(/^Feature flags/).click();
  const flag = page.getByRole("checkbox", { name: /^Event-driven tests/ });
  await expect(flag).not.toBeChecked();
  await flag.click();
  await advance(page, 1);
  await expect(flag).toBeChecked();
  await expect(stage).toContainText("with flags switched");
  await page.getByRole("button", { name: "Run the suite" }).click();
  await advanceUntil(row(page, "Raft read, by event"), { stepSeconds: 2 });
});

test("all criteria fill by themselves, catch a seeded bug, and open their paired runs", async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPaused(page, `${LINK}&show=step:scorecard`);
  await page.getByRole("button", { name: "All 39 criteria" }).click();
  await expect(row(page, "Registry requests that reach the backend")).toContainText(/Not met: .*Met: 100%/);
  await page.getByRole("button", { name: /^Comms supervised/ }).click();
  await page.getByRole("checkbox", { name: /^comms_requests_not_sent/ }).check();
  await expect(row(page, "Comms supervised").locator("[data-label=After]")).toContainText(
    /Not met: .*with a seeded bug/,
  );
  await row(page, "Test isolation").getByRole("button", { name: "Compare" }).click();
  await expect(page.getByRole("region", { name: /^Run A/ })).toContainText("failed");
  await expect(page.getByRole("region", { name: "Run B" })).toContainText("passed");
  await expect(page.getByLabel("Change in B")).toHaveValue("parameter stage");
});

test("Search finds the page by the roadmap's own terms", async ({ page }) => {
  await openPaused(page, "#/run/platform?v=8&seed=42&t=1");
  await page.getByRole("button", { name: /^Search/ }).click();
  for (const term of ["technical debt", "architectural debt", "success metrics", "supervision overhead"]) {
    await page.getByRole("dialog").getByRole("combobox").fill(term);
    await expect(page.getByRole("dialog").getByRole("option").first()).toContainText("Roadmap");
  }
  await page.keyboard.press("Enter");
  await expect(openStep(page)).toBeVisible();
});
