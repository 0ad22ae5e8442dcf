// One hall, five protocols: after a partition, the page shows which turned customers away and which sold seats twice.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("those who ask turn people away, those who do not sell seats twice", async ({ page }) => {
  await openPage(page, "#/run/last-seats?seed=42&set=seats:60&t=20");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 20_000_000 && !playing);
  await expect(page.locator(".topic-outcome")).toContainText(/^With n4 and n5 cut off, .* oversold/);
  await openDetails(page, "All five protocols: sales, latency and messages");
  const columns = { oversold: 2, "timed out": 3 };
  const figure = (protocol: string, name: keyof typeof columns) =>
    page
      .getByRole("grid", { name: "Sales" })
      .getByRole("row", { name: protocol })
      .locator("td")
      .nth(columns[name]);
  for (const strict of ["Two-phase commit", "Paxos", "Raft"])
    await expect(figure(strict, "oversold")).toHaveText("0");
  await expect(figure("Last write wins", "oversold")).not.toHaveText("0");
  await expect(figure("Last write wins", "timed out")).toHaveText("0");
  expect(await axeFindings(page)).toEqual([]);
});
