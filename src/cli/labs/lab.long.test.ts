/** `mabeam lab` through the real binary, whose confined processes run the bundle. */

import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { strToU8, zipSync } from "fflate";
import Papa from "papaparse";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { LABS } from "#catalog/labs.ts";
import { runBinary } from "#testing/testkit/binary.ts";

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
  expect(again.stdout).toMatch(/printed in this run:\n +0 ms {2}n1 {2}my output\n/);
  expect(stages[0].prints).toMatchObject([{ node: "n1", text: "my output" }]);
  expect(replay.stdout).toContain("my output");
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
  const escaping = (code: string): string => before(`(() => {}).constructor(${JSON.stringify(code)})();`);
  save({
    "secret.txt": "the secret",
    "class/=1+1.ts": Buffer.from(`\uFEFF${REFERENCE.replaceAll("\n", "\r\n")}`),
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
    "'=1+1.ts": "passed",
    Zoë_1_assignsubmission_file: "passed",
    "starter.ts": "failed",
    "empty.ex": "invalid",
    "syntax.ex": "invalid",
    "throws.ts": "invalid",
    "buffers.ts": "memory",
    "floods.ts": "passed",
    "exits.ts": "invalid",
    "reads.ts": "invalid",
    "writes.ts": "invalid",
    "connects.ts": "invalid",
    split: "failed",
    "fetches.ts": "invalid",
  });
  expect([exitCode, connections, existsSync(join(folder, "made.txt"))]).toEqual([0, 0, false]);
  expect(stdout).toContain(`seed 7: 3 with 100 points, 2 with ${rows["starter.ts"]?.["score"]} points, `);
  for (const text of [stdout, rows["split"]?.["cause"]]) expect(text).toContain("not checked: split/mine.ex");
  for (const unwanted of ["the secret", "\u001b", "xxx"]) expect(stdout + stderr).not.toContain(unwanted);
  expect(new Set(Object.values(rows).map((row) => row["seed"]))).toEqual(new Set(["7"]));
  expect(JSON.parse(read(join(folder, `${ID}-grades/mabeam-grading.json`)))).toMatchObject({
    lab: ID,
    seed: 7,
    node: process.versions.node,
  });
  const [journal] = rows["starter.ts"]?.["journals"]?.split(" ") ?? [];
  const replay = await mabeam(`run --input ${ID}-grades/${journal} --allow-code`);
  expect(replay.stdout).toMatch(/BROKEN.*equal to the journal's hash/s);
});

it("grades a git-ignored hand-in, and writes its journals only on request", async () => {
  save({ "ignoring/.gitignore": "ann/\n", "ignoring/ann/counter.ts": read("starter.ts") });
  const grade = `lab grade ${ID} ignoring --seed 1 --seeds 1 --out`;
  const { stderr } = await mabeam(`${grade} without`);
  await mabeam(`${grade} with --include-private`);
  const [without, asked] = ["without", "with"].map((out) => rowsOf(`${out}/grades.csv`)["ann"]);
  expect(stderr).toMatch(/no journals are written for 1 hand-in.*ann\/counter\.ts; add --include-private/);
  expect(readdirSync(join(folder, "without")).sort()).toEqual(["grades.csv", "mabeam-grading.json"]);
  expect(without).toEqual({ ...asked, journals: "" });
  expect(asked?.["journals"]).toContain(".json");
});

it("stops a loop that the loader cannot count", async () => {
  save({ "hangs.ts": `/(a+)+b/.test("a".repeat(99));\n${REFERENCE}` });
  const { exitCode, stdout } = await mabeam(`lab check ${ID} hangs.ts --timeout 2 --json`);
  expect([exitCode, JSON.parse(stdout)]).toMatchObject([1, { score: 0, error: { kind: "timeout" } }]);
});

/** The grader's wall clock stands still until a solution's process has started, and then jumps by an hour at each reading. */
const JUMPING_CLOCK = `import { subscribe } from "node:diagnostics_channel";
let wallS = 0;
let stepS = 0;
process.uptime = () => (wallS += stepS);
subscribe("child_process", ({ process: child }) =>
  child.once("spawn", () => child.stdout.once("data", () => (stepS = 3600))),
);`;

it("gives no score, and exits with 3, when a hand-in passes only the wall limit", async () => {
  save({
    "clock.mjs": JUMPING_CLOCK,
    "busy/slow.ts": `/(a+)+b/.test("a".repeat(99));\n${REFERENCE}`,
  });
  const options = {
    cwd: folder,
    env: { NODE_OPTIONS: `--import ${pathToFileURL(join(folder, "clock.mjs"))}` },
  };
  const graded = await runBinary(`lab grade ${ID} busy --out busy.csv`, options);
  expect([graded.exitCode, rowsOf("busy.csv")]).toMatchObject([
    3,
    { "slow.ts": { score: "", status: "grader-error", cause: expect.stringContaining("too busy") } },
  ]);
  const checked = await runBinary(`lab check ${ID} busy/slow.ts --json`, options);
  expect([checked.exitCode, JSON.parse(checked.stdout).score]).toEqual([3, null]);
});

const BANK_LAB = readFileSync("examples/own-lab.ts", "utf8");
const bank = (balance: string, top = ""): string => `${top}
import { defineServer, defineSolution, reply, serverChild, started } from "mabeam-live";
const bank = defineServer("bank", {
  init: () => started({}),
  handleCall(_ctx, [, id, amount], _from, state) {
    const next = structuredClone(state);
    next[id] = amount;
    return reply(${balance}, next);
  },
});
export default defineSolution("bank", { modules: [bank], start: () => serverChild(bank) });`;
const IMPORTING = bank("total(next)", 'import { total } from "./total.js";');
const total = (start: string): string =>
  `export const total = (all) =>\n Object.values(all).reduce((a, b) => a + b, ${start});`;

