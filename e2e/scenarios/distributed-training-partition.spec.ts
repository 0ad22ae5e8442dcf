// A 3–2 partition: the minority can commit nothing, and after healing all logs are equal again.

import { expect } from "playwright/test";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { seek } from "../helpers/virtual-time.ts";

test("during the cut the proposal made on the smaller side waits, and after the heal all nodes agree", async ({
  page,
}) => {
  await openPage(page, "#/run/partition-3-2?v=8&t=12");
  const run = await waitForRun(page, (now) => !now.playing && now.nowUs === 12_000_000);
  expect(run.outcome?.pending).toBe(true);
  await expect(page.getByText(/^partition [AB]: /).first()).toBeVisible();

  const healed = await seek(page, 20);
  expect(healed.outcome?.text).toMatch(/All 5 nodes agree again .* later/);
  await expect(page.getByRole("button", { name: /Invariants: .*hold/ })).toBeVisible();
});
