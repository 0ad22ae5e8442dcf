// The tests that share a profile have the same browser as the others, and do not see what an earlier one has stored.

import { expect } from "playwright/test";
import { test } from "../helpers/test.ts";

test.describe.configure({ mode: "serial" });

for (const turn of ["first", "second"])
  test(`the ${turn} test finds empty storage and one tab of its own, and fills the storage`, async ({
    page,
    context,
  }) => {
    await page.goto("./icon.svg");
    const found = await page.evaluate(async () => {
      const files = await navigator.storage.getDirectory();
      const names = [
        ...Object.keys(localStorage),
        ...(await caches.keys()),
        ...(await indexedDB.databases()).map(({ name }) => name),
      ];
      for await (const name of files.keys()) names.push(name);
      localStorage.setItem("item", "");
      await caches.open("cache");
      await new Promise((resolve) => indexedDB.open("database").addEventListener("success", resolve));
      await files.getFileHandle("file", { create: true });
      return names;
    });
    expect(found).toEqual([]);
    expect(context.pages(), "the profile's own tab and this one").toHaveLength(2);
    await context.newPage();
  });

test("the profile has the screen, mouse and preferences of a new context", async ({ page, browser }) => {
  const readDevice = () => [
    ...["pointer: fine", "hover: hover", "prefers-reduced-motion", "prefers-color-scheme: dark"].map(
      (query) => matchMedia(`(${query})`).matches,
    ),
    ...[innerWidth, innerHeight, devicePixelRatio, navigator.language],
  ];
  const fresh = await browser.newPage();
  expect(await page.evaluate(readDevice)).toEqual(await fresh.evaluate(readDevice));
  await fresh.close();
});
