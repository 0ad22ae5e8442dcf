// @module-tag slow
// What books do at the prompt: nodes and group leaders, `.iex.exs`, debugging options and `:ets.fun2ms`.
// The right values are those of Elixir 1.19.5, on two real nodes where there are nodes.
import { expect, test } from "vitest";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { bundleOf, type ProjectFile } from "#elixir/project/bundle.ts";
import { readCheckout } from "#elixir/project/read-checkout.ts";
import { type IexSession, openIexSession } from "#testing/testkit/iex-session.ts";
import { createConsoleView } from "#worker/console/console-view.ts";

const SEQUENCE = `defmodule Sequence do
  use GenServer
  def init(n), do: {:ok, n}
  def handle_call(:next, _, n), do: {:reply, n, n + 1}
  def handle_cast(:skip, n), do: {:noreply, n + 1}
  def spec, do: :ets.fun2ms(fn {a} -> a end)
  def fib(n), do: if(n < 2, do: n, else: fib(n - 1) + fib(n - 2))
end`;

/** The texts of these kinds in a node's console, with pids and times left out. */
function printed({ driver }: IexSession, node = "n1", kinds = ["stdio", "stderr"]): string[] {
  const { lines } = createConsoleView().render(driver.timeline.run, driver.driving(), { node });
  return lines
    .flatMap(({ kind, text }) => (kinds.includes(kind) ? text.split("\n") : []))
    .map((line) => line.replace(/^[\d:.]{12} /, "").replace(/<[\d.]+>/g, "<>"))
    .filter((line) => line !== "");
}

const openNodes = () => openIexSession(SEQUENCE, { parameters: { nodes: 3 } });

test("output goes to the group leader, which a process on another node inherits", async () => {
  const session = await openNodes();
  const action = {
    kind: "console",
    target: "n2",
    text: ":global.register_name(:two, :erlang.group_leader); Agent.start(fn -> 0 end, name: Own)",
  } as const;
  session.enter("own = Process.group_leader()");
  session.driver.act(action);
  const answers = session.enter(
    "Process.sleep(1000); two = :global.whereis_name(:two); node(two)",
    ":rpc.call(:n2, Process, :group_leader, []) == own",
    'Node.spawn(:n2, fn -> IO.puts("spawn"); spawn(fn -> IO.puts("grandchild") end); IO.puts(:stderr, "stderr") end); Process.sleep(99)',
    ':rpc.call(:n2, IO, :puts, ["rpc"]); :rpc.block_call(:n2, IO, :puts, ["block_call"])',
    'Agent.get({Own, :n2}, fn _ -> IO.puts("own agent") end)',
    '{:ok, agent} = :rpc.call(:n2, Agent, :start, [fn -> 0 end]); Agent.get(agent, fn _ -> IO.puts("started by rpc") end)',
    'IO.puts(two, "global")',
    'Node.spawn(:n2, fn -> Logger.bare_log(:error, "logged") end); Process.sleep(99)',
    'Process.group_leader(self(), two); IO.puts("redirected"); Process.group_leader(self(), own)',
    'Process.group_leader(agent, two); Agent.get(agent, fn _ -> IO.puts("moved") end)',
  );
  expect(answers.slice(0, 2)).toEqual([":n2", "true"]);
  expect(printed(session)).toEqual([
    "spawn",
    "grandchild",
    "rpc",
    "block_call",
    "started by rpc",
    "[error] logged",
  ]);
  expect(printed(session, "n2")).toEqual(["stderr", "own agent", "global", "redirected", "moved"]);
  // `:rpc` ends its processes with the result as their reason.
  expect(
    createSupervisionView().render(session.driver.timeline.run, session.driver.driving(), {}).crash,
  ).toBeUndefined();
  session.enter('Node.spawn(:n2, fn -> raise "boom" end); Process.sleep(99)');
  expect(printed(session)).toContain("[error] Process #PID<> on node :n2 raised an exception");
}, 60_000);

test("a StringIO as group leader gives input and takes output, but no log", async () => {
  const session = await openIexSession(SEQUENCE);
  const answers = session.enter(
    'own = Process.group_leader(); {:ok, io} = StringIO.open("typed\\n"); Process.group_leader(self(), io)',
    'Task.await(Task.async(fn -> IO.puts("task"); Logger.bare_log(:error, "logged") end))',
    '{IO.gets("? "), StringIO.contents(io)}',
    'Process.group_leader(self(), own); IO.gets("? ")',
  );
  expect(answers.slice(2)).toEqual([
    '{"typed\\n", {"", "task\\n"}}',
    expect.stringContaining("there is no keyboard input"),
  ]);
  expect(printed(session)).toEqual(["[error] logged"]);
});

