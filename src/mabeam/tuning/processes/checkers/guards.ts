/** What live tuning owes to the service-level objectives (SLOs), judged by the outcomes that the nodes have counted. */

import { sumBy } from "#beam/numeric/index.ts";
import {
  holdsLease,
  isRunning,
  type LiveStudy,
  type Loop,
  type Reading,
  type Slo,
  type Trial,
  type TrialChange,
  type TrialReadings,
  TUNING,
} from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedTrials, openedIn, type Step, stepChecker } from "./observers.ts";

/** A miss is plain from so many bad events, and this multiple of the budget. */
const PLAIN = { bad: 12, factor: 4 } as const;

function countsOf(
  { id }: Slo,
  readings: readonly Reading[],
): { readonly bad: number; readonly share: number } {
  const bad = sumBy(readings, ({ outcomes }) => outcomes[id]?.bad ?? 0);
  return { bad, share: bad / Math.max(1, bad + sumBy(readings, ({ outcomes }) => outcomes[id]?.good ?? 0)) };
}

/** The live trials that this step has ended, each with its state just before. */
function endedIn(step: Step): readonly (readonly [ended: Trial, running: Trial])[] {
  return changedTrials(step).flatMap((ended) => {
    const running = step.before[TUNING].trials.find(
      (one) => one.number === ended.number && one.readings !== undefined,
    );
    // A replica that catches up applies many rounds in one step.
    return running === undefined || isRunning(ended) || ended.rounds > running.rounds + 1
      ? []
      : [[ended, running] as const];
  });
}

export const slosGuard = stepChecker(
  {
    id: "tuning_slos_guard",
    title: "No trial wins and no probation passes while it makes the nodes miss an SLO that they met before.",
  },
  {
    subjects: (step) =>
      endedIn(step).filter(
        ([{ verdict, purpose }]) =>
          (verdict === "better" || verdict === "harmless") && purpose !== "holdback",
      ),
    problemWith([ended, { readings }], { loop }) {
      const { before = [], during = [] } = readings ?? {};
      const wasWell =
        before.length > 0 && loop.slos.every((slo) => countsOf(slo, before).share <= 2 * slo.budget);
      const now = during.flatMap(({ trial }) => trial);
      const missed = loop.slos.find((slo) => {
        const { bad, share } = countsOf(slo, now);
        return (
          !slo.judgesModel &&
          bad >= PLAIN.bad &&
          share > PLAIN.factor * Math.max(slo.budget, countsOf(slo, before).share) &&
          share >
            2 *
              countsOf(
                slo,
                during.flatMap(({ control }) => control),
              ).share
        );
      });
      return wasWell && missed !== undefined
        ? `${changeText(ended)} counts as ${ended.verdict}, although its nodes have missed the SLO ${missed.id} since it began`
        : undefined;
    },
  },
);

/** Plainly fewer requests end at this share of the usual rate, in so many rounds. A lower rate than `perSecond` is too noisy. */
const FEWER = { share: 0.7, rounds: 3, perSecond: 20 } as const;
/** Nodes have plainly met an SLO after so many good events, if none was bad. */
const GOOD_MIN = 40;

function endsFewerRequests(
  { completions, load, unitUs }: LiveStudy,
  { before, during }: TrialReadings,
): boolean {
  if (completions === null || unitUs === null) return false;
  const rateIn = (readings: readonly Reading[], { key } = completions): number =>
    sumBy(readings, ({ values }) => values[key] ?? 0) / Math.max(1, readings.length);
  // An objective may count batches, of which fewer are no loss.
  if (load !== null && Math.abs(rateIn(before) - rateIn(before, load)) > rateIn(before, load) / 10)
    return false;
  // The values change within the first round.
  const rounds = during.slice(1);
  return (
    rounds.length >= FEWER.rounds &&
    rounds.every(({ trial, control }) => {
      const past = before.filter(({ node }) => trial.some((one) => one.node === node));
      const usual = Math.min(rateIn(past), rateIn(control));
      return usual >= FEWER.perSecond && rateIn(trial) < FEWER.share * usual;
    })
  );
}

function isMissedElsewhere(slo: Slo, { before, during }: TrialReadings): boolean {
  const others = during.flatMap(({ control }) => control);
  const { bad, share } = countsOf(slo, others);
  const good = sumBy(before, ({ outcomes }) => outcomes[slo.id]?.good ?? 0);
  const wasMet = good >= GOOD_MIN && countsOf(slo, before).bad === 0;
  // The share must be one that the time before would have shown, however short that was.
  return (
    !slo.judgesModel &&
    wasMet &&
    bad >= PLAIN.bad &&
    share > Math.max(PLAIN.factor * slo.budget, PLAIN.bad / good)
  );
}

