// The course as a reader and a teacher use it: a chapter from end to end, on a phone, on paper, offline and with a class.

import { readdirSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings, axeFindingsInBothThemes } from "../helpers/axe.ts";
import { expectIdle } from "../helpers/idle.ts";
import { joinClass, startRelay } from "../helpers/live-class.ts";
import { openPage, readRun, waitForRun } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";
import { test } from "../helpers/test.ts";

const CHAPTERS_FOLDER = new URL("../../src/course/chapters/content/", import.meta.url);
const CHAPTER = "#/course/finding-bugs";

const button = (place: Page | Locator, name: string): Locator =>
  place.getByRole("button", { name, exact: true });
const figure = (page: Page, number: number): Locator =>
  page.getByRole("region", { name: `Figure 10.${number}` });
const prediction = (page: Page, text: string): Locator =>
  page.getByRole("form", { name: "Predict" }).filter({ hasText: text });
const outline = (page: Page): Locator => page.getByRole("navigation", { name: "Course outline" });

async function open(page: Page, address: string): Promise<void> {
  page.on("pageerror", (error) => {
    throw error;
  });
  await page.goto(address.startsWith("http") ? address : `./${address}`);
  await expect(page.locator("#still")).toHaveCount(0);
  await expect(page.locator(".chapter h1")).toBeVisible();
}

test("a chapter from end to end, and its progress on another computer", { tag: "@gate" }, async ({
  page,
  browser,
}) => {
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await open(page, CHAPTER);
  await expect(figure(page, 1).locator("svg text").first()).toBeVisible();
  expect(await readRun(page)).toMatchObject({ scenario: "supervision-basics", playing: false });
  await expect(figure(page, 1)).toContainText("Figure 10.1 A test that sleeps");
  expect(fetched.filter((url) => /optional\.|\/platform-|digits/.test(url))).toEqual([]);

  await expect(figure(page, 2)).toHaveCount(0);
  await page.getByRole("radio", { name: "It is just as good" }).check();
  await button(prediction(page, "200 ms"), "Run it and see").click();
  await expect(page.getByRole("region", { name: /^You keep the sleep/ })).toContainText("Not quite");
  await expect(figure(page, 2)).toContainText("costs 200 ms");
  await page.getByRole("radio", { name: "At the next write" }).check();
  await button(prediction(page, "single follower"), "Run it and see").click();
  await expect(page.getByRole("region", { name: /^The bug is still in/ })).toContainText("Correct");

  const example = page.locator(".chapter-example");
  await button(example, "Run").click();
  await expect(example.getByRole("status")).toHaveText("[:cut_off_leader, :write]");
  await example.getByRole("textbox").fill("Stream.cycle([1]) |> Enum.each(&Process.sleep/1)");
  await button(example, "Run").click();
  await button(example, "Stop").click();
  await expect(example.getByRole("status")).toHaveText("Stopped.");
  const exercise = page.getByRole("region", { name: /^Exercise:/ });
  const code = exercise.getByRole("textbox");
  await button(exercise, "Run").click();
  await expect(exercise.getByRole("status")).toContainText("not the expected output");
  const repaired = (await code.inputValue()).replace("Process.sleep(50)", "").replace("0 ->", "999 ->");
  await code.fill(repaired);
  await code.press("ControlOrMeta+Enter");
  await expect(exercise.getByRole("status")).toContainText("Correct");
  await page.getByRole("heading", { name: "Sources" }).scrollIntoViewIfNeeded();
  await expect(outline(page).getByRole("link", { name: "Exercise done" })).toBeVisible();
  expect(await axeFindingsInBothThemes(page)).toEqual([]);

  await outline(page).getByRole("link", { name: "Course", exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Save progress").click(),
  ]);
  const other = await browser.newPage({ baseURL: page.url() });
  await open(other, "#/course");
  await other.getByLabel("Progress file").setInputFiles(await download.path());
  await expect(other.getByText("The progress in the file was added")).toBeVisible();
  expect(await axeFindings(other)).toEqual([]);
  await other.getByRole("link", { name: "Finding bugs", exact: true }).click();
  await expect(other.getByRole("region", { name: /^Exercise:/ }).getByRole("textbox")).toHaveValue(repaired);
  await expect(other.getByRole("radio", { name: "It is just as good" })).toBeChecked();
  await other.close();
});

