/** Constructor options of a node. */

import type { Code } from "./code.ts";
import type { Transmit } from "./signal.ts";

export interface NodeOptions {
  readonly index: number;
  /** Only for a node outside a cluster, whose nodes are always `n1`, `n2` and so on. */
  readonly name?: string;
  readonly seed: number;
  readonly code: Code;
  /** Virtual schedulers; processes queue for them when handlers cost time. */
  readonly schedulers?: number;
  /** Virtual time a handled message takes unless the process says otherwise. */
  readonly handlerCostUs?: number;
  readonly traceCapacity?: number;
  readonly defects?: ReadonlySet<string>;
  readonly transmit?: Transmit;
  /** Tells the sender of an input that a process has reported its outcome. */
  readonly acknowledge?: (inputSeq: number) => void;
  /** Whether arbitrary terms can now reach any process. If so, a JavaScript exception ends only the process that threw it. */
  readonly containsErrors?: () => boolean;
}
