import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { treeJsonOf } from "./tree-source.ts";

function read(text: string) {
  const json = treeJsonOf(text);
  return json.ok ? JSON.parse(json.value) : json.error;
}

test("an application with a nested supervisor", () => {
  expect(read(readFileSync("examples/application.ex", "utf8"))).toMatchObject({
    id: "Blog.Supervisor",
    strategy: "one_for_one",
    children: [
      { id: "Blog.Repo" },
      { id: "Phoenix.PubSub" },
      { id: "Blog.Tasks", strategy: "dynamic" },
      {
        id: "Blog.Search",
        strategy: "rest_for_one",
        intensity: 5,
        children: [{ id: "Blog.Search.Index" }, { id: "Blog.Search.Indexer" }],
      },
      { id: "BlogWeb.Endpoint" },
    ],
  });
});

test("every form of child specification, attributes, pipes and local functions", () => {
  const tree = read(`
    defmodule Job do
      use GenServer, restart: :transient, shutdown: 10_000
    end
    defmodule App do
      @max 10
      def start(_, _) do
        children = [
          Job, # a comment
          Supervisor.child_spec({Job, 2}, id: :second, restart: :temporary),
          %{id: :plain, start: {Job, :start_link, []}},
          %{:id => :inner, :start => {Supervisor, :start_link, [[A], [strategy: :one_for_all]]}},
          {Task, fn -> :ok end},
          :poolboy.child_spec(:pool, [])
        ] ++ more()
        opts = [strategy: :rest_for_one, max_restarts: @max, max_seconds: config()]
        children |> Supervisor.start_link(opts)
      end
      defp more, do: [__MODULE__.Last]
    end`);
  expect(tree).toEqual({
    id: "App",
    strategy: "rest_for_one",
    intensity: 10,
    children: [
      { id: "Job", restart: "transient", shutdown: 10_000 },
      { id: "second", restart: "temporary", shutdown: 10_000 },
      { id: "plain" },
      { id: "inner", strategy: "one_for_all", children: [{ id: "A" }] },
      { id: "Task", restart: "temporary" },
      { id: "App.Last" },
    ],
    assumptions: [
      expect.stringContaining("max_seconds of App is config()"),
      expect.stringContaining("Line 14: left out :poolboy.child_spec"),
      expect.stringContaining("A, App.Last"),
    ],
  });
});

test.each([
  "children = [A, B]",
  "[A, B]",
  "```elixir\r\nchildren = [\r\n\u00A0 A,\r\n\u00A0 {B, \u201Cx\u201D},\r\n]\r\n```",
  "children = [A, B] ++ if(x, do: [C], else: [])",
  "defmodule S do\n def init(_) do\n children = [A, B]\n start(children)\n end\nend",
])("a fragment as people paste it: %j", (text) => {
  const { children, assumptions } = read(text);
  expect(children).toEqual([{ id: "A" }, { id: "B" }]);
  expect(assumptions).toContainEqual(expect.stringContaining("no strategy was found"));
});

test.each([
  ["children = [A,\n B", "line 2: the code ends too early"],
  ["children = [{W, 1}, {W, 2}]", "more than one child with the id W"],
  ["IO.puts(1)", "found no children"],
  ["defmodule S do\n def init(_), do: Supervisor.init([S], [])\nend", "among its own children"],
  [" ", "no code"],
  ["#".repeat(200_001), "at most 200 kB"],
])("refused: %#", (text, reason) => {
  expect(read(text)).toContain(reason);
});

test("code that would expand without end is cut off", () => {
  const doubling = `a = [A]\n${"a = a ++ a\n".repeat(100)}children = [B] ++ f()\ndef f, do: f() ++ f()`;
  expect(() => read(doubling)).not.toThrow();
});

test("JSON may come in a code fence too", () => {
  expect(read('```json\r\n{"children": []}\r\n```\r\n')).toEqual({ children: [] });
});
