// Every listed entry of the gallery opens on its question, and its text is large enough on a low laptop and on a phone.

import { expect } from "playwright/test";
import { GALLERY, LISTED, scenariosOf } from "../../src/catalog/gallery.ts";
import { lookAt, tryEntry } from "../helpers/gallery-trial.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };

// The tests run in order in one worker, and the last counts what the others have measured.
test.describe.configure({ mode: "default" });
const smallestPx: number[] = [];

for (const { title, entries } of GALLERY)
  test(`${title}: no text is under 11 px on a laptop, or under 10 px on a phone`, async ({ page }) => {
    await openPaused(page, "#/run/supervision-basics?v=8");
    for (const { id, question } of entries.flatMap(scenariosOf).filter((entry) => LISTED.includes(entry))) {
      await page.setViewportSize(LAPTOP);
      const { before, after } = await tryEntry(page, id);
      await page.setViewportSize(PHONE);
      const onPhone = await lookAt(page);
      if (question !== undefined) {
        expect.soft(before.sentence, id).toBe(question);
        expect.soft(after.sentence, id).not.toBe(question);
      }
      for (const look of [before, after])
        expect.soft(look.smallestPx, `${id}: ${look.small[0]}`).toBeGreaterThanOrEqual(11);
      expect.soft(onPhone.smallestPx, `${id} on a phone: ${onPhone.small[0]}`).toBeGreaterThanOrEqual(10);
      smallestPx.push(Math.min(before.smallestPx, after.smallestPx));
    }
  });

test("30 of these entries have no text under 13 px on a laptop", () => {
  expect(smallestPx).toHaveLength(LISTED.length);
  expect(smallestPx.filter((px) => px >= 13).length).toBeGreaterThanOrEqual(30);
});
