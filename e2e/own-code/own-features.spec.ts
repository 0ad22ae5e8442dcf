/** A user's services and agent behaviour show on the dashboard without any UI code. */

import { expect, type Page } from "playwright/test";
import { openCodeEditor, openTool } from "../helpers/menus.ts";
import { goTo, inPage, openDetails, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advanceUntil, openPaused, seek } from "../helpers/virtual-time.ts";

async function runTemplate(page: Page, fileName: string, { checksTypes = false } = {}): Promise<void> {
  if (!checksTypes) await withoutTypeChecker(page);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await openCodeEditor(page);
  const editor = page.getByRole("complementary", { name: "Code editor" });
  await editor.getByRole("combobox").selectOption(fileName);
  if (checksTypes) await expect(editor.getByRole("status")).toContainText("No type errors");
  await editor.getByRole("button", { name: "Run", exact: true }).click();
  await waitForRun(page, (run) => run.scenario === "platform" && run.events > 0);
  await editor.getByRole("button", { name: "Close the editor" }).click();
}

async function show(page: Page, title: string, text: string | RegExp): Promise<void> {
  await page.getByRole("navigation").getByRole("button", { name: title }).click();
  await expect(page.getByRole("main")).toContainText(text);
}

test("a service shows with its action, metrics and events, and links and journals replay it", {
  tag: "@gate",
}, async ({ page, context }) => {
  // type-service.long.test.ts checks the types of every template.
  await runTemplate(page, "own-service.ts", { checksTypes: true });
  await seek(page, 2);
  await openTool(page, "Inject fault");
  const panel = page.getByRole("complementary", { name: "Inject fault" });
  await panel.getByRole("button", { name: /^Flush a cache/ }).click();
  await panel.getByLabel("Target node").fill("n2");
  await panel.getByLabel("Share in percent").fill("50");
  await expect(panel).toContainText("now: flush 50 percent of the cache on n2");
  await panel.getByRole("button", { name: "Inject now" }).click();
  await panel.getByRole("button", { name: "Close the fault panel" }).click();
  // The page lists the newest events only.
  await seek(page, 2.001);
  await show(page, "Events", /The cache on n2 dropped \d+ entries/);
  const { hash } = await seek(page, 5);
  await goTo(page, "Telemetry", "Services");
  await expect(page.getByRole("main")).toContainText("Front end");
  await openDetails(page, "Configuration and fallback");
  await expect(page.getByRole("main")).toContainText("Entries per cache");
  await goTo(page, "Telemetry", "Telemetry");
  await expect(page.getByRole("figure", { name: "Cache hits" }).locator(".board-figures")).toHaveText(
    /^[1-9]/,
  );
  await openDetails(page, "All metrics");
  await expect(page.locator(".topic-details[open]")).toContainText("Cache hits");

  const link = await inPage<string>(page, "session.linkHash()");
  const journal = await inPage<string>(page, 'session.exportRun("journal").then(({ text }) => text)');
  for (const via of ["link", "journal"]) {
    const other = await context.newPage();
    await withoutTypeChecker(other);
    await other.goto(`./${via === "link" ? link : "#/run/supervision-basics?v=8&t=0.1"}`);
    if (via === "journal") {
      await waitForRun(other, (run) => run.events > 0);
      await inPage(other, `void session.importJournal(${JSON.stringify(journal)})`);
    }
    await other.getByRole("button", { name: "Run this code" }).click();
    expect((await waitForRun(other, (run) => run.hashAtUs === 5_000_000)).hash).toBe(hash);
    await other.close();
  }
});

test("an agent's action is read from a plan, and its event is told", async ({ page }) => {
  await runTemplate(page, "own-agent.ts");
  await seek(page, 1);
  await openTool(page, "Inject fault");
  const panel = page.getByRole("complementary", { name: "Inject fault" });
  await panel.getByRole("tab", { name: "Plan" }).click();
  await panel.getByRole("textbox").fill("at 2 s: have agent_02 lower the rate");
  await panel.getByRole("button", { name: "Apply" }).click();
  await expect(page).toHaveURL(/[?&](do|x)=/);
  await seek(page, 4);
  await show(page, "Events", "agent_02 hit a plateau");
});

test("agents tune an Elixir GenServer, and the Tuning page has its trials", async ({ page }) => {
  await runTemplate(page, "tuned-cache.ex");
  await expect(page.locator(".overview")).toBeVisible();
  await seek(page, 7);
  await goTo(page, "Tuning");
  await expect(page.locator(".picture-container .tuning-trial").first()).toBeVisible();
  await advanceUntil(page.getByRole("region", { name: "Evidence" }), { text: /^Why \d+.*Hit rate.*was \d+/ });
  await show(page, "Overview", /Hit rate.*agents [\d.]+/);
});

test("a proposal for a measured variable of one's own is told and drawn on the Overview", async ({
  page,
}) => {
  await runTemplate(page, "own-variable.ts");
  await seek(page, 2);
  await goTo(page, "Overview");
  await inPage(page, 'session.act({ kind: "propose", target: "cache_ttl_ms", value: 123 })');
  const cards = page.getByRole("list", { name: "What happened" });
  await advanceUntil(cards, { text: /The agents (accepted|rejected) it|without a decision/ });
  await expect(cards).toContainText(/You proposed cache_ttl_ms.*123/);
  await expect(page.locator(".overview-side")).toContainText("cache_ttl_ms");
});

test("the Playground's service template gets the dashboard, the comparison and a round", async ({ page }) => {
  await withoutTypeChecker(page);
  await page.goto("./#/playground");
  await page.getByRole("button", { name: "Examples" }).first().click();
  await page.getByRole("menuitem", { name: /Your service in TypeScript/ }).click();
  await waitForRun(page, (run) => run.scenarioTitle === "Your service" && run.events > 0);
  await page.getByRole("button", { name: "Close the editor" }).click();
  await seek(page, 6);
  await page.getByRole("button", { name: "5× traffic" }).click();
  await expect(page).toHaveURL(/[?&]do=/);
  await seek(page, 15);
  await expect(page.getByRole("list", { name: "What happened" })).toContainText(
    /Traffic went to 5 times.*workers.*Fixed in/,
  );
  await expect(page.getByRole("main")).not.toContainText(/digit|handwriting|batches/i);
  await goTo(page, "Tuning");
  await expect(page.locator('.tuning-totals [data-run="untuned"] dd')).toHaveText(/[1-9]/, {
    timeout: 60_000,
  });
  await goTo(page, "Overview");
  await page.getByRole("button", { name: "Why?" }).click();
  await page.getByRole("button", { name: "Show the vote and its evidence" }).click();
  await page.getByRole("button", { name: "Evidence", exact: true }).press("Enter");
  await expect(page.getByRole("region", { name: "The search behind proposal 1" })).toBeInViewport({
    ratio: 0.9,
  });
  await goTo(page, "Overview");
  await page.getByRole("button", { name: "Tune it yourself" }).click();
  await expect(page.getByRole("slider", { name: "Workers" })).toBeVisible();
});

test("the scenario menu's filter leads to the service template", async ({ page }) => {
  await withoutTypeChecker(page);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await page
    .getByRole("banner")
    .getByRole("button", { name: /Supervis/ })
    .click();
  await page.getByRole("searchbox", { name: "Filter scenarios" }).fill("my own service");
  await page.getByRole("button", { name: /^Your service in TypeScript/ }).click();
  await waitForRun(page, (run) => run.scenarioTitle === "Your service");
  await expect(page.getByRole("button", { name: "5× traffic" })).toBeVisible();
});
