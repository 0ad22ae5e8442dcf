// @module-tag slow

import { expect, test } from "vitest";
import { loadElixir } from "../index.ts";
import { backendFindings } from "./backends.ts";
import { Lines } from "./lines.ts";
import { SourceFacts } from "./source-facts.ts";

const { parse } = await loadElixir();

const STORE = `defmodule Store do
  @callback put(atom, term) :: :ok
end
defmodule Store.ETS do
  @behaviour Store
  def put(_key, _value), do: :ok
end`;
const READ = "Application.get_env(:shop, :store)";

function findingsWith(body: string, more: Readonly<Record<string, string>> = {}): readonly string[] {
  const files = {
    "mix.exs": "defmodule Shop.MixProject do\nuse Mix.Project\nend",
    "config/config.exs": "import Config\nconfig :shop, store: Store.ETS",
    "lib/store.ex": STORE,
    "lib/shop.ex": `defmodule Shop do\n${body}\nend`,
    ...more,
  };
  const sources = Object.entries(files).map(([file, text]) => ({ file, text }));
  return backendFindings(new SourceFacts(sources, parse), new Lines(sources), new Set()).map(
    ({ message }) => message,
  );
}

test.each([
  ["is never read", "def put(map, key, value), do: Map.put(map, key, value)"],
  ["is read and only kept", `def init(_), do: {:ok, %{store: ${READ}}}`],
  ["is only printed", `def info, do: inspect(${READ})`],
  ["shares its callback's name with a message", "def put(key), do: GenServer.call(Shop, {:put, key, 1})"],
  ["shares it with an option", "def put?(options), do: Keyword.get(options, :put, true)"],
  ["shares it with a bare message", "def put(server), do: GenServer.call(server, :put, 5_000)"],
])("a configured backend that %s is reported", (_, body) => {
  const test = {
    "test/store_test.exs": 'defmodule T do\nuse ExUnit.Case\ntest "a", do: Store.ETS.put(:a, 1)\nend',
  };
  expect(findingsWith(body, test)).toEqual([
    "Store.ETS implements Store and is configured in config/config.exs, but no code calls it.",
  ]);
});

test.each([
  ["on a value", `def save(key), do: ${READ}.put(key, 1)`],
  ["in a pipe", "def save(store, key), do: key |> store.put(1)"],
  ["on an attribute", "@store Application.compile_env(:shop, :store)\ndef save(key), do: @store.put(key, 1)"],
  ["as a capture", "def saver(store), do: &store.put/2"],
  ["by its name", "def save(key), do: Store.ETS.put(key, 1)"],
  [
    "by delegation",
    "@store Application.compile_env(:shop, :store)\ndefdelegate save(key, value), to: @store, as: :put",
  ],
  ["through apply", `def save(key), do: apply(${READ}, :put, [key, 1])`],
  ["through a piped apply", `def save(key), do: ${READ} |> apply(:put, [key, 1])`],
  [
    "through a general apply",
    `def save(key), do: run(:put, [key, 1])\ndefp run(name, args), do: apply(${READ}, name, args)`,
  ],
  ["in a task", `def save(key), do: Task.start(${READ}, :put, [key, 1])`],
  [
    "by generated functions",
    `for name <- [:put], do: def(unquote(name)(a, b), do: ${READ}.unquote(name)(a, b))`,
  ],
  ["by a dependency's macro", "use Knigge, otp_app: :shop, behaviour: Store"],
])("one that is called %s is not", (_, body) => expect(findingsWith(body)).toEqual([]));

test("a dependency may call a backend that also has one of its behaviours", () => {
  const store = STORE.replace("@behaviour Store", "@behaviour Store\n@behaviour Swoosh.Adapter");
  expect(findingsWith("", { "lib/store.ex": store })).toEqual([]);
});

test("the users of a package may call a backend that its documentation offers", () => {
  const mix = "defmodule Shop.MixProject do\nuse Mix.Project\ndef project, do: [package: []]\nend";
  expect(findingsWith("", { "mix.exs": mix })).toHaveLength(1);
  const store = STORE.replace("@behaviour Store", '@moduledoc "Keeps values in ETS."\n@behaviour Store');
  expect(findingsWith("", { "mix.exs": mix, "lib/store.ex": store })).toEqual([]);
});