export const winHidesNoHarm = stepChecker(
  {
    id: "tuning_win_hides_no_harm",
    title:
      "No candidate wins while plainly fewer of its requests end, or while the other nodes begin to miss an SLO.",
  },
  {
    // Wide trials run in a cluster that is disturbed already.
    subjects: (step) => endedIn(step).filter(([{ verdict, isWide }]) => verdict === "better" && !isWide),
    problemWith([ended, { readings }], { loop }) {
      const study = loop.studies.find(({ id }) => id === ended.study);
      if (study === undefined || readings === undefined) return undefined;
      const missed = loop.slos.find((slo) => isMissedElsewhere(slo, readings));
      if (missed !== undefined)
        return `${changeText(ended)} has won, although the other nodes have missed the SLO ${missed.id} during its trial`;
      const isRepair = ended.finding?.kind === "slo" || ended.decidedBy !== undefined;
      return !isRepair && endsFewerRequests(study, readings)
        ? `${changeText(ended)} has won, although far fewer requests have ended on its nodes`
        : undefined;
    },
  },
);

function leasedIn({ trials }: Step["after"][typeof TUNING]): readonly Trial[] {
  return trials.filter((one) => holdsLease(one) && one.isIdle !== true);
}

export const wideNeedsMiss = stepChecker<readonly Trial[]>(
  {
    id: "tuning_wide_needs_miss",
    title: "Candidates run on most of the nodes only while an SLO is missed already.",
  },
  {
    subjects: ({ before, after }) => {
      const leasing = before[TUNING].trials === after[TUNING].trials ? [] : leasedIn(after[TUNING]);
      // A single candidate has an invariant of its own.
      const isWide = leasing.some((one) => one.isWide) || leasing.length > 1;
      return isWide && leasing.length > leasedIn(before[TUNING]).length && leasing[0]?.readings !== undefined
        ? [leasing]
        : [];
    },
    problemWith(trials, { loop }) {
      const [exposed, before] = [
        sumBy(trials, ({ leased }) => leased.length),
        trials[0]?.readings?.before ?? [],
      ];
      const newest = before.filter(
        (one) => !before.some(({ node, endUs }) => node === one.node && endUs > one.endUs),
      );
      const isMissed = loop.slos.some((slo) => countsOf(slo, newest).share > slo.budget);
      return exposed < 2 || 2 * exposed < loop.nodes || isMissed
        ? undefined
        : `candidates run on ${exposed} of ${loop.nodes} nodes, although every SLO is met`;
    },
  },
);

function hasEvents(loop: Loop, { study, readings }: Trial): boolean {
  const { objective, load } = loop.studies.find(({ id }) => id === study) ?? {};
  const all = readings?.during.flatMap(({ trial, control }) => [...trial, ...control]) ?? [];
  return (
    objective === undefined ||
    all.some(({ values }) => values[objective.key] !== undefined || (values[load?.key ?? ""] ?? 0) > 0)
  );
}

export const probationNeedsData = stepChecker(
  {
    id: "tuning_probation_needs_data",
    title: "A change of a live variable passes its probation only if requests have met it.",
  },
  {
    subjects: (step) => endedIn(step).filter(([{ purpose }]) => purpose === "probation"),
    problemWith: ([ended, running], { loop }) =>
      ended.verdict !== "harmless" ||
      hasEvents(loop, running) ||
      ended.nodes.some(({ windows }) => windows > 0)
        ? undefined
        : `${changeText(ended)} has passed its probation without any request`,
  },
);

function repeats(failed: TrialChange, { changes }: Trial): boolean {
  return changes.some(({ variable, baseVersion, value }) => {
    if (variable !== failed.variable || baseVersion !== failed.baseVersion) return false;
    const direction = Number(failed.value) - Number(failed.baseValue);
    return (
      value === failed.value || (typeof value === "number" && (value - Number(failed.value)) * direction > 0)
    );
  });
}

export const avoidsFailures = stepChecker<Trial>(
  {
    id: "tuning_avoids_failures",
    title:
      "Under the same conditions, agents try neither a value that has missed an SLO or a constraint, nor one beyond it.",
  },
  {
    subjects: openedIn,
    problemWith(tried, { before }) {
      const failed = before[TUNING].trials.find(({ verdict, finding, decidedBy, changes, ...one }) => {
        const isDirect = decidedBy !== undefined || (finding?.kind === "slo" && !finding.isElsewhere);
        // The load of a surge is not yet known when its first trials end.
        const isAlike =
          one.study === tried.study &&
          one.epoch === tried.epoch &&
          one.purpose === "search" &&
          one.isWide === undefined &&
          tried.isWide === undefined;
        return (
          verdict === "harmful" && isDirect && isAlike && changes.every((change) => repeats(change, tried))
        );
      });
      return failed && `${tried.by} tries ${changeText(tried)}, although ${changeText(failed)} has done harm`;
    },
  },
);
