// A chapter's goal as a reader plays it: by keys on a phone, in the progress file, and on paper.

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { CHAPTERS } from "../../src/catalog/chapters.ts";
import { axeFindings } from "../helpers/axe.ts";
import { listLabelFaults } from "../helpers/labels.ts";
import { test } from "../helpers/test.ts";

const GOALS = CHAPTERS.flatMap(({ id: chapter, sections }) =>
  sections.flatMap(({ goals = [] }) => goals.map((id) => ({ chapter, id }))),
);

/** The pixels by which the figure is higher and wider than the part of the window that shows the chapter. */
async function overflowOf(page: Page, id: string): Promise<readonly number[]> {
  const figure = page.locator(`.chapter-figure[data-figure=${id}] .figure`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator(".picture-container > svg").first()).toBeVisible({ timeout: 60_000 });
  return figure.evaluate((element) => {
    const { clientHeight, clientWidth, scrollWidth } = element.closest("main") as HTMLElement;
    return [Math.max(0, element.getBoundingClientRect().height - clientHeight), scrollWidth - clientWidth];
  });
}

test("each goal fits a laptop's window, and a vote with its plot fits a phone's", async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 1366, height: 650 });
  for (const { chapter, id } of GOALS) {
    await page.goto(`./#/course/${chapter}`);
    expect(await overflowOf(page, id), id).toEqual([0, 0]);
  }
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/course/agents");
  await page.locator("form[data-figure=limit]").getByRole("button", { name: "Skip prediction" }).click();
  await page.getByRole("button", { name: "Show the result now" }).click();
  await expect(page.locator(".chapter-figure[data-figure=limit]")).toContainText("a veto", {
    timeout: 60_000,
  });
  expect(await overflowOf(page, "limit")).toEqual([0, 0]);
});

test("a run that has no events left before the figure's end is judged", async ({ page }) => {
  await page.goto("./#/course/supervision");
  const figure = page.locator("[data-figure=intensity]");
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("slider", { name: "Restarts allowed" }).press("Home");
  await expect(figure.locator(".challenge-status")).toContainText("Goal missed", { timeout: 60_000 });
  await expect(figure).toContainText("root is down too");
  await expect(figure.getByRole("list", { name: "Goal" }).getByRole("listitem")).toContainText([
    "Missed.",
    "Met.",
  ]);
});

test("on a phone, the mailbox's goal fits the window, and no label covers another", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/course/overload");
  expect(await overflowOf(page, "mailbox-limit")).toEqual([0, 0]);
  const figure = page.locator("[data-figure=mailbox-limit]");
  for (const limit of [9, 12, 15]) {
    await figure.getByRole("slider", { name: "Mailbox limit" }).press("ArrowRight");
    await expect(figure.locator(".picture-container")).toContainText(`of ${limit}`);
    await figure.getByRole("slider", { name: "Time" }).press("End");
    await expect(figure.getByLabel("Virtual time")).toContainText("12.000");
    expect(await listLabelFaults(figure.locator(".picture-container")), `limit ${limit}`).toEqual([]);
  }
  expect(await overflowOf(page, "mailbox-limit")).toEqual([0, 0]);
});

for (const [chapter, id, missed] of [
  ["agents", "sale", "Missed. Shifts overpaid: 2"],
  ["tuning", "autoscaler", "Missed. Late or failed:"],
] as const)
  test(`the goal “${id}” is missed by its code, and met after an edit with keys`, async ({ page }) => {
    test.slow();
    await page.goto(`./#/course/${chapter}`);
    const figure = page.locator(`.chapter-figure[data-figure=${id}]`);
    const code = figure.getByRole("textbox", { name: "Elixir code" });
    const run = async (): Promise<void> => {
      await code.press("Control+Enter");
      await expect(figure.getByLabel("Virtual time")).toBeVisible({ timeout: 60_000 });
    };
    await run();
    await expect(figure.getByRole("list", { name: "Goal" })).toContainText(missed, { timeout: 90_000 });
    await figure.getByText("Show a solution").press("Enter");
    await code.fill(await figure.locator("details[open] pre").innerText());
    await run();
    await expect(figure.locator(".challenge-status")).toContainText("Goal met", { timeout: 90_000 });
    await page.emulateMedia({ media: "print" });
    await expect(figure.locator("details", { hasText: "The rest of the file" }).locator("pre")).toBeVisible();
  });

test("a figure plays only the code above it, also after a reload and in a second tab", async ({
  page,
  context,
}) => {
  test.slow();
  const figureIn = (tab: Page) => tab.locator(".chapter-figure[data-figure=sale]");
  const codeIn = (tab: Page) => figureIn(tab).getByRole("textbox", { name: "Elixir code" });
  const watch = async (tab: Page, verdict: string): Promise<void> => {
    await figureIn(tab).locator(".code-figure").scrollIntoViewIfNeeded();
    await figureIn(tab).getByRole("button", { name: "Watch it" }).click();
    await expect(figureIn(tab).getByRole("list", { name: "Goal" })).toContainText(verdict);
  };
  const outdated = figureIn(page).getByText("The code has changed. Press Run to see it.");
  await page.goto("./#/course/agents");
  const starter = await codeIn(page).inputValue();
  await codeIn(page).fill(starter.replace("2 * Shift.worth(shift)", "Shift.worth(shift)"));
  await expect(outdated).toBeVisible();
  await expect(figureIn(page).locator("[inert] .figure")).toBeAttached();
  await page.reload();
  await watch(page, "Met. Shifts overpaid: 0");
  await expect(outdated).toHaveCount(0);

  const second = await context.newPage();
  await second.goto("./#/course/agents");
  await watch(second, "Met. Shifts overpaid: 0");
  await figureIn(second).locator(".program").getByRole("button", { name: "Reset" }).click();
  await second.close();
  await expect(codeIn(page)).toHaveValue(starter);
  await expect(outdated).toBeVisible();

  const marked = figureIn(page).locator(".program-code[data-error-line='7']");
  await codeIn(page).fill(starter.replace("2 * Shift", "twice * Shift"));
  await codeIn(page).press("Control+Enter");
  await expect(figureIn(page).getByRole("alert")).toContainText("sale.ex:7: ");
  await expect(marked).toBeVisible();
  await codeIn(page).fill(starter);
  await expect(marked).toHaveCount(0);
});

