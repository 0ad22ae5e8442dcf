/** A user's own agents run beside their code: examples, faults, edits, mistakes, exports and links. */

import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { chooseExport, chooseFromMenu } from "../helpers/menus.ts";
import { goTo, inPage, readRun, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, holdRuns, openPaused, seek } from "../helpers/virtual-time.ts";

const rowsOf = (page: Page) => page.getByRole("listbox", { name: "Team" }).getByRole("option");
const codeOf = (page: Page) => page.getByRole("region", { name: "Code", exact: true });

async function openFromGallery(page: Page, title: RegExp): Promise<void> {
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await page.getByRole("button", { name: /^Scenario:/ }).click();
  await page.getByRole("searchbox").pressSequentially("own agent");
  await page.getByRole("button", { name: title }).click();
  await expect(page.getByRole("main")).toContainText(/10 agents (are starting|run trader on 5 nodes)/i);
}

/** Finds a text with the editor's search, types over it, and runs the code. */
async function typeOver(page: Page, old: string, text: string): Promise<void> {
  const before = (await readRun(page))?.parameters["code"];
  await codeOf(page).getByRole("textbox").press("Control+f");
  await page.keyboard.type(old);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await page.keyboard.type(text);
  await expect(codeOf(page).getByRole("status")).toHaveText("Not run yet.");
  await page.keyboard.press("Control+Enter");
  await waitForRun(page, ({ parameters }) => parameters["code"] !== before);
}

test("a crash lowers the traders' sum, which a rewind, a link and a journal show again", async ({
  page,
  browser,
}) => {
  await openFromGallery(page, /^Traders Your/);
  const main = page.getByRole("main");
  await expect(codeOf(page)).toContainText("defmodule Trader");
  await expect(page.getByRole("navigation").getByRole("button").first()).toHaveText("Agents");
  await seek(page, 3);
  await expect(main).toContainText("none lost");
  await page.getByRole("button", { name: "Crash a node" }).press("Enter");
  await advance(page, 0.5);
  await expect(rowsOf(page).filter({ hasText: "down" })).toHaveCount(2);
  await expect(main).toContainText("8 of 10 agents run Trader on 4 nodes");
  const { hash } = await seek(page, 8);
  await expect(rowsOf(page).filter({ hasText: "moved from" })).toHaveCount(2);
  await expect(main).toContainText(/\d+ of \d+ messages lost/);
  await expect(page.getByRole("figure", { name: "Sum of coins over time" })).toContainText(
    /now [34]\d; n\d down at 3 s/,
  );

  await page.getByRole("listbox", { name: "Team" }).press("ArrowDown");
  await expect(page.getByRole("list", { name: "Last messages" })).toContainText(
    /to Trader \d+ \{:coins, \d+\}/,
  );
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  const save = async (entry: RegExp): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent("download"), chooseExport(page, entry)]);
    return download.path();
  };
  expect(readFileSync(await save(/^Your agents, CSV/), "utf8")).toMatch(
    /^time_s,agent,kind,coins\r\n1,agent_01,Trader,\d+/,
  );
  const journal = await save(/^Journal/);

  // A visitor has neither the draft nor an approval, which an unchanged example does not need. This link names no page.
  const link = (await inPage<string>(page, "session.linkHash()")).replace(/&lens=[^&]*/, "");
  const visitor = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await holdRuns(visitor);
  await visitor.goto(new URL(link, page.url()).href);
  expect(link).not.toContain("file=");
  await waitForRun(visitor, (run) => run.hash === hash);
  await expect(rowsOf(visitor)).toHaveCount(10);
  await expect(codeOf(visitor)).toContainText("defmodule Trader");
  await visitor.close();

  await seek(page, 2);
  await expect(main).toContainText("none lost");
  await goTo(page, "Telemetry");
  await expect(page.getByRole("figure", { name: "Your agents' messages" })).toBeVisible();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    chooseFromMenu(page, "Share", /^Open a journal/),
  ]);
  await chooser.setFiles(journal);
  await waitForRun(page, (run) => run.hash === hash);
});

