/** Gives the page what a released version left with its users: links, local storage and the database. */

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, type Page } from "playwright/test";
import type { Item } from "../../src/dashboard/state/saved/items.ts";

export interface CourseLink {
  readonly link: string;
  readonly firstPress?: string;
  readonly texts: readonly string[];
}

export interface ReleasedDatabase {
  readonly name: string;
  readonly version: number;
  readonly stores: {
    readonly items: {
      readonly keyPath: string[];
      readonly records: readonly Item[];
    };
    readonly files: { readonly base64: Readonly<Record<string, string>> };
  };
}

/** Today's wording of a text by which these tests find something. Add a row when it is reworded; the fixtures never change. */
const LATER_WORDING: Readonly<Record<string, string>> = {
  "The trade-off: batch size": "What each serving batch size gives",
  "Or from a link you gave to a class": "Or import a quiz link",
  "Take over": "Import",
  "Student by student": "Answers by student",
  "Batch size": "Serving batch size",
};

export const worded = (released: string): string => LATER_WORDING[released] ?? released;

export const pathOf = (file: string): string =>
  fileURLToPath(new URL(`../../fixtures/released/${file}`, import.meta.url));
export const readReleased = <T>(file: string): T => JSON.parse(readFileSync(pathOf(file), "utf8"));

export async function openAfterPress(page: Page, link: string, button: string, file?: string): Promise<void> {
  await page.goto(`./${link}`);
  const press = page.getByRole("button", { name: worded(file === undefined ? button : "Choose the file…") });
  await expect(press).toBeVisible();
  await expect(page.locator("iframe")).toHaveCount(0);
  const chooser = file === undefined ? undefined : page.waitForEvent("filechooser");
  await press.click();
  await (await chooser)?.setFiles(pathOf(`504deaa5/${file}`));
}

/** From the next load on, local storage holds what the release stored, and nothing else. */
export async function presetLocalStorage(page: Page, release: string): Promise<void> {
  await page.addInitScript(
    (stored) => {
      if (window !== window.top) return;
      localStorage.clear();
      for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value);
    },
    readReleased<Record<string, string>>(`${release}/local-storage.json`),
  );
}

/** Creates the database as the release left it, from a document of the site that runs none of the page's code. */
export async function presetDatabase(page: Page, database: ReleasedDatabase): Promise<void> {
  await page.goto("./icon.svg");
  await page.evaluate(async ({ name, version, stores: { items, files } }) => {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => {
      const itemStore = request.result.createObjectStore("items", { keyPath: items.keyPath });
      for (const record of items.records) itemStore.put(record);
      const fileStore = request.result.createObjectStore("files");
      for (const [hash, base64] of Object.entries(files.base64))
        fileStore.put(
          Uint8Array.from(atob(base64), (character) => character.charCodeAt(0)),
          hash,
        );
    };
    await new Promise((resolve, reject) => {
      request.onsuccess = resolve;
      request.onerror = () => reject(request.error);
    });
    request.result.close();
  }, database);
}
