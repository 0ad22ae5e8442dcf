/** What a test leaves behind, for `mabeam test`. */

import type { Node } from "../../engine/kernel/index.ts";
import type { TestObserver } from "../ex-unit/drive.ts";
import { TEST_EVENTS } from "../natives/ex-unit.ts";
import { GRACE_US, LeakWatcher } from "./leaks.ts";
import { ProcessLog } from "./process-log.ts";
import type { Leftovers } from "./report.ts";

const GRACE_STEPS_MAX = 2000;

export interface LeftoverWatch {
  /** For `TestSuite.run`. */
  readonly observe: (node: Node) => TestObserver;
  /** After that run has passed. It lets the node go on, so that what is about to end can do so. */
  readonly leftovers: () => Leftovers | undefined;
}

export function watchLeftovers(): LeftoverWatch {
  let watched: { readonly node: Node; readonly leaks: LeakWatcher } | undefined;
  return {
    observe(node) {
      const log = new ProcessLog(node);
      const leaks = new LeakWatcher(node, log);
      watched = { node, leaks };
      return {
        onEmit: (event) => event === TEST_EVENTS.started && leaks.begin(),
        afterStep: () => leaks.afterStep(log.of(node.ran)),
      };
    },
    leftovers() {
      if (watched === undefined || watched.leaks.leaks().length === 0) return undefined;
      const { node, leaks } = watched;
      const untilUs = node.nowUs + GRACE_US;
      node.onEmit = undefined;
      for (let steps = 0; steps < GRACE_STEPS_MAX && node.nextTimeUs() <= untilUs; steps++) node.step();
      // Without lines, all are in one group.
      const [leak] = leaks.leaks();
      return leak && { processes: leak.processes, names: leak.names, tables: leak.tables };
    },
  };
}
