/** Forks a run at a moment, kills one process in the branch, and sees what follows. */

import { EVENT_KIND, exitFromOutside, type Term } from "../../engine/kernel/index.ts";
import { ObservedRun } from "./observed-run.ts";
import { nameOf, type ProcessRecord } from "./process-log.ts";
import type { KillOutcome } from "./report.ts";
import type { Verdict } from "./supervision.ts";

const FOLLOW_US = 5_000_000;
const FOLLOW_WORK_MAX = 30_000;

/** `siblings` are all processes that the original run has started at the victim's line. */
export function killInBranch(victim: Verdict, siblings: readonly Verdict[]): KillOutcome {
  const { moment, line, serial } = victim;
  const branch = new ObservedRun(victim.plan);
  const { world, node, log } = branch;
  while (world.events < moment.events && branch.step());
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
      if (kind !== EVENT_KIND.exited || !told.has(actor) || payload === "normal" || payload === "shutdown")
        return;
      dead.add(actor.process.pid.serial);
      alsoDied.add(nameOf(actor.process));
    },
  });
  exitFromOutside(node, process.pid, "kill", 0);
  world.refresh(node);
  const [untilUs, workMax] = [Math.min(moment.atUs + FOLLOW_US, victim.endUs), branch.work + FOLLOW_WORK_MAX];
  while (branch.work < workMax && branch.step(untilUs));
  const reachedUs = branch.work < workMax ? untilUs : world.nowUs;
  const startedAnyway = siblings.filter((one) => one.serial > serialBefore && one.spawnedAtUs <= reachedUs);
  const cameBack =
    process.name === undefined
      ? told.size > 0 && startedAgain > startedAnyway.length
      : node.names.has(process.name);
  return { noticedBy: [...noticedBy], alsoDied: [...alsoDied], cameBack };
}
