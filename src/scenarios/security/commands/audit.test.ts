import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { main } from "#cli/main.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-audit-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

async function audit(...args) {
  let output = "";
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, "write").mockImplementation((text) => {
      output += text;
      return true;
    });
  return [await main(["audit", ...args]), output];
}

test("an exported log verifies with any line ends, and an edited one does not", {
  timeout: 60_000,
}, async () => {
  const file = join(folder, "audit.jsonl");
  expect(
    (await audit("export", "security", "--until", "3s", "--set", "agentsPerNode=1", "--out", file))[0],
  ).toBe(0);
  const text = readFileSync(file, "utf8");
  const intact = await audit("verify", file);
  expect(intact).toEqual([0, expect.stringMatching(/^intact: entries 1 to \d+/)]);
  writeFileSync(file, `\ufeff${text.replaceAll("\n", "\r\n")}`);
  expect(await audit("verify", file)).toEqual(intact);
  const { number } = JSON.parse(text.split("\n").find((line) => line.includes('"denied"')));
  writeFileSync(file, text.replace('"denied"', '"allowed"'));
  expect(await audit("verify", file)).toEqual([
    1,
    expect.stringContaining(`entry ${number} (line ${number + 1}) has been edited`),
  ]);
});

test.each([
  [[], '"export" or "verify"'],
  [["verify"], "needs a FILE"],
  [["verify", join(folder, "missing")], "cannot read the file"],
  [["verify", "package.json"], "not an audit log"],
  [["verify", "package.json", "--head", "abc"], "64 hexadecimal digits"],
  [["export", "platform"], "keeps no audit log"],
])("audit %j is refused", async (args, message) => {
  expect(await audit(...args)).toEqual([2, expect.stringContaining(message)]);
});
