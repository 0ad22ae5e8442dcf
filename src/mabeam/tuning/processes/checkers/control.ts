/** What the fast loop may do without a trial, and what it must. */

import type { Node } from "#beam/kernel/index.ts";
import { readTeam } from "../../../platform/readings/team.ts";
import { variableOf } from "../../../variables/index.ts";
import { isFree, listUndoableValues } from "../../memory/index.ts";
import { boundName, loopOf, studyOf, type Trial, TUNING } from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedTrials, idleConfigOn, type LoopState, lastingChecker, stepChecker } from "./observers.ts";

/** Whether the value lies between one that the variable has had and a bound that has been agreed for it. */
export function isInApprovedRange(team: LoopState, variable: string, value: unknown): boolean {
  const reaches = (name: string, sign: number, from = 0): boolean =>
    variableOf(team, name)?.history.some(
      (one) => one.version > from && sign * (Number(one.value) - Number(value)) >= 0,
    ) ?? false;
  return ([1, -1] as const).some(
    (sign) => reaches(boundName({ variable, sign }), sign, 1) && reaches(variable, -sign),
  );
}

export const valuesAreCovered = lastingChecker(
  {
    id: "tuning_values_are_covered",
    title:
      "Outside a trial or holdback, the tuner puts in force only a value that was voted, lies in an approved range, or was in force before.",
  },
  {
    graceUs: 1_000_000,
    find(nodes) {
      const bound = loopOf(nodes[0] as Node).studies.flatMap(({ variables }) =>
        variables.filter(({ definition }) => definition.setting),
      );
      if (bound.length === 0) return undefined;
      const team = readTeam(nodes) as Partial<LoopState> as LoopState;
      return nodes.flatMap((node) => {
        const config = idleConfigOn(node);
        return bound.flatMap(({ spec: { name, initial }, definition: { setting = "" } }) => {
          const value = config?.settings[setting] ?? initial;
          const isTried = ({ leased, changes }: Trial): boolean =>
            leased.includes(node.index) &&
            changes.some((one) => one.variable === name && one.value === value);
          const isCovered =
            value === initial ||
            value === config?.overrides[setting]?.value ||
            variableOf(team, name)?.history.some((one) => one.value === value) !== false ||
            isInApprovedRange(team, name, value) ||
            team[TUNING].trials.some(isTried);
          return isCovered
            ? []
            : {
                key: `${node.name} ${name}`,
                text: `${node.name} runs on ${name} = ${value}, which no vote has covered`,
              };
        });
      });
    },
  },
);

export const returnsFirst = stepChecker<Trial>(
  {
    id: "tuning_returns_first",
    title:
      "When most nodes begin to miss an SLO after changes for a gain, those are undone before any other values are tried.",
  },
  {
    subjects: (step) =>
      changedTrials(step).filter(
        ({ number, purpose, startedUs, leased }) =>
          purpose === "search" &&
          startedUs !== null &&
          leased.length > 0 &&
          step.before[TUNING].trials.some((one) => one.number === number && one.startedUs === null),
      ),
    problemWith(trial, { before, loop }) {
      const { memory } = studyOf(before[TUNING], trial.study);
      const isAllFree = loop.studies
        .find(({ id }) => id === trial.study)
        ?.variables.every((one) => isFree(before, one));
      if (memory === undefined || !memory.misses.isSevere || !isAllFree) return undefined;
      const [first] = listUndoableValues(memory);
      const changed = Object.keys(memory.values).find(
        (name) => first && first.values[name] !== memory.values[name],
      );
      return (
        changed &&
        `${changeText(trial)} is tried, although ${changed} has not gone back to ${first?.values[changed]}`
      );
    },
  },
);
