// Decks of other tools: dropped on the page, presented, and downloaded.

import { readFileSync } from "node:fs";
import { PDFDocument } from "@cantoo/pdf-lib";
import { unzipSync } from "fflate";
import { expect, type Locator, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";

test.use({ viewport: { width: 1366, height: 768 } });

const DECKS = new URL("../../src/course/chapters/testkit/decks/", import.meta.url);
const TREE = `<svg xmlns="http://www.w3.org/2000/svg" width="800" height="600"><path d="M400 50 100 550h600z" fill="teal"/></svg>`;

const slide = (page: Page): Locator => page.locator(".slide:not([inert])");
const counter = (page: Page): Locator => page.getByRole("status", { name: "Slide" });
const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });

async function addDeck(page: Page, text: string): Promise<void> {
  await page.route("**/tree.svg*", (route) => route.fulfill({ contentType: "image/svg+xml", body: TREE }));
  await page.goto("./#/course");
  const file = { name: "deck.md", mimeType: "text/markdown", buffer: Buffer.from(text) };
  await page.getByLabel("Chapter file").setInputFiles(file);
}

const present = (page: Page): Promise<void> => page.getByText("Present", { exact: true }).click();

function measureOverflowPx(page: Page): Promise<number> {
  return slide(page)
    .locator(".slide-body")
    .evaluate((body) =>
      Math.max(
        ...[body, ...body.querySelectorAll("pre, .chapter-table")].map(
          (box) => box.scrollHeight - box.clientHeight,
        ),
      ),
    );
}

test("a Marp deck keeps its slides, with their text, code and pictures, and its notes stay private", async ({
  page,
}) => {
  await addDeck(page, readFileSync(new URL("marp-lecture.md", DECKS), "utf8"));
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
  expect(readFileSync(await file.path(), "utf8")).toMatch(/^(?!.*(PRIVATE|NOTE)).*The old state is gone/s);
  await present(page);
  await expect(counter(page)).toHaveText("1 / 4");
  await expect(slide(page)).toHaveText("SupervisorsLecture 3");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByText("Greet the room.")).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(slide(page)).toContainText(/fresh process.*start_link.*old state/s);
  await page.keyboard.press("PageDown");
  await expect(slide(page).locator(".slide-pictures img")).toBeVisible();
  await page.keyboard.press("PageDown");
  const picture = slide(page).getByRole("img", { name: "A tree" });
  await expect.poll(async () => (await picture.boundingBox())?.width).toBeCloseTo((300 * 1366) / 1280, 0);
  await expect.poll(() => measureOverflowPx(page)).toBe(0);
  expect(await axeFindings(page)).toEqual([]);
});

test("the fullest slides that are not split fit the screen", async ({ page }) => {
  const bodies = [
    "- An item\n".repeat(20),
    "A paragraph.\n\n".repeat(18),
    `\`\`\`\n${"code\n".repeat(26)}\`\`\``,
    `|a|b|\n|-|-|\n${"|c|d|\n".repeat(16)}`,
    `- ${"終了した子プロセスだけを再起動する。".repeat(5)}\n`.repeat(11),
    "![A tree](tree.svg)\n\n".repeat(3),
  ];
  await addDeck(page, bodies.map((body) => `## Full\n\n${body}`).join("\n\n---\n\n"));
  await present(page);
  for (const index of bodies.keys()) {
    await expect(counter(page)).toHaveText(`${index + 1} / ${bodies.length}`);
    await expect.poll(() => measureOverflowPx(page), `slide ${index + 1}`).toBe(0);
    await page.keyboard.press("PageDown");
  }
});

test("Download refuses a block that is not understood, and Edit opens at its line", async ({ page }) => {
  await addDeck(page, `# Exam\n\n${"A task.\n\n".repeat(100)}::: solution\n42\n:::\n`);
  await button(page, "Download").click();
  await expect(
    page.getByText(/not downloaded\. deck\.md:203: this block is not understood/).first(),
  ).toBeVisible();
  await button(page, "Edit").click();
  const editor = page.getByRole("textbox", { name: "Markdown" });
  await expect(editor).toBeFocused();
  const place = await editor.evaluate((one: HTMLTextAreaElement) => ({
    selected: one.value.slice(one.selectionStart, one.selectionEnd),
    isScrolled: one.scrollTop > one.scrollHeight / 2,
  }));
  expect(place).toEqual({ selected: "::: solution", isScrolled: true });
});

test("Teach opens a deck, whose zip has a cleaned PDF and movie, and comes with advice", async ({ page }) => {
  const pdf = await PDFDocument.create();
  pdf.addPage();
  pdf.setAuthor("PRIVATE");
  const choose = (input: Locator, name: string, contents: string | Uint8Array): Promise<void> =>
    input.setInputFiles({ name, mimeType: "", buffer: Buffer.from(contents) });
  await page.goto("./#/course");
  await button(page, "Teach").click();
  const teach = page.getByRole("complementary", { name: "Teach" });
  await choose(
    teach.getByLabel("Chapter file"),
    "deck.md",
    "# One\n\n---\n\n[Paper](paper.pdf) [Talk](talk.mp4)\n\n![A tree](tree.png)\n",
  );
  await button(page, "Publish").click();
  await choose(page.getByLabel("Missing files"), "paper.pdf", await pdf.save());
  await expect(page.getByText("“paper.pdf” is not beside")).toHaveCount(0);
  await choose(page.getByLabel("Missing files"), "talk.mp4", readFileSync("fixtures/media/timed.mp4"));
  await expect(page.getByText("“talk.mp4” is not beside")).toHaveCount(0);
  const download = page.waitForEvent("download");
  await choose(page.getByLabel("Missing files"), "tree.png", readFileSync("public/icon-192.png"));
  const site = unzipSync(readFileSync(await (await download).path()));
  const published = await PDFDocument.load(site["course/paper.pdf"] ?? "");
  expect([published.getPageCount(), published.getAuthor()]).toEqual([1, undefined]);
  const movie = Buffer.from(site["course/talk.mp4"] ?? []);
  expect([movie.includes("avc1"), movie.includes("SECRET")]).toEqual([true, false]);
  await expect(page.getByText("Unzip deck-site.zip").first()).toBeVisible();
});
