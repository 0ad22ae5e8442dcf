/** Python in the page: from the gallery to a traceback, the same hash as in Node, the wall-clock stop, and use offline. */

import { readFileSync } from "node:fs";
import { expect, type Page, test } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { headless } from "../helpers/headless.ts";
import { openCodeEditor } from "../helpers/menus.ts";
import { inPage, waitForRun } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";
import { advanceUntil, openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

const START = "#/run/python-objective";
const NONDETERMINISTIC = "fixtures/nondeterministic-objective.py";
const editor = (page: Page) => page.getByRole("complementary", { name: "Code editor" });

async function runFile(page: Page, name: string, text: string): Promise<void> {
  const file = { name, mimeType: "text/plain", buffer: Buffer.from(text) };
  await editor(page).locator("input[type=file]").setInputFiles(file);
  await expect(editor(page).getByRole("textbox", { name: `Code of ${name}` })).toBeVisible();
  await editor(page).getByRole("button", { name: "Run", exact: true }).click();
}

test.describe("in another time zone and locale", () => {
  test.use({ timezoneId: "Asia/Kolkata", locale: "de-DE" });

  test("the hash is that of Node, also after a rewind and from a link", async ({ page, context }) => {
    const { hash } = headless("run", NONDETERMINISTIC, "--until", "3s");
    await openPaused(page, `${START}?lang=en`);
    await openCodeEditor(page);
    await runFile(page, "mine.py", readFileSync(NONDETERMINISTIC, "utf8"));
    await expect(page).toHaveURL(/code:mine/);
    expect((await seek(page, 3)).hash).toBe(hash);
    await expect(page.getByRole("main")).toContainText("to mine.py");
    expect((await seek(page, 1)).hash).not.toBe(hash);
    expect((await seek(page, 3)).hash).toBe(hash);

    const other = await context.newPage();
    await other.goto(`./${await inPage<string>(page, "session.linkHash()")}`);
    await expect(editor(other).getByRole("textbox")).toContainText("import datetime");
    await other.getByRole("button", { name: "Run this code" }).click();
    expect((await waitForRun(other, (run) => run.hashAtUs === 3_000_000)).hash).toBe(hash);
  });
});

test("the main button runs Python, and then offers the topic's own action", async ({ page }) => {
  await openPaused(page, START);
  await pressToPlay(page.getByRole("button", { name: "Run an objective in Python" }));
  await advanceUntil(page.locator(".topic-outcome"), { text: /now runs in Python.* value of \d+ trial/ });
  await expect(page.getByRole("main")).toContainText("to objective.py");
  await expect(page.getByRole("button", { name: "Kill a worker" })).toBeVisible();
});

test("a file that does not load shows its line, and the clock stops one that takes no steps", async ({
  page,
}) => {
  await page.clock.install();
  await openPaused(page, START);
  await openCodeEditor(page);
  await runFile(page, "arrays.py", "\nimport numpy");
  await expect(editor(page).getByRole("alert")).toContainText(
    /arrays.py:2: .*Only Python's standard library/,
  );
  await expect(page.locator(".editor-error-line")).toContainText("import numpy");
  // The start has a limit of its own, which a hurried clock would reach on a slow machine.
  await page.evaluate(() => {
    window.MessageChannel = class extends MessageChannel {
      constructor() {
        super();
        this.port1.addEventListener("message", ({ data }) => {
          if (data?.kind === "booted") document.body.setAttribute("data-booted", "");
        });
      }
    };
  });
  await runFile(page, "stuck.py", "import itertools\nsum(itertools.repeat(0))");
  await expect(page.locator("body[data-booted]")).toBeAttached();
  await expect(async () => {
    await page.clock.runFor(1_000);
    await expect(page.getByRole("button", { name: "Wait longer" })).toBeVisible({ timeout: 500 });
  }).toPass({ intervals: [0] });
  await page.getByRole("log", { name: "Notices" }).getByRole("button", { name: "Stop" }).click();
  await expect(editor(page).getByRole("alert")).toContainText("may be slow or busy");
  await expect(page.locator("iframe[title=Sandbox]")).toHaveCount(0);
});

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" });

  test("Python is cached on first use, shows a traceback, and then runs a policy without network", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = `${await host.start()}${START}`;
    const cached = (): Promise<string[]> =>
      page.evaluate(async () => {
        const cache = await caches.open((await caches.keys())[0] ?? "");
        return (await cache.keys()).flatMap(({ url }) => /assets\/optional\..+/.exec(url) ?? []).sort();
      });
    try {
      await openPaused(page, address);
      await page.evaluate(() =>
        navigator.serviceWorker.register("./sw.js").then(() => navigator.serviceWorker.ready),
      );
      expect(await cached()).toEqual([]);
      await pressToPlay(page.getByRole("button", { name: "Run an objective that fails" }));
      await advanceUntil(page.getByRole("region", { name: "Latest traceback" }), {
        text: /File "failing-objective.py", line \d+, in objective/,
      });
      await expect(editor(page).getByRole("status")).toContainText("Standard library only");
      expect(await axeFindings(page, "body")).toEqual([]);
      const built = readFileSync("dist/sw.js", "utf8").match(/assets\/optional\.\w+\.[^"]+/g) ?? [];
      const needed = built.filter((file) => /optional\.(python|editor|sandbox)\./.test(file));
      await expect.poll(cached).toEqual(expect.arrayContaining(needed));
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await page.goto(address);
    await page.reload();
    await pressToPlay(page.getByRole("button", { name: "Run the voting policy" }));
    await expect(page.locator(".topic-outcome")).toContainText("A policy in Python now casts");
    await advanceUntil(page.getByRole("main"), { text: "sure of 2.5% gain", stepSeconds: 2 });

    const open = (name: RegExp) => page.getByRole("navigation").getByRole("button", { name }).click();
    await open(/^Agents/);
    await page.getByRole("button", { name: "Use your own data" }).click();
    await page.getByRole("button", { name: "Load the penguins sample" }).click();
    await pressToPlay(page.getByRole("button", { name: "Use in the open run" }));
    await expect.poll(() => inPage(page, "session.linkHash()")).toContain("penguins");
    await open(/^Python/);
    await advanceUntil(page.getByRole("main"), {
      text: /to voting-policy.py.*sure of 2.5% gain/,
      stepSeconds: 2,
    });
  });
});
