// @module-tag slow

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { contentHashOf, referencesIn } from "#beam/world/attachments.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCli } from "#testing/testkit/released.ts";
import { runIex } from "./iex/iex.ts";

vi.setConfig({ testTimeout: 120_000 });

const top = mkdtempSync(join(tmpdir(), "mabeam-private-"));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => {
  provideScenario(undefined);
  vi.unstubAllEnvs();
});

function write(texts: Record<string, string>): void {
  for (const [file, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(top, file)), { recursive: true });
    writeFileSync(join(top, file), text);
  }
}

const read = (file: string): string => readFileSync(join(top, file), "utf8");

function cli(...args: readonly string[]): ReturnType<typeof runCli> {
  provideScenario(undefined);
  return runCli(...args);
}

/** As in a new process, which has none of the files that an earlier command has attached. */
async function replay(journal: string, ...options: readonly string[]): ReturnType<typeof runCli> {
  for (const reference of referencesIn(JSON.parse(read(journal)).parameters)) {
    const key = `mabeam:${contentHashOf(reference)}`;
    if (getEnvironmentData(key) !== undefined) setEnvironmentData(key, undefined);
  }
  return cli("run", "--input", join(top, journal), "--allow-code", "--json", ...options);
}

const SAME_HASH = '"hashMatchesJournal":true';

const mix = (app: string, project = "", application = ""): string =>
  `defmodule Mix_${app} do\n use Mix.Project\n def project, do: [app: :${app}, version: "1.0.0", ${project}]\n def application, do: [${application}]\nend`;

const rows = Array.from(
  { length: 60 },
  (_, row) => `SECRET${row},${row % 7},${row % 7 > 3 ? "ill" : "well"}`,
);
write({
  "patients.csv": ["name,dose,state", ...rows].join("\n"),
  "repo/.git/info/exclude": "excluded.txt\n",
  "repo/.gitignore": "*.secret.exs\n",
  "repo/shop/.gitignore": "/deps/\n",
  "repo/shop/mix.exs": mix("shop", 'deps: [{:open, "1"}, {:closed, git: "x"}]', "mod: {Shop, []}"),
  "repo/shop/mix.lock": '%{\n  "open": {:hex, :open, "1.0.0", "a", [:mix], [], "hexpm", "b"},\n}\n',
  "repo/shop/deps/open/mix.exs": mix("open"),
  "repo/shop/deps/open/lib/open.ex": "defmodule Open, do: def(f, do: :published)",
  "repo/shop/deps/closed/.git/HEAD": "",
  "repo/shop/deps/closed/mix.exs": mix("closed"),
  "repo/shop/deps/closed/lib/closed.ex": 'defmodule Closed, do: def(f, do: "SECRET code")',
  "repo/shop/config/config.exs": 'import Config\nimport_config "dev.secret.exs"',
  "repo/shop/config/dev.secret.exs": 'import Config\nconfig :shop, token: "SECRET token"',
  "repo/shop/priv/.gitignore": "*.key\n",
  "repo/shop/priv/a.key": "SECRET key",
  "repo/shop/priv/excluded.txt": "SECRET note\n",
  "repo/shop/lib/shop.ex": `defmodule Shop do
    def start(_, _) do
      values = {Application.get_env(:shop, :token), File.read!("priv/a.key"), File.read!("priv/excluded.txt"), Open.f(), Closed.f()}
      IO.inspect(values)
      send(spawn(fn -> Process.sleep(:infinity) end), values)
      Supervisor.start_link([{Task, fn -> exit(values) end}], strategy: :one_for_one)
    end
  end`,
  "repo/shop/simulation.exs":
    "defmodule Sim do\n use MABEAM.Simulation, nodes: 1\n def invariant_early, do: now_ms() < 2500\nend",
  "repo/shop/test/shop_test.exs":
    'defmodule ShopTest do\n use ExUnit.Case\n test "fails", do: flunk("no")\nend',
});
const shop = join(top, "repo/shop");
const table = join(top, "patients.csv");

