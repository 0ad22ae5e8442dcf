// @module-tag slow
/** The diagnosis of a session's code together with its entries. */

import { expect, it } from "vitest";
import { createDiagnosisHost } from "#api/user-code/elixir/diagnosis-host.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { withEntries } from "./entries.ts";

const JAR = `defmodule Jar do
  use Agent
  def start_link(n) when is_integer(n), do: Agent.start_link(fn -> n end, name: Jar)
  def watch, do: spawn(fn -> Process.sleep(:infinity) end)
end
`;
const MIX = `defmodule Jar.MixProject do
  use Mix.Project
  def project, do: [app: :jar, version: "1.0.0"]
end`;
const start = (size: string): string =>
  `Supervisor.start_link([{Jar, ${size}}], strategy: :one_for_one, name: Top)`;

it.each([
  ["modules", JAR, start("3")],
  ["a script", `${JAR}size = 3\nProcess.sleep(:infinity)\n`, start("size")],
  [
    "an application",
    `${JAR}defmodule App do\n  use Application\n  def start(_, _), do: ${start("3")}\nend`,
    "1",
  ],
  [
    "a library",
    bundleOf([
      { file: "lib/jar.ex", text: JAR },
      { file: "mix.exs", text: MIX },
    ]),
    start("3"),
  ],
])(
  "diagnoses what the entries have started beside %s, and guesses nothing",
  async (_, text, first) => {
    const { enter, view } = await openIexSession(text);
    enter(
      first,
      "last = v()",
      "inspect(last)",
      "flush",
      "Jar.typo()",
      "defmodule Own, do: def(go, do: Jar.watch())",
      "pid = Own.go()",
    );
    const code = withEntries({ fileName: "main.exs", text }, view().lines);
    expect(await createDiagnosisHost(code, () => undefined).diagnose(1)).toMatchObject({
      value: {
        failures: [],
        tree: [{ name: "Top", children: [{ name: "Jar" }] }],
        unsupervised: [{ line: 4 }],
      },
    });
  },
  60_000,
);

it("keeps the newest definition of a module after a crash of the shell, and reads the variables in a string", async () => {
  const { enter, view } = await openIexSession(JAR);
  enter("defmodule Own, do: def(go, do: :old)", "defmodule Own, do: def(go, do: Jar.watch())");
  enter("Process.exit(self(), :kill)");
  enter(start("3"), "last = v()", 'IO.puts("#{inspect last}")', "Own.go()");
  const code = withEntries({ fileName: "main.exs", text: JAR }, view().lines);
  expect(await createDiagnosisHost(code, () => undefined).diagnose(1)).toMatchObject({
    value: { failures: [], tree: [{ name: "Top" }], unsupervised: [{ line: 4 }] },
  });
}, 60_000);
