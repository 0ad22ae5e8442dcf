// @module-tag slow

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { runCli } from "#testing/testkit/released.ts";
import { runIex } from "./iex.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-iex-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
  provideScenario(undefined);
});

function start(stdin: Readable, args: readonly string[]) {
  const result = { stdout: "", stderr: "" };
  const stdout = Object.assign(new PassThrough(), { isTTY: stdin.isTTY, columns: 100 });
  stdout.on("data", (bytes) => {
    result.stdout += bytes;
  });
  vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    result.stderr += text;
    return true;
  });
  return { result, ended: runIex(args, { stdin, stdout, stderr: process.stderr }) };
}

async function piped(text: string, ...args: string[]) {
  const { result, ended } = start(Readable.from([Buffer.from(text)]), args);
  return { code: await ended, ...result };
}

const SMALL = ["consensus-five", "--until", "500ms"];

test("prints the output, results and errors of piped entries", async () => {
  const lines = '# comment\r\nx = [\r\n  1]\r\n\r\nIO.puts("é")\nhd(tl(x)) rescue\nnode()\n{x,';
  const { code, stdout } = await piped(lines, ...SMALL, "--node", "n2");
  expect(code).toBe(0);
  expect(stdout).toMatch(/^\[1\]\né\n:ok\n\*\* \(SyntaxError\).*\n:n2\n\*\* \(TokenMissingError\).*\n$/);
});

test.each(["platform", "bottleneck"])("on %s, each ExUnit.run() runs the new tests", async (scenario) => {
  const runOf = (sum: number): string =>
    `defmodule Sum${sum}Test do use ExUnit.Case; test "adds", do: assert(1 + 1 == ${sum}) end\nExUnit.run()\n`;
  const lines = `ExUnit.start(autorun: false)\n${runOf(2)}${runOf(3)}`;
  const { stdout } = await piped(lines, scenario, "--until", "0s");
  const totals = stdout.match(/^%\{.*\}$/gm)?.map((map) => map.match(/(failures|total): \d/g)?.toSorted());
  expect(totals).toEqual([
    ["failures: 0", "total: 1"],
    ["failures: 1", "total: 1"],
  ]);
});

test("has Elixir's value of a multiple alias, and its wording of a start error", async () => {
  const lines =
    "x = alias Task.{Supervisor, Supervised}; {x}\nException.format_exit({:start_spec, {:invalid_shutdown, :soon}})\n";
  expect((await piped(lines, ...SMALL)).stdout.split("\n")).toEqual([
    "{[Task.Supervisor, Task.Supervised]}",
    '"bad child specification, invalid shutdown: :soon. Must be an integer >= 0, :infinity or :brutal_kill."',
    "",
  ]);
});

test("a timer in the platform's console has its whole time left", async () => {
  const line = "Process.read_timer(Process.send_after(self(), :due, 50))";
  expect((await piped(line, "--until", "0s")).stdout).toBe("50\n");
});

test("interrupts an entry that waits too long, and goes on", async () => {
  const lines = "x = 1\nProcess.sleep(500)\nreceive do: (_ -> 0)\nx\nSystem.halt(3)\nx";
  expect(await piped(lines, ...SMALL, "--wait", "1s")).toEqual({
    code: 3,
    stdout: "1\n:ok\n** (EXIT) interrupted\n1\n",
    stderr: expect.stringContaining("entry 3 has not ended within 1 s of virtual time"),
  });
});

test("names a deadlock before it interrupts the entry", async () => {
  const lines = `{:ok, _} = Agent.start(fn -> 0 end, name: Cache)
    Agent.get(Cache, fn _ -> Task.await(Task.async(fn -> :sys.get_state(Cache, :infinity) end), :infinity) end, :infinity)`;
  const { stderr } = await piped(lines, ...SMALL, "--wait", "1s");
  expect(stderr).toMatch(
    /^Deadlock: Cache waits for Task, which calls Cache\.\nnote: entry 2 has not ended/m,
  );
});

test("saves a journal from which another session goes on", async () => {
  const file = join(folder, "session.json");
  await piped("x = 41", ...SMALL, "--save", file);
  expect(JSON.parse(readFileSync(file, "utf8")).inputs).toEqual([
    { atUs: 500_001, action: { kind: "console", target: "n1", text: "x = 41" } },
  ]);
  expect(await piped("x + 1", "--input", file)).toEqual({
    code: 2,
    stdout: "",
    stderr: expect.stringMatching(/console entries.*--allow-code/),
  });
  const { stdout } = await piped("x + 1", "--input", file, "--allow-code", "--echo");
  expect(stdout).toBe("iex(n1)2> x + 1\n42\n");
});

test("says when its node goes down", async () => {
  const plan = join(folder, "plan.txt");
  writeFileSync(plan, "at 1 s: crash n1");
  expect(await piped("Process.sleep(900)\n1", ...SMALL, "--faults", plan, "--wait", "1s")).toEqual({
    code: 1,
    stdout: "** (EXIT) n1 went down\n",
    stderr: expect.stringContaining("n1 is down"),
  });
});

