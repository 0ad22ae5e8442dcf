/** Builds the file of docs/tutorial.md step by step, runs the page's commands as written, and checks what it says of them. */

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { summarizePlatform } from "../platform/cluster/index.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-tutorial-"));
afterAll(() => rmSync(folder, { recursive: true }));

const page = readFileSync("docs/tutorial.md", "utf8");
const blocksOf = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text = ""]) => text);
const [first = "", simulation = "", fields = ""] = blocksOf("ts");
const whole = first.replace("const retries", `${simulation}\n$&`).replace(/ +initial: .*\n/, `$&${fields}`);
const commands = blocksOf("sh").join("").trim().split("\n");

function summaryOf(step: number, file: string): ReturnType<typeof summarizePlatform> {
  return JSON.parse(run(step, file)).summary;
}

function run(step: number, file: string): string {
  writeFileSync(join(folder, "timeout.ts"), file);
  writeFileSync(join(folder, "plan.txt"), blocksOf("text")[0] ?? "");
  const words = [resolve("tools/cli.mjs"), ...(commands[step] ?? "").split(" ").slice(1), "--json"];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8" });
  expect(status, stderr).toBe(0);
  return stdout;
}

it("without a measure the variable keeps its value", () => {
  expect(summaryOf(0, first).variables["timeout_ms"]).toEqual({ value: 5_000, version: 1 });
});

it.each([1, 2, 3])("command %i tunes it, and the plan's proposal is rejected", (step) => {
  const { variables, proposals } = summaryOf(step, whole);
  expect(variables["timeout_ms"]?.value).toSatisfy((value: number) => value >= 80 && value <= 200);
  const outcomes = proposals.filter(({ by }) => by === "user").map(({ outcome }) => outcome);
  expect(outcomes).toEqual(step === 1 ? [] : ["rejected"]);
});

it("the campaign, which is the last command, passes", () => {
  expect(commands.slice(4)).toEqual([expect.stringContaining("campaign")]);
  run(4, whole);
});
