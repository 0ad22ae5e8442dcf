/** What the stragglers cost each mode, in figures and in one sentence. */

import { percentText } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { ModeRow } from "../view/stragglers-view.ts";

/** The share of the time in which the workers that are no stragglers had nothing to do. */
export function waitingShare({ workers }: ModeRow, elapsedUs: number): number {
  const others = workers.filter(({ isUp, isStraggler }) => isUp && !isStraggler);
  const busyUs = others
    .flatMap(({ batches }) => batches)
    .reduce((sum, one) => sum + one.toUs - one.fromUs, 0);
  return others.length === 0 || elapsedUs === 0 ? 0 : 1 - busyUs / (others.length * elapsedUs);
}

export function rateText({ updatesUs }: ModeRow, elapsedUs: number): string {
  return `${Number(((1_000_000 * updatesUs.length) / Math.max(1, elapsedUs)).toFixed(1))}`;
}

/** Less is the start of the run, or rounding. */
export const WAITING_MIN = 0.05;

/** It tells of the last of `modes`, against the one before. */
export function outcomeOf(modes: readonly ModeRow[], elapsedUs: number, slowFactor: number): TopicOutcome {
  const [mode, other] = [modes.at(-1), modes.at(-2)];
  if (mode === undefined) return { tone: "bad", text: "No parameter server is running." };
  if (mode.updatesUs.length === 0)
    return { tone: "pending", text: "The workers compute their gradients, and the server waits for them." };
  const rate = `${rateText(mode, elapsedUs)} updates a second`;
  if (mode.way === "asynchronous") {
    const against = other?.accuracy
      ? `, against ${percentText(other.accuracy)} ${other.way === "one_backup" ? "with a backup worker" : "in synchronous SGD"}`
      : "";
    const score = mode.accuracy === null ? "" : ` Accuracy is ${percentText(mode.accuracy)}${against}.`;
    return {
      tone: mode.stalenessP95 > 0 ? "warning" : "neutral",
      text: `Waiting for nobody makes ${rate}, but from weights that are ${counted(mode.stalenessP95, "update")} old.${score}`,
    };
  }
  const waiting = waitingShare(mode, elapsedUs);
  const stragglers = mode.workers.filter(({ isStraggler }) => isStraggler).length;
  if (waiting >= WAITING_MIN) {
    const who = stragglers === 1 ? "Worker 1 is" : `${stragglers} workers are`;
    const cause = stragglers > 0 ? `${who} ${slowFactor} times slower` : "Some batches are slow";
    const backup = mode.way === "one_backup" ? "even with a backup worker " : "";
    return {
      tone: "warning",
      text: `${cause}, so ${backup}the others spend ${percentText(waiting)} of their time waiting: ${rate}.`,
    };
  }
  if (mode.way === "synchronous" || other === undefined || waitingShare(other, elapsedUs) < WAITING_MIN)
    return { tone: "neutral", text: `No worker waits for another: ${rate}.` };
  return {
    tone: "good",
    text: `With a backup worker the slowest gradient is discarded, and nobody waits: ${rate} instead of ${rateText(other, elapsedUs)}.`,
  };
}