it("names a table in a journal and a replay page, and embeds it only in a journal that was asked to", async () => {
  const run = ["export", "--data", table, "--target", "state", "--types", "name:ignore", "--until", "200ms"];
  const named = await cli(...run, "--format", "journal", "--out", join(top, "named.json"));
  expect(named.stderr).toContain("does not contain patients.csv");
  expect(read("named.json")).not.toContain("SECRET");
  expect(await replay("named.json")).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/needs the file patients\.csv.*--data FILE/),
  });
  expect(await replay("named.json", "--data", table)).toMatchObject({
    stdout: expect.stringContaining(SAME_HASH),
    stderr: expect.not.stringContaining("its hash"),
  });
  write({ "changed.csv": read("patients.csv").replaceAll(",6,", ",60,") });
  expect(await replay("named.json", "--data", join(top, "changed.csv"))).toMatchObject({
    exitCode: 1,
    stderr: expect.stringMatching(
      /changed\.csv is not the file .* its hash is \w{32}, .* patients\.csv is \w{32}/,
    ),
  });

  await cli(...run, "--format", "journal", "--include-private", "--out", join(top, "whole.json"));
  expect((await replay("whole.json")).stdout).toContain(SAME_HASH);
  const page = await cli(
    "export",
    "--input",
    join(top, "whole.json"),
    "--format",
    "html",
    "--include-private",
  );
  expect(page.stdout).toContain("--data patients.csv");
  expect(page.stdout).not.toContain("SECRET");
});

it("leaves git-ignored files and private dependencies out of a journal, and takes them from the folder", async () => {
  await cli("test", shop, "--seed", "1", "--jobs", "1", "--save", join(top, "test.json"));
  const [project] = Object.values<string>(JSON.parse(read("test.json")).attachments);
  expect(project?.match(/(?<=^# ==> )\S+(?=.*left out$)/gm)?.sort()).toEqual([
    "config/dev.secret.exs",
    "deps/closed/lib/closed.ex",
    "deps/closed/mix.exs",
    "priv/a.key",
    "priv/excluded.txt",
  ]);
  expect(project).toContain(":published");
  expect(project).not.toContain("SECRET");

  cpSync(shop, join(top, "other"), { recursive: true });
  write({ "other/priv/a.key": "another key" });
  vi.stubEnv("INIT_CWD", join(top, "other"));
  vi.spyOn(process, "cwd").mockReturnValue(join(top, "other"));
  expect(await replay("test.json")).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/git-ignored files config\/dev\.secret\.exs.*--project DIR/),
  });
  expect((await replay("test.json", "--project", shop)).stdout).toContain(SAME_HASH);
  const own = await replay("test.json", "--project", ".");
  expect(own.stderr).toContain("the hash is not compared");
  expect(own.stdout).not.toContain("hashMatchesJournal");
  rmSync(join(top, "other/priv/a.key"));
  expect((await replay("test.json", "--project", ".")).stderr).toContain(
    "file priv/a.key, which is not there",
  );
  write({ "other/priv/a.key": "SECRET key", "other/lib/shop.ex": "defmodule Shop, do: [Open, Closed]" });
  expect((await replay("test.json")).stdout).toContain(SAME_HASH);
  vi.mocked(process.cwd).mockRestore();
});

it.each([[[]], [["--include-private"]]])("every command that saves a journal obeys %j", async (flags) => {
  const folder = mkdtempSync(join(top, "journals-"));
  const to = (name: string): string => join(folder, `${name}.json`);
  await cli("test", shop, "--seed", "1", "--jobs", "1", "--save", to("test"), ...flags);
  await cli("campaign", shop, "--seeds", "1", "--threads", "1", "--save", to("campaign"), ...flags);
  await cli("export", shop, "--until", "1s", "--format", "journal", "--out", to("export"), ...flags);
  await cli("diagnose", shop, "--until", "1s", "--no-tests", "--journals", folder, ...flags);
  provideScenario(undefined);
  const output = new PassThrough().resume();
  await runIex([shop, "--save", to("iex"), ...flags], {
    stdin: Readable.from([]),
    stdout: output,
    stderr: output,
  });
  const texts = readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8"));
  expect(texts.length).toBeGreaterThanOrEqual(5);
  expect(texts.map((text) => text.includes("SECRET token"))).toEqual(texts.map(() => flags.length > 0));
});

it.each([[[]], [["--include-private"]]])("JUnit and SARIF reports obey %j", async (flags) => {
  const folder = mkdtempSync(join(top, "refusing-"));
  cpSync(shop, folder, { recursive: true });
  writeFileSync(
    join(folder, "lib/shop.ex"),
    'defmodule Shop, do: def(start(_, _), do: {:error, File.read!("priv/a.key")})',
  );
  const [junit, sarif] = [`${folder}.xml`, `${folder}.sarif`];
  const tested = await cli("test", folder, "--seed", "1", "--jobs", "1", "--junit", junit, ...flags);
  await cli("diagnose", folder, "--until", "1s", "--no-tests", "--sarif", sarif, ...flags);
  expect(tested.stdout).toContain("SECRET key");
  for (const file of [junit, sarif])
    expect(readFileSync(file, "utf8").includes("SECRET")).toBe(flags.length > 0);
  expect(readFileSync(junit, "utf8")).toContain("<failure");
});

