/**
 * What an action declares about the fault that it begins. Pictures, buttons, cards, charts and Why? know a fault only by this.
 *
 * ```ts
 * end: ({ target }) => ({ kind: "cool_node", target }),
 * fault: ({ target }) => ({ mark: "overheated", cure: `Cool ${target}` }),
 * ```
 */

import type { Process } from "../../kernel/index.ts";
import type { Action } from "./action.ts";

/**
 * What a fault does, for readers that draw or explain faults with the same effect alike.
 *
 * | effect | meaning |
 * |---|---|
 * | `crash`, `pause` | its nodes are down, or frozen |
 * | `partition` | its nodes cannot reach the others |
 * | `cut`, `flap` | its links are cut, for good or in turns |
 * | `kill`, `hang` | its process exits, or handles nothing |
 * | `byzantine` | a voter lies, which no request depends on |
 * | `strain` | the traffic or the data have changed, and the agents have to adapt |
 * | `impair` | anything else |
 */
export type FaultEffect =
  "crash" | "pause" | "partition" | "cut" | "flap" | "kill" | "hang" | "byzantine" | "strain" | "impair";

export interface FaultDeclaration {
  /** The words that pictures put on what it hits: "down", "20× slower". */
  readonly mark: string;
  /** Default: `impair`. */
  readonly effect?: FaultEffect;
  /** What it hits, as a label names it before the mark. Default: the target, and nothing for the whole world. */
  readonly subject?: string;
  /** The nodes that it hits. Default: those that the target names. */
  readonly nodes?: readonly string[];
  /** The links that it hits, such as `n1-n2`. Default: the target, if that is a link. */
  readonly links?: readonly string[];
  /** The process that holds the fault, which ends with it. Default: the target, if that is a process. */
  readonly process?: string;
  /** Sentences without a full stop. `hit` names its machine or process. Default: the narration of the action, and of its cure. */
  readonly began?: (hit: string) => string;
  readonly ended?: (hit: string) => string;
  /** The clause that says that it goes on: "n1 is still slow". */
  readonly still?: string;
  /** The label of the button that ends it, which may name the `{subject}`. Default: the title of `cureAction`. */
  readonly cure?: string;
  /** Default: the action's `end`. A fault that has neither a cure nor `stands` is over at once. */
  readonly cureAction?: Action;
  /**
   * Whether the world's state still has the fault. `process` is undefined once that has exited. Without this function, the
   * fault stands until its cure, until the same action is given for the same target again, or until its process exits.
   */
  readonly stands?: (process: Process | undefined) => boolean;
}
