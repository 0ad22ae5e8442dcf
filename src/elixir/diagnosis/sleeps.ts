/** Tests that wait by sleeping, as opposed to those whose subject is the passing of time. */

/**
 * **`sleep`** means that a test's own process sleeps to wait for something. Polling loops and sleeps in a function that is
 * passed on are not reported. Nor is any sleep of a test whose title or `describe` names a timeout, a delay, an expiry or
 * the like. In other tests, a sleep is about time if a timer of the code under test fires, or nothing else runs and the
 * clock is read afterwards. Timers of other processes count if the test's code has words such as `ttl` or `expire`.
 *
 * @format Diagnosis
 */

import { EVENT_KIND, type TraceRecord } from "#beam/kernel/index.ts";
import type { Draft } from "./findings.ts";
import { keyOf, type Line, type Lines, placeOf } from "./lines.ts";
import type { ObservedRun, Watcher } from "./observed-run.ts";
import { isService, nameOf, type ProcessRecord } from "./process-log.ts";
import type { Moment } from "./report.ts";
import type { SourceFacts } from "./source-facts.ts";
import { inMs, shortList } from "./wording.ts";

/** The pauses of a schedule are shorter. */
const SLEEP_MIN_US = 1000;

const REMEDY =
  "Wait for the event itself: assert_receive a message, monitor the process, or make a call, which returns after earlier casts.";

export interface Sleep {
  readonly line: Line;
  readonly sleeper: ProcessRecord;
  readonly startUs: number;
  moment: Moment | undefined;
  lengthUs: number;
  /** The processes of the test, and those that it has talked to, that ran meanwhile. */
  readonly others: Set<string>;
  /** A timer of one of those fired meanwhile. */
  sawOwnTimer: boolean;
  sawAnyTimer: boolean;
  /** One of those read the clock afterwards. */
  sawClock: boolean;
}

export class SleepWatcher implements Watcher {
  readonly sleeps: Sleep[] = [];
  private readonly run: ObservedRun;
  private readonly sites: ReadonlySet<Line | undefined>;
  private readonly contacted = new Set<ProcessRecord>();
  private open: Sleep | undefined = undefined;

  constructor(run: ObservedRun, sites: ReadonlySet<Line | undefined>) {
    this.run = run;
    this.sites = sites;
  }

  onLine(record: ProcessRecord, line: Line): void {
    if (record === this.open?.sleeper) this.open = undefined;
    const last = this.sleeps.at(-1);
    if (last !== undefined && line.readsClock && this.isInvolved(record)) last.sawClock = true;
    if (!record.isTest || !this.sites.has(line)) return;
    const unseen = {
      others: new Set<string>(),
      sawOwnTimer: false,
      sawAnyTimer: false,
      sawClock: false,
      moment: undefined,
    };
    this.open = { line, sleeper: record, startUs: this.run.node.nowUs, lengthUs: 0, ...unseen };
  }

  onEvent(event: TraceRecord, actor: ProcessRecord | undefined): void {
    if (actor === undefined) return;
    const { log, node } = this.run;
    const isMessage = event.kind === EVENT_KIND.message;
    const sender = isMessage ? log.records.get(event.peer) : undefined;
    if (sender !== undefined && this.isInvolved(sender) && actor.lastLine) this.contacted.add(actor);
    const { open } = this;
    const isTurn = isMessage || event.kind === EVENT_KIND.timed_out || event.kind === EVENT_KIND.resumed;
    if (open === undefined || actor === open.sleeper || !isTurn) return;
    const isTimer = isMessage && node.trace.read(event.cause?.seq ?? 0)?.kind === EVENT_KIND.timer_fired;
    open.sawAnyTimer ||= isTimer;
    if (!this.isInvolved(actor) || actor.isTest || isService(actor.process)) return;
    open.sawOwnTimer ||= isTimer;
    open.others.add(nameOf(actor.process));
  }

  afterStep(): void {
    const { open, run } = this;
    if (open === undefined) return;
    open.moment ??= run.moment();
    const nextUs = run.world.nextTimeUs();
    if (nextUs === Number.POSITIVE_INFINITY || !open.sleeper.process.alive) return;
    open.lengthUs = nextUs - open.startUs;
    if (open.lengthUs >= SLEEP_MIN_US && this.sleeps.at(-1) !== open) this.sleeps.push(open);
  }

  private isInvolved(record: ProcessRecord): boolean {
    return record.isOfTest || this.contacted.has(record);
  }
}

/** What is kept of a sleep after its run. */
export interface SleepSeen {
  readonly isAboutTime: boolean;
  /** Only timers of unrelated processes fired. They are its subject only if the test speaks of time. */
  readonly sawOnlyOtherTimers: boolean;
  readonly text: string;
  readonly moment: Moment;
}

export function sleepSeen(sleep: Sleep): SleepSeen {
  const { others, sawOwnTimer, sawAnyTimer, sawClock, lengthUs, moment } = sleep;
  const why = others.size === 0 ? "instead of waiting for an event" : `to wait for ${shortList([...others])}`;
  return {
    isAboutTime: sawOwnTimer || (sawClock && others.size === 0),
    sawOnlyOtherTimers: sawAnyTimer && others.size === 0,
    text: `sleeps for ${Math.max(1, Math.floor(inMs(lengthUs) - 0.1))} ms ${why}.`,
    moment: moment as Moment,
  };
}

/** `seen` has the sleeps of each line, and none for a line that only tests have reached which did not pass. */
export function sleepFindings(
  facts: SourceFacts,
  lines: Lines,
  seen: ReadonlyMap<string, readonly SleepSeen[]>,
): Draft[] {
  return facts.sleeps.flatMap((site): Draft[] => {
    const { subject, name } = site.block;
    const common = { kind: "sleep", ...placeOf(site), subject, remedy: REMEDY } as const;
    const sleeps = seen.get(keyOf(site)) ?? [];
    const [first] = sleeps;
    if (first !== undefined)
      return sleeps.some((one) => one.isAboutTime || (one.sawOnlyOtherTimers && site.isAboutTime))
        ? []
        : [{ ...common, message: `${subject} ${first.text}`, moment: first.moment }];
    // Only a run shows which process calls a helper function.
    const isOfOtherProcess = lines.all.get(keyOf(site))?.hasRun === true && !seen.has(keyOf(site));
    if (name !== "" || site.isAboutTime || isOfOtherProcess) return [];
    return [{ ...common, message: `${subject} sleeps instead of waiting for an event.` }];
  });
}
