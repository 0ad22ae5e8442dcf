/** Checks that every live process is supervised. */

import type { Process } from "../../../kernel/index.ts";
import type { Supervision } from "../../read-tree.ts";
import type { Checker } from "../checker.ts";
import { findings } from "../findings.ts";
import { watch } from "../watch.ts";
import { settledTrees } from "./settled.ts";

export const noOrphan: Checker = {
  id: "no_orphan",
  title: "No orphans: every process has a supervisor.",
  source: "OTP design principles, supervision trees (S13)",
  create(world) {
    const trees = settledTrees(world);
    const orphansIn = findings((node) => {
      const tree = trees.change as Supervision;
      const value = node.slots.filter(tree.isOrphan);
      const holds = () => value.length === 0 && trees.change === tree;
      return { value, slots: [], isChangedBy: tree.isOrphan, holds };
    });
    return watch({
      memory: [trees],
      subscriptions: [trees.subscription],
      comparer: trees,
      look(node) {
        const orphan = orphansIn(node).find((process) => !isToHearOfIt(process));
        return (
          orphan && `${orphan.label} ${orphan.pid.toString()} on ${node.name} is alive but has no supervisor`
        );
      },
    });
  },
};

/** A busy or hung process may not have reached its supervisor's EXIT message in its mailbox yet. */
function isToHearOfIt({ busy, suspensions, isHandling, isHung }: Process): boolean {
  return busy || suspensions > 0 || isHandling || isHung;
}
