// A chapter as slides: given with a clicker alone, with the speaker's notes, offline and with a live class.

import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { listLabelFaults } from "../helpers/labels.ts";
import { joinClass, startClass, startRelay } from "../helpers/live-class.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { test } from "../helpers/test.ts";

test.use({ viewport: { width: 1366, height: 768 } });

const CHAPTERS = new URL("../../src/course/chapters/content/", import.meta.url);

const slide = (page: Page): Locator => page.locator(".slide:not([inert])");
const counter = (page: Page): Locator => page.getByRole("status", { name: "Slide" });
const timeIn = (place: Locator): Locator => place.locator(".figure-time");
const scrubber = (page: Page): Locator => slide(page).getByRole("slider", { name: "Time", exact: true });

async function open(page: Page, address: string): Promise<void> {
  page.on("pageerror", (error) => {
    throw error;
  });
  await page.goto(address.startsWith("http") ? address : `./${address}`);
  await expect(page.locator("#still")).toHaveCount(0);
}

/** One press plays the figure, and a second skips to its end. The page sends that one itself, so that it cannot come too late. */
async function playFigure(page: Page): Promise<void> {
  await expect(slide(page).locator(".picture")).toBeVisible();
  // Its time can be that of its end both before and after the press, so the button is watched.
  const hasEnded = slide(page).evaluate(
    (element) =>
      new Promise<void>((resolve) => {
        let [hasPlayed, hasSkipped] = [false, false];
        const observer = new MutationObserver(() => {
          const isPlaying = element.querySelector('[aria-label="Pause"]') !== null;
          hasPlayed ||= isPlaying;
          if (element.ariaBusy === "true") return;
          if (isPlaying && !hasSkipped) dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
          hasSkipped ||= isPlaying;
          if (!hasPlayed || isPlaying || element.querySelector(".figure-computing") !== null) return;
          observer.disconnect();
          resolve();
        });
        observer.observe(element, { subtree: true, attributes: true, childList: true });
      }),
  );
  await slide(page).evaluate(() => undefined);
  await page.keyboard.press("PageDown");
  await hasEnded;
}

/** Presses until what is too long for the slide has been scrolled through. Code that has run is not scrolled again. */
async function scrollThrough(page: Page, hasRun: boolean): Promise<void> {
  const hasMore = (parts: Element[]): boolean =>
    parts.some(
      (one) =>
        one.scrollHeight - one.clientHeight - one.scrollTop >=
        Number.parseFloat(getComputedStyle(one).fontSize),
    );
  const parts = `.slide-body, .program-output > pre, .program-picture, details[open]${hasRun ? "" : ", .program-code"}`;
  await expect(slide(page)).toHaveAttribute("aria-busy", "false");
  while (await slide(page).locator(parts).evaluateAll(hasMore)) await page.keyboard.press("PageDown");
}

/** The page sends them in one task, so that no result can arrive between them. */
async function bounce(page: Page, count: number): Promise<void> {
  await page.evaluate(async (presses) => {
    for (let press = 0; press < presses; press++) {
      dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
      await Promise.resolve();
    }
  }, count);
}

/** The back of the room can read the slide's diagram: it is whole, and no text in it is cut, covered or under 16 px. */
async function expectLegibleDiagram(page: Page, number: number): Promise<void> {
  const findFaults = (picture: Element): string[] => {
    const isCut =
      picture.scrollHeight > picture.clientHeight + 8 || picture.scrollWidth > picture.clientWidth + 8;
    const faults = isCut ? ["it is cut"] : [];
    const texts = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement: element, data } = texts.currentNode as Text;
      if (data.trim() === "" || element.closest(".visually-hidden, title") || !element.checkVisibility())
        continue;
      const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const zoom = scale === null ? element.currentCSSZoom : Math.hypot(scale.a, scale.b);
      const px = Number.parseFloat(getComputedStyle(element).fontSize) * zoom;
      if (px < 15.95) faults.push(`"${data}" has ${px} px`);
    }
    return faults;
  };
  for (const picture of await slide(page).locator(".picture, .program-picture").all())
    await expect
      .configure({ soft: true, timeout: 10_000 })
      .poll(async () => [...(await picture.evaluate(findFaults)), ...(await listLabelFaults(picture))], {
        message: `slide ${number}`,
      })
      .toEqual([]);
}

