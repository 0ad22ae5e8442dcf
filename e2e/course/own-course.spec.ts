// A teacher's own chapter and course list, with the page as it was built.

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { dropPath } from "../helpers/drop.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { freshTest, test } from "../helpers/test.ts";

const TEXT = readFileSync("src/course/chapters/testkit/11-limits.md", "utf8");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const title = (page: Page) => page.locator(".chapter h1");

test("a dropped chapter opens, prints, runs its code in the sandbox after approval, and travels in a link", async ({
  page,
}, info) => {
  const drop = async (text: string): Promise<void> => {
    writeFileSync(info.outputPath("11-limits.md"), text);
    await dropPath(page, info.outputPath("11-limits.md"), { x: 600, y: 300 });
  };
  await page.goto("./#/course");
  await expect(title(page)).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  await drop(TEXT.replace("from:", "form:"));
  await expect(page.locator(".chapter-mistake")).toContainText("11-limits.md:15: there is no key “form”");
  await drop(TEXT.replace("from: 1 s", "set: limmit = 3"));
  await expect(page.locator(".chapter-figure")).toContainText(/11-limits.md:12: .*limmit/);
  await drop(TEXT.replace("from: 1 s", 'plan: at 1 s: evaluate "1 + 1" on n1'));
  await expect(page.locator(".chapter-mistake")).toHaveText(/^11-limits.md:15: .*cannot evaluate Elixir/);
  await drop(TEXT);
  await expect(title(page)).toHaveText("Café limits");
  await expect(page.locator("p.chapter-prose")).toContainText("<b>HTML</b> is text");

  await page.evaluate(() => {
    navigator.clipboard.writeText = async (link) => void Object.assign(window, { link });
    window.print = () => void dispatchEvent(new Event("beforeprint"));
    new MutationObserver((changes) => {
      if (changes.some(({ addedNodes }) => addedNodes[0]?.title === "Sandbox")) window.usedSandbox = true;
    }).observe(document.body, { childList: true });
  });
  await button(page, "Print").click();
  await expect(page.locator(".chapter-still .picture")).toContainText(/limit 10/i);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));

  await button(page, "Run").press("Enter");
  await expect(page.locator(".program-output")).toContainText("This code comes from 11-limits.md");
  expect(await page.evaluate("window.usedSandbox")).toBeUndefined();
  await button(page, "Allow this chapter’s code").press("Enter");
  await expect(page.locator(".program-output")).toHaveText("3");
  expect(await page.evaluate("window.usedSandbox")).toBe(true);

  await chooseFromMenu(page, "Share", /^Copy link/);
  const link = await (await page.waitForFunction(() => window.link)).jsonValue();
  await button(page, "Remove").click();
  await expect(title(page)).toHaveText("Course");
  await page.goto("about:blank");
  await page.goto(link);
  await expect(title(page)).toHaveText("Add this chapter?");
  await expect(page.locator("#still")).toHaveCount(0);
  expect(await axeFindings(page, ".course")).toEqual([]);
  await button(page, "Add this chapter").click();
  await expect(title(page)).toHaveText("Café limits");
  await expect(page).toHaveURL(/#\/course\/limits$/);
});

test("a teacher's model runs after approval, shows its mistakes, and meets its goal once it is changed", async ({
  page,
}) => {
  await page.goto("./#/course");
  await expect(title(page)).toHaveText("Course");
  await expect(page.locator("#still")).toHaveCount(0);
  await dropPath(page, resolve("src/course/chapters/testkit/own-model.md"), { x: 600, y: 300 });
  const figure = page.locator("[data-figure=count]");
  const editor = figure.getByRole("textbox");
  const code = await editor.inputValue();
  const run = async (step: string): Promise<void> => {
    await editor.fill(code.replace("n + 1", step));
    await editor.press("Control+Enter");
  };
  await run("n + * 1");
  await expect(page.locator("iframe[title=Sandbox]")).toHaveCount(0);
  await button(page, "Allow this chapter’s code").click();
  await expect(figure.getByRole("alert")).toContainText(/^count.ex:4: .*SyntaxError/);
  await run("n + nil");
  await expect(figure).toContainText(/failed in .*line 4/);
  await expect(figure).toContainText("Goal missed.");
  await run("n + 5");
  await expect(figure).toContainText("Goal met.");

  const block = page.locator(".chapter-example");
  await block.getByRole("button", { name: "Run", exact: true }).click();
  await expect(block.locator(".figure .program-output")).toContainText("got :ping");
  await block.getByRole("button", { name: "Reset" }).click();
  await block.getByRole("button", { name: "Next message" }).click();
  await expect(block.locator(".figure-outcome")).toContainText(/sends :ping/);
  await block.getByRole("combobox", { name: "Picture" }).selectOption("rows");
  await expect(block.locator(".team-row")).toHaveCount(2);
});

