/**
 * Retains the newest finished runs, to keep their hidden classes alive.
 *
 * A JavaScript engine discards optimised code when the last object of a hidden class is collected. That can happen between runs,
 * especially in an idle worker, and the next run would start slow.
 */

const kept: object[] = [];

/** The run before it stays, too: the new one has hardly any objects yet. */
export function retainRun<R extends object>(run: R): R {
  kept.push(run);
  if (kept.length > 2) kept.shift();
  return run;
}
