/** `mabeam iex`: an Elixir console on a node of a running scenario. */

import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { nextEntryNumber } from "#analysis/console/transcript.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { outputPath, readLines, readText } from "#api/node/files.ts";
import { PLAN_USAGE, type RunPlan } from "#api/node/run-options.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  note,
  type ParsedOptions,
  parseOptions,
} from "#api/node/subcommand.ts";
import { NOTHING_TO_RUN } from "#api/user-code/code-error.ts";
import { err, INPUT_LIMITS, type Result } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { consoleRuntime, ENTRY_LENGTH_MAX } from "#beam/world/console.ts";
import { nodeIndexOf } from "#beam/world/input.ts";
import { journalOf } from "#beam/world/journal.ts";
import type { World } from "#beam/world/world.ts";
import { isIncomplete } from "#elixir/console/incomplete.ts";
import { readLeader, readServer } from "#foundation/consensus/index.ts";
import { loadConsole } from "#worker/load-console.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { isProjectPath } from "../code-file.ts";
import { type FailedGuess, failedGuessOf } from "../failed-guess.ts";
import { INCLUDE_PRIVATE, noteFilesLeftOut } from "../private-files.ts";
import {
  finishStart,
  notesOf,
  openPlan,
  otherVersionNotes,
  planOf,
  planOptions,
  runPlan,
} from "../run-plan.ts";
import { impliedScenario, runName } from "../settings.ts";
import { LANDING_NOTE, LANDING_OPTIONS, readLandingScript } from "./landing-script.ts";
import type { Session, Write } from "./session.ts";

/** By then the services of every built-in scenario have started. */
const START_US = 2_000_000;
/** Longer than the start of an Elixir application may take. */
const STARTED_WITHIN_US = 120_000_000;
const READY_WITHIN_US = 30_000_000;
const SCRIPT_WAIT_US = 65_000_000;
const WAIT = `${SCRIPT_WAIT_US / 1e6}s`;

const USAGE = `usage: mabeam iex [SCENARIO] [options]
       echo 'Process.registered()' | mabeam iex

An Elixir console on one node of a running scenario (docs/playground.md). SCENARIO is platform by default, and may be your own code.
Virtual time passes only while an entry waits, and for 100 ms after each, so the same lines always give the same run.
An entry may have several lines and ${ENTRY_LENGTH_MAX} characters.
Elixir source starts as under run. If that finds nothing to start, or its guess of start_link fails, --playground applies.
A script that calls the platform's modules without defining them is the first entry on the page's landing run, at ${LANDING_OPTIONS.until}.

  --playground      load Elixir source as iex -S mix does: on one node, with a script's variables in the console, and
                    starting only a declared application or simulation
  --node NAME       the console's node (default n1)
  --wait TIME       virtual time after which an entry is interrupted (default ${WAIT})
  --echo            print each piped line after its prompt
  --save FILE       write the session as a journal, which the page and --input replay
  --include-private embed your table and the project's git-ignored files in that journal
${PLAN_USAGE.replace(/^ {2}--until .*/m, "  --until TIME      virtual time of the first entry (default 2s, or when Raft has a leader; or the journal's end)")}

Exit code 0, also after an entry that raised; 1 when an invariant was violated or the node stays down; 2 for a usage error.`;

const OPTIONS = planOptions({
  values: ["node", "wait", "save"],
  flags: ["echo", "playground", INCLUDE_PRIVATE],
});

export interface Streams {
  readonly stdin: Readable & { readonly isTTY?: boolean };
  readonly stdout: Writable & { readonly isTTY?: boolean };
  readonly stderr: Writable;
}

function withDefaults(options: ParsedOptions): ParsedOptions {
  const { positional, values } = options;
  const isNamed = positional.length > 0 || values.has("input") || impliedScenario(values) !== undefined;
  return isNamed ? options : { ...options, positional: ["platform"] };
}

/** A cluster with Raft takes no proposal until it has a leader. */
function runUntilReady(run: Run, { scenario, parameters }: RunPlan): void {
  const { world } = run;
  const isLeaderless = (): boolean =>
    world.nodes.some((node) => readServer(node) !== undefined) && readLeader(world.nodes) === undefined;
  run.advance(START_US + (scenario.startUpUs?.(parameters, world.resources) ?? 0), Number.POSITIVE_INFINITY);
  finishStart(run, STARTED_WITHIN_US);
  while (isLeaderless() && world.nowUs < READY_WITHIN_US && !run.stopped)
    run.advance(world.nowUs + START_US / 2, Number.POSITIVE_INFINITY);
}