test("a teacher's model is printed only once the chapter's code is allowed", async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => document.body.setAttribute("data-printed", "");
  });
  await page.goto("./#/course");
  await page.getByLabel("Chapter file").setInputFiles("src/course/chapters/testkit/own-model.md");
  const stillsOnPaper = async (): Promise<number> => {
    await page.getByRole("button", { name: /^Print/ }).click();
    await expect(page.locator("body[data-printed]")).toBeAttached({ timeout: 60_000 });
    await page.evaluate(() => document.body.removeAttribute("data-printed"));
    await page.emulateMedia({ media: "print" });
    await expect(page.locator(".goal-printed")).toBeVisible();
    const count = await page.locator(".chapter-still").count();
    await page.emulateMedia({ media: "screen" });
    return count;
  };
  expect(await stillsOnPaper()).toBe(0);
  await page.locator(".chapter-example").getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("button", { name: "Allow this chapter’s code" }).click();
  expect(await stillsOnPaper()).toBe(1);
});

test("the course continues in the furthest chapter with a met goal", async ({ page }) => {
  const chapters = { time: { solved: ["goal:lease"] }, "finding-bugs": { solved: ["goal:compromise"] } };
  await page.addInitScript(
    (text) => localStorage.setItem("mabeam.course", text),
    JSON.stringify({ chapters }),
  );
  await page.goto("./#/course");
  await expect(page.getByRole("link", { name: /^Continue chapter 10/ })).toBeVisible();
});

test("both ends of a slider miss the goal, and a value between them is recorded", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#/course/time/locks-that-expire");
  const figure = page.locator("[data-figure=lease]");
  const slider = figure.getByRole("slider", { name: "Lease (ms)" });
  const conditions = figure.getByRole("list", { name: "Goal" }).getByRole("listitem");
  const status = figure.locator(".challenge-status");
  const explanation = figure.getByText("A short lease expires").filter({ visible: true });
  const attempt = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await slider.press(key);
    await expect(status).toContainText("No result yet");
    await expect(status).toContainText(/^Goal /, { timeout: 60_000 });
  };

  await expect(slider.locator("small")).toHaveText(["1000", "1500", "2000", "3000", "4000", "5000", "8000"]);
  await figure.getByRole("slider", { name: "Time" }).press("End");
  await expect(conditions).toContainText(["Met.", "Missed."]);
  await expect(status).toContainText("Can you meet the goal?");

  await attempt("End");
  await expect(conditions).toContainText(["Met. Leases lost: 0", "Missed. Running jobs: 4"]);
  await attempt("Home");
  await expect(conditions).toContainText(["Missed. Leases lost: 1", "Met. Running jobs: 6"]);
  await expect(slider).toBeFocused();
  await figure.getByRole("button", { name: /^Show 3.9/ }).press("Enter");
  await expect(figure.getByLabel("Virtual time")).toContainText("3.900");
  await expect(status).toContainText("Goal missed");
  await figure.getByRole("button", { name: "Crash n5" }).press("Enter");
  await expect(status).toContainText("This run has no result");
  await expect(explanation).toHaveCount(0);

  await attempt("ArrowRight", "ArrowRight");
  await expect(status).toContainText("Goal met");
  await expect(explanation).toBeVisible();
  expect(await page.getByRole("main").evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  expect(await axeFindings(page)).toEqual([]);

  await page.reload();
  await expect(status).toContainText("You have met this goal");
  await page.emulateMedia({ media: "print" });
  await expect(figure.getByText("One solution: 2000.")).toBeVisible();
  await expect(slider).toBeHidden();
  await page.emulateMedia({ media: "screen" });
  await page.getByRole("checkbox", { name: "Print with answers" }).uncheck();
  await page.emulateMedia({ media: "print" });
  await expect(figure.getByText("Lease (ms): choose from")).toBeVisible();
  await expect(explanation).toHaveCount(0);
  await page.emulateMedia({ media: "screen" });

  await page.goto("./#/course");
  const goals = page.locator(".course-practice > li");
  await expect(goals.filter({ hasText: "Goal met" })).toHaveText([
    "Goal met: Outlast a short cut, and replace a crashed node",
  ]);
  await expect(goals.filter({ hasText: "Goal to meet" })).toHaveCount(GOALS.length - 1);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save progress" }).click();
  const saved = JSON.parse(readFileSync(await (await download).path(), "utf8"));
  expect(saved.chapters.time.solved).toEqual(["goal:lease"]);
});