test("an unknown node gets one hint for each entry", async () => {
  const [alone, cluster] = [await openIexSession(SEQUENCE), await openNodes()];
  expect(alone.enter('Node.connect(:"two@localhost")')).toEqual(["false"]);
  expect(printed(alone, "n1", ["notice"]).at(-1)).toMatch(/only :n1\. .*Use 3 nodes/);
  cluster.enter("for _ <- 1..3, do: {Node.ping(:two@host), Process.sleep(5)}", "Node.ping(:n2)");
  expect(printed(cluster, "n1", ["notice"]).slice(1)).toEqual([
    "There is no node :two@host. The nodes are :n1, :n2 and :n3.",
  ]);
});

test("the option :debug starts a trace and statistics", async () => {
  const session = await openIexSession(SEQUENCE);
  const answers = session.enter(
    "{:ok, pid} = GenServer.start(Sequence, 1, debug: [:trace, :statistics]); GenServer.call(pid, :next)",
    "GenServer.cast(pid, :skip); pid |> :sys.statistics(:get) |> elem(1) |> Keyword.take([:messages_in, :messages_out])",
  );
  expect(answers).toEqual(["1", "[messages_in: 2, messages_out: 1]"]);
  expect(printed(session)).toEqual([
    "*DBG* <> got call next from <>",
    "*DBG* <> sent 1 to <>, new state 2",
    "*DBG* <> got cast skip",
    "*DBG* <> new state 3",
  ]);
});

test(":ets.fun2ms translates a function at the prompt, and exits in a module", async () => {
  const cases = {
    "{u, _, l} when length(l) > 2 -> u": '[{{:"$1", :_, :"$2"}, [{:>, {:length, :"$2"}, 2}], [:"$1"]}]',
    "{k, _} = o when k == :a or k != 2 -> o":
      '[{{:"$1", :_}, [{:orelse, {:==, :"$1", :a}, {:"/=", :"$1", 2}}], [:"$_"]}]',
    "{1, x} when x <= 2 -> true; {_, _y} -> false":
      '[{{1, :"$1"}, [{:"=<", :"$1", 2}], [true]}, {{:_, :"$1"}, [], [false]}]',
    "{k, %{a: a}} when not is_nil(a) -> %{k => a}":
      '[{{:"$1", %{a: :"$2"}}, [not: {:==, :"$2", nil}], [%{"$1": :"$2"}]}]',
    "{a, [h | t]} when a in [1, 2] -> {h, t, elem(a, 0), rem(h, 2), -h}":
      '[{{:"$1", [:"$2" | :"$3"]}, [{:orelse, {:"=:=", :"$1", 1}, {:"=:=", :"$1", 2}}], [{{:"$2", :"$3", {:element, 1, :"$1"}, {:rem, :"$2", 2}, {:-, :"$2"}}}]}]',
    "{a, a} when a === 1 when a !== 2 -> a":
      '[{{:"$1", :"$1"}, [{:"=:=", :"$1", 1}], [:"$1"]}, {{:"$1", :"$1"}, [{:"=/=", :"$1", 2}], [:"$1"]}]',
  };
  const session = await openIexSession(SEQUENCE);
  session.enter(...Object.keys(cases).map((fun) => `IO.inspect(:ets.fun2ms(fn ${fun} end), width: 200)`));
  expect(printed(session)).toEqual(Object.values(cases));
  expect(session.enter(":ets.fun2ms(&(&1))", ":ets.fun2ms(&elem(&1, 0))")).toEqual([
    '[{:"$1", [], [:"$1"]}]',
    '[{:"$1", [], [{:element, 1, :"$1"}]}]',
  ]);
  expect(session.enter(":ets.fun2ms(fn {a} -> IO.puts(a) end)", "Sequence.spec()")).toEqual([
    expect.stringContaining(":transform_error"),
    expect.stringMatching(/^\*\* \(exit\) .*fun2ms/s),
  ]);
});

