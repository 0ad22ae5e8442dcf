/** Forks a run at a moment, kills one process in the branch, and sees what follows. */

import { EVENT_KIND, exitFromOutside, isTagged, type Process, type Term } from "../../engine/kernel/index.ts";
import { failureOn } from "../project/node-facts.ts";
import { ObservedRun } from "./observed-run.ts";
import { nameOf, type ProcessRecord } from "./process-log.ts";
import type { KillOutcome } from "./report.ts";
import type { Verdict } from "./supervision.ts";

const FOLLOW_US = 5_000_000;
const FOLLOW_WORK_MAX = 30_000;

interface Aftermath {
  readonly reachedUs: number;
  /** The processes that exited with an error, oldest first. */
  readonly crashed: readonly Process[];
  readonly failure: string | undefined;
}

function branchAt({ plan, moment }: Verdict): ObservedRun {
  const branch = new ObservedRun(plan);
  while (branch.world.events < moment.events && branch.step());
  return branch;
}

const isError = (reason: Term): boolean =>
  reason !== "normal" && reason !== "shutdown" && !isTagged(reason, "shutdown");

function follow(branch: ObservedRun, untilUs: number): Aftermath {
  const crashed: Process[] = [];
  branch.watchers.push({
    onEvent({ kind, payload }, actor) {
      if (kind === EVENT_KIND.exited && actor?.lastLibLine && isError(payload)) crashed.push(actor.process);
    },
  });
  const workMax = branch.work + FOLLOW_WORK_MAX;
  // A node whose application has stopped goes down, and then no longer tells why.
  let failure: string | undefined;
  while (branch.work < workMax && branch.step(untilUs)) failure ??= failureOn(branch.node);
  const reachedUs = branch.work < workMax ? untilUs : branch.world.nowUs;
  return { reachedUs, crashed, failure };
}

/** `siblings` are all processes that the original run has started at the victim's line. */
export function killInBranch(victim: Verdict, siblings: readonly Verdict[]): KillOutcome {
  const { moment, line, serial } = victim;
  const branch = branchAt(victim);
  const { world, node, log } = branch;
  const { process } = log.records.get(serial) as ProcessRecord;
  const dead = new Set([serial]);
  const [told, noticedBy, alsoDied] = [new Set<ProcessRecord>(), new Set<string>(), new Set<string>()];
  const serialBefore = node.serial;
  let startedAgain = 0;
  branch.watchers.push({
    onSpawn(record) {
      if (record.startLine === line) startedAgain++;
    },
    onEvent({ kind, payload, peer }, actor) {
      if (actor === undefined) return;
      const about = kind === EVENT_KIND.down ? (payload as readonly Term[])[3] : undefined;
      const isTold =
        kind === EVENT_KIND.exit_signal
          ? dead.has(peer)
          : about !== undefined && dead.has((about as { serial?: number }).serial ?? serial);
      if (isTold) told.add(actor);
      if (isTold && (peer === serial || about === process.pid)) noticedBy.add(nameOf(actor.process));
      if (kind !== EVENT_KIND.exited || !told.has(actor) || !isError(payload)) return;
      dead.add(actor.process.pid.serial);
      alsoDied.add(nameOf(actor.process));
    },
  });
  exitFromOutside(node, process.pid, "kill", 0);
  world.refresh(node);
  const { reachedUs, crashed, failure } = follow(branch, Math.min(moment.atUs + FOLLOW_US, victim.endUs));
  // Without a signal, only a run without the kill shows that the kill was the cause.
  const later = crashed.filter(({ pid }) => !dead.has(pid.serial));
  const control = later.length > 0 || failure !== undefined ? follow(branchAt(victim), reachedUs) : undefined;
  for (const one of later)
    if (!control?.crashed.some(({ label }) => label === one.label)) alsoDied.add(nameOf(one));
  const startedAnyway = siblings.filter((one) => one.serial > serialBefore && one.spawnedAtUs <= reachedUs);
  const cameBack =
    process.name === undefined
      ? told.size > 0 && startedAgain > startedAnyway.length
      : node.names.has(process.name);
  return {
    noticedBy: [...noticedBy],
    alsoDied: [...alsoDied],
    cameBack,
    ...(failure !== undefined && control?.failure === undefined && { failure }),
  };
}
