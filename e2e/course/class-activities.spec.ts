// Voting as an agent, drawing and injecting faults, with a presenter and phones in browsers of their own.

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { joinClass, openPhone, type RunningRelay, startClass, startRelay } from "../helpers/live-class.ts";
import { chooseExport } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const SMALL = "#/run/platform?seed=42&speed=1&set=nodes:3;agentsPerNode:1;trialEveryTasks:0";

let relay: RunningRelay;
test.describe.configure({ mode: "default" });
test.beforeAll(async () => {
  relay = await startRelay();
});
test.afterAll(() => relay.stop());
test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));

const panelOf = (page: Page) => page.getByRole("complementary", { name: "Live class" });
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const openTab = (page: Page, name: string) => panelOf(page).getByRole("tab", { name }).click();

async function propose(page: Page): Promise<void> {
  await press(page, "Propose another learning rate");
  await expect(panelOf(page).getByRole("timer")).toBeVisible();
}

async function pause(page: Page) {
  await page
    .getByRole("button", { name: /^Pause/ })
    .first()
    .click();
  return waitForRun(page, (run) => !run.playing && run.hashAtUs === run.nowUs);
}

test("students overturn a proposal, draw and crash a node, and the class replays without a relay", async ({
  page,
  browser,
  baseURL,
}, info) => {
  const code = await startClass(page, relay.url, `${SMALL};learningRate:0.04;taskEveryMs:400`);
  const ada = await joinClass(browser, relay.url, code, "Ada<b>");
  const bob = await joinClass(browser, relay.url, code, "Bobby");
  await openTab(page, "Vote");
  await panelOf(page).getByLabel("Time to vote").selectOption("90");
  await press(page, "Let students vote");
  await expect(bob.getByRole("heading", { name: "You are agent_02" })).toBeVisible();
  await propose(page);
  await expect(ada.getByText("Proposal 1: learning_rate 0.04 → 0.08")).toBeVisible();
  await expect(ada.locator(".agent-measurement b")).toHaveText([/^\d\.\d+$/, /^\d\.\d+$/]);
  await expect(ada.getByRole("timer")).toContainText("If nobody votes, the agent votes “for”.");
  await press(ada, "Vote against");
  await expect(page.locator('[data-student="1"]')).toHaveAttribute("data-vote", "reject");
  await expect(page.locator(".headline")).toContainText("Paused while the class votes.");
  expect([await axeFindings(ada), await axeFindings(page, ".live")]).toEqual([[], []]);

  await expect(page).toHaveURL(/students_vote|[?&]x=/);
  await page.reload();
  await openTab(page, "Vote");
  await expect(panelOf(page).getByText("1 of 2 voted")).toBeVisible();
  await press(bob, "Vote against");
  await expect(ada.getByText("was rejected: 1 for, 2 against")).toBeVisible();
  await expect(ada.getByText("You voted against, and agent_01 voted against.")).toBeVisible();
  await expect(page.locator(".class-ballot td:last-child")).toHaveText(["students", "students", "itself"]);

  await openTab(page, "Draw");
  await press(page, "Let students draw");
  await ada.getByRole("application", { name: "Drawing pad" }).focus();
  for (const key of ["Space", ...Array(6).fill("ArrowDown"), "Enter"]) await ada.keyboard.press(key);
  const box = await bob.getByRole("application").boundingBox();
  for (let step = 0; box !== null && step <= 16; step++) {
    const angle = (step * Math.PI) / 8;
    await bob.mouse.move(box.x + 150 + 60 * Math.sin(angle), box.y + 150 + 100 * Math.cos(angle));
    if (step === 0) await bob.mouse.down();
  }
  await bob.mouse.up();
  await press(bob, "Send");
  await expect(ada.getByText(/of 3 agents read it as \d/)).toBeVisible();
  await expect(bob.getByText(/of 3 agents read it as \d/)).toBeVisible();
  await expect(page.getByRole("img", { name: /^Ada<b>: \d of 3 agents/ })).toBeVisible();
  expect([await axeFindings(ada), await axeFindings(page, ".live")]).toEqual([[], []]);
  await press(page, "Hide the wall");
  await expect(page.getByRole("list", { name: "Recent drawings" })).toHaveCount(0);

  await openTab(page, "Faults");
  await press(page, "Allow faults");
  await press(bob, "n3");
  await press(bob, "Crash n3");
  await expect(bob.getByText(/^Crash n3: .*n3/)).toBeVisible();
  await expect(ada.getByRole("button", { name: "Crash n1" })).toBeDisabled();
  expect([await axeFindings(bob), await axeFindings(page, ".live")]).toEqual([[], []]);
  await press(page, "Stop allowing faults");
  await expect(ada.getByRole("button", { name: "Crash n1" })).toHaveCount(0);

  const { hash, nowUs } = await pause(page);
  // The address gets the moment a little after the pause.
  await expect(page).toHaveURL(new RegExp(`[?&]t=${nowUs / 1e6}(&|$)`));
  const download = page.waitForEvent("download");
  await chooseExport(page, /^Journal/);
  const path = info.outputPath("journal.json");
  await (await download).saveAs(path);
  const journal = readFileSync(path, "utf8");
  expect(journal + page.url()).not.toMatch(/Ada|Bobby/);
  expect(
    JSON.parse(journal)
      .inputs.slice(1, 6)
      .map(({ action }: { action: object }) => action),
  ).toMatchObject([
    { kind: "students_vote", students: 1 },
    { kind: "students_vote", students: 2 },
    { kind: "classify_digit", student: 1 },
    { kind: "classify_digit", student: 2 },
    { kind: "crash_node", target: "n3", student: 2 },
  ]);
  expect(headless("run", "--input", path)).toMatchObject({ hash, hashMatchesJournal: true });

  const reader = await (await browser.newContext()).newPage();
  await openPage(reader, `${baseURL}${new URL(page.url()).hash}`);
  const replayed = await waitForRun(reader, (run) => run.nowUs === nowUs && run.hashAtUs === nowUs);
  expect(replayed.hash).toBe(hash);
  for (const told of [
    "The students of agent_01 voted against proposal 1",
    `the drawing of student 2 as ${await bob.locator(".digit-answer b").textContent()}`,
    "Student 2 crashed n3.",
  ])
    expect(replayed.narration.map(({ text }) => text).join(" ")).toContain(told);
});

