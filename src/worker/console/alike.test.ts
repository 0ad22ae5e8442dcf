// @module-tag slow
/** A scenario's console and the Playground give the answers of iex 1.19, and of a script. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readTranscript } from "#analysis/console/transcript.ts";
import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { World } from "#beam/world/world.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { loadConsole } from "../load-console.ts";

interface Console {
  readonly world: World;
  readonly enter: (text: string) => string | undefined;
}

async function openPlayground(script = ""): Promise<Console> {
  const { driver, enter } = await openIexSession(script);
  return { world: driver.run.world, enter: (text) => enter(text)[0] };
}

async function openScenario(): Promise<Console> {
  await loadConsole();
  const run = openRun("supervision-basics", 1);
  const { world } = run;
  const enter = (text: string): string | undefined => {
    giveInput(world, { kind: "console", target: "n1", text });
    do run.advance(world.nowUs + 20_000, Number.POSITIVE_INFINITY);
    while (readTranscript(world.nodes, world.nodes[0]).unfinished > 0 && !run.stopped);
    return readTranscript(world.nodes, world.nodes[0]).lines.findLast(({ number }) => number > 0)?.text;
  };
  return { world, enter };
}

const COSTS = readFileSync("src/elixir/programs/time/costs.exs", "utf8").split(/^Enum\.each/m)[0];

describe.each([
  ["the Playground", openPlayground],
  ["a scenario's console", openScenario],
])("%s", (_name, open) => {
  it("takes time for messages and library calls", async () => {
    const { enter } = await open();
    enter(COSTS);
    expect(
      enter(
        "Costs.comparisons() |> Enum.split_with(&elem(&1, 1)) |> then(&{length(elem(&1, 0)), elem(&1, 1)})",
      ),
    ).toBe("{12, []}");
  });

  it("compiles an entry with only the variables that it names", async () => {
    const { world, enter } = await open();
    enter(Array.from({ length: 100 }, (_, index) => `x${index} = ${index}`).join("\n"));
    enter("ok? = true; größe = 2");
    expect(enter('alias String, as: S; {x7, "#{x8}", ok?, größe, x9 != 9}')).toBe('{7, "8", true, 2, false}');
    const history = world.nodes[0].tables.get(CONSOLE_TABLE)?.get("history");
    expect(history.at(-1)[2]).toEqual(["x7", "x8", "ok?", "größe", "x9"]);
    expect(enter("x7 = x7 + 1; if true, do: x8 = 0")).toBe("0");
    expect(enter("{x7, x8, x99}")).toBe("{8, 8, 99}");
  });

  it("has all variables for code that does not name them", async () => {
    const { enter } = await open();
    enter("a = 1; b = 2");
    enter(`defmodule M do
      defmacro bump, do: quote(do: var!(a) = var!(a) + 1)
      defmacro names, do: Keyword.keys(Macro.Env.vars(__CALLER__))
    end; require M`);
    expect(enter("M.bump()")).toBe("2");
    expect(enter("M.names()")).toBe("[:a, :b]");
    expect(enter("binding()")).toBe("[a: 2, b: 2]");
    expect(enter("Macro.Env.vars(__ENV__)")).toBe("[a: nil, b: nil]");
    expect(enter("c + 1")).toContain('undefined variable "c"');
  });

  it("compiles code while it runs, and gives its variables to a module's body", async () => {
    const { enter } = await open();
    expect(enter('Code.eval_string("1 + n", n: 1)')).toBe("{2, [n: 1]}");
    enter("limit = map_size(%{self() => 1})");
    enter("defmodule A do @limit limit; def limit, do: @limit end");
    expect(enter("A.limit()")).toBe("1");
    enter("defmodule A do def limit, do: 2 end");
    expect(enter("A.limit()")).toBe("2");
  });

  it("prints as IEx.configure says", async () => {
    const { enter } = await open();
    expect(enter("[65]")).toBe('~c"A"');
    enter("IEx.configure(inspect: [charlists: :as_lists])");
    enter("IEx.configure(inspect: [limit: 2], history_size: 1)");
    expect(enter("[65, 66, 67]")).toBe("[65, 66, ...]");
    expect(enter("v(-2)")).toContain("v(-2) is out of bounds");
    expect(enter("IEx.configure(colour: 1)")).toContain("(ArgumentError) invalid configuration {:colour, 1}");
  });

  it("describes a term with i/1", async () => {
    const { world, enter } = await open();
    enter("i :a");
    const { lines } = readTranscript(world.nodes, world.nodes[0]);
    expect(lines.map(({ text }) => text).join("")).toContain("Term\n  :a\nData type\n  Atom\n");
  });
});

it("keeps the variables of a long script", async () => {
  const script = Array.from({ length: 1000 }, (_, index) => `x${index} = abs(${index})`).join("\n");
  const { enter } = await openPlayground(script);
  expect(enter("{x0, x999, length(binding())}")).toBe("{0, 999, 1000}");
});
