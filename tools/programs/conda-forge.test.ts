import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { installOnce } from "./conda-forge.mjs";

function emptyCache() {
  const cache = mkdtempSync(join(tmpdir(), "conda-"));
  onTestFinished(() => rmSync(cache, { recursive: true }));
  const link = join(cache, "tool-1");
  return { cache, link, installed: () => readFileSync(join(link, "tool"), "utf8") };
}

const writing = (text: string) => (prefix: string) => {
  mkdirSync(prefix);
  writeFileSync(join(prefix, "tool"), text);
  return true;
};

it("replaces a folder that lacks the program, and then installs no more", () => {
  const { link, installed } = emptyCache();
  mkdirSync(join(link, "lib"), { recursive: true });
  expect(installOnce(link, "tool", writing("first"))).toBe(true);
  expect(installOnce(link, "tool", () => expect.unreachable())).toBe(true);
  expect(installed()).toBe("first");
});

it("keeps nothing of a failed installation", () => {
  const { cache, link } = emptyCache();
  expect(installOnce(link, "tool", (prefix) => !writing("half")(prefix))).toBe(false);
  expect(readdirSync(cache)).toEqual([]);
});

it("keeps the one of two simultaneous installations that ends first", () => {
  const { cache, link, installed } = emptyCache();
  const slow = (prefix: string) => writing("slow")(prefix) && installOnce(link, "tool", writing("fast"));
  expect(installOnce(link, "tool", slow)).toBe(true);
  expect(installed()).toBe("fast");
  expect(readdirSync(cache)).toHaveLength(2);
});