test("refuses a wrong node and an entry that is too long", async () => {
  expect(await piped("1", ...SMALL, "--node", "n9")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('no node "n9"'),
  });
  expect(await piped(`[\n${"1,\n".repeat(2)}${"1".repeat(20_000)}]`, ...SMALL)).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining("line 4: an entry may have 20000 characters"),
  });
});

test("on a terminal, completes, recalls and interrupts", async () => {
  const stdin = Object.assign(new PassThrough(), { isTTY: true });
  const { result, ended } = start(stdin, [...SMALL, "--wait", "600min"]);
  const press = async (keys: string, expected: string) => {
    result.stdout = "";
    stdin.write(keys);
    await vi.waitFor(() => expect(result.stdout).toContain(expected), { timeout: 20_000, interval: 5 });
  };
  await press("", "iex(n1)1> ");
  await press("Enum.max_b", "max_b");
  await press("\t", "y");
  await press("([3, 4], & &1 * -1) * 111\r", "iex(n1)2> ");
  expect(result.stdout).toContain("333\n");
  await press("\x1b[A", "Enum.max_by(");
  await press("\x03", "iex(n1)2> ");
  await press('IO.puts("as" <> "leep"); Process.sleep(:infinity)\r', "asleep");
  await press("\x03", "** (EXIT) interrupted");
  stdin.write("\x04");
  expect(await ended).toBe(0);
});

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const counter = (guard: string): string => `defmodule Count do
  use Agent
  def start_link(n) when ${guard}(n), do: Agent.start_link(fn -> n end, name: Count)
end\n`;

test("a guess that works stays, and one that fails or finds nothing only loads the modules", async () => {
  const answer = async (text: string) => {
    const { code, stdout } = await piped(
      "{Node.list(), Count in Process.registered()}",
      fileWith("count.ex", text),
    );
    return [code, stdout];
  };
  expect(await answer(counter("is_list"))).toEqual([0, "{[:n2, :n3], true}\n"]);
  expect(await answer(counter("is_integer"))).toEqual([0, "{[], false}\n"]);
  expect(await answer("defmodule Count, do: nil")).toEqual([0, "{[], false}\n"]);
});

test("a guess that works is named, with the way to avoid it", async () => {
  const file = fileWith("count.ex", counter("is_list"));
  const notes = async (...args: string[]) => (await piped("1", file, ...args)).stderr;
  expect(await notes()).toContain(
    "guessed Count.start_link([]); to start your processes yourself, add --playground",
  );
  expect(await notes("--playground")).not.toContain("guessed");
});

test("--playground keeps a script's variables, and the journal of a folder replays", async () => {
  mkdirSync(join(folder, "loose"));
  fileWith("loose/count.ex", counter("is_integer"));
  fileWith("loose/main.exs", '{:ok, pid} = Count.start_link(7)\nIO.puts("up")\nProcess.sleep(9000)');
  const journal = join(folder, "loose.json");
  const result = await piped(
    "Agent.get(pid, & &1)",
    join(folder, "loose"),
    "--playground",
    "--save",
    journal,
  );
  expect(result).toMatchObject({ code: 0, stdout: "up\n:ok\n7\n" });
  expect((await runCli("run", "--input", journal, "--allow-code")).stdout).toContain(
    "equal to the journal's hash",
  );
  expect(await piped("", "--playground")).toMatchObject({ code: 2 });
});

test.each([["run"], ["campaign", "--seeds", "2", "--threads", "1"]])(
  "%s explains a failed guess once, with its exit code and JSON as before",
  async (...command) => {
    const file = fileWith("count.ex", counter("is_integer"));
    const { exitCode, stdout } = await runCli(...command, file);
    expect([exitCode, stdout.match(/guessed Count\.start_link\(\[\]\)/g)?.length]).toEqual([1, 1]);
    expect(stdout).toMatch(/FunctionClauseError.*mabeam iex .*count\.ex/s);
    expect(stdout).not.toContain("application_runs");
    expect(await runCli(...command, file, "--json")).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining("application_runs"),
      stderr: expect.stringContaining("mabeam iex"),
    });
    const nothing = await runCli(...command, fileWith("empty.ex", "defmodule A, do: nil"));
    expect(nothing).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("mabeam iex") });
  },
);

test("binds the roadmap's agent_id only while the console has none", async () => {
  const emit = "MABEAM.Events.emit_agent_event(agent_id, :noted, %{})";
  const small = ["--set", "nodes=1,agentsPerNode=1,trialEveryTasks=0", "--until", "700ms"];
  const { stdout } = await piped(`${emit}\nagent_id\nagent_id = :mine\n${emit}\nagent_id\n`, ...small);
  expect(stdout).toBe(":ok\n:agent_01\n:mine\n:ok\n:mine\n");
});
