/**
 * The arguments that start a browser headless; `tools/browser.mjs` finds its program file.
 *
 * WebKit has no mode without a screen, so it is given a virtual one, Xvfb, where there is one.
 */

import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { requireCheckoutForBrowser } from "../checkout.ts";
import { loadTool } from "./load-tool.ts";

export const BROWSER_NAMES = ["chromium", "firefox", "webkit"] as const;
export type BrowserName = (typeof BROWSER_NAMES)[number];

/** A browser that can be started. */
export interface FoundBrowser {
  readonly file: string;
  /** Arguments that open `url` with a fresh profile, stored in `folder`. */
  readonly args: (folder: string, url: string) => readonly string[];
  /** The virtual display program to start; undefined when none is needed. */
  readonly screen?: string;
  /** Whether the version is available only from `--version`. WebKit's user agent has a fixed number. */
  readonly hidesVersion?: boolean;
}

interface BrowserSearch {
  findBrowser(machine?: object): Promise<string>;
  findProgram(name: "firefox" | "webkit" | "Xvfb"): string | undefined;
  launchArguments(): string[];
}

/** Resolves to undefined if the browser is not installed. With `mayInstall`, a missing Chromium is installed. */
export function findBrowser(
  name: BrowserName,
  { mayInstall = false }: { readonly mayInstall?: boolean } = {},
): Promise<FoundBrowser | undefined> {
  requireCheckoutForBrowser();
  return loadTool<BrowserSearch>("tools/browser.mjs").then((search) => {
    if (name === "chromium") return findChromium(search, mayInstall);
    return name === "firefox" ? findFirefox(search) : findWebkit(search);
  });
}

async function findChromium(search: BrowserSearch, mayInstall: boolean): Promise<FoundBrowser | undefined> {
  const never = (): Promise<boolean> => Promise.resolve(false);
  const machine = { download: never, installPackage: never, say: () => undefined };
  const isChosen = process.env["CHROMIUM_PATH"] !== undefined;
  const file =
    mayInstall || isChosen ? await search.findBrowser() : await foundOr(search.findBrowser(machine));
  if (file === undefined) return undefined;
  const flags = [
    "--headless=new",
    "--js-flags=--expose-gc",
    // Measuring a worker's memory then takes milliseconds instead of half a minute.
    "--enable-blink-features=ForceEagerMeasureMemory",
  ];
  return {
    file,
    args: (folder, url) => [
      ...search.launchArguments(),
      ...flags,
      `--user-data-dir=${mkdtempSync(join(folder, "profile-"))}`,
      url,
    ],
  };
}

/** The search rejects, with installation advice, when it finds nothing. */
function foundOr(search: Promise<string>): Promise<string | undefined> {
  return search.catch(() => undefined);
}

function findFirefox(search: BrowserSearch): FoundBrowser | undefined {
  const file = search.findProgram("firefox");
  if (file === undefined) return undefined;
  return {
    file,
    args: (folder, url) => [
      "--headless",
      "--no-remote",
      "--profile",
      mkdtempSync(join(folder, "profile-")),
      url,
    ],
  };
}

function findWebkit(search: BrowserSearch): FoundBrowser | undefined {
  const file = search.findProgram("webkit");
  if (file === undefined) return undefined;
  const browser: FoundBrowser = { file, args: (_folder, url) => ["--private", url], hidesVersion: true };
  const screen = search.findProgram("Xvfb");
  if (screen !== undefined) return { ...browser, screen };
  const hasScreen = process.env["DISPLAY"] !== undefined || process.env["WAYLAND_DISPLAY"] !== undefined;
  return hasScreen ? browser : undefined;
}
