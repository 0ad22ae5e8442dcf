// A published chapter on a plain file server, in a sub-folder.

import { createHash } from "node:crypto";
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateSync, strToU8, unzipSync } from "fflate";
import { expect, type Page, test } from "playwright/test";
import { runBinary } from "../src/testing/testkit/binary.ts";
import { StaticHost } from "./static-host.ts";

const TALK = `${readFileSync("src/course/chapters/testkit/jobs-talk.md", "utf8")}\n![The queue](<assets/a queue.svg>)\n`;
const CODE = readFileSync("examples/job-queue.ex", "utf8");
const TITLE = "A job queue <b>that</b> survives";

const title = (page: Page) => page.locator(".chapter h1");
const outage = (page: Page) => page.locator("[data-figure=outage]");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const inFolder = (path: string): string => test.info().outputPath(path);

/** Returns the size of each of the site's files, by its path. */
async function publish(text: string): Promise<ReadonlyMap<string, number>> {
  writeFileSync(inFolder("talk.md"), text);
  writeFileSync(inFolder("job-queue.ex"), CODE);
  cpSync("public/icon.svg", inFolder("assets/a queue.svg"));
  const { exitCode, stderr } = await runBinary("chapter publish talk.md --out site", { cwd: inFolder("") });
  expect(exitCode, stderr).toBe(0);
  const paths = readdirSync(inFolder("site"), { recursive: true, encoding: "utf8" });
  const sizes = paths.map(
    (path) => [path.replaceAll("\\", "/"), statSync(join(inFolder("site"), path))] as const,
  );
  return new Map(sizes.flatMap(([path, status]) => (status.isFile() ? [[path, status.size]] : [])));
}

function expectWithin(sizes: ReadonlyMap<string, number>, bytesMax: number): void {
  expect(sizes.size).toBeLessThan(1_000);
  expect([...sizes.values()].reduce((sum, size) => sum + size, 0)).toBeLessThan(bytesMax);
}

async function playOutage(page: Page): Promise<void> {
  await outage(page).getByRole("button", { name: "Watch it" }).click();
  await expect(outage(page).locator(".figure-outcome")).toContainText("ended at 4.5 s");
}

test.describe("with a service worker", () => {
  test.use({ serviceWorkers: "allow" });

  test("a published site runs only its author's code unasked, follows a new publication, and works offline", async ({
    page,
    context,
  }) => {
    expectWithin(await publish("# The first draft\n\nNo code yet."), 10e6);
    const host = new StaticHost();
    host.root = inFolder("site");
    const address = await host.start();
    try {
      await page.goto(address);
      await expect(title(page)).toHaveText("The first draft");
      // The page waits ten seconds before it registers its service worker.
      await page.waitForFunction(() => navigator.serviceWorker.controller);

      const sizes = await publish(TALK);
      expectWithin(sizes, 18e6);
      await page.reload();
      await expect(title(page)).toHaveText(TITLE);
      await expect(page).toHaveURL(`${address}#/course/talk`);
      await playOutage(page);
      expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toMatch(/invoices|paged at night/);
      expect(host.requests.filter(({ file }) => !sizes.has(file))).toEqual([]);

      host.stop();
      await context.setOffline(true);
      await page.goto("about:blank");
      await page.goto(address);
      await playOutage(page);
      await expect(page.getByAltText("The queue")).not.toHaveJSProperty("naturalWidth", 0);

      await page.getByRole("button", { name: "Present", exact: true }).click();
      const slide = page.locator(".slide:not([inert])");
      await expect(slide).toContainText(TITLE);
      await page.keyboard.press("PageDown");
      await expect(slide.locator(".picture")).toBeInViewport({ ratio: 1 });
      await page.keyboard.press("PageDown");
      await expect(slide.locator(".figure-outcome")).toContainText("ended at 4.5");
      await page.keyboard.press("Escape");
      await playOutage(page);

      await outage(page).getByRole("button", { name: "Use this figure" }).click();
      const [tab] = await Promise.all([
        context.waitForEvent("page"),
        page.getByRole("menuitem", { name: /^Open in dashboard/ }).click(),
      ]);
      await tab.waitForFunction(() => window.mabeam?.runStore.getState().code?.startsWith("job-queue.ex@"));
      await tab.close();

      const changed = `${CODE.trimEnd()}\n# One more line.`;
      const reference = `job-queue.ex@${createHash("sha256").update(changed).digest("hex").slice(0, 32)}`;
      await page.goto(
        `${address}#/run/platform?set=code:${reference}&file=${Buffer.from(changed).toString("base64url")}`,
      );
      await expect(button(page, "Run this code")).toBeVisible();

      const text = readFileSync(inFolder("site/course/talk.md"), "utf8").replace(
        CODE.trimEnd(),
        () => changed,
      );
      const packed = Buffer.from(deflateSync(strToU8(JSON.stringify({ file: "talk.md", text })))).toString(
        "base64url",
      );
      await page.goto("about:blank");
      await page.goto(`${address}#/course?file=${packed}`);
      await button(page, "Add this chapter").click();
      await expect(outage(page).getByRole("button", { name: "Allow this chapter’s code" })).toBeVisible();
      await expect(page.locator("iframe[title=Sandbox]")).toHaveCount(0);
    } finally {
      host.stop();
    }
  });
});

test("a chapter opened with its code asks once, and its Publish button gives what the command writes", async ({
  page,
}) => {
  const sizes = await publish(TALK);
  await page.goto("./#/course");
  await page.getByLabel("Chapter file").setInputFiles([inFolder("talk.md"), inFolder("job-queue.ex")]);
  await outage(page).getByRole("button", { name: "Allow this chapter’s code" }).click();
  await expect(button(page, "Allow this chapter’s code")).toHaveCount(0);
  await expect(outage(page).locator(".figure-outcome")).toBeVisible();

  await button(page, "Publish").click();
  await expect(page.locator(".publish-problems")).toContainText(
    "“assets/a queue.svg” is not beside the chapter",
  );
  const download = page.waitForEvent("download");
  await page.getByLabel("Missing files").setInputFiles(inFolder("assets/a queue.svg"));
  const files = Object.entries(unzipSync(readFileSync(await (await download).path())));
  expect(files.map(([path]) => path).sort()).toEqual([...sizes.keys()].sort());
  const different = files.filter(([path, bytes]) => !readFileSync(inFolder(`site/${path}`)).equals(bytes));
  expect(different.map(([path]) => path)).toEqual([]);
});
