// The Federation page: an attack collapses the mean, and a robust rule withstands it.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test("poisoned clients collapse the mean, and Multi-Krum learns under the same attack", async ({ page }) => {
  await tryTopic(page, "federated");

  await openPaused(page, "#/run/federated?v=8");
  const outcome = page.locator(".topic-outcome");
  await advanceUntil(outcome, { text: /one model to [89]\d\.\d%/, stepSeconds: 3 });
  await page.getByRole("button", { name: "Poison agent_03" }).press("Enter");
  await advanceUntil(page.getByRole("button", { name: "Make agent_03 honest" }));
  await page.getByRole("button", { name: "Poison agent_02" }).press("Enter");
  await advanceUntil(outcome, { text: /so the model fell from/, stepSeconds: 2 });
  await pressToPlay(page.getByRole("button", { name: "Start again with Multi-Krum" }));
  await advanceUntil(outcome, {
    text: /Multi-Krum rejected .* is at [89]\d\.\d%\. With the plain mean/,
    stepSeconds: 3,
  });
  expect(await axeFindings(page)).toEqual([]);
});
