/** Words an input for pages: briefly, or in the past tense as the sentence that ends a chain of causes. The wording is the action's own. */

import type { ActionSet } from "#beam/world/faults/action-set.ts";
import { type Action, describeAction } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { settingsIn } from "./facts.ts";
import { type VariableNames, variableLabel, withTitles } from "./variable-wording.ts";

const AUTHORS = { you: "You", script: "The script" } as const;

/** An action as a plan has it, but with the titles of a user's settings. It is for reading, and cannot be parsed. */
export function actionText(
  { scenario, actions }: Pick<World, "scenario" | "actions">,
  action: Action,
): string {
  const spec = actions.find(action.kind);
  // A user's fault function has no arguments, so its button's title says it all.
  if (spec?.family === "custom" && spec.target === "world") return spec.title.toLowerCase();
  const label = spec?.target === "variable" && variableLabel(scenario, action.target);
  const text = withTitles(scenario, describeAction(action, actions));
  // "freeze size" has no value, by which `withTitles` would know a variable.
  return label && !text.includes(" = ") ? text.replace(` ${action.target}`, () => ` ${label}`) : text;
}

export interface InputAuthor {
  readonly who: "you" | "script";
  /** A killed process is called by the name it had, where that is known. */
  readonly processName: (pid: string) => string;
  /** Without them, variables are written as in a plan. */
  readonly names?: VariableNames;
}

export function describeInput(
  action: Action,
  actions: ActionSet,
  { who, processName, names }: InputAuthor,
): string {
  const spec = actions.find(action.kind);
  const subject = action.student === undefined ? AUTHORS[who] : `Student ${action.student}`;
  if (spec?.narration === undefined) return `${subject} did this: ${describeAction(action, actions)}`;
  const { narration, family } = spec;
  if (names !== undefined && names.subject(action.target) !== action.target) {
    if (action.kind === "propose" || action.kind === "force")
      return `${subject} ${action.kind === "force" ? "forced" : "proposed"} ${names.settings(settingsIn(action))}`;
    if (spec.target === "variable" && !("value" in action))
      return narration.en(action, subject, names.subject(action.target));
  }
  if (names !== undefined && action.kind === "set_config")
    return narration.en({ ...action, path: names.setting(String(action.path)) }, subject, action.target);
  const target = family === "process" ? processName(action.target) : action.target;
  return narration.en(action, subject, target);
}
