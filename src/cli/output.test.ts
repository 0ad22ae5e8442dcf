/** Output files are checked before the work starts, and the top-level options. */

import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { asTypedIn, runCli } from "#testing/testkit/released.ts";
import { main } from "./main.ts";
import { SUBCOMMANDS } from "./subcommands.ts";

const EXPORT = "export bottleneck --until 10ms --format journal";
let folder = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "mabeam-output-"));
  vi.stubEnv("MABEAM_CALLER_DIR", folder);
  writeFileSync(join(folder, "file"), "kept");
  mkdirSync(join(folder, "folder"));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const cli = (command: string) => captureOutput(() => main(command.split(" ")));

const FILE_ONLY = [
  "audit export security --until 10ms --out",
  "optimise --objective branin2 --sampler random --seeds 1 --trials 2 --csv",
  "campaign bottleneck --seeds 1 --save",
  "campaign --plant all --seeds 1 --page",
];
const BAD_FILES = [
  ["no/such/f.json", "there is no folder"],
  ["file/f.json", "there is no folder"],
  // Windows has no error of its own for a name that is too long.
  ["x".repeat(300), process.platform === "win32" ? "cannot write" : "name too long"],
  ["", "needs a"],
];

it.each([
  ...[...FILE_ONLY, `${EXPORT} --out`].flatMap((command) => BAD_FILES.map((bad) => [command, ...bad])),
  ...FILE_ONLY.flatMap((command) => ["new/", "folder"].map((name) => [command, name, "name a file"])),
  [`${EXPORT} --out`, "file/", "is not a folder"],
  ["export platform --until 10ms --format mlflow --out", "file", "is not a folder"],
  ["export platform --until 10ms --format mlflow --out", "file/a/model", "is not a folder"],
])("%s refuses a bad path before the run (%#)", async (command, path, words) => {
  const advance = vi.spyOn(Run.prototype, "advance");
  expect(await cli(`${command} ${path}`)).toEqual({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(words),
  });
  expect(advance).not.toHaveBeenCalled();
  expect(readdirSync(folder).sort()).toEqual(["file", "folder"]);
});

it.each(["new/", "new/deeper/", "folder"])("export --out %s writes into that folder", async (out) => {
  const advance = vi.spyOn(Run.prototype, "advance");
  expect((await cli(`${EXPORT} --out ${out}`)).code).toBe(0);
  expect(advance).toHaveBeenCalled();
  expect(readdirSync(join(folder, out))).toEqual([expect.stringMatching(/\.json$/)]);
});

it("leaves no trace of the check when the command is refused later", async () => {
  for (const out of ["file", "new.json", "new/"])
    expect((await cli(`${EXPORT} --seed x --out ${out}`)).code).toBe(2);
  expect(readFileSync(join(folder, "file"), "utf8")).toBe("kept");
  expect(["new.json", "new"].filter((name) => existsSync(join(folder, name)))).toEqual([]);
});

const PROJECT = {
  "app/mix.exs":
    'defmodule App.MixProject do\n  use Mix.Project\n  def project, do: [app: :app, version: "1.0.0"]\nend\n',
  "app/lib/app.ex": 'defmodule App do\n  def prices, do: File.read!("prices.csv")\nend\n',
  "app/test/app_test.exs":
    'defmodule AppTest do\n  use ExUnit.Case\n  test "adds", do: assert(1 + 1 == 2)\nend\n',
  "app/priv/seed.txt": "seed",
  "app/prices.csv": "price\n1\n",
};
const INPUTS = {
  ...PROJECT,
  "plan.txt": "",
  "table.csv": `x,y\n${Array.from({ length: 40 }, (_, row) => `${row},${row < 20 ? "a" : "b"}\n`).join("")}`,
  "code.ts": "export {};",
  "solution/main.ts": 'import "./helper.ts";\nexport default defineSolution("supervised-counter", {});',
  "solution/helper.ts": "export {};",
  "folder/mabeam-bottleneck-seed-42.json":
    '{ "journal": 1, "scenario": "bottleneck", "seed": 42, "inputs": [], "untilUs": 1000 }',
  "model/MLmodel": "",
  "model/requirements.txt": "",
  "folder/1-sleep.json": "defmodule Load do\nend\n",
};

