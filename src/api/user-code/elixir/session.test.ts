// @module-tag slow
// The run that does what `iex -S mix` does, through the page's loader, driver and console view.
import { expect, test } from "vitest";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";

const TALLY = `defmodule My.Tally do
  use GenServer
  def start_link(first) when is_integer(first), do: GenServer.start_link(__MODULE__, first)
  def init(first), do: {:ok, first}
  def handle_call({:add, n}, _from, sum), do: {:reply, sum + n, sum + n}
end
`;
const SCRIPT = `${TALLY}alias My.Tally
shell = self()
{:ok, tally} = Tally.start_link(40)
GenServer.call(tally, {:add, 2})
`;
const application = (first: string): string => `${TALLY}defmodule My.App do
  use Application
  def start(_, _) do
    Process.sleep(300)
    Supervisor.start_link([{My.Tally, ${first}}], strategy: :one_for_one, name: Top)
  end
end`;
const mixFile = (options: string) => ({
  file: "mix.exs",
  text: `defmodule My.MixProject do
  use Mix.Project
  def project, do: [app: :shop, version: "1.0.0"]
  def application, do: [${options}]
end`,
});

test("a script leaves its result, variables, aliases and links in the console", async () => {
  const { view, enter } = await openIexSession(`${SCRIPT}Process.sleep(:infinity)\n`);
  expect(view().lines).toMatchObject([{ text: 'import_file("main.exs")', isScript: true }, { text: "42" }]);
  expect(view().suggestions).toEqual(["GenServer.call(tally, {:add, 1})"]);
  expect(
    enter(
      "v(1)",
      "Tally",
      "Process.info(tally, :links) == {:links, [shell]} and shell == self()",
      "Node.list()",
    ),
  ).toEqual(["42", "My.Tally", "true", "[]"]);
}, 60_000);

test("modules alone start nothing, and the suggested calls work", async () => {
  const { view, enter } = await openIexSession(TALLY);
  expect(view().lines).toMatchObject([{ kind: "notice", text: "Loaded My.Tally." }]);
  expect(view().suggestions).toEqual(["{:ok, tally} = My.Tally.start_link(1)"]);
  enter(...view().suggestions);
  expect(enter(...view().suggestions, 'c("main.exs")', "recompile")).toEqual(["2", "[My.Tally]", ":noop"]);
});

test("a plain process is suggested its messages, and a tree only its root", async () => {
  const { view, enter } = await openIexSession(`${TALLY}
defmodule Tree, do: def(start_link, do: Supervisor.start_link([{My.Tally, 0}], strategy: :one_for_one, name: Tree))
defmodule Echo, do: def(start, do: spawn(fn -> receive do: ({from, word} -> send(from, word)) end))`);
  expect(view().suggestions).toEqual(["Tree.start_link()", "echo = Echo.start()"]);
  enter(...view().suggestions);
  expect(enter(...view().suggestions, "flush()")[1]).toBe("1");
  expect(view().lines.at(-2).text).toBe('"hello"\n');
});

test("suggestions use a live registry key, and offer the start again after a link has ended it", async () => {
  const { view, enter } = await openIexSession(`defmodule Room do
  use GenServer
  def start_link(room), do: GenServer.start_link(Room, 0, name: via(room))
  def size(room), do: GenServer.call(via(room), :size)
  defp via(room), do: {:via, Registry, {Rooms, {Room, room}}}
end
Registry.start_link(keys: :unique, name: Rooms)
Room.start_link("attic")`);
  expect(view().suggestions).toEqual(['Room.size("attic")']);
  const [shell] = enter("self()", "Process.exit(self(), :kill)");
  expect(view().suggestions).toEqual(['{:ok, room} = Room.start_link("alice")']);
  expect(enter(`Process.alive?(pid("${shell}"))`)).toEqual(["false"]);
});

