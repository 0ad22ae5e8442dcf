// The Memory page: retrievals, and the way of a memory out of one run and into the next.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test("a memory is exported and imported, and a bad file leaves the run alone", async ({ page }) => {
  await tryTopic(page, "agent-memory");
  await expect(page.locator(".topic-outcome")).toContainText(
    /ran \d+ trials instead of|Memory saved nothing/,
  );

  await openPaused(page, "#/run/agent-memory?v=8&t=1");
  await openDetails(page, "Lookups before trials and votes");
  await openDetails(page, "Restart, import and export");
  const retrieved = page.getByRole("region", { name: "What was retrieved" });
  await advanceUntil(retrieved, { text: "Pooled with", stepSeconds: 4 });
  expect(await axeFindings(page)).toEqual([]);

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export the memory" }).press("Enter");
  const buffer = readFileSync(await (await download).path());
  const file = { name: "team.json", mimeType: "application/json" };
  await page.getByLabel("Memory file").setInputFiles({ ...file, buffer: buffer.subarray(0, 99) });
  await expect(page.getByRole("status").filter({ hasText: "team.json" })).toContainText("not valid JSON");
  await page.getByLabel("Memory file").setInputFiles({ ...file, buffer });
  await waitForRun(page, (run) => run.nowUs < 1_000_000);
  await advanceUntil(page.getByText("started from team.json"));

  await pressToPlay(page.getByRole("button", { name: "Restart without memory" }));
  await advanceUntil(page.getByText("The agents of this run have no memory."));
});