it("leaves git-ignored files out of loose folders too", async () => {
  write({
    "loose/.gitignore": "token.ex\n",
    "loose/lib/token.ex": 'defmodule Token, do: def(get, do: "SECRET")',
    "loose/run/sim.exs": "defmodule Sim do\n use MABEAM.Simulation, nodes: 1\n def children, do: []\nend",
  });
  const paths = ["lib", "run"].map((name) => join(top, "loose", name));
  await cli("export", ...paths, "--until", "1s", "--format", "journal", "--out", join(top, "loose.json"));
  expect(read("loose.json")).not.toContain("SECRET");
  expect((await replay("loose.json", "--project", join(top, "loose"))).stdout).toContain(SAME_HASH);
});

it.each(["html", "perfetto", "shiviz", "otlp-traces"])(
  "writes no value of a git-ignored file through the events of %s, unless asked",
  async (format) => {
    const run = ["export", shop, "--until", "1s", "--format", format];
    const plain = await cli(...run);
    expect(plain.stdout).toContain("elixir.output");
    expect(plain.stdout).not.toMatch(/SECRET|defmodule/);
    expect((await cli(...run, "--include-private")).stdout).toContain("SECRET token");
  },
);

it("leaves out what the user's global ignore file lists", async () => {
  write({
    "settings/git/ignore": "token.ex\n",
    "global/.git/HEAD": "",
    "global/token.ex": 'defmodule Token, do: def(get, do: "SECRET")',
    "global/sim.exs": "defmodule Sim do\n use MABEAM.Simulation, nodes: 1\n def children, do: []\nend",
  });
  for (const name of ["XDG_CONFIG_HOME", "HOME"]) vi.stubEnv(name, join(top, "settings"));
  const { stdout } = await cli("export", join(top, "global"), "--until", "1s", "--format", "journal");
  expect(stdout).toContain("token.ex <== git-ignored, left out");
  expect(stdout).not.toContain("SECRET");
});

it.each([true, false])("follows the repository's core.ignoreCase of %s", async (ignoresCase) => {
  const name = `case-${ignoresCase}`;
  write({
    [`${name}/.gitignore`]: "Token.ex\n",
    [`${name}/token.ex`]: 'defmodule Token, do: def(get, do: "SECRET")',
    [`${name}/sim.exs`]: "defmodule Sim do\n use MABEAM.Simulation, nodes: 1\n def children, do: []\nend",
  });
  const cwd = join(top, name);
  execFileSync("git", ["init", "-q"], { cwd });
  execFileSync("git", ["config", "core.ignoreCase", String(ignoresCase)], { cwd });
  const { stdout } = await cli("export", cwd, "--until", "1s", "--format", "journal");
  expect(stdout.includes("SECRET")).toBe(!ignoresCase);
});

it("refuses a downloaded project that lacks its git-ignored files", async () => {
  write({ "copy.ex": "# ==> a.ex <==\n# ==> config/dev.secret.exs <== git-ignored, left out\n" });
  expect(await cli("run", join(top, "copy.ex"))).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("lacks the git-ignored file config/dev.secret.exs"),
  });
});

