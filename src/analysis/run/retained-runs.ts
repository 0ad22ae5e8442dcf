/**
 * Keeps the newest runs that were only measured, for nobody to look at.
 *
 * Engines compile code for the shapes of the objects they see, and throw it away when the last object of a shape is
 * collected. Where one run follows another that happens in between, most of all while a worker rests, and the next run
 * begins with slow code. As long as an older world is there, so are its shapes.
 */

const kept: object[] = [];

/** The run before it stays, too: the new one has hardly any objects yet. */
export function retainRun<R extends object>(run: R): R {
  kept.push(run);
  if (kept.length > 2) kept.shift();
  return run;
}
