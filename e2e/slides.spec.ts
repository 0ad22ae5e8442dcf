// A chapter as slides: given with a clicker alone, with the speaker's notes, offline and with a live class.

import { readdirSync, readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { listLabelFaults } from "./labels.ts";
import { joinClass, startClass, startRelay } from "./live-class.ts";
import { DIST, StaticHost } from "./static-host.ts";
import { test } from "./test.ts";

test.use({ viewport: { width: 1366, height: 768 } });

const CHAPTERS = new URL("../src/course/chapters/content/", import.meta.url);

const slide = (page: Page): Locator => page.locator(".slide:not([inert])");
const counter = (page: Page): Locator => page.getByRole("status", { name: "Slide" });
const timeIn = (place: Locator): Locator => place.locator(".figure-time");
const scrubber = (page: Page): Locator => slide(page).getByRole("slider", { name: "Time" });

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
        let hasPlayed = false;
        const observer = new MutationObserver(() => {
          const isPlaying = element.querySelector('[aria-label="Pause"]') !== null;
          if (isPlaying && !hasPlayed) dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
          hasPlayed ||= isPlaying;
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

/** Presses until what is too long for the slide has been scrolled through. */
async function scrollThrough(page: Page): Promise<void> {
  const hasMore = (parts: Element[]): boolean =>
    parts.some(
      (one) =>
        one.scrollHeight - one.clientHeight - one.scrollTop >=
        Number.parseFloat(getComputedStyle(one).fontSize),
    );
  while (
    await slide(page)
      .locator(".slide-body, .program-code, .program-picture, details[open]")
      .evaluateAll(hasMore)
  )
    await page.keyboard.press("PageDown");
}

for (const file of ["02-supervision.md", "06-raft.md", "08-tuning.md"])
  test(`${file} is given with Page Down alone`, async ({ page }) => {
    const [text = ""] = readFileSync(new URL(file, CHAPTERS), "utf8").split("## Further exercises");
    const figures = text.split(/^```figure /m).slice(1);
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
        await scrollThrough(page);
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
      if (kind === "exercise" || (await slide(page).locator(".program").count()) > 0)
        await scrollThrough(page);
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
    const code = await startClass(page, relay.url, "#/run/supervision-basics?v=7&t=1");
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