it("does not pretend that a file which a journal omits is absent", async () => {
  write({
    "late/mix.exs": mix("late", "", "mod: {Late, []}"),
    "late/priv/early.txt": "early\n",
    "late/priv/payroll.txt": "late\n",
    "late/notes/deep/a.txt": "a\n",
    "late/lib/late.ex": `defmodule Late do
      def start(_, _) do
        {"early\\n", false} = {File.read!("priv/early.txt"), File.exists?("priv/none.txt")}
        Supervisor.start_link([], strategy: :one_for_one)
      end
    end`,
  });
  const [first, second] = ["late.json", "again.json"].map((name) => join(top, name));
  await cli("export", join(top, "late"), "--until", "1s", "--format", "journal", "--out", first);
  await cli("export", "--input", first, "--allow-code", "--format", "journal", "--out", second);
  expect(read("late.json")).not.toContain("payroll");
  expect((await replay("late.json")).stdout).toContain(SAME_HASH);

  provideScenario(undefined);
  const output = new PassThrough();
  const entries = [
    'File.exists?("priv/payroll.txt")',
    'File.read("notes/deep/a.txt")',
    'File.ls("priv")',
    '{File.exists?("priv/other.txt"), File.write("priv/new.txt", ""), File.ls("lib"), File.ls("/tmp")}',
  ];
  await runIex(["--input", second, "--allow-code"], {
    stdin: Readable.from([Buffer.from(`${entries.join("\n")}\n`)]),
    stdout: output,
    stderr: output,
  });
  const printed = await text(output.end());
  expect(printed.match(/\w+ \S+(?= \(.*not in this journal)/g)).toEqual([
    "using priv/payroll.txt",
    "using notes/deep/a.txt",
    "listing priv",
  ]);
  expect(printed).toContain('{false, :ok, {:ok, ["late.ex"]}, {:ok, []}}');
});

const SERVICE = (name: string): string => `${readFileSync(`examples/${name}`, "utf8")}\n`;

it.each([
  ["repo/try.secret.exs", `${SERVICE("job-queue.ex")}# SECRET 1`],
  ["repo/.drafts/jobs.ex", `${SERVICE("job-queue.ex")}# SECRET 2`],
  ["loose-hidden/.jobs.ex", `${SERVICE("job-queue.ex")}# SECRET 3`],
  ["repo/.drafts/service.ts", `${SERVICE("request-service.ts")}// SECRET 4`],
])("%s is private also when it runs by itself, and its journal replays with the file", async (file, code) => {
  write({ [file]: code });
  const run = ["export", join(top, file), "--until", "300ms", "--format", "journal"];
  const { stdout, stderr } = await cli(...run);
  expect([stdout.includes("SECRET"), stderr]).toEqual([false, expect.stringContaining("does not contain")]);
  write({ "single.json": stdout });
  expect((await replay("single.json")).stderr).toContain("the run needs the file");
  expect((await replay("single.json", join(top, file))).stdout).toContain(SAME_HASH);
  expect((await cli(...run, "--include-private")).stdout).toContain("SECRET");
});

it("leaves a private test file out of the journal of its failure", async () => {
  write({
    "repo/.drafts/a_test.exs":
      'defmodule ATest do\n use ExUnit.Case\n test "a", do: flunk("no") # SECRET\nend',
  });
  await cli(
    "test",
    join(top, "repo/.drafts/a_test.exs"),
    "--seed",
    "1",
    "--jobs",
    "1",
    "--save",
    join(top, "a.json"),
  );
  expect(read("a.json")).not.toContain("SECRET");
});

it("leaves out a hidden data file that a project reads", async () => {
  write({
    "keys/mix.exs": mix("keys", "", "mod: {Keys, []}"),
    "keys/priv/.token": "SECRET",
    "keys/lib/keys.ex": `defmodule Keys do
      def start(_, _), do: File.read!("priv/.token") && Supervisor.start_link([], strategy: :one_for_one)
    end`,
  });
  const { stdout, stderr } = await cli("export", join(top, "keys"), "--until", "1s", "--format", "journal");
  expect([stdout.includes("SECRET"), stderr]).toEqual([
    false,
    expect.stringContaining("private file priv/.token"),
  ]);
});

const STARTER = readFileSync("src/scenarios/raft/labs/raft-election/starter.ts", "utf8");
const OWN_LAB = readFileSync("src/scenarios/raft/labs/raft-election/lab.ts", "utf8");

it.each([
  ["raft-election", ".drafts/solution.ts", "solution.ts"],
  ["raft-election", "uses/solution.ts", "token.secret.ts"],
  ["raft-election", "uses", "token.secret.ts"],
  ["marks.secret.ts", "plain.ts", "marks.secret.ts"],
])(
  "saves no journal of the lab %s and the solution %s, because it would embed %s",
  async (lab, file, named) => {
    write({
      "labs/.git/HEAD": "",
      "labs/.gitignore": "*.secret.ts\n",
      "labs/.drafts/solution.ts": STARTER,
      "labs/plain.ts": STARTER,
      "labs/uses/solution.ts": `import "./token.secret.ts";\n${STARTER}`,
      "labs/uses/token.secret.ts": "// SECRET",
      "labs/marks.secret.ts": OWN_LAB,
    });
    const id = lab.endsWith(".ts") ? join(top, "labs", lab) : lab;
    const result = await cli("lab", "check", id, join(top, "labs", file), "--save", join(top, "lab.json"));
    expect(result).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(`${named}, which is hidden or git-ignored; add --include-private`),
    });
  },
);
