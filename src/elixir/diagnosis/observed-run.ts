/** A run of one node, with watchers that are told of each line, spawn and event. */

import type { Node, TraceRecord } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import type { WorldSnapshot } from "#beam/world/world-snapshot.ts";
import { METER } from "../terms/meter.ts";
import type { Line, Lines } from "./lines.ts";
import { ProcessLog, type ProcessRecord } from "./process-log.ts";
import type { Moment } from "./report.ts";

export interface RunPlan extends Pick<Moment, "run" | "seed" | "parameters"> {
  readonly scenario: Scenario;
  readonly lines: Lines;
  /** Makes the run begin at a snapshot instead of booting. `resume` is called on the restored node. */
  readonly start?: RunSnapshot & { readonly resume: (node: Node) => void };
}

export interface RunSnapshot {
  readonly world: WorldSnapshot;
  readonly records: readonly ProcessRecord[];
}

/** None of these may change the node. */
export interface Watcher {
  /** The record still has the line before. */
  onLine?(record: ProcessRecord, line: Line): void;
  onSpawn?(record: ProcessRecord): void;
  onEvent?(event: TraceRecord, actor: ProcessRecord | undefined): void;
  /** `ran` is the process whose code ran in the step, if any. */
  afterStep?(ran: ProcessRecord | undefined): void;
}

/** This many function calls take about as long as one event. */
const CALLS_PER_EVENT = 100;

export class ObservedRun {
  readonly plan: RunPlan;
  readonly world: World;
  readonly node: Node;
  readonly log: ProcessLog;
  readonly watchers: Watcher[] = [];
  /** What the run has cost so far, in events. */
  work = 0;
  private seenSeq: number;

  constructor(plan: RunPlan) {
    const { scenario, seed, parameters, start } = plan;
    this.plan = plan;
    this.world = new World({ scenario, seed, parameters, resources: {} });
    this.node = this.world.nodes[0] as Node;
    if (start !== undefined) this.world.restore(start.world, [0]);
    start?.resume(this.node);
    this.log = new ProcessLog(this.node, start?.records);
    this.log.onSpawn = (record) => {
      for (const watcher of this.watchers) watcher.onSpawn?.(record);
    };
    this.seenSeq = this.node.trace.seq;
  }

  moment(): Moment {
    const { run, seed, parameters } = this.plan;
    return { run, seed, parameters, atUs: this.world.nowUs, events: this.world.events };
  }

  snapshot(): RunSnapshot {
    return { world: this.world.snapshot(), records: this.log.snapshot() };
  }

  /** Handles one event, unless the next one is later than `untilUs`. */
  step(untilUs = Number.MAX_SAFE_INTEGER): boolean {
    const { world, node, log, watchers } = this;
    if (world.nextTimeUs() > untilUs) return false;
    const { lines } = this.plan;
    METER.work = 0;
    // The event may be that of a node which a test has started.
    node.ran = undefined;
    lines.listener = this.onLine;
    try {
      world.step();
    } finally {
      lines.listener = undefined;
    }
    this.work += 1 + METER.work / CALLS_PER_EVENT;
    while (this.seenSeq < node.trace.seq) {
      const event = node.trace.read(++this.seenSeq);
      if (event === undefined) continue;
      const actor = log.records.get(event.actor);
      for (const watcher of watchers) watcher.onEvent?.(event, actor);
    }
    const ran = log.of(node.ran);
    for (const watcher of watchers) watcher.afterStep?.(ran);
    return true;
  }

  private readonly onLine = (line: Line): void => {
    const record = this.node.replayCursor < 0 ? this.log.of(this.node.current) : undefined;
    if (record === undefined) return;
    for (const watcher of this.watchers) watcher.onLine?.(record, line);
    record.lastLine = line;
    if (line.role === "lib") record.lastLibLine = line;
    if (line.role === "test") record.lastTestLine = line;
  };
}
