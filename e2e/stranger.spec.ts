// A first-time visitor, using only what is on screen, injects a fault, reads the outcome, undoes it, takes a lesson with a
// wrong prediction, and shares a link that shows someone else the same.

import { expect, type Page, test } from "playwright/test";
import { anotherPerson, closeOthers } from "./another-person.ts";
import { closePopover, openPopover } from "./frame.ts";
import { advance, openPaused } from "./virtual-time.ts";

test.afterEach(closeOthers);

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const lessons = (page: Page) => page.getByRole("complementary", { name: "Lessons" });

/** Reads the state hash and its time from Run details, once the run has paused at the end of the lesson. */
async function hash(page: Page): Promise<string> {
  await expect(page.getByRole("status", { name: "Virtual time" })).toHaveText("t 2.600 s");
  const details = await openPopover(page, "Run details");
  const figure = details.getByRole("definition").filter({ hasText: /at t/ });
  await expect(figure).toContainText("2.600");
  const text = await figure.innerText();
  await closePopover(details);
  return text;
}

async function breakAndUndo(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await advance(page, 1.5);
  const outcome = page.getByRole("status").filter({ hasText: /became the leader of term/ });
  await expect(outcome).toContainText(/[\d.]+\sm?s after the leader process was killed/);
  await page.getByRole("button", { name: /^Undo: / }).click();
  await expect(page.getByRole("main").getByText(/Kill the leader or partition the network\.$/)).toBeVisible();
}

async function predictWrongly(page: Page): Promise<void> {
  const lesson = lessons(page);
  await expect(lesson.getByRole("button", { name: "Run it" })).toBeDisabled();
  // A click on a server of this picture would crash it.
  await expect(lesson).not.toContainText("click them in the diagram");
  await lesson.getByRole("checkbox", { name: "n1" }).check();
  await lesson.getByRole("checkbox", { name: "n2" }).check();
  await lesson.getByRole("spinbutton", { name: /how long after n1's last heartbeat/ }).fill("400");
  await lesson.getByRole("radio", { name: "They are merged with the others" }).check();
  await lesson.getByRole("button", { name: "Run it" }).click();
}

test("kill the leader, undo, a lesson with a wrong prediction, and the same frame for whoever gets the link", async ({
  page,
  browser,
}) => {
  await openPaused(page, "#/run/learning-cluster?t=1");
  await breakAndUndo(page);

  // This lesson repeats a chapter, so only Search offers it.
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: "Command" }).fill("raft partition");
  await page.getByRole("option", { name: /^Lesson\s*Raft under a network partition/ }).click();
  const lesson = lessons(page);
  await predictWrongly(page);
  await lesson.getByRole("button", { name: "Show the result now" }).click();
  const writers = lesson.getByRole("region", { name: /Which servers commit/ });
  await expect(writers.getByText("Not quite")).toBeVisible();
  const wait = lesson.getByRole("region", { name: /how long after/ });
  await expect(wait.getByText(/\d\sms too high/)).toBeVisible();
  await expect(lesson.getByText(/“The leader decides.”/)).toBeVisible();
  await expect(lesson.getByText(/Measuring the answers/)).toBeHidden();

  await page.getByRole("navigation", { name: "Pages" }).getByRole("button", { name: "Cluster" }).click();
  await page.getByRole("treeitem", { name: /^n3\b/ }).getByText("n3").click();
  await lesson.getByRole("button", { name: "Copy link with my prediction" }).click();
  await expect(page.getByText(/^Copied\. The link opens this lesson/)).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const other = await anotherPerson(browser);
  await other.goto(link);
  expect(await hash(other)).toBe(await hash(page));
  await expect(other.getByRole("treeitem", { name: /^n3\b/, selected: true })).toBeVisible();
  const same = lessons(other).getByRole("region", { name: /Which servers commit/ });
  await expect(same).toHaveText((await writers.textContent()) ?? "");
});
