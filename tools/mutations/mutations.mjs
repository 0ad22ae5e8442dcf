// Deliberate mistakes that the unit tests must catch. `npm run test:mutations` applies them one at a time.

/**
 * `replace` has a text that occurs exactly once in `file`, and what takes its place. Each file of `tests` must then fail.
 *
 * @typedef {{ id: string, what: string, file: string, replace: readonly [string, string], tests: readonly string[] }} Mutation
 */

/** @type {readonly Mutation[]} */
export const MUTATIONS = [
  {
    id: "over-error-budget",
    what: "a candidate over an error budget wins its trial",
    file: "src/mabeam/tuning/judge/trial.ts",
    replace: ['mayHarmSlo(slos, readingsIn(during, "trial"), readingsIn(during, "control")) ||', ""],
    tests: ["src/mabeam/tuning/judge/trial.test.ts"],
  },
  {
    id: "wide-trial",
    what: "a mild miss starts a wide trial",
    file: "src/mabeam/tuning/live/study-memory.ts",
    replace: ["(misses.isSevere || draft.hasDefect(TUNING_BUGS.alwaysWide))", "true"],
    tests: ["src/mabeam/tuning/live/study-memory.test.ts"],
  },
  {
    id: "log-beyond-bound",
    what: "the log takes a move beyond the bound of the approved range",
    file: "src/mabeam/tuning/control/apply.ts",
    replace: [" && sign * move.value <= sign * bound", ""],
    tests: ["src/mabeam/tuning/machine/fast-loop.test.ts"],
  },
  {
    id: "controller-beyond-bound",
    what: "the controller plans a move beyond the bound of the approved range",
    file: "src/mabeam/tuning/control/controller.ts",
    replace: ["Math.min(sign * bound, ", "Math.min(Infinity, "],
    tests: ["src/mabeam/tuning/control/controller.test.ts"],
  },
  {
    id: "undo-last-step",
    what: "a loss undoes only the last change",
    file: "src/mabeam/tuning/control/guard.ts",
    replace: ["isLoss ? earlier[0]?.values", "isLoss ? earlier.at(-1)?.values"],
    tests: ["src/mabeam/tuning/machine/fast-loop.test.ts"],
  },
  {
    id: "large-steps",
    what: "the search for a gain may go far from the proven values",
    file: "src/mabeam/tuning/live/landscape.ts",
    replace: ["(isSmallStep(scene, values) && !undoesMove(scene, values))", "!undoesMove(scene, values)"],
    tests: ["src/mabeam/tuning/live/plan.test.ts"],
  },
  {
    id: "unconfirmed-repair",
    what: "a candidate gets the credit for a recovery that outlasts its lease",
    file: "src/mabeam/tuning/judge/aftermath.ts",
    replace: ["if (hasRelapsed) return stop;", "return stop;"],
    tests: ["src/mabeam/tuning/live/verdicts.test.ts"],
  },
  {
    id: "local-gain",
    what: "a node that takes more of a shared resource in an outage wins its trial",
    file: "src/mabeam/tuning/live/cluster-trials.ts",
    replace: ['return { verdict: "not_sure", finding: { kind: "local_gain" } };', "return judgement;"],
    tests: ["src/mabeam/tuning/live/cluster-plan.test.ts"],
  },
  {
    id: "mean-of-quantiles",
    what: "a limit on a quantile is judged by the mean of the windows' quantiles",
    file: "src/mabeam/tuning/measure/samples.ts",
    replace: ["(levelOf(goal, sample, z) - goal.limit)", "(valueOfLoss(goal, sample.mean) - goal.limit)"],
    tests: ["src/mabeam/tuning/measure/histograms.test.ts"],
  },
  {
    id: "one-backlog",
    what: "the slow requests of one backlog count as independent evidence",
    file: "src/mabeam/tuning/measure/histograms.ts",
    replace: ["Math.max(1, observed / binomial)", "1"],
    tests: ["src/mabeam/tuning/measure/histograms.test.ts"],
  },
  {
    id: "missing-values",
    what: "missing values always go left",
    file: "src/ml/boosting/split-search.ts",
    replace: ["let first = hasMissing ? from + 1 : from;", "let first = from;"],
    tests: ["src/ml/boosting/split-search.test.ts"],
  },
  {
    id: "category-penalty",
    what: "a split has no penalty for many categories",
    file: "src/ml/boosting/split-search.ts",
    replace: ["Math.max(0, GAIN_PER_CATEGORY * (groups.length - 1) - FREE_GAIN) * this.noise", "0"],
    tests: ["src/ml/boosting/split-search.test.ts"],
  },
  {
    id: "repeated-message",
    what: "a student's repeated message counts twice",
    file: "src/course/class/model/presenter.ts",
    replace: ["<= member.ack", "< member.ack"],
    tests: ["src/course/class/relay/delivery.test.ts"],
  },
  {
    id: "replaced-tab",
    what: "a replaced tab disconnects its successor",
    file: "src/course/class/relay/rooms.ts",
    replace: ["if (!isCurrent()) return;\n        room.phones.delete", "room.phones.delete"],
    tests: ["src/course/class/relay/rooms.test.ts"],
  },
  {
    id: "strict-equality",
    what: "1.0 === 1 is true",
    file: "src/elixir/terms/order.ts",
    replace: ["compare(a, b, true) === 0", "compare(a, b) === 0"],
    tests: ["src/elixir/terms/order.test.ts"],
  },
  {
    id: "protected-table",
    what: "any process writes a protected ETS table",
    file: "src/elixir/natives/tables/ets-store.ts",
    replace: ['isWriting ? protection !== "public" : protection === "private"', 'protection === "private"'],
    tests: ["src/elixir/tables.test.ts"],
  },
  {
    id: "story-time",
    what: "the story gives absolute time as the time after the fault",
    file: "src/analysis/incident/response-text.ts",
    replace: ["atUs - incident.atUs", "atUs"],
    tests: ["src/dashboard/pages/shared/view/incident.test.ts"],
  },
  {
    id: "story-recovery",
    what: "the story reports recovery after the first moved agent",
    file: "src/analysis/incident/cluster-responses.ts",
    replace: ["missing.length === 0", "starts.length > 0"],
    tests: ["src/dashboard/pages/shared/view/incident.test.ts"],
  },
  {
    id: "story-cure",
    what: "a cure gets cards of its own, which hide its fault's cost",
    file: "src/analysis/incident/episodes.ts",
    replace: ["if (cures.includes(action)) return [];", ""],
    tests: ["src/dashboard/pages/shared/view/incident.test.ts"],
  },
  {
    id: "grader-seed",
    what: "the grader repeats one seed",
    file: "src/analysis/labs/check.ts",
    replace: ["options.seed + seedsPassed", "options.seed"],
    tests: ["src/api/user-code/labs/check.test.ts"],
  },
  {
    id: "double-delivery",
    what: "the broadcast lab accepts double delivery",
    file: "src/scenarios/cluster-services/labs/reliable-broadcast/lab.ts",
    replace: ["if (firstMs !== undefined)", "if (false)"],
    tests: ["src/api/user-code/labs/catalog.test.ts"],
  },
  {
    id: "deleted-files",
    what: "deleting a saved item deletes all files",
    file: "src/dashboard/state/saved/database.ts",
    replace: ["if (!kept.has(String(hash))) await", "await"],
    tests: ["src/dashboard/state/saved/database.test.ts"],
  },
  {
    id: "beyond-constraint",
    what: "a candidate wins although it is further beyond a constraint",
    file: "src/mabeam/tuning/judge/trial.ts",
    replace: [
      "isOutsideConstraints(given, effect.rounds) ||\n    study.constraints.some((goal) => mayBreak(goal, directEffect(goal, before, effect.rounds))) ||",
      "",
    ],
    tests: ["src/mabeam/tuning/judge/trial.test.ts"],
  },
  {
    id: "slo-guard",
    what: "a candidate is judged without the SLOs of its nodes",
    file: "src/mabeam/tuning/judge/trial.ts",
    replace: ['if (finding !== undefined) return { verdict: "harmful", finding };', ""],
    tests: ["src/mabeam/tuning/judge/trial.test.ts"],
  },
  {
    id: "outvoted-veto",
    what: "a majority overrules the veto of an interest",
    file: "src/mabeam/variables/stakes.ts",
    replace: ['priority === "veto" || priority === "harm"', 'priority === "harm"'],
    tests: ["src/mabeam/variables/stakes.test.ts"],
  },
  {
    id: "limit-before-slo",
    what: "a limit vetoes the repair of a missed SLO",
    file: "src/mabeam/tuning/interests/stances.ts",
    replace: ["!(isVetoed && hasDefect(INTEREST_BUGS.vetoesRepair))", "!isVetoed"],
    tests: ["src/mabeam/tuning/interests/stances.test.ts"],
  },
  {
    id: "one-protocol",
    what: "between interests, every protocol is a majority vote",
    file: "src/mabeam/protocols/stakes-review.ts",
    replace: ["hasDefect(COUNTS_HEADS) ? isMajority : ruleOf(result)", "isMajority"],
    tests: ["src/mabeam/protocols/stakes-review.test.ts"],
  },
];

/**
 * @param {string} source
 * @param {Mutation} mutation
 * @returns {string}
 */
export function mutate(source, { id, file, replace: [old, replacement] }) {
  const parts = source.split(old);
  if (parts.length !== 2)
    throw new Error(`${id}: ${file} has this ${parts.length - 1} times, not once: ${old}`);
  return parts.join(replacement);
}

/** @typedef {{ assertionResults: readonly { fullName: string, failureMessages: readonly string[] }[] }} FileReport */

/**
 * The tests of a file in vitest's report in which an assertion failed. A crash or a timeout does not show that a rule is tested.
 *
 * @param {FileReport} report
 * @returns {string[]}
 */
export function failedAssertions({ assertionResults }) {
  return assertionResults
    .filter(({ failureMessages }) => failureMessages.some((message) => message.startsWith("AssertionError")))
    .map(({ fullName }) => fullName);
}
