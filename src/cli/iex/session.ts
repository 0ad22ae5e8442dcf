/** Gives entries to the console of a run, and lets virtual time pass until each has ended. */

import { setImmediate as yieldToHost } from "node:timers/promises";
import { lintsOfEntry, nextEntryNumber, readTranscript, remarksSince } from "#analysis/console/transcript.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import {
  CONSOLE_EVENT,
  CONSOLE_SERVER,
  consoleRuntime,
  consoleSessionOf,
  EVALUATOR_LABEL,
  warningText,
} from "#beam/world/console.ts";
import { type Deadlock, describeDeadlock } from "#beam/world/deadlock.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { bindNames, listFreeNames } from "#elixir/console/platform-code.ts";
import { HALT_EVENT, OUTPUT_EVENT } from "#elixir/index.ts";

export type Write = (device: "stdio" | "stderr", text: string | Uint8Array) => void;

/** The virtual time after each entry, in which its effects spread. */
const PAUSE_US = 100_000;
/** A loop of messages takes almost no virtual time, so it is stopped by its turns. */
const TURNS_MAX = 500_000;
/** So many events in one instant mean that time will never pass. */
const EVENTS_PER_INSTANT_MAX = 10_000_000;
const SLICE_MS = 50;

export class Session {
  readonly node: Node;
  /** Set once the session cannot go on. */
  exitCode: number | undefined = undefined;
  /** Whether the last entry ended with a result. */
  hasSucceeded = false;
  /** For a script, whose standard output has only what it prints. */
  answerDevice: "stdio" | "stderr" = "stdio";
  readonly #run: Run;
  readonly #waitUs: number;
  readonly #write: Write;
  /** The number of the entry that has not ended yet. */
  #awaited: number | undefined = undefined;
  #isInterrupted = false;

  constructor(run: Run, node: Node, waitUs: number, write: Write) {
    this.node = node;
    this.#run = run;
    this.#waitUs = waitUs;
    this.#write = write;
    run.onDomainEvent = (event) => this.#hear(event);
    run.deadlocks.onFound = (deadlock) => this.#printDeadlock(deadlock);
  }

  /** The entry that is running is stopped at the next opportunity. */
  interrupt(): void {
    this.#isInterrupted = true;
  }