test("dead ends say where to go", async () => {
  const session = await openIexSession(SEQUENCE);
  session.enter(
    "h Enum.map",
    "h :lists",
    "h is_nil",
    "b GenServer.init/1",
    "h Sequence.fib",
    ":observer.start",
  );
  expect(printed(session)).toEqual([
    "The documentation is at https://hexdocs.pm/elixir/Enum.html#map/2",
    "The documentation is at https://www.erlang.org/doc/man/lists.html",
    "The documentation is at https://hexdocs.pm/elixir/Kernel.html#is_nil/1",
    "The documentation is at https://hexdocs.pm/elixir/GenServer.html#callbacks",
    "The simulator has no documentation texts. It has:",
    "  Sequence.fib/1",
    expect.stringContaining("Supervisors draws the processes"),
  ]);
  session.enter(":debugger.start", 'Mix.shell().prompt("Name?")', "Node.start(:one)");
  expect(printed(session, "n1", ["notice"]).slice(1).join()).toMatch(/no debugger.*no keyboard.*Use 3 nodes/);
});

test("a stopped computation names the limit that it reached, and only another process leaves an entry waiting", async () => {
  const session = await openIexSession(SEQUENCE);
  session.enter(
    "deep = fn deep -> 1 + deep.(deep) end; deep.(deep)",
    "me = self(); spawn(fn -> send(me, Sequence.fib(60)) end); receive do: (n -> n)",
  );
  expect(printed(session, "n1", ["notice"]).slice(1)).toEqual([
    "If this computation would end, try a smaller input: it needs too much memory.",
    "If this computation would end, try a smaller input: the limit is 60 million calls.",
    expect.stringMatching(/never ends. Press Ctrl\+C/),
  ]);
}, 60_000);

test("Stream has the deprecated functions that older books use", async () => {
  const session = await openIexSession(SEQUENCE);
  const streams = [
    "Stream.chunk(1..5, 2)",
    "Stream.chunk(1..5, 2, 2, [0])",
    "Stream.filter_map(1..5, &(&1 > 3), &(-&1))",
    "Stream.uniq(1..5, &rem(&1, 2))",
  ];
  expect(session.enter(...streams.map((stream) => `Enum.to_list(${stream})`))).toEqual([
    "[[1, 2], [3, 4]]",
    "[[1, 2], [3, 4], [5, 0]]",
    "[-4, -5]",
    "[1, 2]",
  ]);
});

/** A dropped folder with these files beside its sources. */
function checkoutOf(sources: readonly ProjectFile[], startup: string): string {
  const bytes = new TextEncoder().encode(startup);
  const file = { name: ".iex.exs", open: () => ({ size: bytes.length, bytes: () => bytes }) };
  const options = { dataBytes: { named: 0, others: 0 }, needsFileCalls: true };
  const reading = readCheckout({ name: "shelf", list: () => [file] }, sources, options);
  let step = reading.next();
  while (step.done !== true) step = reading.next(step.value);
  return bundleOf(step.value);
}

const SHELF = [
  {
    file: "mix.exs",
    text: `defmodule Shelf.MixProject do
  use Mix.Project
  def project, do: [app: :shelf, version: "0.1.0"]
  def application, do: [extra_applications: [:eex]]
end`,
  },
  {
    file: "lib/label.ex",
    text: 'defmodule Shelf.Label, do: def(of(jars), do: EEx.eval_string("<%= n %> jars", n: length(jars)))',
  },
];

test(".iex.exs gives its aliases and variables, and :eex gets no warning", async () => {
  const startup =
    "IEx.configure(history_size: 5)\nimport_if_available Ecto.Query\nalias Shelf.Label\njars = [:plum, :fig]";
  const session = await openIexSession(checkoutOf(SHELF, startup));
  expect(session.enter("Label.of(jars)")).toEqual(['"2 jars"']);
  expect(printed(session, "n1", ["notice"])).toEqual(["Loaded Shelf.Label."]);
});

test("a broken .iex.exs leaves the console open", async () => {
  const broken = await openIexSession(checkoutOf(SHELF, "jars = [,"));
  expect(printed(broken, "n1", ["notice"])[1]).toContain(".iex.exs is not evaluated");
  expect(broken.enter("Shelf.Label.of([])")).toEqual(['"0 jars"']);
});

test("no suggestion has a placeholder, or starts a supervisor that runs", async () => {
  const { view } = await openIexSession(`defmodule Quay do
  use Supervisor
  def start_link(name), do: Supervisor.start_link(Quay, name)
  def init(_), do: Supervisor.init([], strategy: :one_for_one)
  def pmap(collection, fun), do: fun.(collection)
  def size, do: 0
end
Supervisor.start_link([{Quay, "north"}], strategy: :one_for_one)`);
  expect(view().suggestions).toEqual(["Quay.size()"]);
});