/** Tries the start on a run of its own, without the plan's faults. */
function failedGuessIn(plan: RunPlan): FailedGuess | undefined {
  if (!plan.scenario.guessedStarts?.length) return undefined;
  const run = openPlan({ ...plan, inputs: [] }, { checks: true, isLean: true });
  runUntilReady(run, plan);
  return failedGuessOf(plan.scenario, run.checks.firstViolation);
}

async function planOfConsole(options: ParsedOptions): Promise<Result<RunPlan>> {
  const { positional, values, flags } = options;
  if (!flags.has("playground")) {
    const plan = await planOf(options, undefined, "application");
    const failed = plan.ok && !values.has("input") ? failedGuessIn(plan.value) : undefined;
    const calls = (plan.ok && !values.has("input") && plan.value.scenario.guessedStarts) || [];
    if (failed === undefined && calls.length > 0)
      note(`mabeam guessed ${calls.join(" and ")}; to start your processes yourself, add --playground`);
    if (failed !== undefined) note(`${failed.guess} That failed, so the modules are only loaded.`);
    else if (plan.ok || !plan.error.endsWith(NOTHING_TO_RUN)) return plan;
  } else if (!isProjectPath(positional[0] ?? ""))
    return err("--playground needs Elixir files or a project folder");
  return planOf(options, undefined, "session");
}

const NO_OPTIONS: ParsedOptions = { positional: [], values: new Map(), flags: new Set() };

/** The user's options win over those of the landing run. */
function onLandingRun({ values, flags }: ParsedOptions): ParsedOptions {
  note(LANDING_NOTE);
  return {
    positional: [],
    values: new Map([...Object.entries(LANDING_OPTIONS), ...values]),
    flags: new Set([...flags, "preset"].filter((flag) => flag !== "playground")),
  };
}

/** For `mabeam elixir`. Returns the exit code. */
export async function runLandingScript(
  script: string,
  seed: string | undefined,
  write: Write,
): Promise<number> {
  const values = new Map(seed === undefined ? [] : [["seed", seed]]);
  const plan = await planOfConsole(withDefaults(onLandingRun({ ...NO_OPTIONS, values })));
  if (!plan.ok) return fail(plan.error);
  const loaded = await loadConsole();
  if (!loaded.ok) return fail(loaded.error);
  await loadSimd();
  const run = openPlan(plan.value, { checks: false, isLean: true });
  runPlan(run, plan.value);
  const { Session } = await import("./session.ts");
  const session = new Session(run, run.world.nodes[0] as Node, SCRIPT_WAIT_US, write);
  session.answerDevice = "stderr";
  await session.evaluate(script);
  return session.exitCode ?? (session.hasSucceeded ? 0 : 1);
}

function readScriptArgument({
  positional: [path = "", ...others],
}: ParsedOptions): Result<string> | undefined {
  const text = others.length === 0 && /\.exs?$/.test(path) ? readText(path, INPUT_LIMITS.bytes) : undefined;
  return text?.ok ? readLandingScript(text.value) : undefined;
}

export async function runIex(args: readonly string[], { stdin, stdout, stderr }: Streams): Promise<number> {
  const given = parseOptions(args, OPTIONS);
  if (!given.ok) return fail(`iex: ${given.error}`);
  const script = given.value.values.has("input") ? undefined : readScriptArgument(given.value);
  if (script?.ok === false) return fail(`iex: ${script.error}`);
  const options = script === undefined ? given.value : onLandingRun(given.value);
  const { values, flags } = options;
  const waitUs = durationOption(values, "wait", WAIT, 1_000);
  if (!waitUs.ok) return fail(waitUs.error);
  const path = outputPath("save", values.get("save"));
  if (!path.ok) return fail(path.error);
  const plan = await planOfConsole(withDefaults(options));
  if (!plan.ok) return fail(plan.error);
  const loaded = await loadConsole();
  if (!loaded.ok) return fail(loaded.error);
  const run = openPlan(plan.value, { checks: true, isLean: true });
  const { world } = run;
  const name = values.get("node") ?? "n1";
  const node = world.nodes[nodeIndexOf(name, world.nodes.length) ?? -1];
  if (node === undefined)
    return fail(`--node: there is no node "${name}"; the last one is n${world.nodes.length}`);
  if (values.has("until") || values.has("input")) runPlan(run, plan.value);
  else runUntilReady(run, plan.value);
  for (const text of otherVersionNotes(plan.value, run)) note(text);
  const write: Write = (device, text) => (device === "stdio" ? stdout : stderr).write(text);
  const session = new (await import("./session.ts")).Session(run, node, waitUs.value, write);
  if (!values.has("input")) session.printStart();
  if (run.stopped) session.reportViolation();
  await session.awaitScripts();
  if (script !== undefined) await session.evaluate(script.value);
  let refusal: string | undefined;
  if (stdin.isTTY === true && stdout.isTTY === true) {
    const title = `${runName(world.scenario.id, world.parameters)}, seed ${world.seed}, at ${world.nowUs / 1e6} s`;
    stdout.write(`Elixir on ${node.name} of ${title}. Type h for help, Ctrl+D to leave.\n`);
    session.printSuggestions();
    await readTerminal(session, stdin, stdout);
  } else refusal = await readPiped(session, stdin, flags.has("echo") ? write : undefined);
  for (const text of notesOf({ ...plan.value, inputs: [], otherEngine: undefined }, outcomesOf(run), run))
    note(text);
  if (path.value !== undefined) saveJournal(path.value, world, flags.has(INCLUDE_PRIVATE));
  if (refusal !== undefined) return fail(`iex: ${refusal}`);
  return session.exitCode ?? (run.checks.firstViolation === undefined ? 0 : 1);
}

