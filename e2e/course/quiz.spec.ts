// A quiz from end to end: a teacher adds questions to a run and shares a link, two students answer in their own
// browsers, and their result codes are tallied.

import { type Browser, expect, type Page } from "playwright/test";
import decodeQr from "qr/decode.js";
import { axeFindings } from "../helpers/axe.ts";
import { openQuiz } from "../helpers/menus.ts";
import { anotherUser, closeOthers } from "../helpers/other-users.ts";
import { inPage, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test.afterEach(closeOthers);

const bench = (page: Page) => page.getByRole("complementary", { name: "Teach" });
const questions = (page: Page) => page.getByRole("complementary", { name: "Questions" });

async function placeQuestions(page: Page): Promise<string> {
  await openPage(page, "#/run/partition-3-2?v=8&seed=42&speed=max&t=5");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 5_000_000);
  await openQuiz(page);
  const panel = bench(page);
  await panel.getByLabel("Title").fill("Two halves");
  await panel.getByRole("button", { name: "Add a question at t 5.000 s" }).click();
  await expect(panel.getByRole("textbox", { name: "Question 1" })).toBeFocused();
  await panel.getByRole("textbox", { name: "Question 1" }).fill("Who leads, if n5 is cut off?");
  await panel.getByRole("textbox", { name: /^Answers/ }).fill("n5\n* one of the other three\nnobody");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+ArrowRight");
  await waitForRun(page, (run) => run.nowUs === 5_100_000);
  await openQuiz(page);
  await panel.getByRole("button", { name: "Add a question at t 5.100 s" }).click();
  await panel.getByRole("combobox", { name: "Type of question 2" }).selectOption("number");
  await panel.getByRole("textbox", { name: "Question 2" }).fill("How many votes does it take?");
  await panel.getByLabel("To", { exact: true }).fill("5");
  await panel.getByLabel("Correct answer").fill("3");
  expect(await axeFindings(page)).toEqual([]);
  await panel.getByRole("tab", { name: "Link" }).click();
  const link = await panel.getByRole("link", { name: "Try it as a student" }).getAttribute("href");
  expect(await readQr(page)).toBe(link);
  expect(await axeFindings(page)).toEqual([]);
  return link ?? "";
}

/** Decodes the QR code on the screen, as a phone would. */
async function readQr(page: Page): Promise<string> {
  const code = page.getByRole("img", { name: /as a QR code/ });
  const path = (await code.locator("path").getAttribute("d")) ?? "";
  const size = Number((await code.getAttribute("viewBox"))?.split(" ")[2]);
  const scale = 4;
  const width = size * scale;
  const data = new Uint8ClampedArray(width * width * 4).fill(255);
  for (const [, x, y] of path.matchAll(/M(\d+) (\d+)h/g))
    for (let i = 0; i < scale * scale; i++) {
      const [px, py] = [Number(x) * scale + (i % scale), Number(y) * scale + Math.floor(i / scale)];
      data.fill(0, 4 * (py * width + px), 4 * (py * width + px) + 3);
    }
  return decodeQr({ width, height: width, data });
}

async function answer(browser: Browser, link: string, name: string, option: string, votes: string) {
  const page = await anotherUser(browser);
  await openPage(page, link);
  const panel = questions(page);
  await panel.getByRole("radio", { name: option }).check();
  await waitForRun(page, (run) => !run.playing && run.nowUs === 5_000_000);
  await panel.getByRole("button", { name: "Answer" }).click();
  await panel.getByRole("spinbutton", { name: /How many votes/ }).fill(votes);
  await expect(page).toHaveURL(/[?&]t=5\.1&/);
  await page.reload();
  await expect(panel.getByText("Question 2 of 2")).toBeVisible();
  await expect(panel.getByRole("spinbutton", { name: /How many votes/ })).toHaveValue(votes);
  await panel.getByRole("button", { name: "Answer" }).click();
  // The run plays on after the last answer.
  await waitForRun(page, (run) => run.playing);
  await inPage(page, 'session.transport({ kind: "pause" })');
  await panel.getByLabel(/Name to add to the code/).fill(name);
  expect(await axeFindings(page)).toEqual([]);
  return { page, code: (await panel.getByRole("status").first().textContent()) ?? "" };
}

