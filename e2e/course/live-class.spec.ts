/** A live class with real browsers and the real relay on loopback. */

import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import {
  joinClass,
  openPhone,
  type RunningRelay,
  startClass,
  startClassOnOpenPage,
  startRelay,
} from "../helpers/live-class.ts";
import { openQuiz } from "../helpers/menus.ts";
import { openPage, readRun, waitForRun } from "../helpers/page.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { test } from "../helpers/test.ts";

const PLAYING = "#/run/two-halves?seed=42";
const RUN = `${PLAYING}&t=0.5`;
const QUESTION = "Who leads next?";

let relay: RunningRelay;

test.describe.configure({ mode: "default" });
test.beforeAll(async () => {
  relay = await startRelay();
});
test.afterEach(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));
test.afterAll(() => relay.stop());

const panelOf = (page: Page): Locator => page.getByRole("complementary", { name: "Live class" });
const button = (place: Page | Locator, name: string): Locator =>
  place.getByRole("button", { name, exact: true });
const expectBars = (place: Locator, label: string): Promise<void> =>
  expect(place.getByRole("img", { name: label, exact: true })).toBeVisible();

async function ask(page: Page): Promise<void> {
  await panelOf(page).getByLabel("Question", { exact: true }).fill(QUESTION);
  await panelOf(page).getByLabel("Answers, one per line").fill("n1\n* n2\nnobody");
  await button(page, "Pause and ask").click();
}

test("a class predicts, and its link replays the tally without a nickname", async ({ page, browser }) => {
  const code = await startClass(page, relay.url, PLAYING);
  const ana = await joinClass(browser, relay.url, code, "Zanzibar");
  const ben = await openPhone(browser, `${relay.url}join`);
  const frames: string[] = [];
  ben.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => frames.push(String(payload))));
  await ben.getByLabel("Class code").fill(code === "000000" ? "111111" : "000000");
  await button(ben, "Join").click();
  await expect(ben.getByRole("alert")).toContainText("There is no class with this code");
  await ben.getByLabel("Class code").fill(`${code.slice(0, 3)} ${code.slice(3)}`.toLowerCase());
  await ben.keyboard.press("Enter");
  await expect(ben.getByText("You are in")).toBeVisible();

  await ask(page);
  const { nowUs: askedUs } = await waitForRun(page, (run) => !run.playing);
  await button(ana, "n1").click();
  await expectBars(panelOf(page), "n1: 1, n2: 0, nobody: 0");
  await button(ana, "n2").click();
  await button(ben, "nobody").click();
  await expectBars(panelOf(page), "n1: 0, n2: 1, nobody: 1");
  await expect(ben.getByText("Counted: nobody")).toBeVisible();
  await expect(panelOf(page).getByText("✓")).toHaveCount(0);
  expect(frames.join()).toContain(QUESTION);
  expect(frames.join()).not.toMatch(/rightAnswer|"right"|Zanzibar/);
  for (const screen of [page, ana]) expect(await axeFindings(screen)).toEqual([]);
  expect((await readRun(page))?.nowUs).toBe(askedUs);

  await button(page, "Reveal and continue").click();
  await expect(ana.getByText("✓ Correct")).toBeVisible();
  await expect(ben.getByText("Correct answer: n2")).toBeVisible();
  await waitForRun(page, (run) => run.playing && run.nowUs > askedUs + 1_000);
  const { hash, journal } = await page.evaluate(async () => ({
    hash: window.mabeam?.session.linkHash() ?? "",
    journal: JSON.stringify(await window.mabeam?.client.journal()),
  }));
  expect(journal).toContain(QUESTION);
  expect(hash + journal).not.toContain("Zanzibar");

  await page.close();

  // On a host without a relay.
  const reader = await (await browser.newContext()).newPage();
  await openPage(reader, hash);
  const answers = reader.getByRole("complementary", { name: "Class answers" });
  await expectBars(answers, "n1: 0, n2: 1, nobody: 1");
  await reader.evaluate(() => window.mabeam?.session.transport({ kind: "seek", us: 0 }));
  await expect(answers.getByText("Asked later in the run")).toBeVisible();
  await answers.getByRole("button", { name: /^Go to/ }).click();
  await expect(answers.getByText("✓ n2")).toBeVisible();
  expect(relay.output()).not.toMatch(new RegExp(`Zanzibar|${code}`));
});

