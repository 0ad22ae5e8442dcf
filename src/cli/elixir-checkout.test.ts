// @module-tag slow

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCli } from "#testing/testkit/released.ts";
import { runIex } from "./iex/iex.ts";

vi.setConfig({ testTimeout: 60_000 });

const top = mkdtempSync(join(tmpdir(), "mabeam-checkout-"));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => provideScenario(undefined));

function folderOf(name: string, texts: Record<string, string | Uint8Array>): string {
  for (const [file, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(top, name, file)), { recursive: true });
    writeFileSync(join(top, name, file), text);
  }
  return join(top, name);
}

const mix = (app: string, project = "", application = ""): string => `defmodule Mix_${app} do
  use Mix.Project
  def project, do: [app: :${app}, version: "1.0.0", ${project}]
  def application, do: [${application}]
end`;

const testFile = (name: string, tests: Record<string, string>): string => `defmodule ${name} do
  use ExUnit.Case
  ${Object.entries(tests)
    .map(([title, body]) => `test "${title}" do\n${body}\nend`)
    .join("\n")}
end`;

const starter = (name: string, body = ""): string => `defmodule ${name} do
  def start(_, _) do
    ${body}
    Application.put_env(:log, :starts, Application.get_env(:log, :starts, []) ++ [__MODULE__])
    Supervisor.start_link([], strategy: :one_for_one)
  end
end`;

async function statuses(
  ...args: readonly string[]
): Promise<{ tests: Record<string, string>; notes: string }> {
  const { stdout, stderr } = await runCli("test", ...args, "--seed", "1", "--jobs", "1", "--json");
  expect(stdout, stderr).not.toBe("");
  const tests = JSON.parse(stdout).tests.map(({ title, status, failure }) => [
    title.replace(/ \(.*/, ""),
    status === "failed" ? failure.message : status,
  ]);
  return { tests: Object.fromEntries(tests), notes: stderr };
}

const codeOf = (journal: string): string =>
  Object.values(JSON.parse(readFileSync(journal, "utf8")).attachments).join();

async function expectReplay(journal: string): Promise<void> {
  provideScenario(undefined);
  const { stdout, stderr } = await runCli("run", "--input", journal, "--allow-code", "--json");
  expect(stdout, stderr).toContain('"hashMatchesJournal":true');
}

it("compiles and starts the dependencies that are used, and names the others", async () => {
  folderOf("beside", { "mix.exs": mix("beside"), "lib/beside.ex": "defmodule Beside, do: def(one, do: 1)" });
  const deps = `deps: [{:outer, "1"}, {:beside, path: "../beside"}, {:vendored, path: "vendor/v"},
    {:macros, "1", runtime: false}, {:lint, "1", only: [:dev, :test]}, {:docs, "1", only: :dev}, {:gone, "1"},
    {:native, "1"}, {:plugin, "1"}, {:sockets, "1"}, {:telemetry, "1"}, {:ecto, "1"}]`;
  const project = folderOf("deps", {
    "mix.exs": mix("app", deps, "extra_applications: [:telemetry], mod: {App, []}"),
    "config/config.exs": "import Config\nconfig :outer, size: 3",
    "lib/app.ex": starter("App"),
    "vendor/v/mix.exs": mix("vendored"),
    "vendor/v/lib/v.ex": "defmodule Vendored, do: def(two, do: 2)",
    "deps/outer/mix.exs": mix(
      "outer",
      'deps: [{:inner, "1"}, {:extra, "1", optional: true}, {:docs, "1", only: :test}]',
      "mod: {Outer.App, []}",
    ),
    "deps/outer/VERSION": "7",
    "deps/outer/priv/table.txt": "rows\n",
    "deps/outer/lib/app.ex": starter("Outer.App"),
    "deps/outer/lib/broken.ex": "defmodule Outer.Broken do\n def f, do: undefined_variable\nend",
    "deps/outer/lib/garbled.ex": "defmodule Outer.Garbled do\n (\nend",
    "deps/outer/lib/rare.ex": "defmodule Outer.Rare, do: def(f, do: 1)",
    "deps/outer/lib/outer.ex": `defmodule Outer do
      @facts {Mix.env(), Mix.Project.config()[:app], File.read!("VERSION"), Application.compile_env(:outer, :size),
              File.exists?(Path.join(Path.dirname(__ENV__.file), "outer.ex"))}
      def facts, do: @facts
      def table, do: File.read!(Path.join(:code.priv_dir(:outer), "table.txt"))
    end`,
    "deps/inner/mix.exs": mix("inner", "", "mod: {Inner, []}"),
    "deps/inner/lib/inner.ex": starter("Inner"),
    "deps/macros/mix.exs": mix("macros", "", "mod: {Macros, []}"),
    "deps/macros/lib/macros.ex": starter("Macros"),
    "deps/plugin/mix.exs": mix("plugin", "", "mod: {Plugin, []}"),
    "deps/plugin/lib/plugin.ex": starter("Plugin"),
    "deps/sockets/mix.exs": mix("sockets", "", "mod: {Sockets, []}"),
    "deps/sockets/lib/sockets.ex": starter("Sockets", ":gen_tcp.listen(0, [])"),
    "deps/lint/mix.exs": "raise 'evaluated'",
    "deps/lint/lib/lint.ex": `defmodule Lint do\n${"# a large tool\n".repeat(400_000)}end`,
    "deps/native/src/native.erl": "-module(native).",
    "test/app_test.exs": testFile("AppTest", {
      works: `assert {Outer.facts(), Outer.table()} == {{:prod, :outer, "7", 3, true}, "rows\\n"}
        assert {Mix.env(), Beside.one(), Vendored.two()} == {:test, 1, 2}
        assert Code.ensure_loaded?(Macros)
        assert Application.get_env(:log, :starts) == [Inner, Outer.App, Module.concat(["Plu" <> "gin"]), App]`,
      broken: "Outer.Broken.f()",
      garbled: "Outer.Garbled.f()",
      missing: "Gone.f()",
      erlang: ":native.f()",
      unnamed: 'apply(Module.concat(Outer, "Ra" <> "re"), :f, [])',
    }),
  });
  const { tests, notes } = await statuses(project);
  expect(Object.values(tests)).toEqual(["passed", ...Array(5).fill("unsupported")]);
  expect(notes).toContain("these dependencies are missing: gone, ecto. To use them, run mix deps.get");
  expect(notes).toContain("written in Erlang, which is out of scope: native\n");
  expect(notes).toContain("Ecto needs a database");
  expect(notes).toContain("the application sockets is not started: deps/sockets/lib/sockets.ex:3");
  expect(notes).not.toMatch(/telemetry|lint|docs/);
});

it("a run that calls a dependency whose folder is missing names that cause", async () => {
  const folder = folderOf("no-folder", {
    "mix.exs": mix("app", 'deps: [{:dictionary, path: "../dictionary"}]'),
    "simulation.exs":
      "defmodule Sim do\n use MABEAM.Simulation\n def workload, do: Dictionary.random_word()\nend",
  });
  const { exitCode, stdout, stderr } = await runCli("run", folder, "--until", "1s");
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringMatching(
      /BROKEN.*Dictionary.random_word\/0 is missing, because .* no mix.exs at its path ..\/dictionary/,
    ),
  ]);
  expect(stdout + stderr).not.toContain("not supported");
});

