/** Recognises the actions that one click or drag gives, because its handler gives them all before it returns. */

import { withoutPress } from "#beam/world/press.ts";
import type { Action } from "#worker/protocol.ts";

/** Returns a function that marks every action of a handler after its first. The worker fills in the time. */
export function createPressMarker(): (action: Action) => Action {
  let isPressing = false;
  return (action) => {
    if (isPressing) return { ...action, sincePressUs: 0 };
    isPressing = true;
    queueMicrotask(() => {
      isPressing = false;
    });
    return withoutPress(action);
  };
}