test("a list beside the page chooses and numbers the chapters, and the others still open and download", async ({
  page,
}, info) => {
  const host = new StaticHost();
  host.root = info.outputPath("site");
  mkdirSync(host.root);
  for (const name of readdirSync(DIST))
    if (name !== "course.txt") symlinkSync(join(DIST, name), join(host.root, name));
  writeFileSync(join(host.root, "course.txt"), "overload\nlimits.md\ntiem\n");
  writeFileSync(join(host.root, "limits.md"), TEXT);
  const address = await host.start();
  try {
    await page.goto(`${address}#/course`);
    await expect(page.locator(".course-overview h2")).toHaveText([/Overload/, "Café limits"]);
    await expect(page.locator(".chapter-mistake")).toHaveText(/^course.txt:3: .*did you mean “time”/);
    await page.getByRole("link", { name: "Café limits", exact: true }).click();
    await expect(page.locator(".chapter-section .chapter-prose a")).toHaveText(["chapter 1", /^chapter “/]);
    await page.getByRole("link", { name: /^chapter “/ }).click();
    await expect(page.locator(".chapter-header")).toContainText("Not part of this course");
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
    expect(readFileSync(await download.path(), "utf8")).toBe(
      readFileSync(`src/course/chapters/content/${download.suggestedFilename()}`, "utf8"),
    );
  } finally {
    host.stop();
  }
});

test("hosted lecture notes have maths, images and footnotes, but no comment and nothing from another site", async ({
  page,
}, info) => {
  const host = new StaticHost();
  host.root = info.outputPath("site");
  mkdirSync(join(host.root, "week/images"), { recursive: true });
  for (const name of readdirSync(DIST))
    if (name !== "course.txt") symlinkSync(join(DIST, name), join(host.root, name));
  const files = {
    "course.txt": "prices.md\nweek/notes.md",
    "prices.md": "It costs $5 or $10. [Read on](week/notes.md).",
    "week/notes.md": readFileSync("src/course/chapters/testkit/lecture-notes.md"),
    "week/images/a queue.svg":
      '<svg xmlns="http://www.w3.org/2000/svg" width="90" height="30"><path d="M0 5h80v20H0"/></svg>',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(host.root, name), content);
  const address = await host.start();
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  try {
    await page.goto(`${address}#/course/prices`);
    await expect(page.locator("p.chapter-prose")).toHaveText("It costs $5 or $10. Read on.");
    expect(requests.filter((url) => url.includes("optional.maths"))).toEqual([]);
    await page.getByRole("link", { name: "Read on" }).press("Enter");
    await expect(page.locator(".chapter .katex")).toHaveCount(6);
    await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
    // The service worker precaches every file that is not named as optional.
    const ofMaths = requests.filter((url) => /katex|maths-library/i.test(url));
    expect(new Set(ofMaths.map((url) => url.includes("/optional.maths.")))).toEqual(new Set([true]));
    await expect(page.getByAltText("A queue")).toHaveJSProperty("naturalWidth", 90);
    await expect(page.getByRole("link", { name: "slides" })).toHaveJSProperty(
      "href",
      `${address}week/slides.pdf`,
    );
    await expect(page.locator(".chapter-list").last()).toHaveCSS("direction", "rtl");
    await button(page, "Footnote 1").press("Enter");
    await expect(button(page, "Back from footnote 1")).toBeFocused();
    await page.getByRole("link", { name: "the leader" }).press("Enter");
    await expect(page.getByRole("heading", { name: "القائد" })).toBeFocused();
    await page.getByRole("radio").last().press("Space");
    await button(page, "Check my answer").press("Enter");
    await expect(page.locator("tr[data-right=true] annotation")).toHaveText("\\rho < 1");
    expect(await axeFindings(page, ".course")).toEqual([]);
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
    expect((await page.content()) + readFileSync(await download.path(), "utf8")).not.toMatch(/secret/i);
    expect(requests.filter((url) => url.startsWith("http") && !url.startsWith(address))).toEqual([]);
  } finally {
    host.stop();
  }
});

