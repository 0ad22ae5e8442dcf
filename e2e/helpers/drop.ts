/** Drops a file or a folder on the page, which only the browser itself can do. */

import type { Page } from "playwright/test";

export async function dropPath(
  page: Page,
  path: string,
  at: { readonly x: number; readonly y: number },
  beforeStep?: (type: string) => Promise<void>,
): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await beforeStep?.(type);
    await browser.send("Input.dispatchDragEvent", { type, ...at, data });
  }
}

/** Diagnoses the project that is open in the Playground. */
export async function diagnose(page: Page): Promise<void> {
  await page.getByRole("region", { name: "Code" }).getByRole("button", { name: "More" }).click();
  await page.getByRole("menuitem", { name: /^Diagnose/ }).click();
}
