/** Builds the file of docs/tutorial.md step by step, runs the page's commands as written, and checks what it says of them. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { summarizePlatform } from "#mabeam/platform/index.ts";
import { runCommand } from "#testing/testkit/released.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-tutorial-"));
afterAll(() => rmSync(folder, { recursive: true }));

const page = readFileSync("docs/tutorial.md", "utf8");
const blocksOf = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text = ""]) => text);
const [first = "", simulation = "", fields = ""] = blocksOf("ts");
const whole = first.replace("const retries", `${simulation}\n$&`).replace(/ +initial: .*\n/, `$&${fields}`);
const [template = "", opening, ...commands] = blocksOf("sh").join("").trim().split("\n");

async function summaryOf(step: number, file: string): Promise<ReturnType<typeof summarizePlatform>> {
  return JSON.parse(await run(step, file)).summary;
}

async function run(step: number, file: string, ...more: string[]): Promise<string> {
  writeFileSync(join(folder, "timeout.ts"), file);
  writeFileSync(join(folder, "plan.txt"), blocksOf("text")[0] ?? "");
  const words = [...(commands[step] ?? "").split(" ").slice(1), "--json", ...more];
  const { exitCode, stdout, stderr } = await runCommand(folder, words);
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

it("the template's surge is cured, and tuning saves most of the requests that it would cost", async () => {
  const { exitCode, stdout, stderr } = await runCommand(process.cwd(), template.split(" ").slice(1));
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/Traffic went to 5 times.*Fixed in/s);
  const [, tuned, untuned] = /400ms:(\d+)of\d+withtuning,(\d+)of/.exec(stdout.replaceAll(" ", "")) ?? [];
  expect(Number(tuned), stdout).toBeLessThan(Number(untuned) / 2);
});

it("the second command tunes the finished example, and prints the gain", async () => {
  expect(opening).toMatch(/^mabeam run examples\/own-variable\.ts /);
  const words = (opening ?? "").split(" ");
  const { exitCode, stdout, stderr } = await runCommand(process.cwd(), words.slice(1));
  expect(exitCode, stderr).toBe(0);
  const [, before, after] =
    /^changed variables:\n +cache_ttl_ms .*\n.* request (\S+) → (\S+)/m.exec(stdout) ?? [];
  expect(Number(after), stdout).toBeLessThan(Number(before));
});

it("without a measure the variable keeps its value", async () => {
  expect((await summaryOf(0, first)).variables["timeout_ms"]).toEqual({ value: 5_000, version: 1 });
});

it.each([1, 2, 3])("command %i tunes it, and the plan's proposal is rejected", async (step) => {
  const { variables, proposals } = await summaryOf(step, whole);
  expect(variables["timeout_ms"]?.value).toSatisfy((value: number) => value >= 80 && value <= 200);
  const outcomes = proposals.filter(({ by }) => by === "user").map(({ outcome }) => outcome);
  expect(outcomes).toEqual(step === 1 ? [] : ["rejected"]);
});

it("the campaign passes", async () => {
  expect(commands[4]).toContain("campaign");
  await run(4, whole, "--threads", "1");
});

it("the fifth step quotes the example that tuned-examples.long.test.ts runs", () => {
  expect(commands.slice(5, 6)).toEqual(["mabeam run examples/own-service.ts --until 25s --summary"]);
  const quoted = blocksOf("text")[1]?.replace(/^(?=.)/gm, "  ");
  expect(readFileSync("examples/own-service.ts", "utf8")).toContain(quoted);
});

it("the last step quotes the example with two interests, whose buffer stays as it is under negotiation", async () => {
  const quoted = blocksOf("text")[2] ?? "no such block";
  expect(readFileSync("examples/own-interests.ts", "utf8")).toContain(quoted.replace(/^(?=.)/gm, "  "));
  expect(readFileSync("docs/tuning.md", "utf8")).toContain(quoted);
  // api/tuning-interests.long.test.ts runs the example under the majority.
  expect(commands[7]).toBe(`${commands[6]} --set protocol=negotiation`);
  const words = (commands[7] ?? "").replace(/--until \S+/, "--until 10s").split(" ");
  const { exitCode, stdout, stderr } = await runCommand(process.cwd(), [...words.slice(1), "--json"]);
  expect(exitCode, stderr).toBe(0);
  const { variables, proposals } = JSON.parse(stdout).summary;
  expect(variables.buffer_size.value).toBe(16);
  expect(proposals).toContainEqual(
    expect.objectContaining({ variable: "buffer_size", outcome: "rejected", decidedBy: "protocol" }),
  );
});