it("names a needed dependency that is missing as the cause, and keeps quiet about tools", async () => {
  const tools = '{:credo, "1", only: [:dev, :test]}, {:own_lint, "1", only: :test, runtime: false}';
  const files = {
    "lib/item.ex": "defmodule Item do\n @derive Codec.Encoder\n defstruct [:a]\nend",
    "lib/web.ex": "defmodule Web do\n use Codec.Router\n route :a\n route :b\nend",
    "test/a_test.exs": testFile("ATest", {
      struct: "%Item{}",
      child: "start_supervised!(Web)",
      "child of theirs": "start_supervised!({Codec.Pool, []})",
    }),
  };
  const deps = `deps: [{:codec, "1"}, {:near, path: "../nowhere"}, ${tools}]`;
  const { exitCode, stdout, stderr } = await runCli(
    "test",
    folderOf("unfetched", { ...files, "mix.exs": mix("app", deps) }),
  );
  expect([exitCode, stdout]).toEqual([
    2,
    expect.stringMatching(/mix deps.get.*\n {2}codec\n.*3 tests, 0 failures, 2 unsupported/s),
  ]);
  expect(stderr).toContain("these dependencies are missing: codec. To use them");
  expect(stderr).toContain("near is left out: there is no mix.exs at its path ../nowhere");
  expect(stderr.match(/warning:/g)).toHaveLength(1);
  const typo = {
    "mix.exs": mix("app", `deps: [${tools}]`),
    "test/a_test.exs": testFile("ATest", { typo: "Nope.f()" }),
  };
  const { tests, notes } = await statuses(folderOf("tools", typo));
  expect(tests["test typo"]).toContain("UndefinedFunctionError");
  expect(notes).not.toContain("missing");
});