test("the course pauses the run, Back returns to it, Search leads to a section, and every chapter is idle", async ({
  page,
}) => {
  await openPage(page, "#/run/two-halves?lens=stage");
  await button(page.getByRole("banner"), "Course").click();
  await expect(page).toHaveURL(/#\/course$/);
  await waitForRun(page, (run) => !run.playing);
  await expect(page.getByRole("banner")).not.toContainText(/Raft|Variants/);
  await expectIdle(page, "the page that was left");
  await page.goBack();
  await expect(outline(page)).toHaveCount(0);
  expect(await readRun(page)).toMatchObject({ scenario: "two-halves" });
  await page.goForward();
  await expect(page.getByRole("main")).toContainText("Lab: ");
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: "Command" }).fill("flaky test");
  await page.getByRole("option", { name: /^Chapter.*A test that fails for no reason/ }).click();
  await expect(page.getByRole("heading", { name: "A test that fails for no reason" })).toBeFocused();
  await expect(button(page.getByRole("banner"), "Scenarios")).toBeVisible();
  await outline(page).getByRole("link", { name: "A test that fails for no reason" }).click();
  await expect(figure(page, 1)).toBeInViewport();
  await button(outline(page), "Teach").click();
  await expect(page.getByRole("complementary", { name: "Teach" })).toBeVisible();
  await expect(page.getByText(/^Opened the run of figure 10\.1/)).toBeVisible();
  for (const file of readdirSync(CHAPTERS_FOLDER).filter((name) => /^\d.*\.md$/.test(name))) {
    await page.goto(`./#/course/${file.replace(/^\d+-|\.md$/g, "")}`);
    const first = page.getByRole("region", { name: `Figure ${Number.parseInt(file, 10)}.` }).first();
    // Figures appear as their scenarios load, so a later one can be the first for a moment.
    await expect(first).toBeAttached();
    await expect(page.locator(".chapter-figure-waiting")).toHaveCount(0);
    await first.scrollIntoViewIfNeeded();
    await expect(first.locator(".picture-container > svg").first()).toBeVisible();
    await expectIdle(page, file);
  }
  await page.goto("./#/course/nothing");
  await expect(page.getByRole("alert")).toContainText("There is no chapter “nothing”");
});