test("reloads on both sides and a restart of the relay lose no answer and count none twice", async ({
  page,
  browser,
}) => {
  // Not `openPage`: the browser logs each attempt to reach the stopped relay as an error.
  await page.goto(`${relay.url}${RUN}`);
  await expect(page.locator("#still")).toHaveCount(0);
  const code = await startClassOnOpenPage(page);
  const ana = await joinClass(browser, relay.url, code, "Ana");
  const ben = await joinClass(browser, relay.url, code);
  await ask(page);
  await button(ana, "n1").click();
  await expectBars(panelOf(page), "n1: 1, n2: 0, nobody: 0");
  await ana.reload();
  await expect(button(ana, "n1")).toHaveAttribute("aria-pressed", "true");
  await page.reload();
  await expectBars(panelOf(page), "n1: 1, n2: 0, nobody: 0");
  await expect(panelOf(page).getByText("2 online")).toBeVisible();

  // The answer is given while the presenter is away, and has to outlive the phone's page too.
  await page.goto("about:blank");
  await button(ben, "n2").click();
  await expect(ben.getByText("Waiting for the presenter to reconnect… Your answer is kept")).toBeVisible();
  await ben.reload();
  await page.goBack();
  await expectBars(panelOf(page), "n1: 1, n2: 1, nobody: 0");

  await relay.stop();
  await expect(panelOf(page).getByText("Connecting to the relay")).toBeVisible();
  await button(ana, "nobody").click();
  await expect(ana.getByText("Reconnecting… Your answer is kept")).toBeVisible();
  relay = await startRelay(Number(new URL(relay.url).port));
  await expectBars(panelOf(page), "n1: 0, n2: 1, nobody: 1");
  await expect(panelOf(page).getByText("2 of 2 answered")).toBeVisible();

  await button(page, "Reveal only").click();
  await page.reload();
  await button(page, "Next question").click();
  // A reload that comes before the next frame returns to the microsecond before the tally.
  await button(page, "Go to t 0.500 s").click();
  await expectBars(panelOf(page), "n1: 0, n2: 1, nobody: 1");
  expect(await page.evaluate(() => window.mabeam?.client.inputs().length)).toBe(1);
});

test("a class that is ended while the relay is down ends on the phones when it is back", async ({
  page,
  browser,
}) => {
  await page.goto(`${relay.url}${RUN}`);
  await expect(page.locator("#still")).toHaveCount(0);
  const phone = await joinClass(browser, relay.url, await startClassOnOpenPage(page));
  await page.getByRole("tab", { name: "Class", exact: true }).click();
  await relay.stop();
  await button(page, "End class").click();
  await button(page, "End for everyone").click();
  await expect(page.getByText("the phones will be told that the class has ended")).toBeVisible();
  await expect(panelOf(page)).toHaveCount(0);
  // The end has to outlive the presenter's page too.
  await page.goto("about:blank");
  relay = await startRelay(Number(new URL(relay.url).port));
  await expect(phone.getByText("Reconnecting…")).toBeVisible();
  await page.goBack();
  await expect(phone.getByText("The class has ended")).toBeVisible();
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem("mabeam.class"))).toBeNull();
  await expect(panelOf(page)).toHaveCount(0);
});

