/** Details of the focused row: its incarnations, its latest crash, and when it gave up. */

import { eventIdText } from "#analysis/narration/why.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { formatTerm } from "#beam/kernel/index.ts";
import { valueText } from "#beam/world/messages.ts";
import type { GiveUp, Incarnation, SupervisionFocus, SupervisionRow } from "#worker/assigns/supervision.ts";
import { explainReason } from "./exit-reasons.ts";
import { lastCrashOf } from "./supervision-crash.ts";
import type { Life, Lives, RowLives } from "./supervision-lives.ts";

const INCARNATIONS_MAX = 24;
const GIVE_UPS_MAX = 5;

export function focusOf(
  run: Run,
  lives: Lives,
  { id: row, kind, parent }: Pick<SupervisionRow, "id" | "kind" | "parent">,
): Omit<SupervisionFocus, "exit"> {
  return {
    row,
    incarnations: incarnationsOf(run, lives.of(row)),
    last: lastCrashOf(run, (pid) => lives.rowOf(pid) === row),
    giveUps: giveUpsOf(run, lives, kind === "supervisor" ? row : (parent ?? row)),
  };
}

function incarnationsOf(run: Run, lives: RowLives | undefined): Incarnation[] {
  if (lives === undefined) return [];
  const before = lives.count - lives.kept.length;
  return lives.kept
    .map((life, i) => incarnationOf(run, life, before + i + 1))
    .reverse()
    .slice(0, INCARNATIONS_MAX);
}

function incarnationOf(run: Run, life: Life, number: number): Incarnation {
  const { pid, bornUs, diedUs, reason, ended, endEvent, bornEvent } = life;
  const isDead = diedUs !== undefined;
  return {
    number,
    pid: pid.toString(),
    bornUs,
    diedUs: diedUs ?? null,
    reason: isDead && reason !== undefined ? valueText(reason, 80, run.world.scenario.messages) : null,
    explanation: isDead ? explainReason(reason) : null,
    ended: ended ?? null,
    event: (isDead ? endEvent : bornEvent) ?? null,
  };
}

function giveUpsOf({ domain }: Run, lives: Lives, row: string): GiveUp[] {
  return eventsOfNames(domain, "otp.restart_intensity_reached", "otp.auto_shutdown")
    .filter(({ data }) => lives.rowOf(data.supervisor) === row)
    .slice(-GIVE_UPS_MAX)
    .reverse()
    .map(({ name, data, atUs, node, seq }) => ({
      atUs,
      event: eventIdText(node, seq),
      text:
        name === "otp.auto_shutdown"
          ? `shut down automatically after ${formatTerm(data.id, 40)}, with reason shutdown`
          : `gave up at restart ${data.restarts} in ${data.period} s, ${data.intensity} allowed, with reason shutdown`,
    }));
}