for (const file of readdirSync(CHAPTERS).filter((name) => name.endsWith(".md")))
  test(`${file} is given with Page Down alone, and its diagrams are legible`, async ({ page }) => {
    test.slow();
    const [text = ""] = readFileSync(new URL(file, CHAPTERS), "utf8").split("## Further exercises");
    const figures = text.split(/^```figure /m).slice(1);
    const predictions = Array.from(text.matchAll(/^```predict .*?^```/gms), ([block]) => block);
    const goals = figures.filter((figure) => /^goal:/m.test(figure));
    await open(page, `#/course/${file.slice(3, -3)}`);
    await page.getByRole("button", { name: "Present", exact: true }).click();
    const count = Number((await counter(page).innerText()).split("/")[1]);
    const seen = { figures: 0, goals: 0 };
    for (let number = 1; number <= count; number++) {
      await expect(counter(page)).toHaveText(`${number} / ${count}`);
      const kind = await slide(page).getAttribute("data-kind");
      // Only code may be too long for its slide.
      if (kind === "elixir" || kind === "exercise" || (await slide(page).locator(".program").count()) > 0)
        await scrollThrough(page, false);
      if (kind === "figure") {
        seen.figures++;
        await playFigure(page);
        await expect(scrubber(page)).not.toHaveValue("0");
        if ((await slide(page).locator(".goal").count()) > 0) {
          seen.goals++;
          await expect(slide(page).locator('.goal [data-tone="problem"]').first()).toBeVisible();
          await playFigure(page);
          await expect(slide(page)).toContainText("Goal met.");
        }
        if ((await slide(page).locator(".slide-answer").count()) > 0) {
          await expect(slide(page).locator(".slide-answer .slide-because")).toBeInViewport({ ratio: 1 });
          await expect(slide(page).locator(".slide-answer .callout")).not.toBeEmpty();
        }
        await expect(page.locator(".slide-figure")).toHaveText(new RegExp(`^Figure \\d+\\.${seen.figures}$`));
      } else if (kind === "elixir") {
        await page.keyboard.press("PageDown");
        await expect(slide(page).locator('.program-output[data-ok="true"]')).toBeVisible();
      } else if (kind === "exercise") {
        await page.keyboard.press("PageDown");
        await expect(slide(page).locator("details[open]")).toBeVisible();
      } else expect.soft(await listLabelFaults(slide(page)), `slide ${number}`).toEqual([]);
      // A prediction without a figure shows its answer itself.
      if (kind === "predict" && !/^figure:/m.test(predictions.shift() ?? "")) {
        await page.keyboard.press("PageDown");
        await expect(slide(page).locator(".slide-question")).toBeVisible();
        await scrollThrough(page, true);
      }
      if (kind === "exercise" || (await slide(page).locator(".program").count()) > 0)
        await scrollThrough(page, true);
      await expectLegibleDiagram(page, number);
      await expect(slide(page).getByRole("alert")).toHaveCount(0);
      await page.keyboard.press("PageDown");
    }
    expect(seen).toEqual({ figures: figures.length, goals: goals.length });
    // Presenting solves no goal and answers no prediction for whoever uses this browser.
    expect(await page.evaluate(() => localStorage.getItem("mabeam.course") ?? "")).not.toContain("goal:");
  });

test("the next figure is ready, a slider leaves Page Down to the clicker, and the address survives a reload", async ({
  page,
}) => {
  await open(page, "#/course/supervision/slide.8");
  const [next, goal] = [page.locator('[aria-label="Slide 9"]'), page.locator('[aria-label="Slide 10"]')];
  await expect(timeIn(next)).toHaveText("t 1.000 s");
  await expect(next).toBeHidden();
  await slide(page).getByRole("radio", { name: "Its supervisor ends too" }).check();
  await page.keyboard.press("PageDown");
  await expect(timeIn(goal)).toHaveText("t 1.000 s");
  await expect(next).not.toContainText("Its supervisor ends too");
  await page.keyboard.press("PageDown");
  await expect(next).toContainText("As you predictedIts supervisor ends too");
  await expect(scrubber(page)).toHaveValue("100");
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("PageUp");
  await expect(timeIn(next)).toHaveText("t 1.000 s");
  await expect(next).not.toContainText("Its supervisor ends too");

  await page.evaluate(() => location.assign("#/course/supervision/slide.10"));
  const slider = goal.getByRole("slider", { name: /^Restarts allowed/ });
  await slider.press("End");
  await expect(goal).toContainText("Goal missed.");
  await expect(scrubber(page)).toHaveValue("100");
  await slider.press("PageDown");
  await expect(slider).toHaveText(/5$/);
  await expect(goal).toContainText("Goal met.");
  await expect(scrubber(page)).toHaveValue("100");
  await slider.press("PageDown");

  const editor = slide(page).getByRole("textbox");
  await editor.fill('IO.puts("no notes")');
  await editor.press("n");
  await editor.press("Backspace");
  await editor.press("PageDown");
  await expect(slide(page).locator(".program-output")).toHaveText("no notes");
  await expect(slide(page)).toHaveAttribute("aria-busy", "false");
  await editor.press("PageDown");
  await expect(counter(page)).toHaveText("12 / 14");
  await page.keyboard.press("PageUp");
  await expect(editor).toHaveValue('IO.puts("no notes")');
  await expect(page).toHaveURL(/#\/course\/supervision\/slide\.11$/);
  await page.reload();
  await expect(counter(page)).toHaveText("11 / 14");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("heading", { name: "A supervisor in Elixir" })).toBeFocused();
});

test("quick presses skip neither a prediction's answer nor a program's output", async ({ page }) => {
  await open(page, "#/course/supervision/slide.8");
  await expect(counter(page)).toHaveText("8 / 14");
  await bounce(page, 4);
  await expect(counter(page)).toHaveText("9 / 14");
  await expect(slide(page).locator(".slide-answer .callout")).toHaveText("Its supervisor ends too");
  await page.evaluate(() => location.assign("#/course/supervision/slide.11"));
  await expect(counter(page)).toHaveText("11 / 14");
  await bounce(page, 3);
  await expect(slide(page).locator(".program-output")).toHaveText("1 2 1");
  await expect(counter(page)).toHaveText("11 / 14");
});

test("the clicker runs a program that was edited after its run, and reaches the end of its diagram and of its output", async ({
  page,
}) => {
  await open(page, "#/course/supervision/slide.11");
  const [editor, output] = [slide(page).getByRole("textbox"), slide(page).locator(".program-output")];
  const original = await editor.inputValue();
  await editor.press("PageDown");
  await expect(output).toHaveText("1 2 1");
  await expect(slide(page).locator(".process-tree")).toContainText("restarted");
  await editor.fill(
    "pid = spawn(fn -> Process.sleep(:infinity) end)\nfor n <- 1..25, do: send(pid, n)\nIO.puts(:sent)",
  );
  await editor.press("PageDown");
  await expect(output).toHaveText("sent");
  await scrollThrough(page, true);
  await expect(slide(page).locator(".sequence-row").last()).toBeInViewport({ ratio: 0.9 });
  await expect(slide(page).locator(".sequence-participants")).toBeInViewport({ ratio: 0.9 });
  await editor.fill(original.replace("max_restarts: 3", "max_restarts: 0"));
  await editor.press("PageDown");
  await expect(output).toContainText("shutdown");
  await editor.fill("Enum.each(1..30, &IO.puts/1)");
  await editor.press("PageDown");
  await expect(output).toContainText("29 30");
  await scrollThrough(page, true);
  await expect(counter(page)).toHaveText("11 / 14");
  await editor.press("PageDown");
  await expect(counter(page)).toHaveText("12 / 14");
});

test("code fills its box, a wrapped line hangs, and a solution's changes are marked and in view", async ({
  page,
}) => {
  await open(page, "#/course/supervision/slide.13");
  const code = slide(page).locator(".program-code");
  await expect(code).toHaveCSS("font-size", /^24\./);
  await page.evaluate(() => location.assign("#/course/tuning/slide.16"));
  await expect(code).toContainText("Autoscaler");
  const hangs = await code.locator(".code-line").evaluateAll((lines) =>
    lines.flatMap((line) => {
      const range = new Range();
      range.selectNodeContents(line);
      const [first, ...pieces] = [...range.getClientRects()] as [DOMRect, ...DOMRect[]];
      const below = pieces.find(({ top }) => top >= first.bottom);
      const indentPx =
        line.textContent.search(/\S/) * 0.6 * Number.parseFloat(getComputedStyle(line).fontSize);
      return below === undefined ? [] : below.left - first.left > indentPx;
    }),
  );
  expect(new Set(hangs)).toEqual(new Set([true]));
  // A click below wrapped lines puts the caret where it points.
  await code
    .getByText('"app.queue"')
    .first()
    .click({ position: { x: 1, y: 5 } });
  await page.keyboard.type("@");
  await expect(code.getByRole("textbox")).toHaveValue(/queue = metric\(@"app\.queue"/);
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Escape");
  await scrollThrough(page, false);
  await playFigure(page);
  await playFigure(page);
  for (const rule of ["min(2 * workers, 64)", "max(div(workers, 2), 3)"])
    await expect(code.locator("mark", { hasText: rule })).toBeInViewport({ ratio: 0.99 });
  await expect(slide(page)).toContainText("Goal met.");
  await page.keyboard.press("PageDown");
  await expect(counter(page)).toHaveText(/^17 /);
});

test("long notes scroll between the clock and the next step", async ({ page }) => {
  await open(page, "#/course/supervision/slide.2");
  await expect(counter(page)).toHaveText("2 / 14");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await notes.setViewportSize({ width: 640, height: 600 });
  for (const next of [/^The next press plays the figure/, /The next figure, 2\.2,/]) {
    for (const part of [notes.getByText("2 / 14"), notes.getByRole("timer"), notes.getByText(next)])
      await expect(part).toBeInViewport({ ratio: 1 });
    await expect(notes.getByRole("heading", { name: "Now" })).toBeInViewport();
    await notes.keyboard.press("PageDown");
  }
});

const OWN = `# My talk

## Queues

Say that a **queue** grows. <!-- Ask for a raise. -->

- It has a limit.

::: notes
Tell the joke.
:::

\`\`\`predict full
question: What happens at the limit?
option: It grows
right: It sheds load
because: It has no room.
\`\`\`
`;

test("in a user's file, only the speaker's window has the notes, and nothing has the comments", async ({
  page,
}) => {
  await open(page, "#/course");
  const file = { name: "talk.md", mimeType: "text/markdown", buffer: Buffer.from(OWN) };
  await page.getByLabel("Chapter file").setInputFiles(file);
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await expect(counter(page)).toHaveText("1 / 3");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await notes.getByRole("button", { name: "Next" }).click();
  await expect(slide(page)).toHaveText("QueuesSay that a queue grows.It has a limit.New termsqueue");
  await expect(notes.getByRole("main")).toContainText(
    /Say that a queue grows\.\s*Tell the joke\.NextQueues: a prediction/,
  );
  expect(await page.content()).not.toMatch(/joke|raise\./);
  await notes.keyboard.press("PageDown");
  await expect(slide(page)).not.toContainText("It has no room.");
  await notes.keyboard.press("PageDown");
  await expect(slide(page)).toContainText("It has no room.");
});

test("in a live class, one press asks the phones, and the press that plays the figure reveals the answer", async ({
  page,
  browser,
}) => {
  const relay = await startRelay();
  try {
    const code = await startClass(page, relay.url, "#/run/supervision-basics?v=8&t=1");
    const phone = await joinClass(browser, relay.url, code);
    await page.evaluate(() => location.assign("#/course/supervision/slide.6"));
    await expect(counter(page)).toHaveText("6 / 14");
    await page.keyboard.press("PageDown");
    await phone.getByRole("button", { name: "Those of b and c", exact: true }).click();
    await expect(page.getByText("1 of 1 answered")).toBeVisible();
    await page.keyboard.press("PageDown");
    await expect(counter(page)).toHaveText("7 / 14");
    await expect(phone.getByText(/c was started after b/)).toHaveCount(0);
    await page.keyboard.press("PageDown");
    await expect(phone.getByText(/c was started after b/)).toBeVisible();
    await expect(slide(page).locator(".slide-answer")).toContainText("Those of b and c");
    expect(await listLabelFaults(page.locator(".slide-show"))).toEqual([]);
    await phone.context().close();
    // Otherwise the page would try to reach the relay again after it has stopped.
    await page.goto("about:blank");
  } finally {
    await relay.stop();
  }
});

test.describe(() => {
  test.use({ serviceWorkers: "allow" });

  test("a talk that was opened once works offline, with a figure and a program that were never shown", async ({
    page,
    context,
  }) => {
    const host = new StaticHost();
    const address = await host.start();
    try {
      await open(page, `${address}#/course/supervision/slide.14`);
      await expect(counter(page)).toHaveText("14 / 14");
      await page.evaluate(() =>
        navigator.serviceWorker.register("./sw.js").then(() => navigator.serviceWorker.ready),
      );
      const listCached = async (): Promise<readonly string[]> => {
        const opened = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
        return (await Promise.all(opened.map((cache) => cache.keys()))).flat().map(({ url }) => url);
      };
      const elixirFiles = readdirSync(`${DIST}assets`).filter((file) => file.startsWith("optional.elixir."));
      await expect
        .poll(() => page.evaluate(listCached))
        .toEqual(expect.arrayContaining(elixirFiles.map((file) => `${address}assets/${file}`)));
    } finally {
      host.stop();
    }
    await context.setOffline(true);
    await open(page, `${address}?again#/course/supervision/slide.7`);
    await playFigure(page);
    await page.evaluate(() => location.assign("#/course/supervision/slide.11"));
    await expect(counter(page)).toHaveText("11 / 14");
    await page.keyboard.press("PageDown");
    await expect(slide(page).locator('.program-output[data-ok="true"]')).toBeVisible();
  });
});

test("a clicker's other buttons start the slides, turn them and blank the screen", async ({ page }) => {
  const isLeftToBrowser = (key: KeyboardEventInit) =>
    page.evaluate((init) => dispatchEvent(new KeyboardEvent("keydown", { ...init, cancelable: true })), key);
  const cover = () => page.evaluate(() => getComputedStyle(document.body, "::after").backgroundColor);
  await open(page, "#/course/supervision");
  await expect(page.getByRole("button", { name: "Present", exact: true })).toBeVisible();
  expect(await isLeftToBrowser({ key: "F5" })).toBe(false);
  await expect(counter(page)).toHaveText(/^1 \//);
  await page.keyboard.press("ArrowDown");
  await expect(counter(page)).toHaveText(/^2 \//);
  expect(await isLeftToBrowser({ key: "F5", shiftKey: true })).toBe(false);
  expect(await isLeftToBrowser({ key: "F5", ctrlKey: true })).toBe(true);
  for (const [blank, back] of [
    [".", "."],
    ["b", "PageDown"],
    ["Shift+B", "Escape"],
  ] as const) {
    await page.keyboard.press(blank);
    expect(await cover()).toBe("rgb(0, 0, 0)");
    await page.keyboard.press(back);
    expect(await cover()).toBe("rgba(0, 0, 0, 0)");
    await expect(counter(page)).toHaveText(/^2 \//);
  }
  await page.keyboard.press("ArrowUp");
  await expect(counter(page)).toHaveText(/^1 \//);
});
