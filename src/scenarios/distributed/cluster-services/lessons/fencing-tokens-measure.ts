/** Measures lesson 23: the same pause of the lock holder, with and without a check of tokens at the press. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { numberOf } from "../../../../analysis/narration/facts.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert, ensure } from "../../../../engine/base/index.ts";
import type { EventName } from "../../../../engine/kernel/index.ts";
import { type DomainEvent, eventsNamed } from "../../../../engine/world/domain-log.ts";
import type { Parameters } from "../../../../engine/world/scenario.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { pressRecordIn } from "../model/press-record.ts";
import { END_US, FENCED, PAUSE_US, RESUME_US, UNFENCED } from "./fencing-tokens-setup.ts";

/** The index of n3. */
const PAUSED = 2;

function eventsOf<Name extends EventName>({ domain }: Run, name: Name): readonly DomainEvent<Name>[] {
  return eventsNamed(domain.since(0), name);
}

function pausedToken(run: Run): number {
  const grant = eventsOf(run, "lock.acquired").findLast(({ atUs }) => atUs < PAUSE_US);
  assert(grant?.node === PAUSED, "n3 holds the lock when it is paused");
  return numberOf(grant, "token");
}

/** What became of the write that n3 makes with the token it had when it was paused. */
function lateWriteIn(run: Run): string {
  const token = pausedToken(run);
  if (pressRecordIn(run.world).writes.some((write) => write.token === token && write.isStale))
    return "accepted";
  return eventsOf(run, "press.refused").some((event) => numberOf(event, "token") === token)
    ? "refused"
    : "none";
}

function nextGrantIn(run: Run): DomainEvent | undefined {
  return eventsOf(run, "lock.acquired").find(({ atUs }) => atUs > PAUSE_US);
}

function measureFencing(open: OpenRun): Measured {
  const play = (parameters: Parameters): Run => {
    const run = open({ scenario: "shared-press", parameters });
    run.advance(END_US, Number.POSITIVE_INFINITY);
    return run;
  };
  const [unfenced, fenced] = [play(UNFENCED), play(FENCED)];
  const { writes } = pressRecordIn(unfenced.world);
  const overtaking = writes.filter(({ atUs }) => atUs > PAUSE_US && atUs < RESUME_US);
  return {
    takeover: (ensure(nextGrantIn(unfenced), "the lock is granted again").atUs - PAUSE_US) / 1e6,
    unfenced: lateWriteIn(unfenced),
    fenced: lateWriteIn(fenced),
    token: pausedToken(unfenced),
    newest: Math.max(...overtaking.map(({ token }) => token)),
    overtaking: overtaking.length,
    staleWhenFenced: pressRecordIn(fenced.world).writes.filter(({ isStale }) => isStale).length,
  };
}

export const fencingTokensMeasure: LessonMeasure = {
  id: "fencing-tokens",
  measure: measureFencing,
  counterExamples: {
    "the-lock-protects-the-resource": (run) => lateWriteIn(run) === "accepted",
    "the-holder-keeps-the-lock": (run) =>
      nextGrantIn(run) !== undefined && run.world.nodes[PAUSED]?.paused === true,
    "the-resource-must-ask": (run) => lateWriteIn(run) === "refused",
  },
};
