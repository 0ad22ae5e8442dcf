/** `mabeam lab` through the real binary, whose confined processes run the bundle. */

import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import Papa from "papaparse";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { LABS } from "../../../catalog/labs.ts";
import { runBinary } from "../../../dev/testkit/binary.ts";

const ID = "supervised-counter";
const source = resolve(LABS.find(({ id }) => id === ID)?.folder ?? "");
const read = (path: string): string => readFileSync(resolve(source, path), "utf8");
const REFERENCE = read("solutions/reference.ts");

const folder = mkdtempSync(join(tmpdir(), "mabeam-lab-"));
afterAll(() => rmSync(folder, { recursive: true }));

function save(files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

const mabeam = (command: string) => runBinary(command, { cwd: folder });

function rowsOf(csv: string): Record<string, Record<string, string>> {
  const text = readFileSync(join(folder, csv), "utf8");
  const { data } = Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true });
  return Object.fromEntries(data.map((row) => [row["name"], row]));
}

it("repeats a check by its seed, and saves a journal that replays to the violation", async () => {
  save({ "starter.ex": `IO.puts("my output")\n${read("starter.ex")}` });
  const first = await mabeam(`lab check ${ID} starter.ex --seed 1 --json --save failure.json`);
  const { seed, score, stages } = JSON.parse(first.stdout);
  expect([first.exitCode, score < 100]).toEqual([1, true]);
  const { check, cause } = stages.find(({ passed }: { passed: boolean }) => !passed).failure;
  const again = await mabeam(`lab check ${ID} starter.ex --seed ${seed}`);
  expect(again.stdout).toContain(`seed ${seed}: ${score} of 100 points`);
  expect(again.stdout).toContain(cause);
  const replay = await mabeam("run --input failure.json --allow-code");
  expect([again.stdout, replay.stdout].map((text) => text.includes("my output"))).toEqual([false, true]);
  expect(replay.stdout).toMatch(new RegExp(`BROKEN +${check}.*equal to the journal's hash`, "s"));
});

it("gives full marks with exit code 0, also for a lab that is named by its path", async () => {
  save({ "own.ts": read("lab.ts").replaceAll(ID, "own"), "mine.ts": REFERENCE.replaceAll(ID, "own") });
  const [one, other] = [
    await mabeam("lab check own.ts mine.ts --seed 1 --json"),
    await mabeam(`lab check ${ID} mine.ts --json`),
  ];
  expect([one.exitCode, JSON.parse(one.stdout)]).toMatchObject([0, { lab: "own", score: 100, error: null }]);
  expect([other.exitCode, JSON.parse(other.stdout)]).toMatchObject([
    1,
    { score: 0, error: { kind: "invalid" } },
  ]);
  const again = await mabeam(`lab check ${ID} mine.ts --json`);
  expect(JSON.parse(again.stdout).seed).not.toBe(JSON.parse(other.stdout).seed);
});

it("grades a class, in which each bad hand-in costs only its own marks", async () => {
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const [secret, made] = ["secret.txt", "made.txt"].map((name) => JSON.stringify(join(folder, name)));
  const before = (code: string): string => `${code}\n${REFERENCE}`;
  const escaping = (code: string): string => before(`Function(${JSON.stringify(code)})();`);
  save({
    "secret.txt": "the secret",
    "class/=1+1.ts": Buffer.from(`\uFEFF${REFERENCE.replaceAll("\n", "\r\n")}`, "utf16le"),
    "class/Zoë_1_assignsubmission_file/counter.ex": read("solutions/reference.ex"),
    "class/starter.ts": read("starter.ts"),
    "class/split/starter.ts": read("starter.ts"),
    "class/split/mine.ex": "defmodule Counter do end",
    "class/empty.ex": "",
    "class/syntax.ex": "defmodule Counter do",
    "class/throws.ts": 'throw new Error("\\u001b[2J");',
    "class/buffers.ts": before("for (const all = []; ; ) all.push(new Uint8Array(1e7).fill(1));"),
    "class/floods.ts": before('for (let i = 0; i < 1e5; i++) console.log("x".repeat(1e3));'),
    "class/exits.ts": escaping("process.exit(0)"),
    "class/reads.ts": escaping(`throw new Error(process.getBuiltinModule("fs").readFileSync(${secret}))`),
    "class/writes.ts": escaping(`import("node:fs").then((fs) => fs.writeFileSync(${made}, ""))`),
    "class/connects.ts": escaping(`import("node:net").then((net) => net.connect(${port}, "127.0.0.1"))`),
    "class/fetches.ts": escaping(`fetch("http://127.0.0.1:${port}/")`),
  });
  const { exitCode, stdout, stderr } = await mabeam(
    `lab grade ${ID} class --seed 7 --seeds 2 --jobs 2 --timeout 3000`,
  );
  const rows = rowsOf(`${ID}-grades/grades.csv`);
  expect(Object.fromEntries(Object.entries(rows).map(([name, row]) => [name, row["status"]]))).toEqual({
    ...{ "'=1+1.ts": "passed", Zoë_1_assignsubmission_file: "passed", "starter.ts": "failed" },
    ...{ "empty.ex": "invalid", "syntax.ex": "invalid", "throws.ts": "invalid" },
    ...{ "buffers.ts": "memory", "floods.ts": "passed", "exits.ts": "invalid", "reads.ts": "invalid" },
    ...{ "writes.ts": "passed", "connects.ts": "passed", split: "failed", "fetches.ts": "invalid" },
  });
  expect([exitCode, connections, existsSync(join(folder, "made.txt"))]).toEqual([0, 0, false]);
  for (const text of [stdout, rows["split"]?.["cause"]]) expect(text).toContain("not checked: split/mine.ex");
  for (const unwanted of ["the secret", "\u001b", "xxx"]) expect(stdout + stderr).not.toContain(unwanted);
  expect(new Set(Object.values(rows).map((row) => row["seed"]))).toEqual(new Set(["7"]));
  expect(JSON.parse(read(join(folder, `${ID}-grades/mabeam-grading.json`)))).toMatchObject({
    lab: ID,
    seed: 7,
  });
  const [journal] = rows["starter.ts"]?.["journals"]?.split(" ") ?? [];
  const replay = await mabeam(`run --input ${ID}-grades/${journal} --allow-code`);
  expect(replay.stdout).toMatch(/BROKEN.*equal to the journal's hash/s);
});

it("stops a loop that the loader cannot count", async () => {
  save({ "hangs.ts": `Function("for (;;);")();\n${REFERENCE}` });
  const { exitCode, stdout } = await mabeam(`lab check ${ID} hangs.ts --timeout 2 --json`);
  expect([exitCode, JSON.parse(stdout)]).toMatchObject([1, { score: 0, error: { kind: "timeout" } }]);
});
