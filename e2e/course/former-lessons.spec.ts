// The ways into the sections that took the lessons' place: stored links, a teacher's chapter, the key L, Search and Teach.

import { expect, type Page } from "playwright/test";
import { axeFindings, axeFindingsInBothThemes } from "../helpers/axe.ts";
import { chooseFromMenu, openQuiz } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const heading = (page: Page, name: string) => page.getByRole("heading", { name, exact: true });

test("a lesson's link shows its guesses in the section, also after a reload, and offers its run", {
  tag: "@gate",
}, async ({ page }) => {
  await page.goto(
    "./#/run/two-halves?v=6&seed=1&lens=raft&t=2.6&lesson=two-halves&step=explain&guess=writers:n3!n4;wait:400;fate:merged&do=1.5:split:network=n1,n2",
  );
  const guesses = page.getByRole("list", { name: "The predictions in this link" }).locator("b");
  await expect(heading(page, "A partition")).toBeFocused();
  await expect(guesses).toHaveText(["n3, n4", "400 ms", "They are merged with the others"]);
  await expect(page).not.toHaveURL(/step=/);
  await page.reload();
  await expect(guesses).toHaveCount(3);
  await expect(page.locator("#still")).toHaveCount(0);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  await page.getByRole("link", { name: "Open the run of this link" }).click();
  await waitForRun(page, (run) => run.scenario === "two-halves" && run.nowUs === 2_600_000);
  await page.goBack();
  await expect(guesses).toHaveCount(3);
});

test("a teacher's version of a chapter borrows a curve, and its lesson card leads to the built-in section", async ({
  page,
}) => {
  const text = [
    "# My agents\n\n## Mine",
    "```predict rate\nlesson: bottleneck\ngate: answered\n```",
    "```lesson byzantine-faults\n```",
  ].join("\n\n");
  await page.addInitScript(
    (chapters) => localStorage.setItem("mabeam.chapters", chapters),
    JSON.stringify([{ file: "07-agents.md", text }]),
  );
  await page.goto("./#/course/agents");
  await page.getByRole("slider").first().press("ArrowUp");
  await page.getByRole("button", { name: "Check my answer" }).click();
  await expect(page.getByRole("region", { name: /^What is the throughput/ })).toContainText(
    /Not quite\s*off by/,
  );
  await page.getByRole("link", { name: "Read the section" }).click();
  await expect(heading(page, "Byzantine fault tolerance")).toBeFocused();
  await page.goBack();
  await expect(heading(page, "Mine")).toBeVisible();
});

test("L lists the sections about a playing run, and one is read by keys only", async ({ page }) => {
  await openPage(page, "#/run/last-seats");
  await waitForRun(page, (run) => run.playing);
  await page.keyboard.press("l");
  await expect(page.getByRole("dialog").getByRole("option")).toHaveText([
    /Refuse, or risk/,
    /Ask nobody/,
    /Two-phase commit/,
    /Further exercises/,
  ]);
  expect(await axeFindings(page)).toEqual([]);
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await expect(heading(page, "Two-phase commit")).toBeFocused();
  for (const key of ["Tab", "ArrowDown", "Tab", "Enter"]) await page.keyboard.press(key);
  await page.getByRole("button", { name: "Show the result now" }).press("Enter");
  await expect(page.getByRole("region", { name: /^All four participants/ })).toContainText("Not quite");
  await expect(page.locator(".chapter-outcome .topic-outcome").last()).toContainText("the seats stay locked");
});

test("Search explains a term of the glossary", async ({ page }) => {
  await openPaused(page, "#/run/let-it-crash?t=1");
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("glossary supervisor");
  await page.getByRole("option", { name: /^Glossary\s*supervisor/ }).click();
  await expect(page.getByRole("dialog", { name: "Glossary" })).toContainText(
    "restarts them according to its strategy",
  );
  expect(await axeFindings(page)).toEqual([]);
});

test("Teach starts from a chapter's prediction, with its run, its answer and its explanation", async ({
  page,
}) => {
  await openPaused(page, "#/run/two-halves?t=1");
  await openQuiz(page);
  const teach = page.getByRole("complementary", { name: "Teach" });
  await teach.getByLabel(/^Start from a chapter/).selectOption("replication/in-doubt");
  await teach.getByRole("button", { name: "Use question" }).click();
  await expect(teach.getByLabel("Title")).toHaveValue("Two-phase commit");
  const texts = await teach
    .getByRole("textbox")
    .evaluateAll((boxes) => boxes.map((box) => (box as HTMLInputElement).value).join("\n"));
  expect(texts).toContain("* They wait, and keep their locks");
  expect(texts).toContain("The coordinator may have committed");
  await waitForRun(page, (run) => run.scenario === "last-seats" && run.nowUs === 3_091_000);
  await expect(teach).not.toContainText("written for another scenario");
  expect(await axeFindings(page)).toEqual([]);
});

test("the chapter on finding bugs leads to a seed search of its own test, which shrinks to one input", async ({
  page,
}) => {
  await page.goto("./#/course?lesson=green-for-years");
  await page.getByRole("link", { name: "the test with its bug" }).click();
  await waitForRun(page, (run) => run.scenario === "green-for-years");
  await chooseFromMenu(page, "Tools", "Measure");
  const panel = page.getByRole("complementary", { name: "Measure" });
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await panel.getByLabel("Seeded bug").selectOption("raft_small_quorum");
  await expect(panel).toContainText("Scenario: green-for-years.");
  await panel.getByLabel("Random faults").selectOption("few");
  await panel.getByRole("button", { name: "Search seeds", exact: true }).click();
  const found = panel.getByRole("region", { name: "Failing run" });
  await expect(found).toContainText(/Seed \d+ violates raft_commit_durable/);
  await found.getByRole("button", { name: "Shrink inputs" }).click();
  await expect(found).toContainText(/(?<!\d)1 of \d+ inputs needed/);
});
