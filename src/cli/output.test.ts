/** Output files are checked before the work starts, and the top-level options. */

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Run } from "../analysis/run/run.ts";
import { captureOutput } from "../dev/testkit/capture-output.ts";
import { ENGINE_VERSION } from "../engine/world/engine.ts";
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
