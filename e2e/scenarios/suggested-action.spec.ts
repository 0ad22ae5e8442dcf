// The suggested action's button in a real browser. src/dashboard/shell/menus/suggested-actions.long.test.tsx presses that of every scenario.

import { expect } from "playwright/test";
import { test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

for (const [scenario, minority] of [
  ["two-halves", "n2 and n3"],
  ["partition-3-2", "n2 and n3"],
])
  test(`${scenario}: the button cuts off ${minority}`, async ({ page }) => {
    await openPaused(page, `#/run/${scenario}?v=8&lens=stage&t=1.5`);
    await page.getByRole("button", { name: `Cut off ${minority}` }).press("Enter");
    await advance(page, 0.1);
    await expect(page.getByText(/^partition [AB]: /)).toHaveCount(2);
    const cut = await page.evaluate(() =>
      Object.values(window.mabeam?.runStore.getState().assigns.stage?.links ?? {}).filter((link) => link.cut),
    );
    expect(cut).toHaveLength(6);
    for (const { from, to } of cut) expect(minority.includes(from)).not.toBe(minority.includes(to));
  });