it("grades an export with archives and projects, one row for each student", async () => {
  const zip = (files: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]));
  const project = zip({
    "bank/mix.exs":
      'defmodule Bank.MixProject do\n use Mix.Project\n def project, do: [app: :bank, version: "0.1.0"]\nend',
    "bank/config/config.exs": "import Config\nconfig :bank, start: 0",
    "bank/lib/bank/ledger.ex":
      "defmodule Bank.Ledger do\n def total(all), do: Enum.sum(Map.values(all)) + Application.get_env(:bank, :start)\nend",
    "bank/lib/bank.ex": `defmodule Bank do
      use GenServer
      use MABEAM.Lab, id: "bank"
      def start_link(_), do: GenServer.start_link(__MODULE__, %{}, name: :bank)
      def init(all), do: {:ok, all}
      def handle_call({:deposit, id, amount}, _, all) do
        all = Map.put(all, id, amount)
        {:reply, Bank.Ledger.total(all), all}
      end
    end`,
  });
  const files = zip({
    "Ada_1_assignsubmission_file/src/bank.ts": IMPORTING,
    "Ada_1_assignsubmission_file/src/total.ts": total("0"),
    "Ada_1_assignsubmission_file/dist/bank.js": bank("0"),
    "Ada_1_assignsubmission_onlinetext/onlinetext.html": "",
    "Cy_3_assignsubmission_file/bank.ts": IMPORTING,
    "Cy_3_assignsubmission_file/total.ts": total("none"),
    "Di_4_assignsubmission_file/bank.ts": bank("new Map().getOrInsert(1, 0)"),
    "Ed_5_assignsubmission_file/bank.ts": bank("0", "Array.prototype.sum = () => 0;"),
    "Flo_6_assignsubmission_file/bank.ts": bank(
      "Map.groupBy(new Set(Object.keys(next)).union(new Set()), () => 0).get(0).values().reduce((a, key) => a + next[key], 0)",
    ),
    "Gus_7_assignsubmission_file/bank.ts": bank("0", "Iterator.prototype.map = () => 0;"),
  });
  const mtime = "2020-01-01";
  const own = { "Bo_2_assignsubmission_file/bank.zip": zipSync(project, { mtime }) };
  save({ "bank-lab.ts": BANK_LAB, "export.zip": zipSync({ ...files, ...own }, { mtime }) });
  const { exitCode } = await mabeam("lab grade bank-lab.ts export.zip --seed 1 --seeds 1 --out export");
  const rows = Object.values(rowsOf("export/grades.csv"));
  expect([exitCode, Object.keys(rows[0] ?? {}).join()]).toEqual([
    0,
    "name,file,score,status,stage_no-faults,stage_lost-replies,seed,cause,journals,id,student",
  ]);
  expect(rows.map(({ id, student, score, cause }) => [id, student, score, cause])).toEqual([
    ["1", "Ada", "100", ""],
    ["2", "Bo", "100", ""],
    ["3", "Cy", "0", expect.stringContaining("total.ts:2: ReferenceError: none is not defined")],
    [
      "4",
      "Di",
      "0",
      expect.stringMatching(/bank.ts:8: TypeError: getOrInsert is not a function.*newer than ES2025/),
    ],
    ["5", "Ed", "0", expect.stringContaining("bank.ts:1: the built-in objects cannot be changed")],
    ["6", "Flo", "100", ""],
    ["7", "Gus", "0", expect.stringContaining("bank.ts:1: the built-in objects cannot be changed")],
  ]);
  const replay = await mabeam(`run --input export/${rows[2]?.["journals"]?.split(" ")[0]} --allow-code`);
  expect(replay.stdout).toMatch(/BROKEN.*total.ts:2.*equal to the journal's hash/s);
});

it("checks a solution of several files by its main file or its folder", async () => {
  save({ "bank-lab.ts": BANK_LAB, "project/bank.ts": IMPORTING, "project/total.ts": total("0") });
  for (const path of ["project/bank.ts", "project"])
    expect((await mabeam(`lab check bank-lab.ts ${path} --seed 1 --seeds 1`)).stdout).toContain("100 of 100");
});

it("gives no score, and fails, when the lab itself is broken", async () => {
  save({
    "misspelt-fault.ts": BANK_LAB.replace('"cut n1>n2"', '() => "cutt n1>n2"'),
    "misspelt-name.ts": BANK_LAB.replace("expected += amount", "expected += amuont"),
    "broken/right.ts": bank("Object.values(next).reduce((a, b) => a + b, 0)"),
    "broken/syntax.ts": "(",
  });
  const checked = await mabeam("lab check misspelt-name.ts broken/right.ts --seed 1 --seeds 1 --json");
  expect([checked.exitCode, JSON.parse(checked.stdout)]).toMatchObject([
    3,
    {
      score: null,
      error: { kind: "grader-error", message: expect.stringContaining("amuont is not defined") },
    },
  ]);
  const graded = await mabeam("lab grade misspelt-fault.ts broken --seed 1 --seeds 1 --out broken.csv");
  expect([graded.exitCode, rowsOf("broken.csv")]).toMatchObject([
    3,
    {
      "right.ts": {
        score: "",
        status: "grader-error",
        "stage_no-faults": "",
        cause: expect.stringContaining("cutt"),
      },
      "syntax.ts": { score: "0", status: "invalid" },
    },
  ]);
});
