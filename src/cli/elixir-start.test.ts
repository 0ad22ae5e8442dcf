// @module-tag slow

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterAll, afterEach, expect, it } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCli } from "#testing/testkit/released.ts";
import { runIex } from "./iex/iex.ts";

const top = mkdtempSync(join(tmpdir(), "mabeam-start-"));
afterAll(() => rmSync(top, { recursive: true }));
afterEach(() => provideScenario(undefined));

let projects = 0;

/** `start` is line 5 of lib/app.ex, and `init` line 13. */
function projectWith(start: string, init = "{:ok, state}"): string {
  const folder = join(top, `app${projects++}`);
  mkdirSync(join(folder, "lib"), { recursive: true });
  writeFileSync(
    join(folder, "mix.exs"),
    `defmodule App.MixProject do
      use Mix.Project
      def project, do: [app: :app, version: "0.1.0"]
      def application, do: [mod: {App, []}]
    end`,
  );
  writeFileSync(
    join(folder, "lib/app.ex"),
    `if Code.ensure_loaded?(Absent), do: IO.puts("optional part")
    defmodule App do
      use Application
      def start(_type, _args) do
        ${start}
        Supervisor.start_link([Cache], strategy: :one_for_one)
      end
    end
    defmodule Cache do
      use GenServer
      def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

      def init(state), do: ${init}
      def handle_info(_message, state), do: {:noreply, state, 500}
    end
    defprotocol Size, do: def(size(term))
    defimpl Size, for: [Map, List], do: def(size(term), do: Enum.count(term))`,
  );
  return folder;
}

const HANG = "Process.sleep(:infinity)";
const WITH_TIMER = "{:ok, pid} = GenServer.start(Cache, nil); send(pid, :tick)";

it.each([
  [HANG, undefined, "never ends: it waits at lib/app.ex:5"],
  [":ok", HANG, "never ends: it waits at lib/app.ex:13, in Cache"],
  [
    `${WITH_TIMER}; ${HANG}`,
    undefined,
    "has not ended within 10 s, and has no timeout: it waits at lib/app.ex:5",
  ],
  ["Stream.run(Stream.interval(900))", undefined, "has not ended within 60 s: it waits at lib/app.ex:5"],
])("a start that hangs is a failure (%#)", async (start, init, text) => {
  const folder = projectWith(start, init);
  // An invariant adds a timer, which must not count as something to wait for.
  const simulation = "use MABEAM.Simulation; def workload, do: :ok; def invariant_up, do: up_nodes() != []";
  writeFileSync(join(folder, "simulation.exs"), `defmodule Sim do ${simulation} end`);
  const { exitCode, stdout } = await runCli("run", folder, "--until", "70s", "--json");
  const [{ violation }] = JSON.parse(stdout).invariants;
  expect([exitCode, violation]).toEqual([1, `on n1, the start of the application ${text}`]);
});

it("a campaign reports it too", async () => {
  const { exitCode, stdout } = await runCli("campaign", projectWith(HANG), "--seeds", "1", "--threads", "1");
  expect([exitCode, stdout]).toEqual([1, expect.stringContaining("never ends")]);
});

it.each([
  "Process.sleep(20_000)",
  `${WITH_TIMER}; Task.await(Task.async(fn -> Process.sleep(20_000) end), :infinity)`,
  `${WITH_TIMER}; Process.send_after(self(), :check_invariants, 20_000); receive do: (_ -> :ok)`,
  `${WITH_TIMER}; me = self(); spawn(fn -> Process.sleep(20_000); send(me, :go) end); receive do: (:go -> :ok)`,
])("a slow start is none, and a short run says where it stands (%#)", async (start) => {
  const { exitCode, stdout } = await runCli("run", projectWith(start), "--until", "15s");
  expect(stdout).toContain("has not finished starting on n1, n2, n3: it waits at lib/app.ex:5");
  expect(exitCode).toBe(0);
});

it("a start may ask for other applications, and finds its protocols consolidated", async () => {
  const start = "{:ok, []} = Application.ensure_all_started(:logger); IO.inspect(Size.__protocol__(:impls))";
  const { exitCode, stdout } = await runCli("run", projectWith(start), "--until", "1s");
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining("{:consolidated, [List, Map]}")]);
});

it("iex waits for the start, and reports one that hangs", async () => {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const streams = { stdin: Readable.from([Buffer.from("1 + 1\n")]), stdout, stderr };
  expect(await runIex([projectWith(`${WITH_TIMER}; ${HANG}`)], streams)).toBe(1);
  expect(await text(stderr.end())).toContain("has not ended within 10 s");
});