test("Events tells an entry and its answer", async () => {
  const { domain, world } = (await openIexSession("{:ok, 1}")).driver.run;
  const events = domain.since(0).filter(({ name }) => name === "console");
  expect(events.map((event) => tellEvent(event, String, "operator", world))).toEqual([
    'n1: iex(1)> import_file("main.exs")',
    "n1: entry 1 returned {:ok, 1}",
  ]);
});

test("a shell that a link kills comes back, and the error has its line", async () => {
  const { view, enter } = await openIexSession(SCRIPT);
  const [exit, variables] = enter("GenServer.call(tally, {:add, :x})", "binding()");
  expect(exit).toMatch(/^\*\* \(EXIT from #PID<.*>\) shell process exited with reason: an exception/);
  expect(variables).toBe("[]");
  expect(view().lines.find(({ kind }) => kind === "error").place).toEqual({ file: "main.exs", line: 5 });
  expect(enter("spawn_link(fn -> exit(:late) end)", "1")).toEqual([expect.stringContaining(":late"), "1"]);
});

test("a script's mistakes have their file and line", async () => {
  await expect(openIexSession("x = 1\ny")).rejects.toThrow(/^main\.exs:2: .*undefined variable "y"/);
  const { view, enter } = await openIexSession(`${TALLY}{:ok, _} = Map.fetch(%{}, 1)`);
  expect(view().lines.at(-1)).toMatchObject({ kind: "error", place: { file: "main.exs", line: 7 } });
  expect(enter("My.Tally.init(1)")).toEqual(["{:ok, 1}"]);
});

test.each([false, true])("waits are skipped, and playing stays %s", async (playing) => {
  const { driver, view, enter } = await openIexSession("", { playing });
  expect(view().lines).toEqual([]);
  const waits = ["Process.sleep(60_000)", "receive do: (:x -> 1), after: (30_000 -> :timeout)"];
  expect(enter(...waits, "receive do: (:never -> 1)")).toEqual([":ok", ":timeout", undefined]);
  expect(driver.run.world.nowUs).toBeLessThan(93_000_000);
  expect(driver.driving().playing).toBe(playing);
  driver.act({ kind: "interrupt_console", target: "n1" });
  expect(enter("v(2)")).toEqual([":timeout"]);
});

test("each redefinition counts from its own place on", async () => {
  const define = (n: number): string => `defmodule A, do: def(n, do: ${n})\n`;
  const { enter } = await openIexSession(`${define(1)}first = A.n()\n${define(2)}`);
  expect(enter("{first, A.n()}", "alias A, as: B; B.n()", `${define(3)}A.n()`, "A.n()")).toEqual([
    "{1, 2}",
    "2",
    "3",
    "3",
  ]);
});

test("an entry can define a module twice, and use the console's variables in its body", async () => {
  const { enter } = await openIexSession("alias String, as: S");
  const twice = "defmodule D, do: def(n, do: 1)\nx = D.n()\ndefmodule D, do: def(n, do: 2)\n{x, D.n()}";
  expect(enter(twice, "shell = self(); S")).toEqual(["{1, 2}", "String"]);
  enter(
    "defmodule V do\n  @x x\n  def both, do: {@x, unquote(shell)}\nend",
    "defmodule W, do: def(x, do: 1)",
  );
  expect(enter("V.both() == {W.x(), self()}", "D.n()")).toEqual(["true", "2"]);
});

test("entries wait for a declared application, whose exit or failure leaves the node up", async () => {
  const inputs = [
    { atUs: 1, action: { kind: "console", target: "n1", text: "Supervisor.stop(Top)" } as const },
  ];
  const { view, enter } = await openIexSession(application("0"), { inputs });
  expect(view().lines.at(-1).text).toBe(":ok");
  expect(enter("Process.whereis(Top)")).toEqual(["nil"]);
  const broken = await openIexSession(application(":x"));
  expect(broken.enter("1")).toEqual(["1"]);
  expect(broken.view().lines.find(({ kind }) => kind === "error").text).toContain(
    "Could not start application my",
  );
});

test.each([
  ["", "false"],
  ["mod: {My.App, []}", "true"],
])("mix.exs with [%s] decides what starts", async (options, isRunning) => {
  const { enter } = await openIexSession(
    bundleOf([mixFile(options), { file: "lib/my.ex", text: application("0") }]),
  );
  expect(enter("Top in Process.registered()")).toEqual([isRunning]);
});

test("a loose folder's tests are left out, and a function called vote/2 is no policy", async () => {
  const files = [
    { file: "poll.ex", text: "defmodule Poll, do: def(vote(a, b), do: a + b)" },
    { file: "test/all.exs", text: 'Code.require_file("../../helper.exs")' },
  ];
  expect((await openIexSession(bundleOf(files))).enter("Poll.vote(1, 2)")).toEqual(["3"]);
});

test("a simulation keeps its nodes, children and invariants", async () => {
  const { driver, enter } = await openIexSession(`${TALLY}defmodule S do
  use MABEAM.Simulation, nodes: 2
  def children, do: [{My.Tally, 0}]
  def invariant_small, do: Enum.all?(servers(My.Tally), &(elem(&1, 1) < 5))
end`);
  expect(enter("[{_, pid, _, _}] = Supervisor.which_children(:root); Node.list()")).toEqual(["[:n2]"]);
  enter("GenServer.call(pid, {:add, 5})");
  expect(driver.run.checks.firstViolation?.checker).toBe("small");
});

test("further nodes have the modules but do not run the script, and the run replays", async () => {
  const [text, parameters] = [`${SCRIPT}Process.register(tally, :tally)`, { nodes: 3 }];
  const { driver, view, enter } = await openIexSession(text, { parameters });
  expect(enter(":erpc.call(:n3, fn -> {Tally.init(1), Process.whereis(:tally)} end)")).toEqual([
    "{{:ok, 1}, nil}",
  ]);
  const { world } = driver.run;
  const [endUs, hash, shown] = [world.nowUs, world.hash(), view()];
  const again = await openIexSession(text, { parameters, inputs: world.givenInputs() });
  for (const us of [endUs, 3_000, endUs]) {
    again.driver.command({ kind: "seek", us });
    while (again.driver.tick());
  }
  expect([again.driver.run.world.hash(), again.view()]).toEqual([hash, shown]);
});

test("a script's imports stay, and its modules may reuse the names of the console's helpers", async () => {
  const { enter } = await openIexSession(`defmodule My.Buffer do
  def all, do: {flush(), clear(), pid(1), h(2), r(3)}
  def flush, do: :flushed
  def clear, do: :cleared
  defp pid(n), do: n
  defp h(n), do: n
  defp r(n), do: n
end
alias My.Buffer
import String, only: [upcase: 1]
box = %URI{%URI{} | host: "a,}", # last
}`);
  expect(enter("upcase(box.host)", "Buffer.all()")).toEqual(['"A,}"', "{:flushed, :cleared, 1, 2, 3}"]);
  expect(enter("import Buffer", "clear()")[1]).toBe(":cleared");
});

const VERSIONS = `defmodule Box, do: def(old, do: fn -> :plain end)
a = Box.old().()
defmodule Box do
  defstruct size: 1
  def new, do: fn -> %Box{} end
  defmacro twice(x), do: quote(do: 2 * unquote(x))
end
require Box
b = {inspect(Box.new().()), Box.twice(%Box{}.size)}
defmodule Box do
  defstruct width: 5
  def new, do: fn -> %Box{} end
  defmacro twice(x), do: [x, x]
end
{a, b, Box.new().(), Box.twice(%Box{}.width)}`;
const OF_VERSIONS = '{:plain, {"%Box{size: 1}", 2}, %Box{width: 5}, [5, 5]}';

test("a script can redefine a struct and macros, and other nodes get the last version", async () => {
  const hashes: string[] = [];
  for (const _run of [1, 2]) {
    const { driver, view, enter } = await openIexSession(VERSIONS, { parameters: { nodes: 2 } });
    expect(view().lines.slice(1)).toMatchObject([{ text: OF_VERSIONS }]);
    expect(enter("%Box{}", ":erpc.call(:n2, fn -> Box.new().() end)")).toEqual(
      Array(2).fill("%Box{width: 5}"),
    );
    expect(enter("defmodule Box, do: def(new, do: 3)", "Box.new()")[1]).toBe("3");
    hashes.push(driver.run.world.hash());
  }
  expect(hashes[1]).toBe(hashes[0]);
});

test("an entry can redefine a struct, or a module that has read a variable", async () => {
  const { enter } = await openIexSession("me = self()");
  const twice = "defmodule M, do: def(n, do: unquote(me))\ndefmodule M, do: def(n, do: 2)\nM.n()";
  expect(enter(VERSIONS, VERSIONS, twice)).toEqual([OF_VERSIONS, OF_VERSIONS, "2"]);
});

test.each(['raise "no"', "receive do: (:never -> 1)"])(
  "a script that stops at %s keeps its variables",
  async (stop) => {
    const { driver, enter } = await openIexSession(`${SCRIPT}n = 1\nn = n + 1\n${stop}\nlate = n`);
    driver.act({ kind: "interrupt_console", target: "n1" });
    expect(enter("{Tally, n, Keyword.keys(binding())}")).toEqual(["{My.Tally, 2, [:n, :shell, :tally]}"]);
  },
);

test("an entry's error does not bring back the script's values", async () => {
  const { enter } = await openIexSession("n = 1\nlast = 5");
  expect(enter("n = 2", 'n = 3; raise "no"', "{n, last}")[2]).toBe("{2, 5}");
});

test("respawn gives a new shell and spares a linked server, and clear keeps the variables", async () => {
  const { view, enter } = await openIexSession("{:ok, _} = Agent.start_link(fn -> 1 end, name: A)\nx = 1");
  const [shell] = enter("self()", "respawn");
  const check = `{binding(), Agent.get(A, & &1), Process.alive?(pid("${shell}"))}`;
  expect(enter(check, "y = 2", "clear", "y").at(-1)).toBe("2");
  const texts = view().lines.map(({ text }) => text);
  expect(texts).toContain("{[], 1, false}");
  expect(view().lines.slice(-3)).toMatchObject([{ isClear: true }, { text: "y" }, { text: "2" }]);
  expect(view().lines.filter(({ kind }) => kind === "error")).toEqual([]);
});

test("the helpers that load a file say what to press", async () => {
  const { view, enter } = await openIexSession(TALLY);
  expect(enter('c("book.ex")', 'import_file "main.exs"')[0]).toMatch(
    /could not find files book.ex.*press Run/,
  );
  expect(view().lines.at(-1)).toMatchObject({ kind: "stdio", text: expect.stringContaining("press Run") });
});

test.each(["{&1, &2}", "[&1, &2]", "%{n: &1, next: &2}"])(
  "state of 30,000 nested %s is hashed and sent",
  async (layer) => {
    const { driver, enter } = await openIexSession(
      `Agent.start_link(fn -> Enum.reduce(1..30_000, nil, &${layer}) end, name: Deep)`,
      { parameters: { nodes: 2 } },
    );
    expect(
      enter(
        "Agent.update(Deep, &{:top, &1})",
        "deep = Agent.get(Deep, & &1); elem(deep, 0)",
        ":erpc.call(:n2, fn -> elem(deep, 0) end)",
      ),
    ).toEqual([":ok", ":top", ":top"]);
    const { timeline, run } = driver;
    const [hash, endUs] = [run.world.hash(), run.world.nowUs];
    for (const us of [1, endUs]) {
      timeline.seek({ kind: "time", us });
      timeline.goTowards({ kind: "time", us }, Number.POSITIVE_INFINITY);
    }
    expect(run.world.hash()).toBe(hash);
  },
);