  /** Prints the deadlocks so far, and what a console that starts with its node has said. */
  printStart(): void {
    for (const deadlock of this.#run.deadlocks.found) this.#printDeadlock(deadlock);
    if (consoleSessionOf(this.node) === undefined) return;
    for (const { kind, text } of readTranscript(this.#run.world.nodes, this.node).lines) {
      if (kind === "stdio" || kind === "stderr") this.#write(kind, text);
      else if (kind !== "entry") this.#write(kind === "notice" ? "stderr" : "stdio", `${text}\n`);
    }
  }

  #printDeadlock(deadlock: Deadlock): void {
    this.#write("stderr", `${describeDeadlock(deadlock)}\n`);
  }

  printSuggestions(): void {
    const session = consoleSessionOf(this.node);
    for (const text of session?.suggest(this.node, session.scriptEntries) ?? [])
      this.#write("stdio", `Try: ${text}\n`);
  }

  /** A script that is still running gets the same time as an entry. */
  async awaitScripts(): Promise<void> {
    if (consoleSessionOf(this.node) === undefined) return;
    const running = (): number | undefined =>
      readTranscript(this.#run.world.nodes, this.node).lines.find(({ status }) => status === "running")
        ?.number;
    for (let number = running(); number !== undefined && this.exitCode === undefined; number = running())
      await this.#awaitAnswer(number);
  }

  async evaluate(typed: string): Promise<void> {
    const { node } = this;
    const { world } = this.#run;
    const free = listFreeNames(typed).filter(
      (name) => !consoleRuntime().complete(node, name).choices.includes(name),
    );
    const text = bindNames(typed, free);
    for (const name of free)
      this.#write("stderr", `note: ${name} is not bound, so the entry begins with ${bindNames("", [name])}`);
    this.#isInterrupted = false;
    await this.#pass(this.#waitUs, () => this.#isInterrupted || (node.up && !node.paused));
    const given = giveInput(world, { kind: "console", target: node.name, text });
    if (!given.ok)
      return this.#end(`${node.name} is ${node.up ? "paused" : "down"}, so its console takes no entries`);
    const givenUs = world.nowUs;
    const number = nextEntryNumber(node);
    await this.#awaitAnswer(number);
    for (const lint of lintsOfEntry(node, number, givenUs)) this.#write("stderr", warningText(lint));
    for (const { fact } of remarksSince(world.nodes, node, givenUs))
      this.#write("stderr", `note: ${fact.text}\n`);
  }

  async #awaitAnswer(number: number): Promise<void> {
    const { node } = this;
    const { world } = this.#run;
    this.#awaited = number;
    this.hasSucceeded = false;
    await this.#pass(1, () => false);
    const server = node.names.get(CONSOLE_SERVER);
    const isOver = (): boolean => this.#awaited === undefined || node.names.get(CONSOLE_SERVER) !== server;
    let turns = 0;
    const isRunaway = (): boolean =>
      node.ran?.label === EVALUATOR_LABEL && world.nowUs === node.nowUs && ++turns > TURNS_MAX;
    await this.#pass(this.#waitUs, () => isOver() || this.#isInterrupted || isRunaway());
    if (!isOver() && this.exitCode === undefined) {
      const cause =
        turns > TURNS_MAX
          ? "seems to be an endless loop of messages"
          : `has not ended within ${this.#waitUs / 1e6} s of virtual time (--wait)`;
      if (!this.#isInterrupted) this.#write("stderr", `note: entry ${this.#awaited} ${cause}\n`);
      giveInput(world, { kind: "interrupt_console", target: node.name });
      await this.#pass(this.#waitUs, isOver);
      if (!isOver()) return this.#end("the console does not answer");
    }
    if (this.#awaited !== undefined && this.exitCode === undefined)
      this.#write("stdio", `** (EXIT) ${node.up ? "the console was killed" : `${node.name} went down`}\n`);
    this.#awaited = undefined;
    await this.#pass(PAUSE_US, () => false);
  }

  #end(cause: string): void {
    if (this.exitCode === undefined) this.#write("stderr", `iex: ${cause}\n`);
    this.exitCode ??= 1;
  }

  /** Runs for `us`, or until `isDone` holds after an event. It returns to the event loop now and then, to notice Ctrl+C. */
  async #pass(us: number, isDone: () => boolean): Promise<void> {
    const run = this.#run;
    const { world } = run;
    const untilUs = world.nowUs + us;
    let [sliceEndMs, inInstant] = [performance.now() + SLICE_MS, 0];
    while (
      this.exitCode === undefined &&
      !isDone() &&
      (world.nowUs < untilUs || world.nextTimeUs() <= untilUs)
    ) {
      const nextUs = world.nextTimeUs();
      inInstant = nextUs > world.nowUs ? 0 : inInstant + 1;
      if (inInstant > EVENTS_PER_INSTANT_MAX)
        this.#end("processes are in an endless loop of messages, so no time passes");
      if (nextUs <= untilUs) run.step();
      else run.advance(untilUs, Number.POSITIVE_INFINITY);
      if (run.stopped) this.reportViolation();
      if (performance.now() < sliceEndMs) continue;
      await yieldToHost();
      sliceEndMs = performance.now() + SLICE_MS;
    }
  }

  /** Names the invariant at which the run rests, and lets it go on. */
  reportViolation(): void {
    const violation = this.#run.checks.firstViolation;
    if (violation !== undefined)
      this.#write(
        "stderr",
        `note: at ${violation.atUs / 1e6} s the invariant ${violation.checker} was violated: ${violation.text}\n`,
      );
    this.#run.goOn();
  }

  #hear({ name, data, node }: DomainEvent): void {
    if (this.exitCode !== undefined) return;
    if (name === HALT_EVENT) this.exitCode = Number.isInteger(data) ? Number(data) : 1;
    if (name === OUTPUT_EVENT) {
      const [device, { bytes }] = data;
      this.#write(device, Buffer.from(bytes, "latin1"));
    }
    if (name !== CONSOLE_EVENT || node !== this.node.index) return;
    const { kind, number, text } = data;
    if (kind === "entry") return;
    if (text !== "") this.#write(this.answerDevice, `${text}\n`);
    if (number === this.#awaited) this.hasSucceeded = kind === "result";
    if (number === this.#awaited) this.#awaited = undefined;
  }
}