test("a protocol is stepped through and saved as slides, and a link keeps the chosen picture", async ({
  page,
}) => {
  await openPaused(page, "#/playground");
  await page.getByRole("button", { name: "Examples" }).click();
  await page.getByRole("menuitem", { name: /^Contract net/ }).click();
  const [picture, sentence] = [
    page.getByRole("combobox", { name: "Picture" }),
    page.locator(".page-intro > p"),
  ];
  await expect(picture).toHaveValue("messages");
  const next = page.getByRole("button", { name: "Next message" });
  await next.press("Enter");
  await expect(sentence).toHaveText("Manager 1 sends {:announce, 1} to 5 agents.");
  await next.press("Enter");
  await expect(sentence).toHaveText(/^Bidder \d gets \{:announce, 1\} from Manager 1, and sends \{:bid/);
  await seek(page, 4);
  await expect(page.getByRole("figure", { name: "Messages" })).toContainText("{:award, 1}");
  await page.getByRole("listbox", { name: "Team" }).press("ArrowDown");
  await expect(rowsOf(page).first()).toHaveAttribute("aria-selected", "true");
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    chooseFromMenu(page, "Share", /^Steps for slides/),
  ]);
  const captions = strFromU8(
    unzipSync(readFileSync(await download.path()))["captions.txt"] ?? new Uint8Array(),
  );
  expect(captions).toMatch(
    /^.*sends \{:announce, 1\}.*\n.*5 agents send bid.*\n.*\{:award, 1\}.*\n.*\{:done, 1\}/,
  );

  await picture.selectOption("map");
  await page.getByRole("combobox", { name: "Field" }).selectOption("price");
  await page.waitForURL(/price/);
  await page.reload();
  await expect(page.getByRole("figure", { name: "Map" })).toContainText("price");
  await expect(rowsOf(page)).toHaveCount(6);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
});

test("Next message stays where it is after the last message, and says so", async ({ page }) => {
  await openPaused(page, "#/playground");
  await page.getByRole("button", { name: "Examples" }).click();
  await page.getByRole("menuitem", { name: /^Ring election/ }).click();
  await expect(page.getByRole("combobox", { name: "Picture" })).toHaveValue("messages");
  await seek(page, 2);
  await page.getByRole("button", { name: "Next message" }).click();
  await expect(page.getByRole("log", { name: "Notices" })).toContainText("No message follows", {
    timeout: 30_000,
  });
  await expect(page.locator("body")).toContainText(/t\s2\.000\ss/);
  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: "Go to the first message" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Next message" })).toBeFocused();
  await expect(page.locator(".page-intro > p")).toContainText("sends {:elect");
  const team = page.getByRole("listbox", { name: "Team" });
  await team.press("ArrowDown");
  await expect(page.getByRole("button", { name: /^Kill \w+ 1$/ })).toBeVisible();
  await team.press("Escape");
  await expect(page.getByRole("button", { name: "Kill an agent" })).toBeVisible();
});

test("the gallery says when it runs a saved draft in place of its example, and offers the original", async ({
  page,
}) => {
  const own = "defmodule Mine do\n  use MABEAM.Agent, count: 2\n  def init(_agent), do: 0\nend\n";
  await page.addInitScript((text) => localStorage.setItem("mabeam.code.draft.traders.ex", text), own);
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await page.getByRole("button", { name: /^Scenario:/ }).click();
  await page.getByRole("searchbox").pressSequentially("own agent");
  await page.getByRole("button", { name: /^Traders Your/ }).click();
  await expect(codeOf(page)).toContainText("defmodule Mine");
  await expect(page.getByRole("log", { name: "Notices" })).toContainText("your own version of traders.ex");
  await page.getByRole("button", { name: "Run the original" }).click();
  await expect(rowsOf(page)).toHaveCount(10);
  expect(await page.evaluate(() => localStorage.getItem("mabeam.code.draft.traders.ex"))).toBe(own);
});

