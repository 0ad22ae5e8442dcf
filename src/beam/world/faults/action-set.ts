/** An immutable, ordered set of action definitions: the vocabulary of a parser, a scenario or a world. */

import { ensure } from "../../base/index.ts";
import type { Action, ActionKind } from "./action.ts";
import type { ActionSpec } from "./action-spec.ts";

export class ActionSet {
  /** The order matters: the nemesis draws faults by position, and the plan parser tries phrases in turn. */
  readonly specs: readonly ActionSpec[];
  private readonly byKind: ReadonlyMap<unknown, ActionSpec>;

  /** Of two definitions of one kind, the later one wins and takes the position of the earlier. */
  constructor(specs: readonly ActionSpec[]) {
    this.byKind = new Map(specs.map((spec) => [spec.kind, spec]));
    this.specs = [...this.byKind.values()];
  }

  get kinds(): readonly ActionKind[] {
    return this.specs.map(({ kind }) => kind);
  }

  with(more: readonly ActionSpec[] = []): ActionSet {
    return more.length === 0 ? this : new ActionSet([...this.specs, ...more]);
  }

  /** For a kind that came from outside. */
  find(kind: unknown): ActionSpec | undefined {
    return this.byKind.get(kind);
  }

  get(kind: ActionKind): ActionSpec {
    return ensure(this.find(kind), `the action ${kind} is not defined here`);
  }

  /** The action that ends this one; undefined when it does not last. */
  endOf(action: Action): Action | undefined {
    return this.find(action.kind)?.end?.(action);
  }
}
