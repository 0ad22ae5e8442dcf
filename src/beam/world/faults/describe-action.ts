/** The short description of an action, for lists of inputs, exports and error messages. */

import type { Action } from "./action.ts";
import type { ActionSet } from "./action-set.ts";
import { writePhrase } from "./phrases.ts";

/** An action that is not in `actions` is described by its kind, target and fields. */
export function describeAction(action: Action, actions: ActionSet): string {
  const spec = actions.find(action.kind);
  if (spec !== undefined) return spec.describe?.(action) ?? writePhrase(action, spec);
  const { kind, target, ...fields } = action;
  return [kind, target, ...Object.entries(fields).flat()].join(" ");
}
