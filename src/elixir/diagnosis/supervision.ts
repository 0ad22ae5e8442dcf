/** Judges each process that the project's code starts in a run: is anybody responsible for it? */

import { EVENT_KIND, type Node, Pid, type Process, type TraceRecord } from "#beam/kernel/index.ts";
import { isSupervisor, readSupervisor, serverModuleOf } from "#beam/otp/index.ts";
import { moduleText } from "../terms/kinds.ts";
import { keyOf, type Line } from "./lines.ts";
import type { ObservedRun, RunPlan, Watcher } from "./observed-run.ts";
import { isService, nameOf, type ProcessRecord, pidOf } from "./process-log.ts";
import type { Moment, TreeProcess } from "./report.ts";
import type { SourceFacts, StartSite } from "./source-facts.ts";

/** A process is killed at this age if it reaches it, when it has had time to take its name and links. */
const SETTLED_US = 1000;
const CHILDREN_DRAWN_MAX = 50;
const TWIN = "the unlinked twin of start_link, for users and tests that ask for it";
const APPLICATION_MASTER = "Elixir.Application.Master";

/** What is kept of a process after its run. */
export interface Verdict {
  readonly line: Line;
  /** Why it is no finding; undefined if it is one. */
  readonly exemption: string | undefined;
  /** How it is tied to others, for a finding's sentence. */
  readonly ties: string;
  readonly serial: number;
  readonly pid: string;
  readonly name: string;
  readonly startedBy: { readonly pid: string; readonly name: string };
  readonly spawnedAtUs: number;
  readonly plan: RunPlan;
  readonly moment: Moment;
  /** When its run ended. */
  readonly endUs: number;
}

interface Started {
  readonly record: ProcessRecord;
  readonly line: Line;
  readonly site: StartSite | undefined;
  readonly monitors: ProcessRecord[];
  readonly links: ProcessRecord[];
  moment: Moment | undefined;
}

/** Why the source alone shows that a start is no finding. */
export function exemptionInSource(site: StartSite, facts: SourceFacts): string | undefined {
  const { call, block, isReturned } = site;
  if (call.includes("async")) return "a task that is linked to its caller, which gets its result";
  if (site.isMonitored) return "its starter monitors it or links to it";
  if (isReturned && facts.watchedFunctions.has(block.name)) return "the caller monitors it or links to it";
  const isTwin = isReturned && block.name === "start" && block.module.functions.has("start_link");
  return isTwin && (facts.isLibrary || !facts.called.has(`${block.module.name}.start`)) ? TWIN : undefined;
}

const descendsFrom = ({ parent }: ProcessRecord, ancestor: ProcessRecord): boolean =>
  parent !== undefined && (parent === ancestor || descendsFrom(parent, ancestor));

export class SupervisionWatcher implements Watcher {
  private readonly run: ObservedRun;
  private readonly facts: SourceFacts;
  private readonly started = new Map<ProcessRecord, Started>();
  /** Those whose moment is still to be chosen, by the time that it is due. */
  private readonly settling: { readonly one: Started; readonly dueUs: number }[] = [];
  private fresh: Started[] = [];

  constructor(run: ObservedRun, facts: SourceFacts) {
    this.run = run;
    this.facts = facts;
  }

  onSpawn(record: ProcessRecord): void {
    const line = record.startLine;
    if (line?.role !== "lib") return;
    const one = {
      record,
      line,
      site: this.facts.starts.get(keyOf(line)),
      monitors: [],
      links: [],
      moment: undefined,
    };
    this.started.set(record, one);
    this.fresh.push(one);
  }

  onEvent({ kind, peer }: TraceRecord, actor: ProcessRecord | undefined): void {
    if (kind !== EVENT_KIND.monitor && kind !== EVENT_KIND.link && kind !== EVENT_KIND.exit_signal) return;
    const other = this.run.log.records.get(peer);
    if (actor === undefined || other === undefined) return;
    const one = this.started.get(actor);
    if (kind === EVENT_KIND.monitor) one?.monitors.push(other);
    else if (kind === EVENT_KIND.link) {
      one?.links.push(other);
      this.started.get(other)?.links.push(actor);
    } else if (one !== undefined && other === actor.parent && actor.process.alive) this.fresh.push(one);
  }

  afterStep(): void {
    const { run, settling } = this;
    if (this.fresh.length > 0) {
      const moment = run.moment();
      for (const one of this.fresh) settling.push({ one, dueUs: moment.atUs + SETTLED_US });
      for (const one of this.fresh) one.moment = moment;
      this.fresh = [];
    }
    while (settling[0] !== undefined && settling[0].dueUs <= run.world.nextTimeUs()) {
      const one = settling.shift()?.one;
      if (one?.record.process.alive) one.moment = run.moment();
    }
  }