function writeFiles(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

it.each([
  "export platform --data table.csv --target y --format samples-csv --out table.csv",
  "export platform --set data=table.csv --format samples-csv --out folder/../table.csv",
  `${EXPORT} --faults plan.txt --out hard-link`,
  "export code.ts --format journal --out code.ts",
  "export --input folder/mabeam-bottleneck-seed-42.json --format journal --out folder/",
  "export platform --faults model/requirements.txt --format mlflow --out model",
  "export app --format journal --out app/lib/app.ex",
  "audit export security --faults plan.txt --out plan.txt",
  "measure bottleneck --faults plan.txt --csv plan.txt",
  "measure platform --search --faults plan.txt --csv plan.txt",
  "campaign platform --data table.csv --target y --seeds 1 --save table.csv",
  "optimise --objective code.ts --csv code.ts",
  "iex bottleneck --faults plan.txt --save plan.txt",
  "test app --junit app/test/app_test.exs",
  "test app --save app/priv/seed.txt",
  "test app --junit app/prices.csv",
  "diagnose app --sarif app/mix.exs",
  "diagnose app --workload folder/1-sleep.json --journals folder",
  "train table.csv --target y --faults plan.txt --onnx plan.txt",
  "predict file table.csv --out table.csv",
  "lab check supervised-counter solution/main.ts --save solution/helper.ts",
  "lab check supervised-counter solution --save solution/helper.ts",
  ...(process.platform === "win32"
    ? []
    : [`${EXPORT} --faults plan.txt --out link`, `${EXPORT} --faults link --out plan.txt`]),
])("%s does not overwrite what it reads", async (command) => {
  writeFiles(INPUTS);
  linkSync(join(folder, "plan.txt"), join(folder, "hard-link"));
  if (command.includes(" link")) symlinkSync("plan.txt", join(folder, "link"));
  const code = readFileSync(
    `examples/${command.startsWith("optimise") ? "objective" : "protocol-bug"}.ts`,
    "utf8",
  );
  writeFiles({ "code.ts": code });
  const { exitCode, stdout, stderr } = await asTypedIn(folder, () => runCli(...command.split(" ")));
  expect({ exitCode, stdout, stderr }).toEqual({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining("would overwrite"),
  });
  for (const [name, text] of Object.entries({ ...INPUTS, "code.ts": code }))
    expect(readFileSync(join(folder, name), "utf8")).toBe(text);
});

it.each([
  "test app --save new.json --junit folder/../new.json",
  "campaign --plant all --save file --page ./file",
])("%s refuses to write one file twice", async (command) => {
  writeFiles(PROJECT);
  expect(await cli(command)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("name the same file"),
  });
});

it("replaces its own earlier report inside a project", async () => {
  writeFiles({ ...PROJECT, "app/report.xml": "earlier" });
  const command = "test app --seeds 1 --jobs 1 --junit app/report.xml".split(" ");
  expect(await asTypedIn(folder, () => runCli(...command))).toMatchObject({ exitCode: 0 });
  expect(readFileSync(join(folder, "app/report.xml"), "utf8")).toContain("<testsuite");
});

it("prints the version", async () => {
  expect(await cli("--version")).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`(engine ${ENGINE_VERSION})`),
  });
});

const listedBy = async (command: string): Promise<string[]> =>
  (await cli(command)).stdout.match(/(?<=^ {2})\w+/gm) ?? [];

it("begins the help with what most users need, and puts side subjects under their own heading", async () => {
  expect((await listedBy("--help")).slice(0, 4)).toEqual(["serve", "list", "run", "roadmap"]);
  const [, further] = (await cli("--help")).stdout.split("Tables, exports, NATS and Kubernetes:");
  for (const name of ["train", "predict", "export", "worker", "manifests"])
    expect(further).toContain(`\n  ${name} `);
});

it("lists the simulator's own tools only on request", async () => {
  expect(await listedBy("--help")).not.toContain("bench");
  expect(await listedBy("bnech --all")).not.toContain("bench");
  for (const command of ["--help --all", "help --all", "--all --help"])
    expect(await listedBy(command)).toEqual(SUBCOMMANDS.map(({ name }) => name));
});
