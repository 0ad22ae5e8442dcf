/** Access rights, and what no recording of Elixir can show: `:telemetry`, which is not installed beside it, virtual time, and costs. */

import { describe, expect, it } from "vitest";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import { loadElixir, runScript } from "./index.ts";
import { ETS_COUNTERS } from "./natives/tables/ets-counters.ts";
import { ETS_OBJECTS } from "./natives/tables/ets-objects.ts";
import { ETS_SELECTION } from "./natives/tables/ets-selection.ts";
import { ETS_TABLES } from "./natives/tables/ets-tables.ts";
import { itemsOf, lengthOf, listOf } from "./terms/lists.ts";

const elixir = await loadElixir();

function linesOf(text: string): string[] {
  let printed = "";
  const code = runScript(elixir.compile({ file: "test.exs", text }), {
    write: (_device, bytes) => (printed += bytes),
  });
  expect(code, printed).toBe(0);
  return printed.trimEnd().split("\n");
}

describe("a table's access rights", () => {
  it.each([
    ["private", "[false, false, false, false, false]"],
    ["protected", "[true, true, false, false, false]"],
    ["public", "[true, true, true, true, true]"],
  ])("of a %s table let its owner do everything, and others %s", (access, allowed) => {
    const lines = linesOf(`
      table = :ets.new(:table, [:${access}])
      calls = [lookup: [:k], tab2list: [], insert: [{:k, 1}], update_counter: [:n, 1, {:n, 0}], delete: [:k]]
      attempt = fn ->
        for {name, args} <- calls do
          try do
            apply(:ets, name, [table | args])
            true
          rescue
            ArgumentError -> false
          end
        end
      end
      IO.inspect(attempt.())
      IO.inspect(Task.await(Task.async(attempt)))`);
    expect(lines).toEqual(["[true, true, true, true, true]", allowed]);
  });
});

describe(":telemetry", () => {
  it("runs the handlers of an event in the calling process, until they are detached", () => {
    const lines = linesOf(`
      me = self()
      handler = fn event, measurements, metadata, config -> IO.inspect({event, measurements, metadata, config, self() == me}) end
      Task.await(Task.async(fn -> :telemetry.attach_many("log", [[:web, :start], [:db, :query]], handler, :config) end))
      IO.inspect(:telemetry.attach("log", [:other], handler, nil))
      :telemetry.execute([:db, :query], %{rows: 2}, %{table: "users"})
      :telemetry.execute([:web], %{rows: 2})
      IO.inspect(for handler <- :telemetry.list_handlers([:web]), do: {handler.id, handler.event_name})
      IO.inspect({:telemetry.detach("log"), :telemetry.detach("log"), :telemetry.execute([:db, :query], %{})})`);
    expect(lines).toEqual([
      "{:error, :already_exists}",
      '{[:db, :query], %{rows: 2}, %{table: "users"}, :config, true}',
      '[{"log", [:web, :start]}]',
      "{:ok, {:error, :not_found}, :ok}",
    ]);
  });

  it("detaches and reports a handler that raises, and still runs the others", () => {
    const lines = linesOf(`
      :telemetry.attach(:bad, [:job], fn _, _, _, _ -> raise "broken" end, nil)
      :telemetry.attach(:good, [:job], fn _, _, _, _ -> IO.puts("good") end, nil)
      :telemetry.attach(:watch, [:telemetry, :handler, :failure], fn _, _, about, _ -> IO.puts("failed #{about.handler_id}") end, nil)
      for _ <- 1..2, do: :ok = :telemetry.execute([:job], %{})`);
    expect(lines.filter((line) => /^(good|failed)/.test(line))).toEqual(["failed bad", "good", "good"]);
    expect(lines.join("\n")).toContain("[error] Handler :bad has failed and has been detached");
  });

  it("measures a span, and raises again what its function raises", () => {
    const lines = linesOf(`
      handler = fn [_, stage], measurements, metadata, _ ->
        {context, metadata} = Map.pop(metadata, :telemetry_span_context)
        IO.inspect({stage, measurements[:duration] && round(measurements.duration / 1_000_000), measurements[:rows], Map.delete(metadata, :stacktrace), is_reference(context)})
      end
      :telemetry.attach_many(:spans, for(stage <- [:start, :stop, :exception], do: [:job, stage]), handler, nil)
      IO.inspect(:telemetry.span([:job], %{id: 1}, fn -> {Process.sleep(3), %{rows: 5}, %{done: true}} end))
      try do: :telemetry.span([:job], %{id: 2}, fn -> throw(:up) end), catch: (thrown -> IO.inspect(thrown))`);
    expect(lines).toEqual([
      "{:start, nil, nil, %{id: 1}, true}",
      "{:stop, 4, 5, %{done: true}, true}",
      ":ok",
      "{:start, nil, nil, %{id: 2}, true}",
      "{:exception, 0, nil, %{id: 2, kind: :throw, reason: :up}, true}",
      ":up",
    ]);
  });
});

it("begins a run on 1 January 2020, and moves the clocks with virtual time", () => {
  const lines = linesOf(`
    IO.puts(DateTime.utc_now())
    IO.inspect(:timer.tc(fn -> Process.sleep(:timer.hours(36)) end, :second))
    IO.puts(NaiveDateTime.utc_now(:second))`);
  expect(lines).toEqual(["2020-01-01 00:00:00.000000Z", "{129600, :ok}", "2020-01-02 12:00:00"]);
});

it("finds the rows of one ETS key, or of a key's beginning, without reading all keys", () => {
  const ets = { ...ETS_TABLES, ...ETS_OBJECTS, ...ETS_COUNTERS, ...ETS_SELECTION };
  const read = new Set();
  const watched = (key) => new Proxy(key, { get: (target, field) => read.add(target) && target[field] });
  const rows = Array.from({ length: 4000 }, (_, index) => [watched([index >> 1, index & 1]), 0]);
  const results = otpWorld([]).perform((ctx) => {
    const table = ets["new/2"](ctx, "rows", listOf(["ordered_set"]));
    ets["insert/2"](ctx, table, listOf(rows));
    read.clear();
    return [
      ets["update_counter/3"](ctx, table, [500, 0], 7),
      itemsOf(ets["match/2"](ctx, table, [[500, "_"], "$1"])).map(itemsOf),
      [...ets["next/2"](ctx, table, [900, 1])],
      lengthOf(ets["match/1"](ctx, ets["match/3"](ctx, table, "_", 2)[1])[0]),
      ets["match_delete/2"](ctx, table, [[1700, 1], "_"]),
      ets["info/2"](ctx, table, "size"),
    ];
  });
  expect(results).toEqual([7, [[7], [0]], [901, 0], 2, true, 3999]);
  expect(read.size).toBeGreaterThan(0);
  expect(read.size).toBeLessThan(200);
});