test("a chapter stays open when a run that was opened before it arrives late", async ({ page }) => {
  await openPage(page, "#/run/two-halves?lens=stage&t=1");
  const release = await page.evaluateHandle(() => {
    const post = Worker.prototype.postMessage;
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (this: Worker, ...request: unknown[]) {
      held.push(() => Reflect.apply(post, this, request));
    };
    return () => {
      Worker.prototype.postMessage = post;
      for (const send of held) send();
    };
  });
  await page.evaluate(() => {
    void window.mabeam?.session.openRun({ scenario: "true-tests" });
    window.mabeam?.uiStore.setState({
      course: { chapter: "finding-bugs", section: "a-test-that-fails-for-no-reason" },
    });
  });
  await expect(page.getByRole("heading", { name: "A test that fails for no reason" })).toBeFocused();
  await release.evaluate((sendAll) => sendAll());
  await waitForRun(page, (run) => run.scenario === "true-tests");
  await expect(figure(page, 1).locator(".picture-container > svg")).toBeVisible();
  await expect(page).toHaveURL(/#\/course\/finding-bugs/);
});

test("a figure's title names its files, and Teach opens its run unless a quiz needs the open one", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "#/course/raft/electing-a-leader");
  await expect(button(outline(page), "Teach")).toBeInViewport({ ratio: 1 });
  const figure = page.getByRole("region", { name: "Figure 6.2" });
  await button(figure, "Use this figure").click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: /^SVG/ }).click();
  expect((await download).suggestedFilename()).toBe(
    "mabeam-raft-basics-seed-16-the-leader-crashes-t0.710s.svg",
  );
  // Teach takes the figure that is being read, and a click may have scrolled its button to the window's edge.
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await button(outline(page), "Teach").click();
  await expect(page.getByText(/^Opened the run of figure/)).toContainText("6.2");
  await page.getByRole("tab", { name: "Quiz" }).click();
  await button(page, "Add a question at t 0.710 s").click();
  expect(await readRun(page)).toMatchObject({ scenario: "raft-basics", seed: 16, playing: false });
  expect(await page.evaluate(() => window.mabeam?.client.inputs())).toMatchObject([
    { action: { kind: "propose" } },
    { action: { kind: "crash_node" } },
  ]);
  await page.goBack();
  await expect(page).toHaveURL(/#\/course\/raft/);

  await expect(page.locator(".chapter h1")).toHaveText("Raft");
  await page.goto("./#/course/time");
  await expect(page.locator(".chapter h1")).toHaveText("Time and failure detection");
  await button(outline(page), "Teach").click();
  await expect(page.getByText("This run stays open for your quiz.")).toBeVisible();
  expect(await readRun(page)).toMatchObject({ scenario: "raft-basics" });
  await button(page, "Open figure 4.1").click();
  await waitForRun(page, (run) => run.scenario !== "raft-basics");
  await button(page, "Open the quiz’s run").click();
  await waitForRun(page, (run) => run.scenario === "raft-basics" && run.nowUs === 710_000);
});

test("on a phone nothing is wider than the screen, and the browser prints every figure at its end", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: "dark" });
  await open(page, CHAPTER);
  await button(page, "Contents").click();
  await outline(page).getByRole("link", { name: "Inject faults" }).click();
  await expect(page.getByRole("heading", { name: "Inject faults" })).toBeInViewport();
  expect(await page.getByRole("main").evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);

  await expect(button(page, "Print")).toBeEnabled();
  // The browser lays the paper out as soon as this event has been handled.
  const printed = await page.evaluate(() => {
    dispatchEvent(new Event("beforeprint"));
    const pictures = document.querySelectorAll(".chapter-still .picture-container > svg").length;
    return { pictures, theme: document.documentElement.dataset["theme"] };
  });
  expect(printed).toEqual({ pictures: 6, theme: "light" });
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".figure:visible")).toHaveCount(6);
  await expect(page.locator(".figure:visible").first()).toContainText("fails in");
  await expect(page.getByText("Answer: At the next write")).toBeVisible();
  await expect(page.getByText(/^Answer: 5\. Faults find the bug/)).toBeVisible();
  await expect(page.locator("button:visible")).toHaveCount(0);
  await page.emulateMedia({ media: "screen" });
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await expect(page.locator(".chapter-still")).toHaveCount(0);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");

  await page.getByRole("checkbox", { name: "Print with answers" }).uncheck();
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".chapter-still:visible")).toHaveCount(3);
  await expect(page.getByText("Answer: At the next write")).toBeHidden();
});

test("a command that acts on the run shows the run, and Share is about the chapter", async ({ page }) => {
  const command = async (text: string): Promise<void> => {
    await page.keyboard.press("ControlOrMeta+k");
    await page.getByRole("combobox", { name: "Command" }).fill(text);
    await page.getByRole("option").filter({ hasText: text }).first().click();
  };
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, CHAPTER);
  await command("Copy link");
  await expect(page.getByText("It opens this page of the course")).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    page.url().replace(/#\/course\/(.*)/, "course-$1.html"),
  );
  await command("Light, dark or system theme");
  await expect(outline(page)).toBeVisible();
  await command("Play or pause");
  await expect(outline(page)).toHaveCount(0);
  await waitForRun(page, (run) => run.playing);
});