function saveJournal(path: string, world: World, includesPrivate: boolean): void {
  const journal = journalOf(world, includesPrivate);
  writeFileSync(path, `${JSON.stringify(journal, null, 2)}\n`);
  noteFilesLeftOut(journal, includesPrivate);
}

export const iexCommand: CommandBody = {
  usage: USAGE,
  run: (args) => runIex(args, process),
};

// Collects lines into entries, from a terminal or from a pipe.

const TOO_LONG = `an entry may have ${ENTRY_LENGTH_MAX} characters`;
const HISTORY_LINES = 1_000;
/** As in iex, this line drops an unfinished entry. */
const BREAK = "#iex:break";

const isBlank = (text: string): boolean => /^\s*(#.*)?$/.test(text);

function promptOf({ node }: Session, isContinued: boolean): string {
  return `${isContinued ? "..." : "iex"}(${node.name})${nextEntryNumber(node)}> `;
}

/** The unfinished entry with one more line. */
function withLine(pending: string, line: string): string {
  if (line.trim() === BREAK) return "";
  if (pending !== "") return `${pending}\n${line}`;
  return isBlank(line) ? "" : line;
}

/** `echo` gets each line after its prompt. Returns why the input was refused, if it was. */
async function readPiped(
  session: Session,
  input: Readable,
  echo: Write | undefined,
): Promise<string | undefined> {
  let [pending, number] = ["", 0];
  for await (const read of readLines(input)) {
    if (!read.ok) return read.error;
    const line = read.value;
    const isContinued = pending !== "";
    pending = withLine(pending, line);
    number++;
    if (pending.length > ENTRY_LENGTH_MAX) return `line ${number}: ${TOO_LONG}`;
    if (pending === "") continue;
    echo?.("stdio", `${promptOf(session, isContinued)}${line}\n`);
    if (isIncomplete(pending)) continue;
    await session.evaluate(pending);
    pending = "";
    if (session.exitCode !== undefined) break;
  }
  // The compiler says what is missing.
  if (pending !== "") await session.evaluate(pending);
  return undefined;
}

/** Ctrl+C interrupts a running entry or drops an unfinished one. At an empty prompt it ends the session, as Ctrl+D does. */
async function readTerminal(session: Session, input: Readable, output: Writable): Promise<void> {
  const completer = (text: string): [readonly string[], string] => {
    const { prefix, choices } = consoleRuntime().complete(session.node, text);
    return [choices, prefix];
  };
  const terminal = createInterface({ input, output, completer, terminal: true, historySize: HISTORY_LINES });
  let [pending, isRunning, isClosed] = ["", false, false];
  const prompt = (): void => {
    terminal.setPrompt(promptOf(session, pending !== ""));
    if (!isClosed) terminal.prompt(true);
  };
  terminal.on("close", () => {
    isClosed = true;
  });
  terminal.on("SIGINT", () => {
    if (isRunning) return session.interrupt();
    if (pending === "" && terminal.line === "") return terminal.close();
    pending = "";
    terminal.write(null, { ctrl: true, name: "e" });
    terminal.write(null, { ctrl: true, name: "u" });
    prompt();
  });
  prompt();
  for await (const line of terminal) {
    pending = withLine(pending, line);
    if (pending !== "" && !isIncomplete(pending)) {
      isRunning = true;
      if (pending.length > ENTRY_LENGTH_MAX) output.write(`${TOO_LONG}\n`);
      else await session.evaluate(pending);
      [pending, isRunning] = ["", false];
    }
    if (session.exitCode !== undefined) break;
    prompt();
  }
  terminal.close();
  output.write("\n");
}
