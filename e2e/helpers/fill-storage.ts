/** Makes the browser's storage full for a page's origin. */

import type { Page } from "playwright/test";

/** For so long after a write, Chromium's IndexedDB goes by the free space that it found then. */
const SPACE_CACHED_MS = 31_000;

/** Leaves 100 kB free, beside all that is stored or only beside IndexedDB. */
export async function fillStorage(page: Page, beside: "all" | "indexeddb"): Promise<void> {
  await page.waitForTimeout(SPACE_CACHED_MS);
  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(page.url());
  const all = await devtools.send("Storage.getUsageAndQuota", { origin });
  const { usage } = all.usageBreakdown.find(({ storageType }) => storageType === beside) ?? all;
  await devtools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: usage + 100_000 });
}
