/** Assigns of the inspector: everything about one selected thing. */

import type { WhyAssigns } from "./events.ts";
import type { Sequence } from "./sequence.ts";

/**
 * Inspector: details of the selection; parameters `target` (node, process, link, variable, proposal or event id), and
 * `level` and `unfold` as in the events view.
 */
export interface InspectorAssigns {
  readonly target: string | null;
  readonly kind: "node" | "process" | "link" | "variable" | "proposal" | "event" | null;
  readonly title: string;
  readonly subtitle: string;
  /** One sentence on what this kind of thing is. */
  readonly about?: string | undefined;
  /** If the selected object no longer exists, this says what happened to it. */
  readonly gone: string | null;
  readonly facts: readonly {
    readonly name: string;
    readonly value: string;
    readonly target: string | null;
    /** It is shown only on request. */
    readonly isDetail?: boolean;
  }[];
  /** A process's newest messages. */
  readonly messages?: Sequence | undefined;
  readonly sections: readonly InspectorSection[];
  readonly actions: readonly InspectorAction[];
  /** How the action behind it took effect, in sentences with the run's figures. */
  readonly mechanism?: readonly string[];
  /** The id of the proposal that `mechanism` tells of. */
  readonly proposal?: string | undefined;
  /** Why its last event happened; null when there is no event to ask about. */
  readonly why: WhyAssigns | null;
}

export interface InspectorSection {
  readonly title: string;
  readonly rows: readonly {
    readonly text: string;
    readonly detail: string | null;
    readonly target: string | null;
  }[];
  readonly empty: string;
}

export interface InspectorAction {
  readonly label: string;
  /** Shown as a tooltip. */
  readonly hint?: string;
  readonly key: string | null;
  readonly danger: boolean;
  readonly action: { readonly kind: string; readonly target: string; readonly [field: string]: unknown };
}