test("an agent votes by itself when the countdown ends, and another scenario ends a ballot", async ({
  page,
  browser,
}) => {
  const code = await startClass(page, relay.url, `${SMALL};with:classroom`);
  const phone = await joinClass(browser, relay.url, code);
  await openTab(page, "Vote");
  await panelOf(page).getByLabel("Time to vote").selectOption("10");
  await press(page, "Let students vote");
  await propose(page);
  await expect(phone.getByText("so agent_01 voted for by itself")).toBeVisible();
  await expect(phone.getByText("was accepted")).toBeVisible();

  await panelOf(page).getByLabel("Time to vote").selectOption("90");
  await openTab(page, "Faults");
  await press(page, "Allow faults");
  await expect(phone.getByRole("heading", { name: "Inject a fault" })).toBeVisible();
  await openTab(page, "Vote");
  await propose(page);
  await expect(phone.getByRole("button", { name: "Vote for" })).toBeVisible();
  await page.evaluate(() => {
    location.hash = "#/run/supervision-basics?v=8";
  });
  await expect(phone.getByText("Waiting for a run with agents.")).toBeVisible();
  await press(page, "Let students vote");
  await expect(phone.getByRole("heading", { name: "You are agent_01" })).toBeVisible();
});

/** Presses Tab once for each name, and expects the control of that name to get the focus. */
async function tabThrough(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) {
    await page.keyboard.press("Tab");
    await expect(page.locator(":focus")).toHaveAccessibleName(name);
  }
}

async function pressByKeys(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  await tabThrough(page, ...names);
  await page.keyboard.press("Enter");
}

test("both sides predict and vote by keys, and keep the focus when a control goes", async ({
  page,
  browser,
}) => {
  const code = await startClass(page, relay.url, `${SMALL};with:classroom`);
  await tabThrough(page, "QR code", "Collapse", "Predict", "Question");
  await page.keyboard.insertText("Will it pass?");
  await pressByKeys(page, /^Answers/, "Pause and ask");
  const content = panelOf(page).locator(".teach-content");
  await expect(content).toBeFocused();
  await pressByKeys(page, "Reveal and continue", "Reveal only", "Discard", "Hide the tally");

  const phone = await openPhone(browser, `${relay.url}join/#${code}`);
  await pressByKeys(phone, "Class code", /^Nickname/, "Join");
  await expect(phone.getByText("Will it pass?")).toBeVisible();
  await pressByKeys(phone, "Yes", "No");
  await expect(content).toContainText("1 of 1 answered");
  await expect(content.getByRole("img")).toHaveCount(0);
  await pressByKeys(page, "Reveal with a correct answer");
  await pressByKeys(page, "Yes", "No");
  await expect(content.getByRole("img", { name: "Yes: 0, No: 1" })).toBeVisible();
  await expect(phone.getByText("✓ Correct")).toBeVisible();
  await expect(phone.getByRole("region", { name: "Predict" })).toBeFocused();

  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("ArrowRight");
  await content.getByLabel("Time to vote").selectOption("90");
  await pressByKeys(page, "Let students vote");
  await expect(phone.getByText("You are agent_01")).toBeVisible();
  await expect(content.getByRole("button", { name: /^Propose/ })).toBeEnabled();
  await pressByKeys(page, /^Propose/);
  await expect(content.getByRole("timer")).toBeVisible();
  await tabThrough(page, "Close now", /^Time to vote/, "Stop voting");
  await panelOf(page).getByRole("tab", { name: "Vote" }).press("End");
  await expect(panelOf(page)).toContainText(/Waiting for votes, \d+ s/);
  await pressByKeys(page, "Lock class", "End class", "Remove student 1", "Show");
  await expect(content.getByRole("timer")).toBeVisible();

  await pressByKeys(phone, "Vote for", "Vote against");
  await expect(phone.getByText("You voted against, and agent_01")).toBeVisible();
  await expect(phone.getByRole("region", { name: "Vote" })).toBeFocused();
});