test("questions on a run, a link and its QR code, two students, and what they said", async ({
  page,
  browser,
}) => {
  const link = await placeQuestions(page);
  const ana = await answer(browser, link, "Ana", "one of the other three", "3");
  const ben = await answer(browser, link, "Ben", "nobody", "4");
  await ben.page.close();
  expect(ana.code).toMatch(/^Ana: ([0-9A-Z]{4}-)+[0-9A-Z]{4}$/);
  await ana.page.keyboard.press("k");
  const panel = bench(page);
  await panel.getByRole("tab", { name: "Answers" }).click();
  const damaged = ben.code.replace(/.$/, (letter) => (letter === "A" ? "B" : "A"));
  await panel.getByRole("textbox").fill(`${ana.code}\n${ben.code.toLowerCase()}\n${damaged}`);
  await expect(panel.getByText("Two halves: 2 codes read, 1 unreadable:")).toBeVisible();
  await expect(panel.getByText(/^Line 3, .*: group \d \(.{4}\) has a typo\.$/)).toBeVisible();
  await expect(panel.getByRole("img", { name: "n5: 0, one of the other three: 1, nobody: 1" })).toBeVisible();
  await panel.getByRole("button", { name: "Table" }).first().click();
  await expect(panel.getByRole("row", { name: /nobody 1 50%/ })).toBeVisible();
  await panel.getByText("Answers by student").click();
  await expect(panel.getByRole("row", { name: /^Ben nobody 4$/i })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test("a link that was cut off says which question is damaged and shows the others", async ({ page }) => {
  const whole = "1.3;Two_halves~8V;5:one:Who_may_write_now?:the_side_with_three/*n1/nobody~RJ";
  await openPage(page, `#/run/partition-3-2?v=8&t=5&ask=${whole}`);
  const panel = questions(page);
  await expect(panel.getByRole("alert")).toHaveText(/^Question 2 of 2 is damaged/);
  await expect(panel.getByText("Who may write now?")).toBeVisible();
});

test("with an explanation, a student predicts, watches the run, and then reads why", async ({
  page,
  browser,
}) => {
  await openPage(page, "#/run/partition-3-2?v=8&seed=42&speed=max&t=1");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 1_000_000);
  await openQuiz(page);
  const panel = bench(page);
  await panel.getByRole("button", { name: "Add a question at t 1.000 s" }).click();
  await panel.getByRole("textbox", { name: "Question 1" }).fill("How many nodes make a quorum?");
  await panel.getByRole("textbox", { name: /^Answers/ }).fill("two\n* three");
  await panel.getByRole("textbox", { name: /^Explanation/ }).fill("Any two <b>majorities</b> overlap.");
  await expect(panel.getByText("Shown at t 4.000 s")).toBeVisible();
  await panel.getByRole("button", { name: "Add a question at t 1.000 s" }).click();
  await panel.getByRole("textbox", { name: "Question 2" }).fill("Are you sure?");
  await panel
    .getByRole("textbox", { name: /^Answers/ })
    .last()
    .fill("yes\nno");
  await panel.getByRole("button", { name: "Get the quiz link" }).press("Enter");
  await expect(panel.getByRole("tab", { name: "Link" })).toBeFocused();
  const link = await panel.getByRole("link", { name: "Try it as a student" }).getAttribute("href");
  await page.close();

  const student = await anotherUser(browser);
  await openPage(student, link ?? "");
  const asked = questions(student);
  await asked.locator(".teach-header").getByRole("button").last().click();
  await student.getByRole("button", { name: "Back to the questions" }).click();
  await expect(student.getByText("The questions are hidden")).toHaveCount(0);
  await asked.getByRole("radio", { name: "two" }).check();
  await asked.getByRole("button", { name: "Answer" }).click();
  await expect(asked.getByText("Are you sure?").first()).toBeVisible();
  await expect(asked).not.toContainText("majorities");
  await asked.getByRole("button", { name: "I do not know" }).click();
  await expect(asked.getByText("Any two <b>majorities</b> overlap.")).toBeVisible();
  await waitForRun(student, (run) => !run.playing && run.nowUs === 4_000_000);
  await expect(asked.getByText("Correct answer: three")).toBeVisible();
  await expect(student.getByText("the stop time must be later")).toHaveCount(0);
  expect(await axeFindings(student)).toEqual([]);
  await asked.getByRole("button", { name: "Continue" }).click();
  await expect(asked.getByText("All done.")).toBeVisible();
});