it.each(["third party", "../fetched"])("finds dependencies under the deps_path %s", async (path) => {
  const project = folderOf(`moved ${path.length}`, {
    "mix.exs": mix("app", `deps_path: "${path}", deps: [{:coins, "1"}]`),
    [`${path}/coins/mix.exs`]: mix("coins"),
    [`${path}/coins/lib/coins.ex`]: "defmodule Coins, do: def(one, do: 1)",
    "test/a_test.exs": testFile("ATest", { a: "assert Coins.one() == 1" }),
  });
  expect(await statuses(project)).toEqual({ tests: { "test a": "passed" }, notes: "" });
});

it("opens a console on a library, with a dependency that none of its code names", async () => {
  const project = folderOf("library", {
    "mix.exs": mix("library", 'deps: [{:coins, "1"}]'),
    "deps/coins/mix.exs": mix("coins"),
    "deps/coins/lib/coins.ex": "\uFEFFdefmodule Coins do\r\n def cents(euros), do: euros * 100\r\nend",
  });
  const stdout = new PassThrough();
  await runIex([project], {
    stdin: Readable.from([Buffer.from("Coins.cents(2)\n")]),
    stdout,
    stderr: stdout,
  });
  expect(await text(stdout.end())).toBe("200\n");
});

it("runs an umbrella from its root or from one application, each with its own helper and folder", async () => {
  const shared = 'config_path: "../../config/config.exs"';
  const project = folderOf("umbrella", {
    "mix.exs": 'defmodule U do\n use Mix.Project\n def project, do: [apps_path: "apps"]\nend',
    "config/config.exs": 'import Config\nimport_config "../apps/*/config/config.exs"',
    "apps/core/mix.exs": mix("core", shared),
    "apps/core/config/config.exs": "use Mix.Config\nconfig :core, size: 2",
    "apps/core/lib/core.ex": 'defmodule Core do\n @name File.read!("name")\n def name, do: @name\nend',
    "apps/core/name": "core",
    "apps/core/test/test_helper.exs": "Application.put_env(:t, :helper, :core)\nExUnit.start()",
    "apps/core/test/core_test.exs": testFile("CoreTest", {
      core: "assert Application.get_env(:t, :helper) == :core",
    }),
    "apps/web/mix.exs": `Code.require_file("version.exs", __DIR__)\n${mix(
      "web",
      `${shared}, n: WebVersion.n(), test_paths: ["spec"], test_pattern: "*_spec.exs", deps: [{:core, in_umbrella: true}]`,
    )}`,
    "apps/web/version.exs": "defmodule WebVersion, do: def(n, do: 5)",
    "apps/web/name": "web",
    "apps/web/lib/task.ex":
      "defmodule Mix.Tasks.Greet do\n use Mix.Task\n @impl Mix.Task\n def run([name]), do: Mix.shell().info(name)\nend",
    "apps/web/test/old_test.exs": "(",
    "apps/web/spec/words.exs": "defmodule Words, do: def(web, do: ~s(web))",
    "apps/web/spec/test_helper.exs": 'Code.require_file("words.exs", __DIR__)\nExUnit.start()',
    "apps/web/spec/web_spec.exs": testFile("WebSpec", {
      web: `assert {Core.name(), File.read!("name"), Mix.Project.config()[:n]} == {"core", Words.web(), 5}
        assert {Application.get_env(:core, :size), Application.get_env(:t, :helper)} == {2, nil}
        Mix.shell(Mix.Shell.Process)
        Mix.Task.run("greet", ["you"])
        assert_received {:mix_shell, :info, ["you"]}`,
    }),
  });
  expect(Object.values((await statuses(project)).tests)).toEqual(["passed", "passed"]);
  const { tests } = await statuses(join(project, "apps/web/spec/web_spec.exs"));
  expect(Object.values(tests)).toEqual(["passed"]);
});

