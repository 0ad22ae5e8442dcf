/** Lets an observer see which line runs. A probe uses no fuel and is no site, so the code runs as it does without it. */

/** Returns what is called each time that the line makes a call. */
export type ProbeMaker = (file: string, line: number, module: string) => () => void;

let maker: ProbeMaker | undefined;

/** The users' functions that `compile` compiles get probes. */
export function withLineProbes<T>(make: ProbeMaker, compile: () => T): T {
  const before = maker;
  maker = make;
  try {
    return compile();
  } finally {
    maker = before;
  }
}

export function lineProbe(file: string, line: number, module: string): (() => void) | undefined {
  return maker?.(file, line, module);
}
