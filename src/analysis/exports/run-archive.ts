/**
 * Keeps what an export needs of a run's past. A run alone keeps only its newest samples, domain events and trace records, so that
 * its memory is bounded. With an archive it keeps every sample, and hands over the rest as it happens.
 *
 * Invariant: a run with an archive is never rewound.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Node, TraceRecord } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import { formatCount } from "../figures/numbers.ts";
import { isNotable } from "../narration/narrate.ts";
import type { Archive, Run } from "../run/run.ts";
import type { FormatFacts } from "./formats.ts";
import { isPhaseEvent } from "./node-phases.ts";
import { inTraceOrder } from "./trace-window.ts";

/**
 * Events in a trace that `mabeam export` writes. A longer one is refused; choose a span with `--from` and `--until`.
 * @limit Size of a world
 */
const TRACE_RECORDS_MAX = 300_000;

export class RunArchive implements Archive {
  readonly events: DomainEvent[] = [];
  readonly fromUs: number;
  readonly #holds: FormatFacts["holds"];
  readonly #recordsMax: number;
  #records: TraceRecord[] = [];
  /** For each node, the newest record that has been read. */
  readonly #seqs: number[] = [];
  /** The time of the newest record that is missing. */
  #lostUntilUs = -1;

  /** A trace begins at `fromUs`. */
  constructor({ holds }: Pick<FormatFacts, "holds">, fromUs = 0, recordsMax = TRACE_RECORDS_MAX) {
    this.#holds = holds;
    this.fromUs = fromUs;
    this.#recordsMax = recordsMax;
  }

  addEvent(event: DomainEvent, { scenario }: World): void {
    if (this.#holds === "key_events" && (isPhaseEvent(event) || isNotable(event, scenario.messages)))
      this.events.push(event);
  }

  addRecordsOf({ trace, index }: Node): void {
    if (this.#holds !== "trace") return;
    const [first, oldest] = [(this.#seqs[index] ?? 0) + 1, trace.oldest()];
    this.#seqs[index] = trace.seq;
    // One event has written more records than the node's buffer holds.
    if (first < oldest) this.#lose(trace.read(oldest));
    for (let seq = Math.max(first, oldest); seq <= trace.seq; seq++) {
      const record = trace.read(seq);
      if (record !== undefined && record.timeUs >= this.fromUs) this.#records.push(record);
    }
    if (this.#records.length > 2 * this.#recordsMax) this.#trim();
  }

  readRecords(world: World): readonly TraceRecord[] {
    for (const node of world.nodes) this.addRecordsOf(node);
    this.#trim();
    return this.#records;
  }

  whyTraceIsCut(world: World): string | undefined {
    this.readRecords(world);
    if (this.#holds !== "trace" || this.#lostUntilUs < this.fromUs) return undefined;
    const fromMs = Math.floor(this.#lostUntilUs / 1_000) + 1;
    return `the trace has too many events for one file, which holds at most ${formatCount(this.#recordsMax)}; add --from ${fromMs}ms for its end, or choose another span with --from and --until`;
  }

  #trim(): void {
    this.#records.sort(inTraceOrder);
    this.#lose(this.#records.at(-this.#recordsMax - 1));
    this.#records = this.#records.slice(-this.#recordsMax);
  }

  #lose(record: TraceRecord | undefined): void {
    this.#lostUntilUs = Math.max(this.#lostUntilUs, record?.timeUs ?? -1);
  }
}

/** Whether a run without an archive has dropped something that the format holds. Its trace is exported as far as it is kept. */
export function needsArchive(run: Run, { holds }: Pick<FormatFacts, "holds">): boolean {
  if (run.archive !== undefined || holds === undefined || holds === "trace") return false;
  if (firstMissingSecond(run) !== undefined) return true;
  const isTraceWhole = run.world.nodes.every(({ trace }) => trace.seq === 0 || trace.read(1) !== undefined);
  return holds === "key_events" && !(isTraceWhole && run.domain.since(0).length === run.domain.count);
}

/** Why the export would lack a part of the run. */
export function whyIncomplete(run: Run, format: Pick<FormatFacts, "holds">): string | undefined {
  if (needsArchive(run, format)) return "the run no longer holds its beginning";
  const second = format.holds === "samples" ? firstMissingSecond(run) : undefined;
  return second === undefined
    ? run.archive?.whyTraceIsCut(run.world)
    : `there is no sample at ${second} s, because a console entry has left a state that cannot be read; end the run before that`;
}

/** The sample of the present instant may still be due. */
function firstMissingSecond({ samples, world }: Run): number | undefined {
  const gap = samples.findIndex(({ atUs }, second) => atUs !== second * SECOND_US);
  if (gap >= 0) return gap;
  return samples.length * SECOND_US < world.nowUs ? samples.length : undefined;
}
