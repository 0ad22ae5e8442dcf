// @module-tag slow

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { evaluateTree } from "./load-tree.ts";

/** The tree with its switches, or the refusal. */
async function read(source: string | Record<string, string>, ...flips: string[]) {
  const files = Object.entries(typeof source === "string" ? { "app.ex": source } : source);
  const tree = await evaluateTree(
    files.map(([file, text]) => ({ file, text })),
    flips,
  );
  return tree.ok ? { ...JSON.parse(tree.value.json), switches: tree.value.switches } : tree.error;
}

const idsOf = (tree) => tree.children?.map(({ id }) => id).join(" ") ?? tree;
const switchesOf = (tree) => tree.switches.map(({ id }) => id);

/** The expression for the children is on line 4. */
const application = (children: string, more = "") => `defmodule App do
  use Application
  def start(_type, _args) do
    children = (${children})
    Supervisor.start_link(children, strategy: :one_for_one, name: Top)
  end
  ${more}
end`;

describe("what the code determines", () => {
  test("the example has its sentences", async () => {
    expect((await read(readFileSync("examples/application.ex", "utf8"))).assumptions).toEqual([
      "Blog.Tasks gets its children at run time; it starts empty here.",
      "The code of these is not here, so they are workers, and permanent unless the list says otherwise: Blog.Repo, Phoenix.PubSub, Blog.Search.Index, Blog.Search.Indexer, BlogWeb.Endpoint.",
    ]);
  });

  test.each([
    ["[A, nil, B] |> Enum.reject(&is_nil/1)", "", "A B"],
    ["[A, B | rest(:live, C)]", "defp rest(:dry, _), do: []\ndefp rest(_, last), do: [last]", "A B C"],
    ['for n <- 1..4, rem(n, 2) == 0, do: Supervisor.child_spec(W, id: :"w#{n}")', "", "w2 w4"],
    ["for name <- ~w(a b)a, into: [], do: %{id: name, start: {W, :go, []}}", "", "a b"],
    ['with {:ok, <<n, _::binary>>} when n > 1 <- {:ok, <<2, 3>>}, "a" <> _ <- "ab", do: [A]', "", "A"],
    ["try do Map.fetch!(%{}, :a) rescue KeyError -> [B] end", "", "B"],
    [
      "pool(3)",
      "defp pool(0), do: []\ndefp pool(n), do: pool(n - 1) ++ [%{id: n, start: {W, :go, []}}]",
      "1 2 3",
    ],
    [
      "%__MODULE__{}.all ++ kind(1)",
      "defstruct all: [A]\ndefguardp is_one(n) when n == 1\nfor {n, m} <- [{1, B}], do: defp(kind(n) when is_one(n) and n == unquote(n), do: [unquote(m)])",
      "A B",
    ],
    ["import Supervisor.Spec; [worker(A, []), supervisor(B, [], id: :b)]", "", "A b"],
    ['[A, B] |> IO.inspect(label: "children") |> dbg()', "", "A B"],
    ['Tracer.span "boot" do [A] end', "", "A"],
  ])("%s", async (children, more, ids) => {
    expect(idsOf(await read(application(children, more)))).toBe(ids);
  });

  test("child specifications come from use, overrides, macros and other files", async () => {
    const tree = await read({
      "lib/app.ex": application(
        "[Job, Supervisor.child_spec({Job, 2}, id: :second, restart: :temporary), {Gate, :north}, Off, Mailer, {Task, fn -> :ok end}, App.Pool]",
      ),
      "lib/job.ex":
        "defmodule Job do\n use GenServer, restart: :transient, shutdown: 10\n def start_link(_), do: GenServer.start_link(__MODULE__, [:a])\n def init(children), do: {:ok, children}\nend",
      "lib/gate.ex":
        "defmodule Gate do\n use Agent\n def child_spec(side), do: Supervisor.child_spec(super(side), id: side)\n def start_link(_), do: Agent.start_link(fn -> 1 end)\nend",
      "lib/off.ex":
        "defmodule Off do\n use GenServer\n def start_link(_), do: GenServer.start_link(__MODULE__, [])\n def init(_), do: :ignore\nend",
      "lib/base.ex":
        "defmodule Base.Worker do\n defmacro __using__(options) do\n quote bind_quoted: [options: options] do\n use GenServer, restart: options[:mode]\n def start_link(_), do: GenServer.start_link(__MODULE__, [])\n end\n end\nend",
      "lib/mailer.ex":
        "defmodule Mailer do\n use Base.Worker, mode: :temporary\n use Swoosh.Mailer\n plug :x\nend",
      "lib/pool.ex":
        "defmodule App.Pool do\n use DynamicSupervisor\n def start_link(_) do\n {:ok, pid} = DynamicSupervisor.start_link(__MODULE__, [])\n DynamicSupervisor.start_child(pid, Job)\n {:ok, pid}\n end\n def init(_), do: DynamicSupervisor.init(max_restarts: 9)\nend",
      "lib/unused.ex": "defmodule Unused do ) end",
      "mix.exs": "defmodule M do\n use Mix.Project\n def application, do: [mod: {App, []}]\nend",
    });
    expect(tree.children).toEqual([
      { id: "Job", restart: "transient", shutdown: 10 },
      { id: "second", restart: "temporary", shutdown: 10 },
      { id: "north" },
      { id: "Mailer", restart: "temporary" },
      { id: "Task", restart: "temporary" },
      {
        id: "App.Pool",
        strategy: "dynamic",
        intensity: 9,
        children: [{ id: "Job", restart: "transient", shutdown: 10 }],
      },
    ]);
    expect(tree.assumptions).toEqual(["Off is left out, because its start returns :ignore."]);
  });

  test.each([
    "children = [A, B]",
    "[A, B]",
    "children = [\n\u00A0 A,\n\u00A0 {B, \u201Cx\u201D},\n]",
    "def start(_, _), do: Supervisor.start_link(all(), [])\ndefp all, do: [A, B]",
    "defmodule S do\n def init(_) do\n children = [A, B]\n start(children)\n end\nend",
  ])("a fragment as people paste it: %j", async (text) => {
    const tree = await read(text);
    expect(idsOf(tree)).toBe("A B");
    expect(tree.assumptions).toContainEqual(expect.stringContaining("no strategy was found"));
  });
});