test("a class answers a chapter's prediction, and the reveal runs its figure", async ({ page, browser }) => {
  const relay = await startRelay();
  try {
    await open(page, `${relay.url}#/course`);
    await button(outline(page), "Teach").click();
    await page.getByRole("tab", { name: "Live" }).click();
    await button(page, "Start a live class").click();
    const dialog = page.getByRole("dialog", { name: "Join the class" });
    const code = (await dialog.locator(".live-code").innerText()).replace(" ", "");
    await page.keyboard.press("Escape");
    await button(page.getByRole("banner"), "Course").click();
    const { nowUs } = await waitForRun(page, (run) => !run.playing);
    const phone = await joinClass(browser, relay.url, code);
    await page
      .getByRole("main")
      .getByRole("link", { name: /Finding bugs/ })
      .last()
      .click();
    await button(prediction(page, "single follower"), "Ask the class").click();
    await button(phone, "At the next write").click();
    await expect(page.getByText("1 of 1 answered")).toBeVisible();
    await button(page, "Reveal and continue").click();
    await expect(phone.getByText(/with only two copies/)).toBeVisible();
    await expect(page.getByRole("region", { name: /^The bug is still in/ })).toBeVisible();
    // The tally belongs to the class, not to the run behind the course.
    expect(await readRun(page)).toMatchObject({ nowUs, playing: false });
    expect(await page.evaluate(() => window.mabeam?.client.inputs())).toEqual([]);
    await page.reload();
    await button(page, "Next question").click();
    await expect(page.getByRole("img", { name: /At the next write: 1/ })).toBeVisible();
    await expect(page.locator(".chapter h1")).toBeVisible();
    await page.keyboard.press("e");
    await page.getByRole("tab", { name: "Live" }).click();
    await expect(page.getByRole("region", { name: "Saved answers" })).toContainText("(1 question)");
    await phone.context().close();
  } finally {
    await relay.stop();
  }
});

test("the gallery leads to the course, whose example is drawn and goes on in the Playground", async ({
  page,
}) => {
  await openPage(page, "#/run/supervision-basics?v=8&t=1");
  await page.getByRole("button", { name: /^Scenario: / }).click();
  await page.getByRole("link", { name: "Start here" }).click();
  await page.getByRole("link", { name: /^Start chapter 1/ }).click();
  const example = page.locator(".chapter-example").filter({ hasText: "defmodule Counter" });
  await button(example, "Run").click();
  await expect(example.getByRole("tree")).toContainText("state: 2");
  await example.getByRole("button", { name: /reply 1/ }).press("Enter");
  await expect(example.getByRole("tree")).toContainText("state: 1");
  expect(await axeFindings(page)).toEqual([]);
  await button(example, "Open in Playground").click();
  await expect(page.locator(".live-picture")).toContainText("state: 2");
  await page.locator(".playground textarea").fill("GenServer.call(counter, :increment)");
  await page.keyboard.press("Enter");
  await expect(page.locator(".live-picture")).toContainText("state: 3");
});

test("a reload returns to the section that was being read", async ({ page }) => {
  await open(page, CHAPTER);
  const heading = page.locator(".chapter h2").nth(2);
  await expect(figure(page, 1).locator("svg text").first()).toBeVisible();
  await heading.evaluate((element) => element.scrollIntoView());
  await expect(outline(page).locator("[aria-current=location]")).toContainText(await heading.innerText());
  await page.reload();
  await expect(heading).toBeFocused();
  await expect(heading).toBeInViewport();
});

test.describe(() => {
  test.use({ serviceWorkers: "allow" });

  test("a chapter that was never opened works offline, with its figures and predictions", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = await host.start();
    try {
      await open(page, `${address}#/course`);
      await page.evaluate(() =>
        navigator.serviceWorker.register("./sw.js").then(() => navigator.serviceWorker.ready),
      );
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await open(page, `${address}?again${CHAPTER}`);
    await button(prediction(page, "single follower"), "Skip prediction").click();
    await expect(page.getByRole("region", { name: /^The bug is still in/ })).toBeVisible();
    await button(page.locator(".chapter-example"), "Run").click();
    await expect(page.getByText("It needs the network on first use")).toBeVisible();
  });
});
