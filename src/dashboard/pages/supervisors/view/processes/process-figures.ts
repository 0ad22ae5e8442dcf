/** Per-process metrics, for pages that compare processes. */

import type { Process } from "#beam/kernel/index.ts";

/** When the oldest message of a mailbox arrived; undefined when none waits there. */
export function oldestMailUs(process: Process): number | undefined {
  const { mailbox } = process;
  if (mailbox === undefined || mailbox.length === 0) return undefined;
  return mailbox.atUs(0);
}

/** Everything a process holds on to: messages, links, monitors in both directions, aliases, recorded answers. */
export function heldBy(process: Process): number {
  const { mailboxLength, linkCount, watchCount, frame } = process;
  return mailboxLength + linkCount + watchCount + (frame?.answers.length ?? 0);
}

/** Per cent of its life that it has spent on a scheduler, one decimal. */
export function busyPercentOf(process: Process, nowUs: number): number {
  const ageUs = Math.max(1, nowUs - process.spawnedAtUs);
  return Math.round((1_000 * process.busyUs) / ageUs) / 10;
}
