/** Windows of five nodes for table tests, from short descriptions of each round. */

import type { Case } from "../judge/index.ts";
import type { AgedPulse } from "../measure/index.ts";
import type { Goal, LiveStudy, Reading, Round, Slo } from "../model/index.ts";

export const LATENCY = { key: "ms", statistic: "mean", isMaximized: false, limit: null } as Goal;
const STALE = { key: "stale", statistic: "ratio", isMaximized: false, limit: 0.1 } as Goal;
const ENDED = { key: "ended", statistic: "rate", isMaximized: true, limit: null } as Goal;
const OFFERED = { key: "offered", statistic: "rate", isMaximized: false, limit: null } as Goal;
export const ANSWERED: Slo = { id: "answered", title: "Answered", budget: 0.01, judgesModel: false };

export const STUDY: LiveStudy = {
  ...{ id: "size", variables: [], objective: LATENCY, target: null, constraints: [STALE] },
  ...{ load: OFFERED, completions: ENDED, unitUs: 1_000, settleUs: 800_000 },
};

const WINDOW_US = 500_000;
const REQUESTS = 40;

/** One node's window: its latency, or that and what else differs from a healthy one. `bad` and `slow` are of 40 requests. */
export type Level =
  | number
  | {
      ms?: number;
      bad?: number;
      stale?: number;
      ended?: number;
      offered?: number;
      slow?: number;
      longestMs?: number;
    };

/** Levels differ by 2% between windows and nodes, so that there is a variance. */
function readingOf(node: number, at: number, level: Level, ageUs = 60_000_000): Reading {
  const {
    ms,
    bad = 0,
    stale = 0,
    ended = 80,
    offered = 80,
    slow = 0,
    longestMs = 1,
  } = typeof level === "number" ? { ms: level } : level;
  const noise = (at + node) % 2 === 0 ? 0.98 : 1.02;
  return {
    ...{ node, endUs: (at + 1) * WINDOW_US, point: {}, ageUs },
    values: { ...(ms !== undefined && { ms: ms * noise }), stale, ended: ended * noise, offered },
    outcomes: { answered: { good: REQUESTS - bad, bad } },
    tails: { ms: { count: REQUESTS, slow, longestUs: 1_000 * longestMs } },
  };
}

/** The same level for all nodes, or one for each. */
type Levels = Level | readonly Level[];

function readingsOf(
  nodes: readonly number[],
  at: number,
  levels: Levels,
  ageUs?: number,
): readonly Reading[] {
  return nodes.map((node, index) =>
    readingOf(node, at, Array.isArray(levels) ? levels[index] : levels, ageUs),
  );
}

export function windowsOf(count: number, levels: Levels): readonly Reading[] {
  return Array.from({ length: count }, (_, at) => readingsOf([0, 1, 2, 3, 4], at, levels)).flat();
}

/** What the trial's two nodes and the other three measure in the round with this number. */
export type Course = (round: number) => readonly [trial: Levels, control?: Levels];

/** The values change 0.1 s into the first round. A course without controls is a probation's, on all nodes. */
export function roundsOf(count: number, course: Course): readonly Round[] {
  return Array.from({ length: count }, (_, at) => {
    const [trial, control] = course(at);
    return {
      trial: readingsOf(
        control === undefined ? [0, 1, 2, 3, 4] : [0, 1],
        at,
        trial,
        at * WINDOW_US - 100_000,
      ),
      control: control === undefined ? [] : readingsOf([2, 3, 4], at, control),
    };
  });
}

export function caseOf(before: Levels, rounds: number, course: Course, fields: Partial<Case> = {}): Case {
  return {
    ...{
      study: STUDY,
      constraints: STUDY.constraints,
      slos: [ANSWERED],
      settleUs: STUDY.settleUs,
      delayUs: 0,
    },
    ...{ before: windowsOf(8, before), during: roundsOf(rounds, course), stop: null, after: [] },
    ...{ roundsLeft: 30 - rounds, share: 0.4, hasDefect: () => false },
    ...fields,
  };
}

/** The first verdict that a judge reaches, with the number of rounds that it took. */
export function firstVerdict<J extends { readonly verdict: string | null }>(
  judgeAt: (rounds: number) => J,
): J & { readonly rounds: number } {
  for (let rounds = 1; ; rounds++) {
    const judgement = judgeAt(rounds);
    if (judgement.verdict !== null || rounds === 30) return { ...judgement, rounds };
  }
}

/** One node's tenth of a second, where it differs from 10 requests that are answered in 20 ms. */
type Beat = { arrived?: number; answered?: number; ms?: number; bad?: number };

/** The pulses of five nodes in so many ticks. `beatAt` gets the age of a tick, which is 0 for the newest. */
export function pulsesOf(ticks: number, beatAt: (age: number, node: number) => Beat): readonly AgedPulse[] {
  return Array.from({ length: 5 * ticks }, (_, at) => {
    const [age, node] = [ticks - 1 - Math.floor(at / 5), at % 5];
    const { arrived = 10, answered = arrived, ms = 20, bad = 0 } = beatAt(age, node);
    const outcomes = { answered: { good: answered - bad, bad } };
    return { node, age, arrived, answered, waitedUs: 1_000 * ms * answered, outcomes };
  });
}
