/** How long callers wait at each server, and why. */

/**
 * **`bottleneck`** is reported in these cases. A server is shared if it has a fixed name or runs in the application. A
 * slow server at which the workload's callers do not queue is not reported.
 *
 * | server | evidence |
 * |---|---|
 * | blocks inside a handler | a tenth of its calls (at least {@value DELAYED_MIN}) queue for {@value DELAY_US}, or {@value BACKLOG_MIN} messages pile up |
 * | is shared, and calls another process inside a handler | {@value BACKLOG_MIN} callers queue |
 * | is shared, and 90% of at least {@value READ_CALLS_MIN} calls are reads | {@value READ_QUEUE_MIN} calls queue |
 * | has a fixed name, and its `handle_call/3` sleeps, receives, awaits a task, or makes an HTTP, RPC or shell call | read from the source, unless the workload ran that line |
 *
 * @format Diagnosis
 */

import { percentText, pluralize } from "#beam/base/index.ts";
import { EVENT_KIND, isTagged, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { callbackStateOf, isSupervisor } from "#beam/otp/index.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Draft } from "./findings.ts";
import { BLOCKING_REMEDY } from "./handlers.ts";
import { keyOf, type Line, placeOf } from "./lines.ts";
import type { ObservedRun, Watcher } from "./observed-run.ts";
import { nameOf, type ProcessRecord, pidOf } from "./process-log.ts";
import type { Moment, ServerLoad } from "./report.ts";
import type { SourceFacts } from "./source-facts.ts";
import { inMs } from "./wording.ts";

/** The pauses of a schedule are shorter. */
const BLOCK_MIN_US = 1000;
/** A server that blocks is a bottleneck if a tenth of its calls, and at least three, queue for this long. */
const DELAY_US = 5000;
const DELAYED_MIN = 3;
const DELAYED_SHARE_MIN = 0.1;
/** It is also one if this many messages pile up while it blocks, or this many callers while it calls another server. */
const BACKLOG_MIN = 50;
/** A server that never blocks is one if callers queue this deep for calls that are nearly all reads. */
const READ_QUEUE_MIN = 10;
const READ_CALLS_MIN = 100;
const READ_SHARE_MIN = 0.9;

export interface ServerContext {
  readonly facts: SourceFacts;
  /** As `file:line`, where the source shows that a call handler waits. */
  readonly waitLines: ReadonlySet<string>;
  /** The modules that ran without the tests. */
  readonly applicationModules: ReadonlySet<string>;
}

class Load {
  calls = 0;
  casts = 0;
  reads = 0;
  blockingCalls = 0;
  delayedCalls = 0;
  waits = 0;
  waitUs = 0;
  waitMaxUs = 0;
  queueMax = 0;
  moment: Moment | undefined = undefined;
  readonly callers = new Set<number>();
  /** By the project's line at which it waited inside a handler. */
  readonly blockedUs = new Map<Line, number>();
  callLine: Line | undefined = undefined;
  /** After its last handler. */
  state: Term = undefined;
  block: { readonly sinceUs: number; readonly line: Line | undefined } | undefined = undefined;
  callStartUs: number | undefined = undefined;
  hadEffect = false;
  firstLine: Line | undefined = undefined;

  addWait(us: number): void {
    this.waits++;
    this.waitUs += us;
    this.waitMaxUs = Math.max(this.waitMaxUs, us);
    if (us >= DELAY_US) this.delayedCalls++;
  }

  endBlock(nowUs: number): void {
    const { block, blockedUs } = this;
    const us = nowUs - (block?.sinceUs ?? nowUs);
    if (block?.line) blockedUs.set(block.line, (blockedUs.get(block.line) ?? 0) + us);
    this.block = undefined;
  }
}

/** A server, with its finding if it is a bottleneck. */
export interface RankedServer {
  /** The project's module that implements it. */
  readonly module: string;
  readonly load: ServerLoad;
  readonly finding: Draft | undefined;
}

export class ServerWatcher implements Watcher {
  private readonly run: ObservedRun;
  private readonly context: ServerContext;
  private readonly loads = new Map<ProcessRecord, Load>();
  /** Those that wait inside a handler. Their queue is longest just before they take the next message. */
  private readonly blocked = new Map<ProcessRecord, Load>();
  /** A caller does not run between sending its call and getting the reply. */
  private readonly lastRanUs = new Map<number, number>();

  constructor(run: ObservedRun, context: ServerContext) {
    this.run = run;
    this.context = context;
    for (const record of run.log.records.values()) if (record.process.alive) this.afterStep(record);
  }

  onLine(record: ProcessRecord, line: Line): void {
    const load = this.loads.get(record);
    if (load === undefined) return;
    load.hadEffect ||= line.hasEffect;
    if (line.role === "lib") load.firstLine ??= line;
  }

  onEvent({ kind, payload, peer, timeUs }: TraceRecord, actor: ProcessRecord | undefined): void {
    const load = kind === EVENT_KIND.message && actor ? this.loads.get(actor) : undefined;
    if (load === undefined || actor === undefined) return;
    if (isTagged(payload, "$gen_cast")) load.casts++;
    else if (isTagged(payload, "$gen_call")) {
      load.calls++;
      load.callers.add(peer);
      load.addWait(timeUs - (this.lastRanUs.get(peer) ?? timeUs));
      load.callStartUs = timeUs;
    } else return;
    this.noteQueue(load, actor);
  }

  afterStep(ran: ProcessRecord | undefined): void {
    for (const [server, load] of this.blocked)
      if (server.process.alive) this.noteQueue(load, server);
      else this.blocked.delete(server);
    if (ran === undefined) return;
    const { process } = ran;
    const { nowUs } = this.run.node;
    this.lastRanUs.set(process.pid.serial, nowUs);
    this.blocked.delete(ran);
    if (process.loop === undefined) return;
    const load = this.loads.get(ran) ?? new Load();
    this.loads.set(ran, load);
    load.endBlock(nowUs);
    if (process.isHandling) {
      // A wait in a function that a test has passed in is the test's own.
      load.block = { sinceUs: nowUs, line: ran.lastLine?.role === "test" ? undefined : ran.lastLibLine };
      this.blocked.set(ran, load);
      return;
    }
    const state = callbackStateOf(process)?.state;
    if (load.callStartUs !== undefined) {
      if (nowUs - load.callStartUs >= BLOCK_MIN_US) load.blockingCalls++;
      if (state === load.state && !load.hadEffect) load.reads++;
      load.callLine ??= load.firstLine;
    }
    Object.assign(load, { state, callStartUs: undefined, hadEffect: false, firstLine: undefined });
  }

  /** At the end of the run: the project's servers that were called. Calls that still wait count with their time so far. */
  results(): RankedServer[] {
    const { nowUs } = this.run.world;
    return [...this.loads].flatMap(([record, load]) => {
      const { process, startLine, lastLibLine } = record;
      const line = load.callLine ?? lastLibLine ?? (startLine?.role === "lib" ? startLine : undefined);
      if (line === undefined || isSupervisor(process) || load.calls + load.casts === 0) return [];
      if (process.alive) {
        load.endBlock(nowUs);
        this.noteQueue(load, record);
        for (const { body, atUs } of process.mail())
          if (isTagged(body, "$gen_call")) load.addWait(nowUs - atUs);
      }
      return [this.ranked(record, load, line)];
    });
  }

  private noteQueue(load: Load, { process }: ProcessRecord): void {
    if (load.moment !== undefined && process.mailboxLength <= load.queueMax) return;
    load.queueMax = process.mailboxLength;
    load.moment = this.run.moment();
  }

  private ranked({ process }: ProcessRecord, load: Load, callLine: Line): RankedServer {
    const { calls, casts, reads, queueMax, blockingCalls, delayedCalls, waits } = load;
    const blocks = [...load.blockedUs].sort((a, b) => b[1] - a[1]);
    const blockedUs = sumBy(blocks, ([, us]) => us);
    const doesBlock = blockedUs >= DELAY_US;
    const { facts, waitLines, applicationModules } = this.context;
    // An Agent, or a server that a library wraps, is known by the code that runs in it.
    const callbacks = facts.moduleNamed(moduleText(callbackStateOf(process)?.module ?? ""));
    const module = callbacks?.role === "lib" ? callbacks.name : callLine.module;
    // A test may crowd an instance that few callers share in real use.
    const isShared = applicationModules.has(module) || callbacks?.isSingleton === true;
    const isSlow =
      doesBlock &&
      (delayedCalls >= Math.max(DELAYED_MIN, DELAYED_SHARE_MIN * waits) || queueMax >= BACKLOG_MIN);
    const isCrowded = isShared && Math.min(queueMax, load.callers.size) >= BACKLOG_MIN;
    const blockLines = blocks.map(([line]) => line);
    const calling = isCrowded ? blockLines.filter((line) => waitLines.has(keyOf(line))) : [];
    const blockLine = isSlow ? blockLines[0] : (calling.find((line) => line.module === module) ?? calling[0]);
    const isRead = calls >= READ_CALLS_MIN && reads >= READ_SHARE_MIN * calls && queueMax >= READ_QUEUE_MIN;
    const isBottleneck = blockLine !== undefined || (isShared && isRead);
    const summary: ServerLoad = {
      ...placeOf(blockLine ?? ((doesBlock && blockLines[0]) || callLine)),
      pid: pidOf(process),
      name: nameOf(process),
      calls,
      casts,
      moduleTotal: { calls, casts },
      callers: load.callers.size,
      queueMax,
      waitMeanMs: inMs(load.waitUs / Math.max(1, waits)),
      waitMaxMs: inMs(load.waitMaxUs),
      waitTotalMs: inMs(load.waitUs),
      busyShare: Math.min(1, blockedUs / Math.max(1, this.run.world.nowUs - process.spawnedAtUs)),
      blockingCalls,
      reads,
      isBottleneck,
      moment: load.moment as Moment,
    };
    const finding = isBottleneck ? findingOf(summary, module, blockLine !== undefined) : undefined;
    return { module, load: summary, finding };
  }
}

function findingOf(load: ServerLoad, subject: string, doesBlock: boolean): Draft {
  const { name, calls, casts, callers, queueMax, reads, moment } = load;
  const hasReads = reads > 0 && reads >= calls / 2;
  const sentences = [
    calls > 0
      ? `${name} holds up ${pluralize(callers, "caller")}: up to ${pluralize(queueMax, "message")} in its queue, where a call waits ${load.waitMeanMs} ms on average and ${load.waitMaxMs} ms at most.`
      : `${name} falls behind: it handled ${pluralize(casts, "cast")}, with up to ${queueMax} in its queue.`,
    doesBlock &&
      `It blocks here inside a handler, ${percentText(load.busyShare)} of the time${load.blockingCalls > 0 ? ` (${load.blockingCalls} of ${pluralize(calls, "call")})` : ""}.`,
    hasReads && `${reads} of ${pluralize(calls, "call")} only read its state, and could use a table.`,
  ];
  const remedies = [
    doesBlock && BLOCKING_REMEDY,
    hasReads && "Keep what is read in an ETS table, which callers read without a call.",
  ];
  return {
    kind: "bottleneck",
    ...placeOf(load),
    message: sentences.filter(Boolean).join(" "),
    remedy: remedies.filter(Boolean).join(" "),
    subject,
    moment,
  };
}

const trafficOf = ({ calls, casts }: ServerLoad): number => calls + casts;

const worstFirst = ({ load: a }: RankedServer, { load: b }: RankedServer): number =>
  Number(b.isBottleneck) - Number(a.isBottleneck) ||
  b.waitTotalMs - a.waitTotalMs ||
  b.queueMax - a.queueMax ||
  trafficOf(b) - trafficOf(a);

const isStrained = ({ load }: RankedServer): boolean =>
  load.isBottleneck || load.waitTotalMs >= inMs(DELAY_US) || load.queueMax >= READ_QUEUE_MIN;

/**
 * Bottlenecks first, then by waiting time and queue length. Of several runs or instances of a server, the worst is kept.
 * If none was under strain, the busiest is, so that a moment's wait in a test does not hide the workload.
 */
export function rankServers(all: readonly RankedServer[]): RankedServer[] {
  return [...Map.groupBy(all.toSorted(worstFirst), ({ module }) => module).values()]
    .map((own) => {
      const kept =
        own.find(isStrained) ?? own.reduce((a, b) => (trafficOf(b.load) > trafficOf(a.load) ? b : a));
      const total = (kind: "calls" | "casts"): number => sumBy(own, ({ load }) => load[kind]);
      const moduleTotal = { calls: total("calls"), casts: total("casts") };
      return { ...kept, load: { ...kept.load, moduleTotal } };
    })
    .sort(worstFirst);
}
