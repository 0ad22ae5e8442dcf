// @module-tag slow

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runCommand, runSuite } from "./commands.mjs";

it("runs every command, and fails with the output of a failed one in the background", async () => {
  let text = "";
  const background = [["node -e console.log(6*7);process.exit(3)"], ["node -e 0"]];
  const code = await runSuite({ main: ["node -e process.exit(1)", "node -e 0"], background }, (more) => {
    text += more;
  });
  expect(code).toBe(1);
  expect(text).toMatch(/\n42\n[\s\S]*\n2 passed, 2 failed\n$/);
});

it.each([
  ["each test", "it('a', () => {}); it('b', () => {}); it.each([1, 2])('c', () => { throw 1; });", 2, 2],
  ["an error outside a test as a failure", "it('a', () => {}); afterAll(() => { throw 1; });", 1, 1],
  ["a run of only skipped tests as a failure", "it.skip('a', () => {});", 0, 1],
  ["a killed runner as a failure", "process.kill(process.pid, 'SIGKILL');", 0, 1],
])("counts %s", async (_what, source, passed, failed) => {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-commands-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "a.test.js"), source);
  const command = `vitest run --root=${folder} --globals --pool=threads`;
  expect(await runCommand(command, { captures: true })).toMatchObject({ passed, failed });
});
