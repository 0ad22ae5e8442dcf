// Services with real queues, from `fixtures/tuning/services`, scored over the whole run.
import { printTable } from "../../../commands/measuring/table.ts";
import { scoreService } from "../../../testkit/sim/tuned-service.ts";

/** @typedef {import("../../../testkit/sim/tuned-service.ts").ServiceScore} Score */
/** @typedef {{ id: string, goal?: string, passes?: (score: Score, untuned: number) => boolean, needsUntuned?: boolean }} Service */

/** @param {Score} score */
const abandonedIn = ({ trials }) => trials.filter(({ verdict }) => verdict === "conditions_changed").length;

/** @type {(id: string, most: number) => Service} */
const repaired = (id, most) => ({
  id,
  goal: `ends with its objective met, and at most ${most} late or failed requests`,
  passes: ({ isMet, lateOrFailed }) => isMet && lateOrFailed <= most,
});

/** @type {(id: string, margin: number) => Service} */
const unharmed = (id, margin) => ({
  id,
  goal: `ends with its objective met, and loses at most a tenth${margin > 0 ? ` or ${margin}` : ""} more requests than with tuning=off`,
  needsUntuned: true,
  passes: ({ isMet, lateOrFailed }, untuned) =>
    isMet && lateOrFailed <= untuned + Math.max(untuned / 10, margin),
});

/** @type {readonly Service[]} */
export const SERVICES = [
  unharmed("retries", 0),
  repaired("autoscale", 250),
  repaired("compaction", 100),
  repaired("shards", 50),
  repaired("pool", 15_000),
  repaired("batcher", 4_000),
  {
    id: "tail-limit",
    goal: "keeps its p99 within 300 ms, or reports the limit as passed",
    passes: ({ p99Ms, pastLimit }) => p99Ms <= 300 || pastLimit.includes("tail"),
  },
  {
    id: "prefetch",
    goal: "abandons at most a tenth of its trials",
    passes: (score) => 10 * abandonedIn(score) <= score.trials.length,
  },
  {
    id: "lost-replies",
    goal: "ends with a timeout of 60 to 400 ms",
    passes: ({ values }) => Number(values["wait_ms"]) >= 60 && Number(values["wait_ms"]) <= 400,
  },
  ...["shed", "dns", "hedge"].map((id) => ({ id })),
  ...["heap", "gzip", "vector-search", "recycle"].map((id) => unharmed(id, 50)),
];

/** @param {Score} score */
function figuresOf(score) {
  return {
    "late or failed": score.lateOrFailed,
    objective: score.isMet ? "met" : "missed",
    "ends at": Object.values(score.values).join(", "),
    "p99, ms": Math.round(score.p99Ms) || "",
    "past limit": score.pastLimit.join(", "),
    abandoned: `${abandonedIn(score)} of ${score.trials.length}`,
    violation: score.violation ?? "",
  };
}

/** @type {(bench: import("./index.mjs").Bench, service: Service) => Promise<boolean[]>} */
async function measureService(bench, { id: service, passes, needsUntuned }) {
  const { run, seeds, baselineSeeds, checksProblems: checks } = bench;
  /** @type {(seed: number, policy?: { tuning?: "off" }) => Promise<Score>} */
  const play = (seed, policy) => run(scoreService, { service, seed, checks, seconds: 120, ...policy });
  const tuned = await Promise.all(seeds.map(async (seed) => ({ seed, score: await play(seed) })));
  const results = await Promise.all(
    tuned.map(async ({ seed, score }) => {
      const untuned = needsUntuned ? (await play(seed, { tuning: "off" })).lateOrFailed : 0;
      return score.violation === undefined && (passes?.(score, untuned) ?? score.isMet);
    }),
  );
  const baselines = baselineSeeds.map(async (seed) => ({
    service,
    policy: "tuning=off",
    seed,
    ...figuresOf(await play(seed, { tuning: "off" })),
  }));
  printTable([
    ...tuned.map(({ seed, score }, at) => ({
      service,
      policy: "agents",
      seed,
      ...figuresOf(score),
      passes: results[at] ? "yes" : "no",
    })),
    ...(await Promise.all(baselines)),
  ]);
  return results;
}

/** @type {import("./index.mjs").Row} */
export const services = {
  id: "services",
  title: "services with real queues, two virtual minutes each",
  goal: `${SERVICES.flatMap(({ id, goal }) => (goal ? `${id} ${goal}` : [])).join("; ")}. The others end with their objectives met.`,
  jobs: [scoreService],
  async measure(bench) {
    const results = [];
    for (const service of bench.services) results.push(await measureService(bench, service));
    return results;
  },
};
