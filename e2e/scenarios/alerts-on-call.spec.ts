// Plays an incident to its end by keyboard. Nothing reveals the answer early, and a link always opens the same incident.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const board = (page: Page) => page.getByRole("region", { name: /^Incident \d+$/ });

test("from the palette to the verdict, with looks that are counted", async ({ page }) => {
  await openPage(page, "#/run/wake-me?seed=1&t=1");
  await page.evaluate(() => localStorage.setItem("mabeam.incident", "6"));
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("incident drill");
  await page.keyboard.press("Enter");
  await expect(board(page)).toContainText("Incident 7");
  await expect(board(page).getByRole("alert")).toContainText("You have been paged");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 38_000_000 && !playing);
  expect(await axeFindings(page)).toEqual([]);

  // Views that would reveal the answer are hidden, and their shortcuts are disabled.
  for (const name of ["Pages", "Narration", "Timeline"]) await expect(page.getByLabel(name)).toBeHidden();
  for (const key of ["d", "l", "6", "Control+k", "ArrowLeft"]) await page.keyboard.press(key);
  await expect(page.getByRole("complementary")).toHaveCount(0);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(page.getByText("has locked the tools")).toBeVisible();
  await expect(board(page)).toContainText("Checks left: 4");

  await page.getByRole("button", { name: "Check the calls of all servers" }).press("Enter");
  const server = board(page).getByRole("listitem").filter({ hasText: "n5" });
  await expect(server).toContainText("21 of 21 timed out");
  await page.getByRole("button", { name: /^Check : Load, n5/ }).press("Enter");
  await expect(server).toContainText("no messages handled");
  await page.getByRole("button", { name: /^Check : Mailbox, n5/ }).press("Enter");
  await expect(server.getByText("waiting: 60")).toBeFocused();
  await expect(board(page)).toContainText("Checks left: 1");

  // Time advances only when the player waits, and waiting counts as time lost.
  await page.keyboard.press("Space");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 38_000_000 && !playing);
  await page.getByRole("button", { name: "Wait 10 s" }).press("Enter");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 48_000_000 && !playing);
  await expect(board(page)).toContainText("Time lost: 10 s");
  await expect(page).toHaveURL(/t=48/);
  await page.reload();
  await expect(board(page)).toContainText("Checks left: 1");

  await page.getByRole("radio", { name: "n5" }).press("Space");
  await page.getByRole("radio", { name: /^It is hung/ }).press("Space");
  await page.getByRole("button", { name: "Submit diagnosis" }).press("Enter");
  await expect(board(page).getByRole("heading", { name: "Correct: n5 is hung" })).toBeFocused();
  await expect(board(page)).toContainText("60 points");
  await expect(board(page)).toContainText("Your checks ruled out every other answer.");
  await expect(page.getByLabel("Pages")).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole("link", { name: "Next incident" }).press("Enter");
  await expect(board(page)).toContainText("Incident 8");
  await expect(page.getByLabel("Pages")).toBeHidden();
});