test("the presenter locks the class, removes a student and ends it; nicknames stay text", async ({
  page,
  browser,
}) => {
  const code = await startClass(page, relay.url, RUN);
  const markup = await joinClass(browser, relay.url, code, "<img src=x>\u202Eabc");
  await page.getByRole("tab", { name: "Class", exact: true }).click();
  const roster = page.getByRole("list", { name: "Students" });
  await expect(roster.locator("bdi")).toHaveText(["<img src=x>abc"]);

  await button(page, "Lock class").click();
  await expect(panelOf(page).getByText("1 online, locked")).toBeVisible();
  const late = await openPhone(browser, `${relay.url}join/#${code}`);
  await button(late, "Join").click();
  await expect(late.getByText("This class is locked")).toBeVisible();
  await button(page, "Remove student 1").click();
  await button(page, "Remove for the rest of the class").click();
  await expect(markup.getByText("You were removed")).toBeVisible();
  await button(page, "Unlock class").click();
  await markup.reload();
  await expect(markup.getByText("You were removed")).toBeVisible();
  await button(late, "Try again").click();
  await expect(roster.locator("bdi")).toHaveText(["Student 2"]);

  await page.getByRole("tab", { name: "Predict" }).click();
  await ask(page);
  await button(late, "n1").click();
  await expectBars(panelOf(page), "n1: 1, n2: 0, nobody: 0");
  await page.getByRole("tab", { name: "Class", exact: true }).click();
  await button(page, "End class").click();
  await button(page, "End for everyone").click();
  await expect(late.getByText("The class has ended")).toBeVisible();
  await expectBars(page.getByRole("complementary", { name: "Class answers" }), "n1: 1, n2: 0, nobody: 0");
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem("mabeam.class"))).toBeNull();
  expect(await late.evaluate(() => localStorage.length)).toBe(0);
});

test("a chapter's prediction is asked with its answer", async ({ page, browser }) => {
  const code = await startClass(page, relay.url, RUN);
  const phone = await joinClass(browser, relay.url, code);
  await panelOf(page).getByLabel("Start from a chapter").selectOption("supervision/alive");
  await panelOf(page).getByRole("button", { name: "Use question" }).click();
  await panelOf(page)
    .getByRole("button", { name: /^Ask at/ })
    .first()
    .click();
  await phone.getByRole("spinbutton").fill("3");
  await button(phone, "Send").click();
  await expect(panelOf(page).getByText("1 of 1 answered")).toBeVisible();
  await button(page, "Reveal and continue").click();
  await expect(phone.getByText(/^Correct answer: \d/)).toBeVisible();
});

test("a phone can choose none of the options, and the quiz link leaves the tally out", async ({
  page,
  browser,
}) => {
  const code = await startClass(page, relay.url, RUN);
  const phone = await joinClass(browser, relay.url, code);
  await panelOf(page).getByLabel("Start from a chapter").selectOption("raft/writers");
  await panelOf(page).getByRole("button", { name: "Use question" }).click();
  await panelOf(page)
    .getByRole("listitem")
    .filter({ hasText: "Which servers commit" })
    .getByRole("button", { name: /^Ask at/ })
    .click();
  await button(phone, "n1").click();
  await button(phone, "none of them").click();
  await button(phone, "Send").click();
  await expectBars(panelOf(page), "n1: 0, n2: 0, n3: 0, n4: 0, n5: 0, none of them: 1");
  await button(page, "Reveal only").click();
  await expect(phone.getByText("Your answer: none of them")).toBeVisible();
  const hasTally = (place: Page) =>
    place.evaluate(() => window.mabeam?.client.inputs().some(({ action }) => action.kind === "class_tally"));
  await expect.poll(() => hasTally(page)).toBe(true);
  await openQuiz(page);
  await page.getByRole("tab", { name: "Link" }).click();
  const link = await page.getByRole("link", { name: "Try it as a student" }).getAttribute("href");
  await page.close();
  const student = await (await browser.newContext()).newPage();
  await openPage(student, link ?? "");
  await expect(student.getByRole("complementary", { name: "Questions" })).toBeVisible();
  expect(await hasTally(student)).toBe(false);
});