test("maths is typeset in the links between chapters and in a slider's labels", async ({ page }, info) => {
  const figure = [
    ...["title: Sleep", "scenario: true-tests", "from: 0.5 s", "until: 1 s", "set: sleepMs = 50"],
    ...["control: Sleep $t$: sleepMs = 50, 200", "ends: small $\\mu$, small $p$", "solution: sleepMs = 200"],
    ...["goal: No run fails", "check: shows: of which # failed"],
  ];
  const files = {
    "load.md": "% Load $\\rho$\n\nText.",
    "sleep.md": `# Sleep $\\tau$\n\n\`\`\`figure sleep\n${figure.join("\n")}\n\`\`\``,
  };
  await page.goto("./#/course");
  await expect(title(page)).toHaveText("Course");
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(info.outputPath(name), text);
    await dropPath(page, info.outputPath(name), { x: 600, y: 300 });
    await expect(page).toHaveURL(new RegExp(name.replace(".md", "$")));
  }
  await expect(page.locator(".goal annotation")).toHaveText(["t", "\\mu", "p"]);
  await expect(page.locator("a[rel=prev] annotation")).toHaveText("\\rho");
  await page.locator("a[rel=prev]").press("Enter");
  await expect(page.locator("a[rel=next] annotation")).toHaveText("\\tau");
});

test("a file with a built-in chapter's id says what it replaces, and can stand beside it", async ({
  page,
}) => {
  await page.goto("./#/course");
  const buffer = Buffer.from("# Wall clocks\n\nA quartz clock drifts.");
  await page.getByLabel("Chapter file").setInputFiles({ name: "3_time.md", mimeType: "text/plain", buffer });
  await expect(page.getByText("in place of the built-in chapter “Time and failure detection”")).toBeVisible();
  await button(page, "Keep both").click();
  await expect(page.locator(".chapter-header")).toContainText(/Chapter 11.*Wall clocks/);
  await expect(page.getByRole("navigation", { name: "Course outline" })).toContainText("Time and failure");
});

const ENDLESS_EXERCISE = `---
title: Endless
summary: An exercise whose starter never ends.
minutes: 1
---
## Count
~~~exercise count
title: Print 1
task: Print the number 1.
~~~
~~~elixir starter
Stream.cycle([1]) |> Enum.each(&Process.sleep/1)
~~~
~~~elixir solution
IO.puts(1)
~~~
~~~output
1
~~~
`;

freshTest(
  "an exercise that is stopped, by the watchdog or its own button, is not judged",
  async ({ page }, info) => {
    const exercise = page.getByRole("region", { name: /^Exercise:/ });
    const output = exercise.getByRole("status");
    await page.clock.install();
    await page.goto("./#/course");
    await expect(title(page)).toHaveText("Course");
    await expect(page.locator("#still")).toHaveCount(0);
    writeFileSync(info.outputPath("12-endless.md"), ENDLESS_EXERCISE);
    await dropPath(page, info.outputPath("12-endless.md"), { x: 600, y: 300 });
    await button(page, "Run").click();
    await button(page, "Allow this chapter’s code").click();
    await expect(async () => {
      await page.clock.runFor(15_000);
      await expect(button(page, "Wait longer")).toBeVisible({ timeout: 200 });
    }).toPass();
    await page.getByRole("log", { name: "Notices" }).getByRole("button", { name: "Stop" }).click();
    await expect(output).toContainText("may be slow or busy");
    await expect(output).not.toContainText("expected output");

    await button(page, "Run").click();
    await exercise.getByRole("button", { name: "Stop" }).click();
    await expect(output).toHaveText("Stopped.");
  },
);
