// A published chapter on a plain file server, in a sub-folder.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deflateSync, strToU8, unzipSync } from "fflate";
import { expect, type Page, test } from "playwright/test";
import { runBinary } from "../../src/testing/testkit/binary.ts";
import { ensureJekyll, PAGES_PLUGIN } from "../../tools/programs/jekyll.mjs";
import { StaticHost } from "../helpers/static-host.ts";

const TALK = `${readFileSync("src/course/chapters/testkit/jobs-talk.md", "utf8")}\n![The queue](<assets/a queue.svg>)\n`;
const CODE = readFileSync("examples/job-queue.ex", "utf8");
const TITLE = "A job queue <b>that</b> survives";

const title = (page: Page) => page.locator(".chapter h1");
const outage = (page: Page) => page.locator("[data-figure=outage]");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** It lies outside the repository, which ignores the tests' own output folder. */
let folder = "";
const inFolder = (path: string): string => join(folder, path);
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "mabeam-publish-"));
});
test.afterEach(() => rmSync(folder, { recursive: true }));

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

      const text = readFileSync(inFolder("site/course/talk.md.txt"), "utf8").replace(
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

async function serve(
  root: string,
  visit: (address: string, host: StaticHost) => Promise<void>,
): Promise<void> {
  const host = new StaticHost();
  host.root = root;
  try {
    await visit(await host.start(), host);
  } finally {
    host.stop();
  }
}

test("a site in a sub-folder survives a checkout with CRLF and Jekyll, and can be published again", {
  tag: "@jekyll",
}, async ({ page }) => {
  await ensureJekyll();
  const run = (program: string, ...args: string[]) =>
    execFileSync(program, args, { cwd: folder, stdio: "pipe" });
  const publishTo = async (out: string) => {
    const { exitCode, stdout, stderr } = await runBinary(`chapter publish talk.md _more.md --out ${out}`, {
      cwd: folder,
    });
    expect(exitCode, stdout + stderr).toBe(0);
  };
  writeFileSync(inFolder("talk.md"), `${TALK}\n\`{%{}, 1}\` and [more](_more.md).\n`);
  writeFileSync(
    inFolder("_more.md"),
    "---\ntitle: More\n---\n![A plot](_images/plot.svg) [Back](talk.md) [Sheet](sheet.md)\n",
  );
  writeFileSync(inFolder("sheet.md"), "A map in a tuple: `{%{}, 1}`\n");
  writeFileSync(inFolder("job-queue.ex"), CODE);
  for (const path of ["assets/a queue.svg", "_images/plot.svg"]) cpSync("public/icon.svg", inFolder(path));
  await publishTo("home/talk");
  writeFileSync(inFolder("home/_config.yml"), `plugins: [${PAGES_PLUGIN}]\n`);
  run("git", "init", "home");
  run("git", "-C", "home", "add", ".");
  run(
    "git",
    "-C",
    "home",
    "-c",
    "core.autocrlf=true",
    "checkout-index",
    "--all",
    `--prefix=${inFolder("windows")}/`,
  );
  expect(readFileSync(inFolder("windows/talk/published.json"), "utf8")).toContain("\r\n");
  run("jekyll", "build", "--source", "windows", "--destination", "built", "--disable-disk-cache");

  await serve(inFolder("built/talk"), async (address) => {
    await page.goto(`${address}#/course/talk`);
    await playOutage(page);
    await page.getByRole("link", { name: "more", exact: true }).click();
    await expect(title(page)).toHaveText("More");
    await expect(page.getByAltText("A plot")).not.toHaveJSProperty("naturalWidth", 0);
    const sheet = await page.getByRole("link", { name: "Sheet", exact: true }).getAttribute("href");
    expect(await (await page.request.get(new URL(sheet ?? "", address).href)).text()).toContain("{%{}, 1}");
    await page.getByRole("link", { name: "Back", exact: true }).click();
    await expect(title(page)).toHaveText(TITLE);
  });
  writeFileSync(inFolder("_more.md"), "# Newer\n\nText.");
  await publishTo("windows/talk");
});

test("a site without code offers nothing that needs code", async ({ page }) => {
  await publish("# Only text\n\nNo code.");
  await serve(inFolder("site"), async (address) => {
    await page.goto(address);
    await expect(title(page)).toHaveText("Only text");
    await expect(page.getByText(/Playground|^Labs$/).locator("visible=true")).toHaveCount(0);
    await page.goto(`${address}#/run/platform`);
    await button(page, "Tools").click();
    await expect(page.getByRole("menuitem", { name: /^Measure/ })).toBeVisible();
    await expect(page.getByRole("menuitem", { name: /^Console/ })).toHaveCount(0);
    await page.keyboard.press("Escape");
    await button(page, "Search").click();
    const search = page.getByRole("dialog").getByRole("combobox");
    for (const text of ["Playground", "Labs", "Console", "Traders", "Edit code"]) {
      await search.fill(text);
      await expect(page.getByRole("option", { name: new RegExp(`^${text}`) })).toHaveCount(0);
    }
    await search.fill("Scenario gallery");
    await page.keyboard.press("Enter");
    await expect(page.getByLabel("Filter scenarios")).toBeVisible();
    await expect(page.getByRole("button", { name: /Playground|Diagnose an example/ })).toHaveCount(0);
    await page.getByLabel("Filter scenarios").fill("traders");
    await expect(page.getByRole("button", { name: /^Traders/ })).toHaveCount(0);
  });
});

test("Publish asks for each of two images of one name", async ({ page }) => {
  const svg = (width: number) => ({
    name: "plot.svg",
    mimeType: "image/svg+xml",
    buffer: Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="${width}"/>`),
  });
  writeFileSync(inFolder("plots.md"), "# Plots\n\n![Before](before/plot.svg)\n\n![After](after/plot.svg)\n");
  await page.goto("./#/course");
  await page.getByLabel("Chapter file").setInputFiles(inFolder("plots.md"));
  await button(page, "Publish").click();
  const download = page.waitForEvent("download");
  for (const [name, width] of [
    ["Choose before/plot.svg", 1],
    ["Choose the missing files", 2],
  ] as const) {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, name).click()]);
    await chooser.setFiles(svg(width));
  }
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(["before", "after"].map((side) => Buffer.from(files[`course/${side}/plot.svg`] ?? []))).toEqual([
    svg(1).buffer,
    svg(2).buffer,
  ]);
});

test("a chapter that was written in the page is published under its title", async ({ page }) => {
  const source = { file: "my-chapter-g374o.md", text: "# Leader election\n\nText.", isAuthored: true };
  await page.addInitScript((list) => localStorage.setItem("mabeam.chapters", list), JSON.stringify([source]));
  await page.goto("./#/course/my-chapter-g374o");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Publish").click()]);
  expect(download.suggestedFilename()).toBe("leader-election-site.zip");
  const index = unzipSync(readFileSync(await download.path()))["index.html"];
  expect(Buffer.from(index ?? []).toString()).toContain('data-start="#/course/leader-election"');
});
