// A teacher's goal whose words the figure no longer has.

import { writeFileSync } from "node:fs";
import { expect } from "playwright/test";
import { dropPath } from "../helpers/drop.ts";
import { test } from "../helpers/test.ts";

const TEXT = `---
mabeam_edition: 4
---
# Rush hour

\`\`\`figure rush
title: Choose the traffic
scenario: platform
set: trafficPattern = steady
set: tuning = off
plan: at 3 s: generate $rate inference requests per second
from: 4.5 s
until: 5 s
control: Requests a second: rate = 150, 900, 1000
set: rate = 900
solution: rate = 150
goal: At most 1% of the requests fail
check: shows: #% of the requests are dropped
\`\`\`
`;

test("a goal that quotes a reworded label needs an update, and is not missed", async ({ page }, info) => {
  await page.goto("./#/course");
  await expect(page.locator(".chapter h1")).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  writeFileSync(info.outputPath("rush.md"), TEXT);
  await dropPath(page, info.outputPath("rush.md"), { x: 600, y: 300 });
  const figure = page.locator(".chapter-figure");
  await expect(figure.locator(".picture")).toBeVisible();
  await figure.getByRole("slider", { name: "Requests a second" }).press("End");
  await expect(figure).toContainText("This goal needs an update by its author.", { timeout: 60_000 });
  await expect(figure).not.toContainText("Missed");
});
