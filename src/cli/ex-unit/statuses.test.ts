// @module-tag slow

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";
import type { TestResult } from "./report.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-statuses-"));
beforeEach(() => void vi.stubEnv("TMPDIR", folder));
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (command: string): ReturnType<typeof runCommand> => runCommand(folder, command.split(" "));
const caseOf = (name: string, body: string): string =>
  `defmodule ${name} do\nuse ExUnit.Case\n${body}\nend\n`;
const statusesIn = (json: string): string[] =>
  JSON.parse(json).tests.map(({ title, status, runs }: TestResult) => `${title}: ${status} ${runs}`);

const PORT = 'Port.open({:spawn, "ls"}, [])';
const RESCUED = `(try do ${PORT} rescue _ -> :ok end)`;

const SPIN = "def spin(n), do: spin(n + 1)";

const FILES = {
  "loop_test.exs": caseOf("Loop", `${SPIN}\ntest "never ends", do: spin(0)\ntest "port", do: ${PORT}`),
  "after_loop_test.exs": `${caseOf("AfterLoop", `${SPIN}\ntest "ends", do: :ok`)}
    ExUnit.after_suite(fn _ -> AfterLoop.spin(0) end)`,
  "options/test_helper.exs": `ExUnit.start(exclude: :pending, max_failures: 1, own: 1, formatters: [Absent])
    ExUnit.after_suite(&IO.puts("after #{&1.total} #{&1.failures} #{&1.excluded}"))
    ExUnit.plural_rule("story", "stories")`,
  "options/a_test.exs": caseOf(
    "A",
    `test "first", do: flunk()
    test "reads the seed", do: assert(ExUnit.configuration()[:seed] < 3)
    @tag :pending
    test "pending", do: flunk()
    for text <- ["a", "b"] do
      def unquote(ExUnit.Case.register_test(__MODULE__, __ENV__.file, 7, :story, text, []))(_), do: :ok
    end`,
  ),
  "reach_test.exs": `${caseOf(
    "R",
    `setup tags, do: if(tags[:early], do: ${RESCUED}, else: :ok)
    test "rescues", do: ${RESCUED}
    test "expects", do: assert_raise(UndefinedFunctionError, fn -> ${PORT} end)
    test "spawns", do: spawn(fn -> ${RESCUED} end) && Process.sleep(5)
    test "cleans up", do: on_exit(fn -> ${RESCUED} end)
    @tag :early
    test "sets up", do: :ok
    test "avoids", do: Enum.sum([1]) == 1 || ${PORT}`,
  )}${caseOf("Body", `@port ${PORT}\ntest "a", do: @port`)}`,
  "rescued_test.exs": caseOf("Rescued", `test "a", do: ${RESCUED}`),
  "helper_test.exs": `${RESCUED}\n${caseOf("Helper", 'test "a", do: :ok')}`,
  "stopped_test.exs": `${PORT}\n${caseOf("Stopped", 'test "a", do: :ok')}`,
  "after_test.exs": `ExUnit.after_suite(fn _ -> raise "too late" end)\n${caseOf("After", 'test "a", do: :ok')}`,
  "filter_test.exs": `ExUnit.start(exclude: [own: ~r/a/])\n${caseOf("Filter", '@tag own: {}\ntest "a", do: :ok')}`,
  "unfetched/mix.exs":
    'defmodule Deps.MixProject do\nuse Mix.Project\ndef project, do: [app: :deps, deps: [{:jason, "1"}]]\nend',
  "unfetched/test/test_helper.exs": "ExUnit.start()",
  "unfetched/test/deps_test.exs": caseOf(
    "DepsTest",
    `@tag :own
    test "opens a port", do: ${PORT}
    @tag :own
    test "opens a socket", do: :gen_tcp.listen(0, [])
    test "encodes", do: Jason.encode(1)`,
  ),
  "disk/mix.exs": "defmodule Disk.MixProject do\nuse Mix.Project\ndef project, do: [app: :disk]\nend",
  "disk/README.md": "# Disk\r\n\r\n    iex> 1 + 1\r\n    2\r\n\r\n```elixir\r\niex> 2\r\n3\r\n```\r\n",
  "disk/config/config.exs": "import Config\nconfig :ex_unit, exclude: :slow, assert_receive_timeout: 900",
  "disk/test/test_helper.exs": "ExUnit.start()",
  "disk/test/disk_test.exs": caseOf(
    "DiskTest",
    `doctest_file "README.md"
    @tag tmp_dir: "own"
    test "a/b", %{tmp_dir: folder} do
      assert folder =~ ~r"/tmp/DiskTest/test-a-b-[0-9a-f]{8}/own$"
      File.write!(Path.join(folder, "one"), "")
      assert File.ls!(folder) == ["one"]
      Process.send_after(self(), :late, 800)
      assert_receive :late
    end
    @tag :slow
    test "slow", do: flunk()`,
  ),
  "long_test.exs": caseOf(
    "Long",
    `test "operates", do: for(_ <- 1..2_000, do: Process.whereis(:a))
    test "operates more", do: for(_ <- 1..120_000, do: Process.whereis(:a))
    test "computes", do: Enum.reduce(1..9_000_000, &max/2)
    test "hashes", do: for(_ <- 1..40, do: :crypto.hash(:sha256, :binary.copy("a", 300_000)))
    test "lists a map", do: then(Map.new(1..9_000, &{&1, 0}), fn map -> for _ <- 1..300, do: :erlang.phash2(map) end)`,
  ),
  "died_test.exs": `spawn(fn -> Process.register(self(), :port) && ${PORT} end)\n${RESCUED}\n${caseOf(
    "Died",
    'test "needs it", do: send(:port, 1)\ntest "does not", do: :ok',
  )}`,
  "own_test.exs": `${RESCUED}\n${caseOf("Own", 'test "a", do: flunk()')}`,
  "node_test.exs": caseOf(
    "NodeTest",
    `test "a" do
      ref = Process.monitor(:nobody)
      assert_receive {:DOWN, ^ref, _, {:nobody, :nonode@nohost}, _}
      flunk(inspect({node(), node(self()), Node.alive?()}))
    end`,
  ),
  "text_test.exs": caseOf(
    "Text",
    `test "<a> & \\"b\\" ]]> \\e\\0 é 🙂", do: flunk("</failure>\\b\\uFFFF\\nsecond")
    test "passes", do: :ok
    test "reaches", do: ${PORT}
    @tag :skip
    test "skipped", do: :ok`,
  ),
};
for (const [file, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

it("takes ExUnit's options, runs every test despite max_failures, and calls after_suite once", async () => {
  const { exitCode, stdout, stderr } = await cli("test options");
  expect([exitCode, stdout.match(/after .*/g)]).toEqual([1, ["after 5 2 1"]]);
  expect(stdout).toContain("\n2 stories, 2 tests, 2 failures (1 excluded)\n");
  expect(stdout).toContain("seed:      3 (the 2 seeds before it passed)");
  expect(stderr).toMatch(/max_failures: 1 is not applied.*formatters are not called \(Absent\)/s);
  const stopped = await cli("test options --max-failures 1 --json");
  expect(JSON.parse(stopped.stdout)).toMatchObject({ failed: 1, passed: 0, notRun: 3 });
});

it("has tmp_dir, doctest_file and the options of config :ex_unit", async () => {
  const { stdout } = await cli("test disk --seed 1 --json");
  expect(statusesIn(stdout)).toEqual([
    "doctest README.md (1) (DiskTest): passed 1",
    "doctest README.md (2) (DiskTest): failed 1",
    "test a/b (DiskTest): passed 1",
    "test slow (DiskTest): excluded 0",
  ]);
  expect(JSON.parse(stdout).tests[1].failure.message).toContain("README.md:7");
});

it("never passes a test that reaches an unsupported call, and names the call", async () => {
  const { exitCode, stdout } = await cli("test reach_test.exs --json");
  const { tests, ...counts } = JSON.parse(stdout);
  expect([exitCode, counts]).toMatchObject([2, { passed: 1, failed: 0, unsupported: 6 }]);
  expect(tests.map(({ unsupported }: TestResult) => unsupported?.calls)).toEqual([
    ...[14, 4, 5, 6, 7, 3].map((line) => [{ what: "Port.open/2", file: "reach_test.exs", line }]),
    undefined,
  ]);
});

it.each([
  ["test rescued_test.exs", 2, /rescued_test\.exs:3: Port\.open\/2\n +rescued_test\.exs:3: test a/],
  ["test helper_test.exs", 2, /helper_test\.exs:1: Port\.open\/2\n +loading.*2 tests, 0 failures, 1 unsup/s],
  ["test stopped_test.exs", 2, /stopped_test\.exs:1: Port\.open\/2\n +loading.*1 test, 0 failures, 1 unsup/s],
  ["test died_test.exs", 2, /died_test\.exs:1: Port[^?]*test needs it.*3 tests, 0 failures, 2 unsup/s],
  ["test own_test.exs", 1, /2 tests, 1 failure, 1 unsup/],
  ["test node_test.exs", 1, /{:nonode@nohost, :nonode@nohost, false}.*journal:/s],
  ["run stopped_test.exs --until 1s", 1, /tests_pass.*Port\.open\/2 is not supported/s],
  ["run rescued_test.exs --until 1s", 1, /tests_pass.*Port\.open\/2 is not supported/s],
  ["run helper_test.exs --until 1s", 1, /tests_pass.*Port\.open\/2 is not supported/s],
  ["test loop_test.exs --budget 1000", 1, /2 tests, 0 failures, 1 unsupported, 1 unfinished/],
  ["test after_loop_test.exs --budget 1000", 1, /ExUnit\.after_suite: more than 1000 steps/],
  ["test after_test.exs", 1, /ExUnit\.after_suite\n.*too late/],
  ["test filter_test.exs", 1, /String\.Chars not implemented/],
])("does not pass %s", async (command, code, text) => {
  const { exitCode, stdout } = await cli(command);
  expect([exitCode, stdout]).toEqual([code, expect.stringMatching(text)]);
});

it("gives a long test fewer seeds, and does not pass one that exhausts the budget", async () => {
  const { exitCode, stdout } = await cli("test long_test.exs --budget 20000 --json");
  expect([exitCode, statusesIn(stdout)]).toEqual([
    1,
    [
      expect.stringMatching(/^test operates \(Long\): passed [2-4]$/),
      "test operates more (Long): unfinished 1",
      "test computes (Long): unfinished 1",
      "test hashes (Long): unfinished 1",
      "test lists a map (Long): unfinished 1",
    ],
  ]);
  expect(JSON.parse(stdout).tests[0].hasFewerSeeds).toBe(true);
  expect(JSON.parse(stdout).tests[2].unfinished).toEqual({
    seed: 1,
    budget: 20000,
    file: "long_test.exs",
    line: 5,
  });
});

it("writes JUnit XML in which any title and message is text", async () => {
  await cli("test text_test.exs --junit out.xml");
  const xml = readFileSync(join(folder, "out.xml"), "utf8");
  expect(xml).toContain('<testsuite name="text_test.exs" tests="4" failures="1" errors="1"');
  expect(xml).toContain(
    'name="test &#60;a&#62; &#38; &#34;b&#34; ]]&#62; \\u{1B}\\u{0} é 🙂" classname="Text"',
  );
  expect(xml).toContain('<failure message="&#60;/failure&#62;\\u{8}\\u{FFFF}">');
  expect(xml).toMatch(/<error type="unsupported" message="[^"]*text_test\.exs:5: Port\.open\/2"\/>/);
  expect(xml).toContain('<skipped message="skipped"/>');
});

it("names the missing dependencies only if an unsupported call may be to one of them", async () => {
  const own = await cli("test unfetched --seeds 1 --only own");
  expect(own.stdout).toContain("2 unsupported");
  expect(own.stdout).not.toContain("Missing dependencies");
  expect((await cli("test unfetched --seeds 1")).stdout).toMatch(/^Missing dependencies.*\n {2}jason$/m);
});