it("reads only the project, writes nothing to the host, and saves only what the failing test read", async () => {
  const outside = folderOf("outside", { "key.txt": "OUTSIDE", "key.exs": ":OUTSIDE" });
  const project = folderOf("files", {
    "mix.exs": mix("files"),
    ".env": "SECRET",
    "README.md": "\uFEFFcafé\r\n",
    "config/config.exs": "import Config",
    "config/prod.secret.exs": "SECRET",
    "priv/all.bin": Uint8Array.from({ length: 256 }, (_, index) => index),
    "priv/listed.txt": "SECRET\n",
    "priv/other.txt": "SECRET of another test\n",
    "notes/SECRET.txt": "SECRET\n",
    "lib/files.ex": 'defmodule Files do\n @text File.read!("README.md")\n def text, do: @text\nend',
    "test/files_test.exs": testFile("FilesTest", {
      another: 'File.read!("priv/other.txt")',
      confined: `for path <- ["../outside/key.txt", "priv/link/key.txt", "priv/link/key.exs", ".env", ${JSON.stringify(join(outside, "key.txt"))}],
          do: assert(File.read(path) == {:error, :enoent})
        File.write!("made.txt", "x")
        File.rm_rf!("priv")
        assert Path.wildcard("{priv/*,*.txt}") == ["made.txt"]`,
      fails: `assert File.read!("priv/all.bin") == :binary.list_to_bin(Enum.to_list(0..255))
        assert Files.text() == "\\uFEFFcafé\\r\\n"
        flunk(inspect({File.ls!("priv"), File.stat!("priv/listed.txt").size, File.dir?("notes")}))`,
    }),
  });
  symlinkSync(outside, join(project, "priv/link"), "junction");
  const journal = join(top, "files.json");
  const { tests } = await statuses(project, "--save", journal);
  expect(Object.values(tests)).toEqual([
    "passed",
    "passed",
    expect.stringContaining('{["all.bin", "listed.txt", "other.txt"], 7, true}'),
  ]);
  expect([existsSync(join(project, "made.txt")), existsSync(join(project, "priv/all.bin"))]).toEqual([
    false,
    true,
  ]);
  expect(codeOf(journal)).not.toMatch(/SECRET|OUTSIDE|prod\.secret/);
  await expectReplay(journal);
});

it("fails writes on a full disk, and rewinds files with the run", async () => {
  const project = folderOf("faults", {
    "mix.exs": mix("log"),
    "priv/log": "0",
    "simulation.exs": `defmodule Sim do
      use MABEAM.Simulation, nodes: 1
      def children, do: []
      def workload do
        Process.sleep(400)
        IO.inspect({File.write("priv/log", "x", [:append]), File.read!("priv/log")})
        workload()
      end
    end`,
    "plan.txt": "at 0.5 s: disk of n1 is full\nat 1 s: disk of n1 is ok",
  });
  const { stdout } = await runCli("run", project, "--until", "1.3s", "--faults", join(project, "plan.txt"));
  expect(stdout.match(/{.*"}/g)).toEqual(['{:ok, "0x"}', '{{:error, :enospc}, "0x"}', '{:ok, "0xx"}']);
  provideScenario(undefined);
  const travel = await runCli("travel", project, "--until", "20s", "--moves", "30", "--no-disk");
  expect(travel.exitCode, travel.stdout + travel.stderr).toBe(0);
});

it("keeps a node's files over its restart, and a campaign's journal has what the run read", async () => {
  const project = folderOf("restart", {
    "mix.exs": mix("counter", "", "mod: {Counter, []}"),
    "priv/count": "1",
    "priv/unread": "SECRET\n",
    "lib/counter.ex": starter(
      "Counter",
      `path = Application.app_dir(:counter, "priv/count")
      count = File.read!(path)
      IO.puts("start " <> count)
      File.write!(path, count <> "1")`,
    ),
    "simulation.exs":
      "defmodule Sim do\n use MABEAM.Simulation, nodes: 1\n def invariant_early, do: now_ms() < 2500\nend",
    "plan.txt": "at 1 s: crash n1\nat 1.5 s: restart n1",
  });
  const { stdout } = await runCli("run", project, "--until", "2s", "--faults", join(project, "plan.txt"));
  expect(stdout.match(/start 1+/g)).toEqual(["start 1", "start 11"]);
  const journal = join(top, "restart.json");
  await runCli("campaign", project, "--seeds", "1", "--threads", "1", "--save", journal);
  expect(codeOf(journal)).toContain("priv/count (base64)");
  expect(codeOf(journal)).not.toContain("SECRET");
  await expectReplay(journal);
});
