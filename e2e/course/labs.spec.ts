/** The labs as a student and a teacher use them: Check, the shrunk run, what is saved, and a teacher's own lab. */

import { readFileSync } from "node:fs";
import { expect, type Page } from "playwright/test";
import { idleCounter } from "../../src/api/user-code/labs/testkit/tampering.ts";
import { journalOfFailure } from "../../src/worker/labs/lab-files.ts";
import { axeFindings } from "../helpers/axe.ts";
import { chooseExport, chooseFromCourse, openCodeEditor } from "../helpers/menus.ts";
import { openPage, readRun, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";
import { freshTest, test } from "../helpers/test.ts";
import { seek } from "../helpers/virtual-time.ts";

const LAB = "#/labs/supervised-counter";
const source = (name: string): string =>
  readFileSync(`src/scenarios/supervision/labs/supervised-counter/${name}`, "utf8");
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const code = (page: Page) => page.getByRole("textbox", { name: /^Code of supervised|^Code of my/ });
const status = (page: Page) => page.locator(".lab-footer").getByRole("status");
const runBar = (page: Page) => page.getByRole("region", { name: "Lab run" });
const picture = (page: Page) => page.getByRole("img", { name: /^The history/ });
/** The open run's code, and all else that decides how it goes. */
const RUN_SETTINGS = `(() => {
  const link = new URLSearchParams(mabeam.session.runHash().split("?")[1]);
  const { code, ...parameters } = mabeam.session.client.settings().parameters;
  const inputs = mabeam.session.client.inputs().map(({ atUs, action }) => ({ atUs, action }));
  return { code, rest: { parameters, inputs, seed: link.get("seed") } };
})()`;

async function openLabs(page: Page, address: string, language?: string): Promise<void> {
  await withoutTypeChecker(page);
  await page.goto(address.startsWith("http") ? address : `./${address}`);
  await expect(page.getByRole("main", { name: "Labs" })).toBeVisible();
  if (language !== undefined) await button(page, language).click();
}

async function check(page: Page, text?: string): Promise<void> {
  if (text !== undefined) {
    await code(page).press("ControlOrMeta+a");
    await page.keyboard.insertText(text);
  }
  await button(page, "Check").click();
  await expect(status(page)).toHaveText(/^(Score|Not scored)/);
}

function upload(page: Page, name: string, buffer: Buffer): Promise<void> {
  return page.locator('.labs input[accept*=".ex"]').setInputFiles({ name, mimeType: "text/plain", buffer });
}

for (const [language, extension] of [
  ["Elixir", "ex"],
  ["TypeScript", "ts"],
] as const) {
  test(`${language}: the starter fails, its shrunk run opens, and the reference gets full marks`, {
    tag: "@gate",
  }, async ({ page }) => {
    await openLabs(page, LAB, language);
    await expect(button(page, language)).toBeFocused();
    expect(await readRun(page)).toMatchObject({ playing: false, nowUs: 0 });
    await check(page);
    await expect(status(page)).toHaveText("Score 10 of 100. 1 of 4 stages passed.");
    await expect(page.getByRole("row", { name: /^No faults/ })).toContainText(/passed \d+ \/ \d+/);
    await button(page, "The counter is killed 8 times in a second").click();
    const failure = page.getByRole("region", { name: /^Failure in/ });
    await expect(failure).toContainText("fails with 1 fault, shrunk from 8");
    const cause = await failure.locator(".lab-cause").innerText();
    expect(await axeFindings(page)).toEqual([]);

    await button(page, "Go to the hints").press("Enter");
    await page.keyboard.press("Tab");
    await expect(button(page, "Show hint 1 of 4")).toBeFocused();

    await button(page, "Open the failing run").click();
    await expect(runBar(page)).toContainText(cause);
    await expect(page.locator("#page")).toBeFocused();
    const faults = runBar(page).getByRole("listitem");
    await expect(faults).toHaveCount(1);
    await expect(page).toHaveURL(/lens=lab/);
    await expect(picture(page)).toContainText("kill n1:counter");
    expect(await axeFindings(page, ".history")).toEqual([]);
    expect(await axeFindings(page, ".lab-run")).toEqual([]);
    const atViolation = await waitForRun(page, (run) => !run.playing && run.nowUs > 0);
    await seek(page, 0.1);
    await runBar(page).getByRole("status").getByRole("button").click();
    await waitForRun(page, (run) => run.nowUs === atViolation.nowUs);

    await button(page, "Back to the code").click();
    await expect(failure).toBeVisible();
    await check(page, source(`solutions/reference.${extension}`));
    await expect(status(page)).toHaveText("Score 100 of 100. Full marks.");
    await expect(page.locator(".labs .button-primary")).toHaveText("Download");
    await expect(page.locator(".lab-footer")).toContainText("To hand in, press Download");
    await page.reload();
    await expect(status(page)).toHaveText("Score 100 of 100. Full marks.");
    await button(page, "Back to the chapter").click();
    await expect(page.getByRole("region", { name: "Lab: Supervised counter" })).toContainText(
      "4 of 4 stages passed · best score 100",
    );
    await page.getByRole("link", { name: "Labs", exact: true }).click();
    await expect(page.getByRole("link", { name: /Supervised counter/ })).toContainText("100 / 100");
    await expect(button(page, "Save progress")).toBeVisible();
    expect(await axeFindings(page)).toEqual([]);
  });
}

test("a failing run of the traders opens on the team's picture", async ({ page }) => {
  test.slow();
  await openLabs(page, "#/labs/traders", "Elixir");
  await button(page, "Check").click();
  await expect(status(page)).toHaveText("Score 15 of 100. 1 of 6 stages passed.", { timeout: 120_000 });
  const cause = await page.locator(".lab-cause").innerText();
  await button(page, "Open the failing run").click();
  await expect(runBar(page)).toContainText(cause);
  await expect(page).toHaveURL(/lens=team/);

  // The page's text grows on a projector, but the history's labels stay within their boxes.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.getByText("Overview", { exact: true }).first().click();
  const label = picture(page).locator(".history-label").first();
  const widthOf = async (part: string) => (await label.locator(part).boundingBox())?.width as number;
  expect(await widthOf("text")).toBeLessThan(await widthOf("rect"));
});

test("the editor beside a failing run edits the lab's draft, and Run repeats the seed and the faults", async ({
  page,
  context,
}) => {
  test.slow();
  const editor = (tab: Page) => tab.getByRole("textbox", { name: "Code of traders.ex" });
  const addLine = async (tab: Page, line: string): Promise<void> => {
    await editor(tab).press("ControlOrMeta+Home");
    await tab.keyboard.insertText(`${line}\n`);
  };
  const runOf = (tab: Page) => tab.evaluate<{ code: string; rest: unknown }>(RUN_SETTINGS);
  await openLabs(page, "#/labs/traders", "Elixir");
  await button(page, "Check").click();
  await expect(status(page)).toHaveText(/^Score 15 /);
  const cause = await page.locator(".lab-cause").innerText();
  await button(page, "Open the failing run").click();
  await expect(runBar(page)).toContainText(cause);
  await expect(runBar(page).getByRole("listitem")).not.toHaveCount(0);
  const failing = await runOf(page);
  const repeat = async (tab: Page): Promise<void> => {
    const { code: before } = await runOf(tab);
    await button(tab, "Run").click();
    await expect.poll(async () => (await runOf(tab)).code).not.toBe(before);
    await expect(runBar(tab)).toContainText(cause);
    expect((await runOf(tab)).rest).toEqual(failing.rest);
  };

  await addLine(page, "# first edit");
  await repeat(page);
  await expect(editor(page)).toContainText("# first edit");
  await addLine(page, "# not run yet");
  await expect(page).toHaveURL(/[?&]t=/);
  await page.reload();
  await expect(runBar(page)).toContainText(cause);
  await expect(editor(page)).toContainText("# not run yet");
  await expect(page.getByText("Not run yet.", { exact: true })).toBeVisible();

  const second = await context.newPage();
  await second.goto(page.url());
  await button(second, "Run this code").click();
  await expect(runBar(second)).toContainText(cause);
  await expect(editor(second)).toContainText("# not run yet");
  await addLine(second, "# second tab");
  await repeat(second);
  await second.close();
  await expect(editor(page)).toContainText("# second tab");

  await button(page, "Back to the code").click();
  const download = page.waitForEvent("download");
  await button(page, "Download").click();
  const handIn = readFileSync(await (await download).path(), "utf8");
  expect(handIn).toMatch(/^# second tab\n# not run yet\n# first edit\n# A trader/);
  const keys = await page.evaluate(() => Object.keys(localStorage));
  expect(keys.filter((key) => /draft|spare/.test(key))).toEqual(["mabeam.labs.draft.traders.elixir"]);
});

test("the editor's panel has the lab's draft too, and someone else's solution leaves it alone", async ({
  page,
  browser,
}) => {
  test.slow();
  const runWith = async (tab: Page, line: string): Promise<void> => {
    const before = await tab.evaluate<{ code: string; rest: unknown }>(RUN_SETTINGS);
    await code(tab).press("ControlOrMeta+End");
    await tab.keyboard.insertText(line);
    await code(tab).press("ControlOrMeta+Enter");
    await expect
      .poll(() => tab.evaluate(RUN_SETTINGS))
      .toEqual({ code: expect.not.stringContaining(before.code), rest: before.rest });
    await expect(runBar(tab)).toContainText(cause);
  };
  await openLabs(page, LAB, "TypeScript");
  await check(page);
  const cause = await page.locator(".lab-cause").innerText();
  await button(page, "Open the failing run").click();
  await expect(runBar(page)).toContainText(cause);
  await button(page, "Edit code").click();
  await runWith(page, "// mine");
  await expect(page).toHaveURL(/[?&]t=/);
  const link = page.url();
  await button(page, "Other files").click();
  await expect(page.getByRole("combobox", { name: "Template or draft" })).toBeVisible();
  await button(page, "Back to the code").click();
  await expect(page.getByRole("region", { name: "Your solution" })).toContainText("// mine");

  const other = await (await browser.newContext()).newPage();
  await withoutTypeChecker(other);
  await other.goto(link);
  await button(other, "Run this code").click();
  await expect(runBar(other)).toContainText(cause);
  await openCodeEditor(other);
  await runWith(other, " and theirs");
  await expect(button(other, "Open the lab")).toBeVisible();
  const keys = await other.evaluate(() => Object.keys(localStorage));
  expect(keys.filter((key) => key.startsWith("mabeam.labs.draft"))).toEqual([]);
  await other.context().close();
});

test("a solution that tampers with the lab's reports gets no marks", async ({ page }) => {
  await openLabs(page, LAB, "TypeScript");
  for (const attempt of [
    "Object.getPrototypeOf(ctx).emit = () => {}",
    "WeakSet.prototype.has = () => true",
    '(() => {}).constructor("return globalThis")()',
  ]) {
    await check(page, idleCounter(attempt));
    await expect(status(page)).toHaveText(/^Score 0 of 100. 0 of 4/);
    await expect(page.locator(".lab-cause")).toContainText("supervised-counter.ts:4: ");
  }
});

test("a failing run's link and journal open for someone else, after approval", async ({ page, browser }) => {
  await openLabs(page, LAB, "TypeScript");
  await check(
    page,
    source("solutions/reference.ts").replace('ctx.diskPut("count", count + 1);', 'console.log("not saved");'),
  );
  const cause = await page.locator(".lab-cause").innerText();
  await button(page, "Open the failing run").click();
  await expect(page).toHaveURL(/lens=lab/);
  // The picture labels both replies that the sentence compares.
  const replies = [...cause.matchAll(/(?:returned|told) (\d+)/g)].map(([, n]) => new RegExp(`→ ${n}$`));
  expect(replies).toHaveLength(2);
  for (const hasText of replies)
    await expect(picture(page).locator(".history-label[data-cited=true]", { hasText })).toBeInViewport();
  await button(page, "Whole run").click();
  await expect(picture(page).locator(".history-label[data-kind=print]").first()).toHaveText("not saved");
  const increments = picture(page).locator(".history-message", { hasText: "increment" });
  await expect(increments).not.toHaveCount(0);
  await page.getByRole("checkbox", { name: "increment" }).uncheck();
  await expect(increments).toHaveCount(0);
  const download = page.waitForEvent("download");
  await chooseExport(page, /^Journal/);
  const journal = readFileSync(await (await download).path(), "utf8");

  const other = await (await browser.newContext()).newPage();
  await other.goto(page.url());
  await expect(other.getByText("This run contains code, supervised-counter.ts")).toBeVisible();
  await button(other, "Run this code").click();
  await expect(runBar(other)).toContainText(cause);
  await other.evaluate(`mabeam.session.importJournal(${JSON.stringify(journal)})`);
  await expect(other.getByText(/the same state, hash/)).toBeVisible();

  // The solution is approved by now, but a changed lab file is code too.
  const lab = source("lab.ts").replace("Supervised counter", "Changed");
  const changed = journalOfFailure(
    { run: JSON.parse(journal) },
    { lab: { fileName: "", text: lab }, solution: solutionIn(journal) },
  );
  await other.evaluate(`void mabeam.session.importJournal(${JSON.stringify(JSON.stringify(changed))})`);
  await expect(other.getByText("This run contains code, supervised-counter.lab.ts")).toBeVisible();
  await other.context().close();
});

function solutionIn(journal: string) {
  const { attachments, parameters } = JSON.parse(journal);
  return { fileName: "supervised-counter.ts", text: attachments[parameters.code] };
}

freshTest(
  "mistakes are marked at their line, and code that blocks can be cancelled or is stopped",
  async ({ page }) => {
    await page.clock.install();
    await openLabs(page, LAB, "TypeScript");
    const marked = page.locator(".editor-error-line");
    const withLine = (line: string): string =>
      source("starter.ts").replace("const next", `${line}\nconst next`);
    await check(page, withLine("const x = (;"));
    await expect(marked).toContainText("const x = (;");
    await expect(status(page)).toContainText("did not compile");
    await check(page, withLine("(count as any).no.such;"));
    await expect(marked).toContainText("no.such");
    await button(page, "Open the failing run").click();
    await expect(page.getByRole("main")).toContainText(/supervised-counter.ts:\d+: TypeError/);
    await button(page, "Back to the code").click();
    await check(page, source("starter.ts").replace("return reply(", "reply("));
    await expect(marked).toContainText("reply(next, next);");
    await check(page, withLine("while (count >= 0) {}"));
    await expect(page.locator(".lab-cause")).toContainText("endless loop");

    // The browser would allow these, but `mabeam lab check` must give the same score.
    await check(page, withLine("new Map().getOrInsert(1, 1);"));
    await expect(page.locator(".lab-cause")).toContainText(
      /getOrInsert is not a function.*newer than ES2025/,
    );
    await check(page, withLine('btoa("a");'));
    await expect(page.locator(".lab-cause")).toContainText("btoa is not defined");
    await check(page, withLine("Array.prototype.last = 1;"));
    await expect(page.locator(".lab-cause")).toContainText("built-in objects cannot be changed");

    // The loader cannot count the steps of a regular expression.
    await code(page).press("ControlOrMeta+a");
    await page.keyboard.insertText(withLine('/(a+)+$/.test("a".repeat(60) + "b");'));
    await code(page).press("ControlOrMeta+Enter");
    await expect(status(page)).toHaveText("Checking: No faults…");
    await button(page, "Cancel").click();
    await expect(status(page)).toHaveText("Check cancelled.");
    await button(page, "Check").click();
    for (const choice of ["Wait longer", "Stop"]) {
      await expect(status(page)).toHaveText("Checking: No faults…");
      await expect(async () => {
        await page.clock.runFor(4_000);
        await expect(button(page, "Wait longer")).toBeVisible({ timeout: 200 });
      }).toPass();
      await button(page, choice).click();
      await expect(button(page, "Wait longer")).toHaveCount(0);
    }
    await expect(status(page)).toContainText("Not scored. Stopped after");
    await expect(page.getByRole("alert")).toHaveCount(0);

    await button(page, "Elixir").click();
    await check(page, source("starter.ex").replace("{:ok, 0}", "{:ok, zero}"));
    await expect(marked).toContainText("{:ok, zero}");
  },
);

test("drafts and hints survive a reload, Reset can be undone, and the history has the labs", async ({
  page,
}) => {
  await openPage(page, "#/run/rate-limiting?v=8&t=1");
  await chooseFromCourse(page, "Labs");
  await expect(page).toHaveURL(/#\/labs$/);
  await page.goBack();
  await expect(page.getByRole("main", { name: "Course" })).toBeVisible();
  await expect(page.getByRole("main", { name: "Labs" })).toHaveCount(0);
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: "Command" }).fill("supervised counter");
  await page.getByRole("option", { name: "Lab Supervised counter" }).click();
  await button(page, "Show hint 1 of 4").click();
  await upload(page, "mine.ex", Buffer.from("\uFEFF# größer\r\n"));
  await expect(code(page)).toHaveText("# größer");
  await expect(page).toHaveURL(new RegExp(`${LAB}$`));
  await page.evaluate('localStorage.setItem("mabeam.labs.progress.other", "{")');
  await page.reload();
  await expect(code(page)).toHaveText("# größer");
  await expect(page.getByRole("list", { name: "Hints" }).getByRole("listitem")).toHaveCount(1);
  await expect(page.getByRole("log", { name: "Notices" })).toContainText("Some saved work is damaged");
  await button(page, "Saved work").click();
  const damaged = page.getByRole("group", { name: "Lab work" });
  const download = page.waitForEvent("download");
  await damaged.getByRole("button", { name: "Download" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe("{");
  await damaged.getByRole("button", { name: "Delete" }).click();
  await damaged.getByRole("button", { name: "Confirm delete" }).click();
  await page.keyboard.press("Escape");
  await expect(page.getByText("Some saved work is damaged")).toHaveCount(0);
  await button(page, "Reset").click();
  await expect(code(page)).toContainText("defmodule Counter");
  await page.evaluate('void (Storage.prototype.setItem = () => { throw new Error("full"); })');
  await button(page, "Undo").click();
  await expect(code(page)).toHaveText("# größer");
  await expect(page.getByText("The browser’s storage is full")).toBeVisible();
  await page.goto("./#/labs/at-most-once-rpc");
  await button(page, "Chapter 4").click();
  await expect(page.getByRole("heading", { name: "A call that gets no answer" })).toBeFocused();
});

test("a teacher's lab is approved, stays in the list, and reaches a student by link", async ({
  page,
  browser,
}) => {
  const starter = JSON.stringify(source("starter.ts").replace("supervised-counter", "my-counter"));
  const lab = source("lab.ts")
    .replace('id: "supervised-counter",', `id: "my-counter", starters: { typescript: ${starter} },`)
    .replace('title: "Supervised counter"', 'title: "<i>Mine</i>"');
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await openLabs(page, "#/labs");
  await button(page, "Close the labs").click();
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "mine.ts"));
    return transfer;
  }, lab);
  await page.locator("#page").dispatchEvent("drop", { dataTransfer });
  await expect(page.getByRole("heading", { name: "Add this lab?" })).toBeVisible();
  await expect(page.locator("iframe[title=Sandbox]")).toHaveCount(0);
  await button(page, "Add this lab").click();
  await expect(page.getByRole("heading", { name: "<i>Mine</i>" })).toBeVisible();
  await button(page, "Copy link").click();
  await expect(page.getByText(/^Link copied.*works only on your computer/)).toBeVisible();
  const link = await page.evaluate<string>("navigator.clipboard.readText()");

  const student = await (await browser.newContext()).newPage();
  await openLabs(student, link);
  await button(student, "Add this lab").click();
  await check(student);
  await expect(button(student, "Elixir")).toHaveCount(0);
  await button(student, "All labs").click();
  await expect(student).toHaveURL(/#\/labs$/);
  await student.reload();
  await expect(student.getByRole("link", { name: "<i>Mine</i>" })).toContainText("10 / 100");
  await student.context().close();
});

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" });

  test("the labs are not precached, and work without network after their first use", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = await host.start();
    const cachedParts = (): Promise<string[]> =>
      page.evaluate(async () => {
        const cache = await caches.open((await caches.keys())[0] ?? "");
        return (await cache.keys()).flatMap(({ url }) => /optional\.[^/]+$/.exec(url) ?? []);
      });
    try {
      await openPage(page, `${address}#/run/supervision-basics?v=8&t=0.1`);
      await page.evaluate(() =>
        navigator.serviceWorker.register("./sw.js").then(() => navigator.serviceWorker.ready),
      );
      expect(await cachedParts()).toEqual([]);
      await chooseFromCourse(page, "Labs");
      const parts = /optional\.(labs|editor|sandbox|sandbox_elixir)\.[^"/]+\.js/g;
      const built = readFileSync("dist/sw.js", "utf8").match(parts) ?? [];
      await expect.poll(cachedParts).toEqual(expect.arrayContaining([...built]));
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await page.reload();
    await button(page, "Start lab 1").click();
    await check(page);
    await expect(status(page)).toContainText("Score 10 of 100");
  });
});
