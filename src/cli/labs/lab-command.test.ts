/** What `mabeam lab` prints and refuses without starting a process. */

import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { LABS } from "#catalog/labs.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { main } from "../main.ts";

const ID = "supervised-counter";
const STARTER = `${LABS.find(({ id }) => id === ID)?.folder}/starter.ex`;

const lab = (command: string) => captureOutput(() => main(["lab", ...command.split(" ")]));

it("lists every lab with starters that exist", async () => {
  const { labs } = JSON.parse((await lab("list --json")).stdout);
  expect(labs).toMatchObject(LABS.map(({ id, title }) => ({ id, title })));
  for (const { starters } of labs) expect(starters.map(existsSync)).toEqual([true, true]);
});

it("shows the task without hints, then one hint or a starter", async () => {
  const [, first = ""] = /^Hint 1 of \d+: (.+)/.exec((await lab(`show ${ID} --hint 1`)).stdout) ?? [];
  const task = (await lab(`show ${ID}`)).stdout;
  expect(task).toMatch(/^# .*## Stages.*points/s);
  expect(task).not.toContain(first);
  expect((await lab(`show ${ID} --hint 2`)).stdout).not.toContain(first);
  expect((await lab(`show ${ID} --starter elixir`)).stdout).toBe(readFileSync(STARTER, "utf8"));
  expect((await lab("show 1 --starter ex")).stdout).toBe(readFileSync(STARTER, "utf8"));
});

it.each([
  ["", "usage: mabeam lab list"],
  ["list more", 'unexpected argument "more"'],
  ["show supervised-countr", `did you mean ${ID}?`],
  ["show examples/gen-server.ts", "defineLab"],
  [`show ${ID} --hint 99`, "--hint must be"],
  [`show ${ID} --starter go`, "typescript and elixir"],
  [`check ${ID}`, "FILE is missing"],
  [`check ${STARTER}`, "ID or FILE is missing"],
  [`check ${ID} absent.ts`, "cannot read"],
  [`check ${ID} README.md`, "a solution is a .ts"],
  [`check ${ID} examples`, "mabeam lab grade"],
  [`check ${ID} ${STARTER} --seed -1`, "--seed must be"],
  [`check ${ID} ${STARTER} --save ${STARTER}`, "would overwrite"],
  [`check ${ID} ${STARTER} --stage none`, "--stage must be one of"],
  [`check ${ID} ${STARTER} --jobs 2`, "no option --jobs"],
  [`grade ${ID} README.md`, "is not a folder"],
  [`grade ${ID} examples --out docs`, "not overwritten"],
  [`grade ${ID} examples --jobs 0`, "--jobs must be"],
])("refuses lab %s", async (command, words) => {
  expect(await lab(command)).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(words) });
});