  /** At the end of the run. */
  verdicts(): Verdict[] {
    const { plan, world } = this.run;
    return this.ownStarts().map((one) => {
      const { record, line } = one;
      const { process } = record;
      const parent = (record.parent as ProcessRecord).process;
      const isFromStart = this.isApplicationStart(record.parent);
      const withLiveStarter = isFromStart
        ? "the only link is to the application's start"
        : "the starter traps exits and has no clause for them";
      const orphaned = parent.alive ? withLiveStarter : "the starter has exited";
      return {
        line,
        exemption: this.exemptionOf(one),
        ties: record.wasSpawnedLinked ? orphaned : "nothing links to it or monitors it",
        serial: process.pid.serial,
        pid: pidOf(process),
        name: nameOf(process),
        startedBy: { pid: pidOf(parent), name: isFromStart ? "the application's start" : nameOf(parent) },
        spawnedAtUs: process.spawnedAtUs,
        plan,
        moment: one.moment as Moment,
        endUs: world.nowUs,
      };
    });
  }

  /** How many of the processes that are alive now are supervised, and how many are not. */
  census(): { readonly supervised: number; readonly unsupervised: number } {
    const inside = new Set<Process>();
    for (const process of this.run.node.processes().filter(isSupervisor))
      for (const one of [process, ...childrenOf(this.run.node, process)]) inside.add(one);
    const outside = new Set<Process | undefined>();
    // A parent comes before its children, and a helper is as well supervised as the process that it serves.
    for (const one of this.ownStarts()) {
      const { process, parent } = one.record;
      if (!process.alive) continue;
      if (this.exemptionOf(one) === undefined || outside.has(parent?.process)) outside.add(process);
      else inside.add(process);
    }
    return { supervised: inside.difference(outside).size, unsupervised: outside.size };
  }

  /** The library also spawns processes of its own while a line runs. */
  private ownStarts(): Started[] {
    return [...this.started.values()].filter(
      ({ record, site }) => (site ?? record.lastLine) !== undefined && !isService(record.process),
    );
  }

  /** The process that runs `start/2`, where that has returned a supervisor. Otherwise the root may be any process. */
  private isApplicationStart(record: ProcessRecord | undefined): boolean {
    if (record === undefined || serverModuleOf(record.process) !== APPLICATION_MASTER) return false;
    const { node } = this.run;
    return record.process.linkedPids().some((pid) => {
      const linked = node.find(pid);
      return linked !== undefined && linked.parent === record.process.pid && isSupervisor(linked);
    });
  }

  private exemptionOf({ record, site, monitors, links }: Started): string | undefined {
    const { process, wasSpawnedLinked } = record;
    const parent = record.parent as ProcessRecord;
    if (wasSpawnedLinked && isSupervisor(parent.process)) return "a supervisor's child";
    if (wasSpawnedLinked && isSupervisor(process)) return "a supervisor that is linked to its starter";
    const inSource = site && exemptionInSource(site, this.facts);
    // The start of a server monitors it until `init/1` has returned, and a registry restarts nothing.
    const isServerStart =
      site === undefined ? process.loop !== undefined : /(?<!Task)\.start/.test(site.call);
    const watchers = [...monitors.slice(isServerStart && monitors[0] === parent ? 1 : 0), ...links];
    const owner = watchers.find(
      (one) => !one.isTest && !descendsFrom(one, record) && (one.lastLibLine || isSupervisor(one.process)),
    );
    if (inSource !== undefined && (inSource !== TWIN || parent.isOfTest)) return inSource;
    if (owner !== undefined) return `${nameOf(owner.process)} monitors it or links to it`;
    if (!wasSpawnedLinked) return undefined;
    if (parent.isTest) return "linked to the test that starts it";
    if (process.alive && this.isApplicationStart(parent)) return undefined;
    const isOrphan = parent.process.alive ? this.ignoresExits(parent.process) : !parent.isOfTest;
    return process.alive && isOrphan ? undefined : `linked to its starter, ${nameOf(parent.process)}`;
  }

  /** Such a server neither dies with a linked process nor starts it again. */
  private ignoresExits(process: Process): boolean {
    const server = this.facts.moduleNamed(moduleText(serverModuleOf(process) ?? ""));
    const isPlain = server?.role === "lib" && [...server.adopts].join() === "GenServer";
    // A catch-all clause may pass the message on to another module.
    return (
      process.trapExit &&
      isPlain &&
      !this.facts.modules.some(
        (one) =>
          one.atoms.has("EXIT") &&
          (one === server ||
            server.blocks.some(({ name, references }) => name === "handle_info" && references.has(one.name))),
      )
    );
  }
}

function childrenOf(node: Node, supervisor: Process): Process[] {
  const children = readSupervisor(supervisor)?.children ?? [];
  return children.flatMap(({ pid }) => (pid instanceof Pid && node.find(pid)) || []);
}

export function treeOf(node: Node): TreeProcess[] {
  const supervisors = node.processes().filter(isSupervisor);
  const below = new Set(supervisors.flatMap((one) => childrenOf(node, one)));
  const describe = (process: Process): TreeProcess => ({
    pid: pidOf(process),
    name: nameOf(process),
    isSupervisor: isSupervisor(process),
    children: childrenOf(node, process).slice(0, CHILDREN_DRAWN_MAX).map(describe),
  });
  return supervisors.filter((one) => !below.has(one)).map(describe);
}
