/** What the tests of a live class share: the real `mabeam serve --class` on loopback, a presenter's page and phones. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { type Browser, expect, type Page } from "playwright/test";
import { openPage } from "./page.ts";

export interface RunningRelay {
  readonly url: string;
  /** All that it has printed. */
  output(): string;
  stop(): Promise<void>;
}

export async function startRelay(port = 0, ...options: readonly string[]): Promise<RunningRelay> {
  const child = spawn(process.execPath, [
    "tools/cli.mjs",
    "serve",
    "--class",
    "--port",
    String(port),
    ...options,
  ]);
  const exited = once(child, "exit");
  let output = "";
  const url = await new Promise<string>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (text) => {
        output += text;
        const address = /running at (\S+)\n/.exec(output)?.[1];
        if (address !== undefined) resolve(address);
      });
    void exited.then(() => reject(new Error(`serve --class ended: ${output}`)));
  });
  const stop = async (): Promise<void> => {
    child.kill();
    await exited;
  };
  return { url, output: () => output, stop };
}

/** Opens a run and starts a class from Teach. Returns the class code. */
export async function startClass(page: Page, url: string, hash = ""): Promise<string> {
  await openPage(page, `${url}${hash}`);
  return startClassOnOpenPage(page);
}

export async function startClassOnOpenPage(page: Page): Promise<string> {
  await page.keyboard.press("e");
  await page.getByRole("tab", { name: "Live" }).click();
  await page.getByRole("button", { name: "Start a live class" }).click();
  const dialog = page.getByRole("dialog", { name: "Join the class" });
  const code = await dialog.locator(".live-code").innerText();
  await dialog.getByRole("button", { name: "Go to the run" }).click();
  return code.replace(" ", "");
}

/** A phone of its own, at an address of the join page. */
export async function openPhone(browser: Browser, address: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true });
  const phone = await context.newPage();
  phone.on("pageerror", (error) => {
    throw error;
  });
  await phone.goto(address);
  return phone;
}

/** Joins as by the QR code. */
export async function joinClass(browser: Browser, url: string, code: string, nickname = ""): Promise<Page> {
  const phone = await openPhone(browser, `${url}join/#${code}`);
  await phone.getByLabel("Nickname").fill(nickname);
  await phone.getByRole("button", { name: "Join" }).click();
  await expect(phone.getByText("Connected", { exact: true })).toBeVisible();
  return phone;
}