test("an edit runs, a mistake is named and marked at its line, and both outlast a reload", async ({
  page,
}) => {
  await openPaused(page, "#/playground");
  await page.getByRole("button", { name: "Examples" }).click();
  await page.getByRole("menuitem", { name: /^Contract net/ }).click();
  await expect(page.getByRole("main")).toContainText(/6 agents (are starting|run)/);
  await seek(page, 3);
  await expect(page.getByRole("main")).toContainText("6 agents run on 5 nodes");
  await expect(codeOf(page)).toContainText(/Task 1 goes to agent_\d+/);
  await typeOver(page, "count: 5", "count: 3");
  await expect(rowsOf(page)).toHaveCount(4);
  await typeOver(page, "10..99", "state.cost");
  await advance(page, 3);
  const isNamed = async (): Promise<void> => {
    await expect(page.getByRole("alert")).toContainText(
      /agent_0\d \(Bidder\) failed in Bidder.handle_message\/3, line \d+: .*cost/,
    );
    await expect(codeOf(page).locator(".editor-error-line")).toContainText("state.cost");
  };
  await isNamed();
  await page.waitForURL(/[?&]t=(?!0\.01\b)/);
  await page.reload();
  await isNamed();
});

test("a state that grows without end is named, and the code can be repaired", async ({ page }) => {
  await openPaused(page, "#/playground");
  await page.getByRole("button", { name: "Examples" }).click();
  await page.getByRole("menuitem", { name: /^Contract net/ }).click();
  await expect(page.getByRole("main")).toContainText(/6 agents (are starting|run)/);
  const run = async (heard: string): Promise<void> => {
    await codeOf(page).getByRole("textbox").press("ControlOrMeta+a");
    await page.keyboard.insertText(`defmodule Rumour do
  use MABEAM.Agent, count: 10, every_ms: 500
  def init(agent), do: %{heard: [agent.name]}
  def step(state, agent), do: tap(state, &send_to(Enum.random(agent.peers), &1.heard))
  def handle_message(heard, state, _agent), do: %{heard: ${heard}}
end`);
    await codeOf(page).getByRole("button", { name: "Run", exact: true }).click();
  };
  await run("state.heard ++ heard");
  await expect(rowsOf(page)).toHaveCount(10);
  await advance(page, 12);
  await expect(page.getByRole("alert")).toContainText(
    /agent_\d+ \(Rumour\) failed in Rumour.handle_message\/3, line 5: its state has more than 500,000 values/,
  );
  await expect(codeOf(page).locator(".editor-error-line")).toContainText("state.heard ++ heard");
  await run("Enum.uniq(state.heard ++ heard)");
  await expect(page.getByRole("alert")).toHaveCount(0);
  await seek(page, 12);
  await expect(page.getByRole("main")).toContainText("10 agents run");
});

test("TypeScript agents print, and an endless exchange stops with a mistake", async ({ page }) => {
  await withoutTypeChecker(page);
  await openFromGallery(page, /^Traders in TypeScript/);
  await typeOver(page, "const tax =", 'console.log("I have", coins); const tax =');
  await seek(page, 2);
  await expect(codeOf(page)).toContainText("n1: I have 5");
  await typeOver(
    page,
    "(_ctx, given, { coins }, { from }) =>",
    "(ctx, given, { coins }, { from, peers }) => void peers.map(to => sendToAgent(ctx, to, 0)) ??",
  );
  await advance(page, 3);
  await expect(page.getByRole("alert")).toContainText("answer each other without end");
  await codeOf(page).getByRole("button", { name: "traders.ts" }).click();
  await page.getByRole("menuitem", { name: /^Reset/ }).click();
  await codeOf(page).getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.getByRole("main")).toContainText("No message yet");
});
