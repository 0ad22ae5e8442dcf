/** `conformance`: scenarios as JSON lines on standard input, traces as JSON lines on standard output. */

import { once } from "node:events";
import { readLines } from "#api/node/files.ts";
import { type CommandBody, fail, parseOptions } from "#api/node/subcommand.ts";
import { type ConformanceScenario, runConformanceScenario } from "../conformance/index.ts";

const USAGE = `usage: mabeam conformance < scenarios.jsonl

Reads one JSON object per line, {"id","suite","scenario"}, and writes {"id","trace"} for each as soon as it has run, in the
order of the lines, or {"id","error"} for one that could not be run. Every scenario starts on a fresh node. The format of
scenarios and traces is that of the corpus in src/testing/conformance/corpus.
Exit code 0 when every scenario has run, 1 otherwise; standard error gives the line and the cause.`;

export const conformanceCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, { values: [], flags: [] });
    if (!parsed.ok) return fail(`${parsed.error}. The input is read from standard input: conformance < FILE`);
    let number = 0;
    let failures = 0;
    for await (const line of readLines(process.stdin)) {
      if (!line.ok) return fail(`standard input: ${line.error}`);
      number++;
      const answer = answerLine(line.value);
      if (answer === undefined) continue;
      if (answer.failure !== undefined) {
        failures++;
        process.stderr.write(`conformance: line ${number}: ${answer.failure}\n`);
      }
      if (!process.stdout.write(`${answer.line}\n`)) await once(process.stdout, "drain");
    }
    return failures === 0 ? 0 : 1;
  },
};

// A JSON line `{id, suite, scenario}` is answered by a line `{id, trace}`, or `{id, error}` when it could not be run; a blank
// line by nothing. Every scenario gets a fresh node, so answers depend on their own line only and come in the order of the lines.

export interface Answer {
  /** The JSON line to write. */
  readonly line: string;
  /** Why the scenario could not be run; undefined when there is a trace. */
  readonly failure: string | undefined;
}

/** The answer to one line; undefined for a blank one. */
export function answerLine(line: string): Answer | undefined {
  if (line.trim() === "") return undefined;
  let id: unknown = null;
  try {
    const request: unknown = JSON.parse(line);
    if (!isObject(request)) throw new Error("the line is not a JSON object");
    id = request["id"] ?? null;
    const scenario = checkedScenario(request["scenario"]);
    return { line: JSON.stringify({ id, trace: runConformanceScenario(scenario) }), failure: undefined };
  } catch (error) {
    const failure = error instanceof Error ? error.message : String(error);
    return { line: JSON.stringify({ id, error: failure }), failure };
  }
}

type Fields = { readonly [key: string]: unknown };

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function checkedScenario(scenario: unknown): ConformanceScenario {
  if (scenario === undefined) throw new Error("the line has no scenario");
  if (!isObject(scenario)) throw new Error("the scenario is not a JSON object");
  const { actors, steps } = scenario;
  if (!Array.isArray(actors)) throw new Error("the scenario has no list of actors");
  if (!Array.isArray(steps)) throw new Error("the scenario has no list of steps");
  for (const [index, actor] of actors.entries()) {
    const name = isObject(actor) ? actor["name"] : actor;
    if (typeof name !== "string") throw new Error(`actor ${index} has no name`);
  }
  for (const [index, step] of steps.entries()) {
    const wrong = wrongWithStep(step);
    if (wrong !== undefined) throw new Error(`step ${index} ${wrong}`);
  }
  return scenario as unknown as ConformanceScenario;
}

function wrongWithStep(step: unknown): string | undefined {
  if (!isObject(step)) return "is not a JSON object";
  const { advance, p, ops } = step;
  if (advance !== undefined) {
    const isTime = typeof advance === "number" && Number.isFinite(advance) && advance >= 0;
    return isTime ? undefined : `advances by ${JSON.stringify(advance)}, which is not a time in ms`;
  }
  if (typeof p !== "string") return "neither advances nor names a process";
  if (!Array.isArray(ops)) return "has no list of operations";
  const nameless = ops.findIndex((op) => !isObject(op) || typeof op["op"] !== "string");
  return nameless < 0 ? undefined : `has an operation without a name, number ${nameless}`;
}
