// Presentation mode, and a run printed on one sheet.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { expectWholeLabels } from "../helpers/labels.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("a run on one page: what was done, what came of it, and the link", async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => document.documentElement.setAttribute("data-asked", "yes");
  });
  await openPage(page, "#/run/learning-cluster?seed=42&t=6&do=4:kill:n2");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 6_000_000);
  await chooseFromMenu(page, "Share", /Printable summary/);
  await expect(page.locator("html[data-asked]")).toBeAttached();
  await page.emulateMedia({ media: "print" });
  const sheet = page.getByRole("article");
  await expect(sheet).toContainText("crash node n2");
  await expect(sheet).toContainText(/n\d became the leader of term 2/);
  await expect(sheet).toContainText("do=4:kill:n2");
  await expect(sheet.getByRole("img", { name: /QR code/ })).toBeVisible();
  await expect(page.getByRole("main")).toBeHidden();
  expect(await axeFindings(page, "article")).toEqual([]);
  const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1);
});

test("the exit button of presentation mode covers none of a page's controls", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  for (const name of ["overview", "telemetry", "coordination", "agents", "supervision"]) {
    await page.goto("about:blank");
    await openPage(page, `#/run/platform?v=8&t=3&lens=${name}&present=1`);
    await expect(page.locator(".page-intro")).toBeVisible();
    const covered = await page.locator(".present-leave").evaluate((exit) => {
      const box = exit.getBoundingClientRect();
      return [...document.querySelectorAll("main :is(button, a, select)")]
        .filter((control) => {
          const { left, right, top, bottom } = control.getBoundingClientRect();
          return right > box.left && left < box.right && bottom > box.top && top < box.bottom;
        })
        .map((control) => control.textContent);
    });
    expect(covered, name).toEqual([]);
  }
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 1920, height: 1080 },
])
  test(`presentation mode cuts and covers no text at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, "#/run/platform?v=8&t=4&do=2:kill:n1;2.5:kill:n2&present=1");
    await waitForRun(page, (run) => !run.playing && run.nowUs === 4_000_000);
    await expect(page.locator(".timeline-picture")).toBeVisible();
    await page.keyboard.press("Shift+ArrowLeft");
    const now = await page.getByRole("button", { name: /^Now/ }).boundingBox();
    expect(now?.y).toBeGreaterThan((await page.locator(".transport").boundingBox())?.y ?? Infinity);
    await page.keyboard.press("u");
    await expect(page.locator(".event-sentence").first()).toBeVisible();
    await expectWholeLabels(page, "the event log in the past");
  });

test("in presentation mode, a card's Why? shows the causes, and leaving clears the address", async ({
  page,
}) => {
  await openPage(page, "#/run/platform?v=8&t=6&do=2:kill:n2&present=1");
  await page.getByRole("button", { name: "Why?" }).first().press("Enter");
  const inspector = page.getByRole("complementary", { name: "Inspector" });
  await expect(inspector).toContainText("You crashed n2.");
  const [beside, answer] = [await page.locator(".page-area").boundingBox(), await inspector.boundingBox()];
  expect((beside?.x ?? 0) + (beside?.width ?? Infinity)).toBeLessThanOrEqual(answer?.x ?? 0);
  await expect(page.locator(".present-leave")).toBeHidden();
  await inspector.getByRole("button", { name: /^Close/ }).click();
  await page.locator(".present-leave").click();
  await expect(page).not.toHaveURL(/present=1/);
});

test("Escape closes what is open and clears the selection, and then leaves presentation mode", async ({
  page,
}) => {
  await openPage(page, "#/run/learning-cluster?seed=42&t=2&sel=n1&present=1");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 2_000_000);
  const exit = page.getByRole("button", { name: "Exit to the full dashboard" });
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(page).toHaveURL(/sel=n1/);
  await page.keyboard.press("Escape");
  await expect(page).not.toHaveURL(/sel=/);
  await expect(exit).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(exit).toBeHidden();
  await expect(page.getByRole("navigation", { name: "Pages" })).toBeVisible();
});
