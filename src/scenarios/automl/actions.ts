/** What a user can change in a running search. Parsers load this file for every scenario, so it imports only names. */

import { pluralize } from "#beam/base/index.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  numberField,
} from "#beam/world/faults/action-spec.ts";
import { requestsTo } from "#beam/world/faults/request-action.ts";
import { AUTOML, ROUNDS_MAX, SELECTIONS } from "./model/names.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    select_pipelines: { readonly selection: string };
    set_search_rounds: { readonly rounds: number };
    vary_pipeline: { readonly round: number };
    test_pipeline: NoFields;
  }
}

const coordinator = requestsTo({ server: AUTOML }, "a search coordinator");

function configure(world: Affected, settings: Record<string, string | number>, inputSeq: number): void {
  coordinator.send(world, [AUTOML, "configure", settings], inputSeq);
}

const toCoordinator = { family: "load", role: "order", target: "world", ...coordinator.action } as const;

export const ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...toCoordinator,
    kind: "select_pipelines",
    title: "Change how pipelines are selected",
    what: "Further rounds select by a vote or by an auction.",
    fields: [choiceField("selection", "Selection", SELECTIONS)],
    phrases: [{ words: "select pipelines by {selection}" }],
    apply: (world, { selection }, inputSeq) => configure(world, { selection }, inputSeq),
    narration: { en: ({ selection }, who) => `${who} asked to select pipelines by ${selection}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "set_search_rounds",
    title: "Change the number of rounds",
    what: "The search ends after this round. Once it has reached the test rows, it does not go on.",
    fields: [numberField("rounds", "Rounds", [1, 10, ROUNDS_MAX], { whole: true })],
    phrases: [{ words: "search for {rounds} rounds" }],
    apply: (world, { rounds }, inputSeq) => configure(world, { rounds }, inputSeq),
    narration: { en: ({ rounds }, who) => `${who} asked to search for ${pluralize(rounds, "round")}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "vary_pipeline",
    title: "Vary a pipeline",
    what: "In the next round every agent changes one step of this round's pipeline, if it has been trained and the test has not begun.",
    fields: [numberField("round", "Round", [1, 1, ROUNDS_MAX], { whole: true })],
    samples: [],
    phrases: [{ words: "vary the pipeline of round {round}" }],
    apply: (world, { round }, inputSeq) =>
      configure(world, { varyRound: round, varyRequestUs: world.nowUs }, inputSeq),
    narration: { en: ({ round }, who) => `${who} asked to vary the pipeline of round ${round}` },
  }),
  defineAction({
    ...toCoordinator,
    kind: "test_pipeline",
    title: "Test the best pipeline",
    what: "The search ends after the open round, and its best pipeline is scored on the test rows.",
    fields: [],
    samples: [],
    phrases: [{ words: "test the best pipeline" }],
    apply: (world, _, inputSeq) => configure(world, { test: "requested" }, inputSeq),
    narration: { en: (_, who) => `${who} asked to test the best pipeline` },
  }),
];
