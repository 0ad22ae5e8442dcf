// The lists of the Consensus page by keyboard: every entry, the votes of each term, and rewinding to an election.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

const button = (page: Page, name: string) =>
  page.getByRole("main").getByRole("button", { name, exact: true });
const region = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

test("a link to the retired Replication tab leads to every entry, term and vote", { tag: "@gate" }, async ({
  page,
}) => {
  await openPaused(page, "#/run/two-halves?lens=consensus&t=2");
  const { leader } = await waitForRun(page, (run) => run.leader !== null);
  await pressToPlay(button(page, "Cut off the leader"));
  await advance(page, 1);
  await button(page, "Every entry, term and vote").press("Enter");
  await expect(region(page, "Entries")).toBeInViewport();
  await page.getByLabel("Go to index").fill("1");
  await page.keyboard.press("Enter");
  await expect(region(page, "Entries").getByRole("row", { name: /^1 1 No-op/ })).toBeVisible();
  await expect(region(page, "Votes")).toContainText(`${leader}no replythe link was cut`);
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await page.getByRole("grid", { name: "Terms, newest first" }).press("End");
  await page.keyboard.press("Enter");
  await expect(region(page, "Votes")).toContainText(`${leader} won term 1`);
  await button(page, "Rewind to the election").press("Enter");
  await waitForRun(page, (run) => !run.playing && run.nowUs < 1_000_000 && run.leader === null);
});

test("on a phone the lists fit, and a follower can be made the leader", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPaused(page, "#/run/two-halves?lens=decision-log&show=list:all&t=2");
  const follower = region(page, "Servers")
    .getByRole("row", { name: /follower/ })
    .first();
  const name = await follower.getByRole("rowheader").textContent();
  await pressToPlay(follower.getByRole("button", { name: "Make leader" }));
  await advance(page, 0.5);
  await waitForRun(page, (run) => run.leader === name);
  expect(await region(page, "Consensus").evaluate((all) => all.scrollWidth - all.clientWidth)).toBe(0);
});

test("the box offices compare their replicas, and a scenario without a replicated log says so", async ({
  page,
}) => {
  await openPaused(page, "#/run/last-seats?lens=consensus&t=2");
  await expect(page.getByRole("main")).toContainText("Last write wins");
  await openPaused(page, "#/run/supervision-basics?lens=consensus&t=2");
  await expect(page.getByText("This scenario has no replicated log")).toBeVisible();
});