test("on a plain-http address the dashboard presents, and the QR code fits the window", async ({
  browser,
}) => {
  // Chromium counts neither this name nor its connection as secure, although it leads to loopback.
  const url = relay.url.replace("localhost", "lecture.test");
  const other = await browser.browserType().launch({
    ...test.info().project.use.launchOptions,
    args: [
      ...(test.info().project.use.launchOptions?.args ?? []),
      "--no-proxy-server",
      "--host-resolver-rules=MAP lecture.test 127.0.0.1",
    ],
  });
  try {
    const page = await other.newPage();
    const code = await startClass(page, url, RUN);
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await joinClass(other, url, code);
    await page.evaluate(() => navigator.clipboard.writeText("copied"));
    await page.getByLabel("Question", { exact: true }).press("ControlOrMeta+v");
    await expect(page.getByLabel("Question", { exact: true })).toHaveValue("copied");
    await button(page, "QR code").click();
    await expect(page.getByRole("dialog").getByRole("link")).toHaveAttribute("href", `${url}join/#${code}`);
    const qrCode = page.getByRole("img", { name: /QR code/ });
    // Version 3: 29 modules, and the quiet zone.
    await expect(qrCode).toHaveAttribute("viewBox", "0 0 37 37");
    for (const [width, height] of [
      [1440, 900],
      [1280, 720],
      [1024, 768],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect(qrCode).toBeInViewport({ ratio: 0.999 });
      await expect(page.getByRole("dialog").locator(".live-code")).toBeInViewport({ ratio: 0.999 });
    }
  } finally {
    await other.close();
  }
});

test("on loopback the presenter is told that phones cannot join", async ({ page }) => {
  await startClass(page, relay.url, RUN);
  await button(page, "QR code").click();
  await expect(page.getByRole("dialog")).toContainText("Phones cannot join");
  await expect(page.getByRole("img", { name: /QR code/ })).toHaveCount(0);
  expect(relay.output()).toContain("Phones cannot join");
});

test("without a relay, Teach says how to get one, and no request fails", async ({ page }) => {
  const failed: string[] = [];
  page.on("response", (response) => void (response.ok() || failed.push(response.url())));
  page.on("websocket", (socket) => failed.push(socket.url()));
  await openPage(page, RUN);
  await page.keyboard.press("e");
  await page.getByRole("tab", { name: "Live" }).click();
  await expect(page.getByText("This site has no relay")).toContainText(`--port ${new URL(page.url()).port}`);
  expect(failed).toEqual([]);
});

test("a static host uses the relay that its owner names, once the relay admits that origin", async ({
  page,
  browser,
}) => {
  const host = new StaticHost();
  const site = await host.start();
  const admitting = await startRelay(0, "--origin", site);
  const { origin } = new URL(admitting.url.replace("http", "ws"));
  host.root = mkdtempSync(join(tmpdir(), "mabeam-site-"));
  try {
    // The edits that docs/deploy.md describes.
    mkdirSync(join(host.root, "join"));
    writeFileSync(join(host.root, "relay.json"), JSON.stringify({ relay: `${origin}/relay` }));
    for (const file of ["index.html", "join/index.html"])
      writeFileSync(
        join(host.root, file),
        readFileSync(join(DIST, file), "utf8").replace("connect-src", `$& ${origin}`),
      );
    for (const name of readdirSync(DIST).filter((one) => !readdirSync(host.root).includes(one)))
      symlinkSync(join(DIST, name), join(host.root, name));
    const code = await startClass(page, site, RUN);
    const phone = await openPhone(browser, `${site}join/index.html#${code}`);
    await button(phone, "Join").click();
    await expect(panelOf(page).getByText("1 online")).toBeVisible();
  } finally {
    await page.close();
    await admitting.stop();
    host.stop();
    rmSync(host.root, { recursive: true });
  }
});
