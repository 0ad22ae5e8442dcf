/**
 * The presenter's side of something that a live class does. The class keeps the activity's state across reloads, hands it each
 * student's message exactly once and in order, and sends the phones whatever has changed in `shared` and `own`.
 */

import type { ComponentType } from "react";
import type { Session } from "#dashboard/state/session.ts";
import type { Student } from "../../model/presenter.ts";
import type { ActivityRules } from "../../model/rules.ts";

export interface Activity<State, Message, Shared, Own> extends ActivityRules<State, Message, Shared, Own> {
  readonly title: string;
  /** Effects, such as giving inputs or following the run. Runs as long as the class, also after a reload; returns how to stop. */
  start?(context: ActivityContext<State>): () => void;
  /** Awaited when the presenter ends the class, to give the inputs that are still due. */
  finish?(context: ActivityContext<State>): Promise<void>;
  /** What the presenter must know while its panel is out of sight, such as that it holds the run. */
  notice?(state: State): string | null;
  /** Its controls in the class panel. Only the chosen activity's are mounted. */
  readonly Panel: ComponentType<{ readonly state: State; readonly context: ActivityContext<State> }>;
}

export interface ActivityContext<State> {
  /** `session.client.act` gives an input and returns a refusal instead of showing it; `session.client.inputs()` is the journal. */
  readonly session: Session;
  state(): State;
  update(change: (state: State) => State): void;
  /** True while this tab is trying to reach the relay. Phones keep their messages meanwhile. */
  isConnecting(): boolean;
  students(): readonly Student[];
}

export type AnyActivity = Activity<unknown, unknown, unknown, unknown>;

/** Hides an activity's types from the list of activities; the class only ever hands it its own values. */
export function defineActivity<State, Message, Shared, Own>(
  activity: Activity<State, Message, Shared, Own>,
): AnyActivity {
  return activity as unknown as AnyActivity;
}
