/** The solutions of a built-in lab that its tests check: the right ones, and those that must fail. */

import { existsSync, readFileSync } from "node:fs";
import type { Lab } from "#analysis/labs/lab.ts";
import type { LabLanguage } from "#analysis/labs/results.ts";
import type { LabEntry } from "#catalog/lab-entry.ts";
import { LABS } from "#catalog/labs.ts";
import { labFileName } from "#worker/labs/lab-files.ts";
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

/** A solution that avoids the lab's work: a supervised server with a fixed answer, or the starter with replacements. */
type Shortcut = { readonly title: string } & (
  | {
      /** An expression in `request`, `config`, `nowMs` and `ctx`. Undefined sends no reply. */
      readonly answer: string;
      /** Statements that run every 50 ms, and can read `config` and `nowMs` too. */
      readonly tick?: string;
    }
  | Pick<Mistake, "replace">
);

const SHORTCUTS = import.meta.glob<readonly Shortcut[]>(
  "../../../../scenarios/*/labs/*/solutions/shortcuts.ts",
  { eager: true, import: "default" },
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

function pathOfList({ folder }: LabEntry, list: string): string {
  return `${folder.replace("src/", "../../../../")}/solutions/${list}.ts`;
}

function replaceIn({ fileName, text }: UserCode, replace: Mistake["replace"], title: string): string {
  return replace.reduce((source, [old, replacement]) => {
    const parts = source.split(old);
    if (parts.length === 2) return parts.join(replacement);
    throw new Error(`"${title}": ${fileName} has this ${parts.length - 1} times: ${old}`);
  }, text);
}

function planted(entry: LabEntry, list: string, base: string): (TestedSolution & Mistake)[] {
  return (MISTAKES[pathOfList(entry, list)] ?? []).map((mistake) => {
    const right = read(entry, `solutions/${base}`, mistake.language);
    const title = base === "reference" ? mistake.title : `${mistake.title} (${right.fileName})`;
    return { ...right, ...mistake, title, text: replaceIn(right, mistake.replace, title) };
  });
}

/** The mistakes planted in the references, and then those in the second solution. */
export const mistakesOf = (entry: LabEntry): (TestedSolution & Mistake)[] => [
  ...planted(entry, "wrong", "reference"),
  ...planted(entry, "second-wrong", "second"),
];

function writeFixedServer({ info: { id, server } }: Lab, answer: string, tick = ""): string {
  return `import { address, call, cast, defineServer, defineSolution, defineSupervisor, noreply, reply, serverChild, started, supervisorChild } from "mabeam-live";
    const fixed = defineServer("${server}", {
      init(ctx, config) {
        ctx.sendAfter(50_000, ctx.self, "tick");
        return started(config);
      },
      *handleCall(ctx, request, _from, config) {
        const nowMs = ctx.now() / 1000;
        const answer = ${answer};
        return answer === undefined ? noreply(config) : reply(answer, config);
      },
      handleCast: (_ctx, _message, config) => noreply(config),
      *handleInfo(ctx, _message, config) {
        const nowMs = ctx.now() / 1000;
        ctx.sendAfter(50_000, ctx.self, "tick");
        ${tick}
        return noreply(config);
      },
    });
    const root = defineSupervisor("root", (_ctx, config) => ["ok", [{ intensity: 99, period: 1 }, [serverChild(fixed, config)]]]);
    export default defineSolution("${id}", { modules: [root, fixed], start: (config) => supervisorChild(root, config) });`;
}

/** The solutions that were written for this lab to get points without doing its work. */
export function listShortcuts(entry: LabEntry, lab: Lab): TestedSolution[] {
  const starter = read(entry, "starter", "typescript");
  return (SHORTCUTS[pathOfList(entry, "shortcuts")] ?? []).map(({ title, ...shortcut }) => ({
    title,
    fileName: "shortcut.ts",
    text:
      "replace" in shortcut
        ? replaceIn(starter, shortcut.replace, title)
        : writeFixedServer(lab, shortcut.answer, shortcut.tick),
  }));
}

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
