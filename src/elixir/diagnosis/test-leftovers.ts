/** What a test leaves behind, for `mabeam test`. */

import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import type { TestObserver } from "../ex-unit/drive.ts";
import { TEST_EVENTS } from "../natives/ex-unit.ts";
import { GRACE_US, LeakWatcher } from "./leaks.ts";
import { ProcessLog } from "./process-log.ts";
import type { Leftovers } from "./report.ts";

const GRACE_STEPS_MAX = 2000;

export interface LeftoverWatch {
  /** For `TestSuite.run`. */
  readonly observe: (node: Node, world: World) => TestObserver;
  /** After that run has passed. It lets the node go on, so that what is about to end can do so. */
  readonly leftovers: () => Leftovers | undefined;
}

export function watchLeftovers(): LeftoverWatch {
  let watched: { readonly world: World; readonly leaks: LeakWatcher } | undefined;
  return {
    observe(node, world) {
      const log = new ProcessLog(node);
      const leaks = new LeakWatcher(node, log);
      watched = { world, leaks };
      return {
        onEmit: (event) => event === TEST_EVENTS.started && leaks.begin(),
        afterStep: () => leaks.afterStep(log.of(node.ran)),
      };
    },
    leftovers() {
      if (watched === undefined || watched.leaks.leaks().length === 0) return undefined;
      const { world, leaks } = watched;
      for (const node of world.nodes) node.onEmit = undefined;
      world.runUntil(world.nowUs + GRACE_US, GRACE_STEPS_MAX);
      // Without lines, all are in one group.
      const [leak] = leaks.leaks();
      return leak && { processes: leak.processes, names: leak.names, tables: leak.tables };
    },
  };
}