describe("what it does not determine", () => {
  test.each([
    ["if(Application.get_env(:shop, :mail), do: [A, B], else: [A])", "shop.mail", "A", "A B"],
    ["if(Application.get_env(:shop, :mail, true), do: [A, B], else: [A])", "shop.mail=false", "A B", "A"],
    ['if(System.get_env("JOBS", "1") == "1", do: [A, B], else: [A])', "JOBS", "A B", "A"],
    ["case Application.fetch_env!(:shop, :role) do :web -> [B]; _ -> [A] end", "shop.role=web", "A", "B"],
    ["if(Application.get_env(:shop, B, [])[:on], do: [A, B], else: [A])", "shop.B.on", "A", "A B"],
    ["[A] ++ Edition.paid(do: [B], else: [])", "Edition.paid", "A B", "A"],
    ["if(Mix.env() == :test, do: [B], else: [A])", "MIX_ENV=test", "A", "B"],
    ["[A | Enum.filter([B], &Flags.on?/1)]", "Flags.on.B", "A B", "A"],
    ["n = Pool.size(); Enum.filter([n > 1 && A, n <= 1 && B], & &1)", "Pool.size.gt.1", "A", "B"],
    ["if(Application.get_env(:shop, :on), do: [A], else: [])", "shop.on", "A", ""],
  ])("%s can be flipped", async (children, id, initial, flipped) => {
    const tree = await read(application(children));
    expect([idsOf(tree), switchesOf(tree)]).toEqual([initial, [id]]);
    expect(tree.assumptions).toContainEqual(
      expect.stringMatching(/^app\.ex:4: assumed that .* The opposite /),
    );
    const other = await read(application(children), id);
    expect([idsOf(other), other.switches[0].isFlipped]).toEqual([flipped, true]);
  });

  test("two tests of one setting agree, and a flip may bring the next assumption", async () => {
    const source = application(
      'on = System.get_env("A"); [W, on && X, on && System.get_env("B") && Y, !on && Z] |> Enum.filter(& &1)',
    );
    expect(idsOf(await read(source))).toBe("W Z");
    expect(switchesOf(await read(source, "A"))).toEqual(["A", "B"]);
    expect(idsOf(await read(source, "A", "B"))).toBe("W X Y");
    expect(await read(source, "C")).toContain("there is no assumption C");
  });

  describe("a last clause that is taken because no other is left", () => {
    const byRole = "case role() do :jobs -> [Jobs]; :web -> [Web] end";
    const metrics = "if(role() == :web, do: [Metrics], else: [])";
    const helpers =
      "defp role, do: Application.get_env(:shop, :role)\ndefp of(:jobs), do: [Jobs]\ndefp of(:web), do: [Web]";

    test.each([byRole, "of(role())"])("is stated, and holds for later tests: %s", async (choice) => {
      const source = application(`${choice} ++ ${metrics}`, helpers);
      const tree = await read(source);
      expect(idsOf(tree)).toBe("Web Metrics");
      expect(tree.switches[0].text).toContain("Application.get_env(:shop, :role) is :web, not :jobs.");
      expect(idsOf(await read(source, "shop.role=jobs"))).toBe("Jobs");
    });

    test("does not contradict an earlier test", async () => {
      const source = application(`${metrics} ++ ${byRole}`, helpers);
      expect(idsOf(await read(source))).toBe("Jobs");
      expect(idsOf(await read(source, "shop.role=web"))).toBe("Metrics Web");
    });
  });

  test("an assumption under which the code raises is not made", async () => {
    const source = application(
      'mode(System.get_env("MODE"))',
      'defp mode("web"), do: [A]\ndefp mode(other), do: fail(other)\ndefp fail(_), do: raise("no")',
    );
    expect(idsOf(await read(source))).toBe("A");
  });

  test.each([
    ["[A] ++ Plugins.all() ++ [B]", "A B", "app.ex:4: left out the children from Plugins.all()"],
    [
      "[A | for({m, i} <- Enum.with_index([B | more()]), do: {m, i})]",
      "A B",
      "left out the children from App.more()",
    ],
    [
      "[A | Enum.map(Application.get_env(:a, :b), &{W, &1})]",
      "A",
      "left out the children from Application.get_env(:a, :b)",
    ],
    ["Enum.reduce(Tenants.all(), [A], &[{W, &1} | &2])", "A", "left out the children from Tenants.all()"],
    ["[A, Cache.spec(1)]", "A Cache.spec", "stands for the child Cache.spec(1)"],
    ["[A, Cache.child_spec()]", "A Cache", "Cache stands for the child Cache.child_spec()"],
    ["[{W, 1} | if(Flags.on?(), do: [{W, 2}], else: [])]", "W W", "The opposite removes W (1 of 2)."],
    [
      "Registry.start_link(keys: :unique, name: Names); [A]",
      "A",
      "app.ex:4: left out a process that is started outside the tree",
    ],
    ["[Supervisor.child_spec(A, restart: Policy.get())]", "A", "the restart of A is Policy.get()"],
    ["[{W, 1}, {W, 2}]", "W W", "lists W 2 times"],
    [
      'for n <- 2..String.to_integer(System.get_env("N", "2")), do: %{id: n, start: {W, :go, []}}',
      "2",
      "removes 2, and adds children that are known only at run time",
    ],
    ["[A, nil]", "A", "nil is not a child specification, so it is left out"],
    ["[A | loop(1)]", "A", "loop/1 recurses too deeply"],
  ])("%s is reported", async (children, ids, sentence) => {
    const tree = await read(application(children, "defp loop(n), do: loop(n) ++ loop(n)"));
    expect(idsOf(tree)).toBe(ids);
    expect(tree.assumptions).toContainEqual(expect.stringContaining(sentence));
  });

  test.each([
    "for tenant <- Tenants.all(), do: Supervisor.start_child(Top, {W, tenant})",
    "Enum.each(Tenants.all(), &Supervisor.start_child(Top, {W, &1}))",
  ])("children that a loop adds later are reported: %s", async (loop) => {
    const tree = await read(application("[A]").replace("name: Top)", `name: Top)\n${loop}`));
    expect(tree.assumptions).toContainEqual(
      expect.stringContaining("app.ex:6: skipped a loop over Tenants.all()"),
    );
  });

  test("configuration files decide, by environment", async () => {
    const project = {
      "lib/app.ex": application(
        "Application.get_env(:shop, App)[:base] ++ Application.get_env(:shop, App)[:more]",
      ),
      "config/config.exs":
        'import Config\nconfig :shop, App, base: [A], more: []\nimport_config "#{config_env()}.exs"',
      "config/prod.exs": "import Config\nconfig :shop, App, more: [B]",
      "config/dev.exs": "import Config",
      "config/test.exs": "import Config\nconfig :shop, App, more: [B]",
      "config/runtime.exs":
        'import Config\nSystem.get_env("KEY") || raise "missing"\nif System.get_env("C"), do: config(:shop, App, base: [C])',
    };
    const tree = await read(project);
    expect([idsOf(tree), switchesOf(tree)]).toEqual(["A B", ["MIX_ENV=dev", "C"]]);
    expect(idsOf(await read(project, "MIX_ENV=dev", "C"))).toBe("C");
  });

  test("of several applications the largest is taken, and the others are offered", async () => {
    const files = {
      "a.ex": application("[A]"),
      "b.ex": application("[B, C]").replace("App ", "Web "),
      "x.erl": "",
    };
    const tree = await read(files);
    expect([idsOf(tree), switchesOf(tree)]).toEqual(["B C", ["root=App"]]);
    expect(tree.assumptions).toContainEqual(
      expect.stringContaining("Erlang is not read, so these files are left out: x.erl"),
    );
    expect(idsOf(await read(files, "root=App"))).toBe("A");
  });
});

test.each([
  ["children = [A,\n B", "app.ex:"],
  [application("[{Task, fn -> 1 end}, {Task, fn -> 2 end}]"), "more than one child with the id Task"],
  [
    application("Plugins.all()"),
    "none of the children is known. app.ex:4: left out the children from Plugins.all()",
  ],
  [application('raise "no database"'), "app.ex:4: (RuntimeError) no database"],
  [application("Stream.cycle([A]) |> Enum.to_list()"), "endless loop"],
  [application("Enum.reduce(1..99, [A], fn _, all -> all ++ all end)"), "endless loop"],
  [application("for n <- 1..9_999, do: %{id: n}"), "more than 500 processes"],
  ["IO.puts(1)", "found no children"],
  [
    "defmodule S do\n use Supervisor\n def init(_), do: Supervisor.init([S], [])\nend",
    "among its own children",
  ],
])("refused: %#", async (text, reason) => {
  expect(await read(text)).toContain(reason);
});
