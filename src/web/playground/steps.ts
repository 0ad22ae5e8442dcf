/** What the learner has done in a run, in a form that another run can repeat: console entries and kills. */

import type { ProcessPlace } from "../../analysis/console/process-place.ts";
import type { Kill } from "../../analysis/timeline/exchanges.ts";
import type { Action, InputRecord } from "../../host/protocol.ts";
import { fieldsOf, isText } from "../storage/stored-record.ts";

export interface KillStep {
  readonly atUs: number;
  /** Its target is a pid of the run in which it was given. */
  readonly action: Action;
  /** Absent until the run has got to the kill. */
  readonly place?: ProcessPlace | undefined;
  /** The time until the next input, if there is one. */
  readonly untilNextUs?: number | undefined;
  /** It was to be repeated, but the run had no such process. It is kept for the next repetition. */
  readonly isMissed?: boolean;
}

/** A text is a console entry. */
export type Step = string | KillStep;

export const isKill = (step: Step): step is KillStep => typeof step !== "string";

const endsProcess = (kind: unknown): boolean => kind === "kill_process" || kind === "exit_process";

export function isStoredStep(json: unknown): boolean {
  const { atUs, action, place } = fieldsOf(json);
  const isPlace = place === undefined || isText(fieldsOf(place)["name"]);
  return isText(json) || (Number.isInteger(atUs) && endsProcess(fieldsOf(action)["kind"]) && isPlace);
}

export function isSameStep(a: Step, b: Step | undefined): boolean {
  if (b === undefined || !isKill(a) || !isKill(b)) return a === b;
  return a.atUs === b.atUs && a.action.target === b.action.target;
}

/** The first entries, and the steps from the first kill on. */
export function splitAtKill(steps: readonly Step[]): readonly [readonly string[], readonly Step[]] {
  const count = steps.some(isKill) ? steps.findIndex(isKill) : steps.length;
  return [steps.slice(0, count).filter(isText), steps.slice(count)];
}

/** The steps of a run. `before` has those that were known until now, with the missed kills, which are no inputs. */
export function stepsOf(
  inputs: readonly InputRecord[],
  kills: readonly Pick<Kill, "atUs" | "place">[],
  before: readonly Step[],
): readonly Step[] {
  const steps = inputs.flatMap(({ atUs, action }, index): readonly Step[] => {
    if (action.kind === "console") return [action.text];
    if (!endsProcess(action.kind)) return [];
    const known = before.filter(isKill).find((one) => isSameStep(one, { atUs, action }));
    const { place } = kills.find((kill) => kill.atUs === atUs) ?? known ?? {};
    const next = inputs[index + 1];
    return [{ atUs, action, place, untilNextUs: next && next.atUs - atUs }];
  });
  for (const [index, step] of before.entries()) {
    if (isKill(step) && step.isMissed) steps.splice(index, 0, step);
    else if (!isSameStep(step, steps[index])) break;
  }
  return steps;
}

export function killedName({ place, action }: KillStep): string {
  if (place === undefined) return action.target;
  return (place.name || "an unnamed process") + (place.node === "n1" ? "" : ` on ${place.node}`);
}

/** The label of the button that repeats them. */
export function repeatLabel(steps: readonly Step[]): string {
  const kills = steps.filter(isKill).length;
  const counted = (count: number, one: string, many: string): readonly string[] =>
    count === 0 ? [] : [count === 1 ? `the ${one}` : `the ${count} ${many}`];
  const parts = [...counted(steps.length - kills, "entry", "entries"), ...counted(kills, "kill", "kills")];
  return `Run ${parts.join(" and ")} again`;
}
