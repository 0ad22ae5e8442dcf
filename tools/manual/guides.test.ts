// The rules for the hand-written guides.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../project.mjs";
import { loadRecipes } from "./recipes.mjs";
import { terminalPicture } from "./terminal-picture.mjs";

/** A longer guide covers several subjects. Split it instead of compressing its sentences. */
const GUIDE_WORDS_MAX = 5_000;
const PICTURE_BYTES_MAX = 250_000;
/** The index, a page for contributors, and the measurements. */
const NOT_GUIDES = ["README.md", "ARCHITECTURE.md", "benchmarks.md"];

const docs = join(root, "docs");
const guides = readdirSync(docs)
  .filter((name) => name.endsWith(".md") && !NOT_GUIDES.includes(name))
  .map((name) => ({ name, text: readFileSync(join(docs, name), "utf8") }));
const recipes = await loadRecipes();

test.each(guides)("$name is short enough for one page", ({ text }) => {
  expect(text.match(/\S+/g)?.length, "words; split the guide by subject").toBeLessThanOrEqual(
    GUIDE_WORDS_MAX,
  );
});

test.each(guides)("$name opens with a command or link, and a small generated picture", ({ text }) => {
  const [opening] = text.split(/^## /m);
  expect(opening, "a command, or an address of the dashboard").toMatch(/^```sh$|`#\/[^`]*`/m);
  const [, picture] = /!\[[^\]]{20,}\]\(images\/(.+?)\)/.exec(opening) ?? [];
  expect([...recipes.keys()], "a picture with a description and a recipe").toContain(picture);
  expect(statSync(join(docs, "images", picture)).size).toBeLessThanOrEqual(PICTURE_BYTES_MAX);
});

test("no recipe and no picture is left over", () => {
  const pages = ["../README.md", ...NOT_GUIDES].map((name) => readFileSync(join(docs, name), "utf8"));
  const all = [...pages, ...guides.map(({ text }) => text)].join();
  const pictures = [
    ...recipes.keys(),
    ...readdirSync(join(docs, "images")).filter((name) => name[0] !== "."),
  ];
  expect(pictures.filter((name) => !all.includes(`images/${name})`))).toEqual([]);
});

test("a command's picture has its output as plain text, wrapped and cut", () => {
  const output = `note\n\u001b[31m<n1.2>\u001b[0m\n${"word ".repeat(22)}\n--x  ${"word ".repeat(21)}\nmore\n`;
  const picture = terminalPicture("mabeam x", output, 5, /^</);
  expect([...picture.matchAll(/>([^<]*)<\/text>/g)].map(([, line]) => line)).toEqual([
    "$ mabeam x",
    "…",
    "&#60;n1.2&#62;",
    "word ".repeat(21).trim(),
    "  word",
    `--x  ${"word ".repeat(20).trim()}`,
    "     word",
    "…",
  ]);
  expect(() => terminalPicture("mabeam x", output, 5, /^trials/)).toThrow("No line matches");
});
