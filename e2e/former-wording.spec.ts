// A teacher's goal that quotes an earlier release is judged on the page as on the command line.

import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "playwright/test";
import { dropPath } from "./drop.ts";
import { test } from "./test.ts";

const TEXT = `# Rush hour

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
goal: The queues stay short
check: not outcome: filled the queues
\`\`\`
`;

test("former wording loads when a goal is judged, and a download records the edition", async ({
  page,
}, info) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto("./#/course");
  await expect(page.locator(".chapter h1")).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  writeFileSync(info.outputPath("rush.md"), `---\nmabeam_edition: "3"\n---\n${TEXT}`);
  await dropPath(page, info.outputPath("rush.md"), { x: 600, y: 300 });
  const figure = page.locator(".chapter-figure");
  await expect(figure.locator(".picture")).toBeVisible();
  expect(requests.join()).not.toContain("overview-0-4");

  const slider = figure.getByRole("slider", { name: "Requests a second" });
  await slider.press("End");
  await expect(figure).toContainText("Goal missed");
  await expect(figure).not.toContainText("filled the queues");
  expect(requests.join()).toContain("overview-0-4");
  await slider.press("Home");
  await expect(figure).toContainText("Goal met");

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe(
    `---\nmabeam_edition: 3\nmabeam_release: 0.6.0\n---\n${TEXT}`,
  );
});

test("a chapter that names 0.7.0 is judged on today's words alone", async ({ page }, info) => {
  await page.goto("./#/course");
  await expect(page.locator(".chapter h1")).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  writeFileSync(info.outputPath("rush.md"), `---\nmabeam_edition: 3\nmabeam_release: 0.7.0\n---\n${TEXT}`);
  await dropPath(page, info.outputPath("rush.md"), { x: 600, y: 300 });
  const figure = page.locator(".chapter-figure");
  await expect(figure.locator(".picture")).toBeVisible();
  await figure.getByRole("slider", { name: "Requests a second" }).press("End");
  await expect(figure).toContainText("Goal met");
});

test("the download of a built-in chapter names this release", async ({ page }) => {
  const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  await page.goto("./#/course/overload");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain(
    `\nmabeam_release: ${version}\n---\n`,
  );
});
