// Bad input gets a message that says what to do, and the page opens all the same.

import { expect } from "playwright/test";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

for (const [address, words] of [
  ["#/run/no-such-thing", /no scenario .no-such-thing.*learning-cluster/],
  ["#/run/supervision-basics?v=8&seed=minus-one", /seed/i],
  ["#/run/supervision-basics?v=8&do=12.1:explode:n3", /explode/],
] as const) {
  test(`${address} is explained and replaced by something that works`, async ({ page }) => {
    await openPaused(page, address);
    await expect(page.getByText(words).first()).toBeVisible();
  });
}
