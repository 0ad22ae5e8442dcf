/** The solutions of a built-in lab that its tests check: the right ones, and those that must fail. */

import { existsSync, readFileSync } from "node:fs";
import type { LabEntry } from "#catalog/lab-entry.ts";
import { LABS } from "#catalog/labs.ts";
import { labFileName } from "#worker/labs/lab-files.ts";
import type { Lab } from "#worker/labs/model/lab.ts";
import type { LabLanguage } from "#worker/labs/model/results.ts";
import type { UserCode } from "#worker/user-code.ts";

export interface TestedSolution extends UserCode {
  readonly title: string;
}

interface Mistake {
  readonly title: string;
  /** Of the right solution in which it is planted. */
  readonly language: LabLanguage;
  /** The stage and the check that must catch it. */
  readonly stage: string;
  readonly check: string;
  readonly replace: readonly (readonly [string, string])[];
}

const EXTENSIONS: Readonly<Record<LabLanguage, string>> = { typescript: "ts", elixir: "ex" };
const LANGUAGES = Object.keys(EXTENSIONS) as LabLanguage[];
const MISTAKES = import.meta.glob<readonly Mistake[]>(
  "../../../../scenarios/*/labs/*/solutions/{wrong,second-wrong}.ts",
  {
    eager: true,
    import: "default",
  },
);

/** All labs, or the one that the environment variable LAB names. */
export const TESTED_LABS: readonly LabEntry[] = LABS.filter(({ id }) => id === (process.env["LAB"] ?? id));

export function labFileOf({ id, folder }: LabEntry): UserCode {
  return { fileName: labFileName(id), text: readFileSync(`${folder}/lab.ts`, "utf8") };
}

function read({ folder }: LabEntry, path: string, language: LabLanguage): TestedSolution {
  const file = `${path}.${EXTENSIONS[language]}`;
  const fileName = file.replace(/.*\//, "");
  return { title: fileName, fileName, text: readFileSync(`${folder}/${file}`, "utf8") };
}

/** The reference in each language, and then the second solution, which is built differently. */
export const referencesOf = (entry: LabEntry): TestedSolution[] => [
  ...LANGUAGES.map((language) => read(entry, "solutions/reference", language)),
  ...LANGUAGES.filter((language) =>
    existsSync(`${entry.folder}/solutions/second.${EXTENSIONS[language]}`),
  ).map((language) => read(entry, "solutions/second", language)),
];

export const startersOf = (entry: LabEntry): TestedSolution[] =>
  LANGUAGES.map((language) => read(entry, "starter", language));

function planted(entry: LabEntry, list: string, base: string): (TestedSolution & Mistake)[] {
  const mistakes = MISTAKES[`${entry.folder.replace("src/", "../../../../")}/solutions/${list}.ts`] ?? [];
  return mistakes.map((mistake) => {
    const right = read(entry, `solutions/${base}`, mistake.language);
    const title = base === "reference" ? mistake.title : `${mistake.title} (${right.fileName})`;
    const text = mistake.replace.reduce((source, [old, replacement]) => {
      const parts = source.split(old);
      if (parts.length === 2) return parts.join(replacement);
      throw new Error(
        `${entry.id}, "${title}": ${right.fileName} has this ${parts.length - 1} times: ${old}`,
      );
    }, right.text);
    return { ...right, ...mistake, title, text };
  });
}

/** The mistakes planted in the references, and then those in the second solution. */
export const mistakesOf = (entry: LabEntry): (TestedSolution & Mistake)[] => [
  ...planted(entry, "wrong", "reference"),
  ...planted(entry, "second-wrong", "second"),
];

/** In each language, an agent that ignores every message. */
function idleAgentsOf(id: string): TestedSolution[] {
  const typescript = `import { defineSolution } from "mabeam-live";
    export default defineSolution("${id}", { agents: { idle: { state: 0, onMessage: () => 0 } } });`;
  const elixir = `defmodule Idle do
      use MABEAM.Agent
      use MABEAM.Lab, id: "${id}"
      def init(_), do: 0
      def handle_message(_, state, _), do: state
    end`;
  return [
    { title: "silent.ts", fileName: "silent.ts", text: typescript },
    { title: "silent.ex", fileName: "silent.ex", text: elixir },
  ];
}

/** In each language, a server that never replies and one that replies `ok` to everything. */
export function idleSolutionsOf({ info: { id, server, hasAgent } }: Lab): TestedSolution[] {
  if (hasAgent) return idleAgentsOf(id);
  const typescript = (result: string): string => `
    import { defineServer, defineSolution, noreply, reply, serverChild, started } from "mabeam-live";
    const idle = defineServer("${server}", { init: () => started(0), handleCall: () => ${result}, handleCast: () => noreply(0) });
    export default defineSolution("${id}", { modules: [idle], start: () => serverChild(idle) });`;
  const elixir = (result: string): string => `defmodule Idle do
      use GenServer
      use MABEAM.Lab, id: "${id}"
      def start_link(_), do: GenServer.start_link(__MODULE__, 0, name: :${server})
      def init(state), do: {:ok, state}
      def handle_call(_, _, _), do: ${result}
      def handle_cast(_, _), do: {:noreply, 0}
    end`;
  return [
    { title: "silent.ts", text: typescript("noreply(0)") },
    { title: "always-ok.ts", text: typescript('reply("ok", 0)') },
    { title: "silent.ex", text: elixir("{:noreply, 0}") },
    { title: "always-ok.ex", text: elixir("{:reply, :ok, 0}") },
  ].map((solution) => ({ ...solution, fileName: solution.title }));
}
