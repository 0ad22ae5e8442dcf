/** Measures lesson 6: which children restart under each strategy, and when the supervisor of a faulty worker gives up. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { textOf } from "../../../../analysis/narration/facts.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert, SECOND_US } from "../../../../engine/base/index.ts";
import { serverStateOf } from "../../../../engine/otp/index.ts";
import { findProcess } from "../../../../engine/world/find-process.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { END_US, inputs, scenario } from "./let-it-crash-setup.ts";

function measureLetItCrash(open: OpenRun): Measured {
  const run = open({ scenario, inputs });
  run.advance(END_US, Number.POSITIVE_INFINITY);
  const reached = run.domain.since(0).find(({ name }) => name === "otp.restart_intensity_reached");
  assert(reached !== undefined, "the supervisor of the faulty worker gives up");
  return {
    one_for_one: startedAnew(run, "one_for_one"),
    rest_for_one: startedAnew(run, "rest_for_one"),
    one_for_all: startedAnew(run, "one_for_all"),
    gaveUp: reached.atUs / SECOND_US,
    inVain: askedInVain(run, "one_for_one"),
    afresh: askedInVain(run, "rest_for_one"),
  };
}

/** The children of this team that its supervisor has restarted. */
function startedAnew({ domain, world }: Run, strategy: string): readonly string[] {
  const supervisor = findProcess(world, `n1:${strategy}_a`)?.parent?.toString();
  const restarted = domain
    .since(0)
    .filter((event) => event.name === "otp.child_restarted")
    .filter((event) => textOf(event, "supervisor") === supervisor);
  return restarted.map((event) => textOf(event, "id")).sort();
}

/** How often c has asked a b that was no longer there. */
function askedInVain({ world }: Run, strategy: string): number {
  const process = findProcess(world, `n1:${strategy}_c`);
  const server = process === undefined ? undefined : serverStateOf(process);
  assert(server !== undefined, "c is alive when the run ends");
  return (server.state as { readonly inVain: number }).inVain;
}

export const letItCrashMeasure: LessonMeasure = {
  id: "let-it-crash",
  measure: measureLetItCrash,
  counterExamples: {
    "crashes-spread": ({ domain }) =>
      domain.since(0).filter(({ name }) => name === "otp.child_restarted").length === 2,
    "the-rest-is-everybody": (run) => startedAnew(run, "rest_for_one").join("") === "bc",
    "a-bigger-budget": ({ domain }) =>
      domain.since(0).filter(({ name }) => name === "otp.child_restarted").length >= 9,
  },
};
