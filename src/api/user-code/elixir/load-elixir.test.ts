/** A policy or the solution of a lab is judged as a whole, so what would be a warning elsewhere refuses it. */

import { describe, expect, it } from "vitest";
import { scenarioOfElixir, solutionOfElixir } from "./load-elixir.ts";

const policy = (call: string) =>
  scenarioOfElixir({
    fileName: "policy.ex",
    text: `defmodule Policy do\n def vote(_ballot, _state), do: :yes\n def unused, do: ${call}\nend`,
  });

const solution = (call: string) =>
  solutionOfElixir(
    {
      fileName: "solution.ex",
      text: `defmodule Solution do\n use MABEAM.Lab, id: "demo"\n def start_link(_), do: ${call}\nend`,
    },
    "demo",
  );

describe.each([
  ["a policy", policy],
  ["a solution", solution],
])("%s", (_kind, load) => {
  it("loads without such a call", () => expect(load(":ignore")).resolves.toBeDefined());

  it.each([
    ["Port.open(1, 2)", "Port.open/2"],
    ["Enum.mpa([], 1)", "Did you mean Enum.map/2?"],
  ])("is refused for %s before it runs", (call, text) => expect(load(call)).rejects.toThrow(text));
});
