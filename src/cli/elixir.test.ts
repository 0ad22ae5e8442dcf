// @module-tag slow

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { runElixir } from "./elixir.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-elixir-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

async function elixir(...args: string[]) {
  const output = { stdio: "", stderr: "" };
  vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    output.stderr += text;
    return true;
  });
  const code = await runElixir(args, (device, bytes) => {
    output[device] += Buffer.from(bytes, "latin1").toString();
  });
  return { code, stdout: output.stdio, stderr: output.stderr };
}

function saved(contents: string | Buffer): string {
  const file = join(folder, "script.exs");
  writeFileSync(file, contents);
  return file;
}

test("prints the script's output, and exits with its code", async () => {
  const script = '-1 |> IO.puts(); IO.puts(:stderr, "é"); System.halt(3)';
  expect(await elixir("-e", script)).toEqual({ code: 3, stdout: "-1\n", stderr: "é\n" });
});

test("names the file and line of an uncaught error", async () => {
  const file = saved('IO.puts("before")\nraise "boom"\n');
  const { code, stdout, stderr } = await elixir(file);
  expect([code, stdout]).toEqual([1, "before\n"]);
  expect(stderr).toContain(`** (RuntimeError) boom\n    ${file}:2: (file)\n`);
});

test("warns of something unsupported, and fails once it is reached", async () => {
  const { code, stdout, stderr } = await elixir(
    "-e",
    "IO.puts(1)\ntry do Port.open(1, 2) rescue _ -> IO.puts(2) end",
  );
  expect([code, stdout]).toEqual([1, "1\n2\n"]);
  expect(stderr).toMatch(/^warning: Port.open\/2 .*\(unsupported\) nofile:2: Port.open\/2/s);
});

test("reads a file as Windows editors save it, and an empty one", async () => {
  const text = '\ufeff# é\r\nIO.puts("é")\r\n';
  expect(await elixir(saved(text))).toEqual({ code: 0, stdout: "é\n", stderr: "" });
  expect(await elixir(saved(""))).toEqual({ code: 0, stdout: "", stderr: "" });
});

test.each([
  [[], "name a script"],
  [["-e"], "name a script"],
  [["a.exs", "-e", "1"], "not both"],
  [["missing.exs"], "missing.exs"],
  [["-e", "1", "--seed", "x"], "--seed"],
])("refuses the arguments %j", async (args, cause) => {
  expect(await elixir(...args)).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(cause) });
});

test("a script that calls the platform runs on the landing run, and fails if it raises", async () => {
  const script = `MABEAM.Events.emit_agent_event(agent_id, :noted, %{})
{:ok, consensus} = MABEAM.Coordination.propose_variable_change(:batch_size, 128)
IO.puts("é #{consensus.outcome} #{consensus.votes_for}")`;
  expect(await elixir("-e", script)).toMatchObject({ code: 0, stdout: "é accepted 6\n" });
  const failed = await elixir("-e", "[] = MABEAM.Coordination.list_agents()");
  expect(failed).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining("MatchError") });
}, 60_000);
