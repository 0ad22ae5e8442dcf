// @module-tag slow

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCli } from "#testing/testkit/released.ts";
import { readProject } from "./elixir-project.ts";

const top = mkdtempSync(join(tmpdir(), "mabeam-project-"));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => {
  provideScenario(undefined);
  vi.unstubAllEnvs();
});

function folderOf(name: string, texts: Record<string, string>): string {
  for (const [file, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(top, name, file)), { recursive: true });
    writeFileSync(join(top, name, file), text);
  }
  return join(top, name);
}

const project = folderOf("demo", {
  "mix.exs": `defmodule Demo.MixProject do
    use Mix.Project
    def project, do: [app: :demo, deps: [{:jason, "~> 1.4"}]]
    def application, do: [extra_applications: [:logger], mod: {Demo.Application, []}]
  end`,
  "lib/demo/application.ex": `\uFEFFdefmodule Demo.Application do
    require Logger
    def start(_type, _args) do
      Logger.info("peers: #{inspect(Node.list())}")
      :telemetry.execute([:demo, :start], %{count: 1})
      {:ok, pid} = Supervisor.start_link([Demo.Cache], strategy: :one_for_one, name: Demo.Supervisor)
      {:error, {:already_started, _}} = Supervisor.start_child(pid, Supervisor.child_spec(Demo.Cache, id: 2))
      {:ok, pid}
    end
  end`.replaceAll("\n", "\r\n"),
  "lib/deps/cache.ex": `defmodule Demo.Cache do
    use Agent
    def start_link(_), do: Agent.start_link(fn -> %{"a" => [1]} end, name: Demo.Cache)
  end`,
  "src/old.erl": "-module(old).",
  ".formatter.exs": "(",
  "_build/dev/x.ex": "(",
  "deps/jason/lib/jason.ex": "(",
  "plan.txt": "at 1 s: crash Demo.Cache",
});
symlinkSync(project, join(project, "lib", "loop"), "junction");

it("reads a folder without what Mix has built or fetched, within limits", () => {
  expect(readProject([join(project, "mix.exs")]).value.files.map(({ file }) => file)).toEqual([
    "lib/demo/application.ex",
    "lib/deps/cache.ex",
    "mix.exs",
    "src/old.erl",
  ]);
  expect(readProject([project], { files: 2, bytes: 1e6 }).error).toContain("the limit is 2 Elixir files");
  expect(readProject([project], { files: 9, bytes: 100 }).error).toContain("MB of Elixir source");
  expect(readProject([join(project, "src")]).error).toContain("Erlang is not read");
});

it("run FOLDER prints the log, the trees with their states and the telemetry events", async () => {
  const options = ["--until", "2s", "--set", "nodes=2", "--faults", join(project, "plan.txt")];
  const { exitCode, stdout, stderr } = await runCli("run", project, ...options);
  expect(exitCode).toBe(0);
  expect(stderr).toMatch(/^note: .*are missing: jason\. .*mix deps\.get\nnote: Erlang .*src\/old.erl\n$/);
  expect(stdout).toContain("0.000 s n2  [info] peers: [:n1]\n");
  expect(stdout).toMatch(/1\.000 s n1 {2}.*restarted Demo.Cache/);
  expect(stdout).toMatch(/ {4}Demo.Cache +<n1\.\d+> +1 +%\{"a" => \[1\]\}\n/);
  expect(stdout).not.toContain("could not be started");
  expect(stdout).toMatch(/demo\.start +2\n/);
});

it("run without a path takes the Mix project of the current folder", async () => {
  vi.stubEnv("MABEAM_CALLER_DIR", project);
  const { exitCode, stdout } = await runCli("run", "--until", "10ms");
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining("Demo.Supervisor")]);
  vi.stubEnv("MABEAM_CALLER_DIR", top);
  expect(await runCli("run")).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("no scenario") });
});

it("run tells the crash of a process that no supervisor reports", async () => {
  const folder = folderOf("alone", {
    "a.exs": "Agent.start(fn -> 1 end, name: My.Audit)",
    "plan.txt": "at 1 s: crash n1:My.Audit\nat 2 s: crash n1:My.Audit",
  });
  const { stdout } = await runCli("run", join(folder, "a.exs"), "--faults", join(folder, "plan.txt"));
  expect(stdout).toMatch(/1\.000 s n1 {2}You crashed My\.Audit <n1\.\d+>\. It has no supervisor\.\n/);
  expect(stdout).toContain('skipped at 2 s, crash n1:My.Audit: no process is registered as "n1:My.Audit"');
});

it("run takes several files, and says what is missing", async () => {
  const [a, b] = ["a.ex", "b.exs"].map((file) =>
    join(
      folderOf("loose", { "a.ex": "defmodule A, do: def(f, do: 1)", "b.exs": "\nIO.puts(2 = A.f())" }),
      file,
    ),
  );
  expect(await runCli("run", a)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("nothing to run"),
  });
  const { exitCode, stdout } = await runCli("run", b, a);
  expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/application_runs.*MatchError.*b.exs:2/s)]);
});

it("a campaign finds and shrinks the example's bug, and its journal replays", {
  timeout: 60_000,
}, async () => {
  const journal = join(top, "failure.json");
  const options = ["--seeds", "4", "--threads", "1", "--save", journal, "--json"];
  const campaign = await runCli("campaign", "examples/replicated-app.ex", ...options);
  expect([campaign.exitCode, campaign.stdout]).toEqual([
    1,
    expect.stringContaining("no_ticket_is_sold_twice"),
  ]);
  const replay = await runCli("run", "--input", journal, "--allow-code");
  expect(replay.stdout).toMatch(/no_ticket_is_sold_twice violated.*equal to the journal's hash/s);
});

it("time travel keeps an application's hash", async () => {
  const options = ["--every-kind", "--moves", "40", "--until", "1s"];
  expect((await runCli("travel", "examples/supervised-app.ex", ...options)).exitCode).toBe(0);
});
