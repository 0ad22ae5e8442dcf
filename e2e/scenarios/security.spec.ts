// The Security page: forged votes with and without signatures, and an audit log that is downloaded, edited and verified.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("forged votes count only with signatures off, and an edited audit log is detected", async ({ page }) => {
  await tryTopic(page, "security");

  await openPaused(page, "#/run/security?seed=1&set=agentsPerNode:1;trialEveryTasks:0");
  const outcome = page.locator(".topic-outcome");
  await advanceUntil(outcome, {
    text: /denied 3 forged ballots for a wrong signature, (so|but)/,
    stepSeconds: 2,
  });
  await pressToPlay(page.getByRole("button", { name: "Switch signatures off and forge" }));
  await advanceUntil(outcome, { text: "the proposal passed" });
  await openDetails(page, "The audit log and its hash chain");
  await page.getByRole("grid", { name: "Audit log" }).focus();
  for (const key of ["Home", "Enter"]) await page.keyboard.press(key);
  await expect(page.getByText(/was edited, so the chain breaks: (\w{8}) ≠ (?!\1)/)).toBeVisible();

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).press("Enter");
  const log = readFileSync(await (await download).path(), "utf8");
  const verify = (text: string) =>
    page
      .getByLabel("Audit log file")
      .setInputFiles({ name: "a.jsonl", mimeType: "text/plain", buffer: Buffer.from(text) });
  await verify(log);
  await expect(page.getByText("a.jsonl: intact")).toBeVisible();
  await verify(log.replace('"bob"', '"alice"'));
  await expect(page.getByText("entry 1 (line 2) has been edited")).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test("edited ballots and forged updates are denied beside federated learning", async ({ page }) => {
  const set = "agentsPerNode:1;trialEveryTasks:0;protocol:pbft;stragglers:0;dropoutPercent:0;with:federated";
  await openPaused(page, `#/run/security?seed=1&t=2&set=${set}`);
  await openDetails(page, "All attacks");
  await page.getByRole("button", { name: "Forge updates", exact: true }).press("Enter");
  const rounds = page.getByRole("grid", { name: "Forged updates" });
  await advanceUntil(rounds.getByText("0 counted, 3 denied", { exact: true }));
  await page.getByRole("button", { name: "Tamper with votes", exact: true }).press("Enter");
  await advanceUntil(
    page.getByRole("grid", { name: "Forged votes" }).getByRole("row").filter({ hasText: "batch_size" }),
    {
      text: /0 counted, [1-9] denied/,
    },
  );
  expect(await axeFindings(page)).toEqual([]);
});
