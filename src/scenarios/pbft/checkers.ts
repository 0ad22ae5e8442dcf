/** PBFT's safety properties. They are promised for correct replicas, as long as at most f are Byzantine. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { createRequest, type Execution, type Slot } from "#mabeam/pbft/index.ts";
import { REPLICA } from "./model/names.ts";
import { describeOperation } from "./model/registry.ts";
import { readReplica } from "./readings.ts";

const SOURCE = "Castro and Liskov, Practical Byzantine Fault Tolerance";

const [EXECUTED, LATER_VIEW] = [1, 2];

const detector: ChangeDetector = {
  after: { server: REPLICA },
  lookAt(node) {
    const server = readReplica(node);
    if (server?.fault !== null) return 0;
    return (server.executed.length > 0 ? EXECUTED : 0) | (server.replica.view > 0 ? LATER_VIEW : 0);
  },
};

const agreement: Checker = {
  id: "pbft_agreement",
  title: "Agreement: no two correct replicas execute different requests at the same sequence number.",
  source: `${SOURCE}, §4.5.1`,
  create() {
    const first = new AppendMap<number, readonly [node: string, Execution]>();
    return watch({
      memory: [first],
      subscriptions: [{ detector, changeBits: EXECUTED }],
      look(node, compared) {
        for (const execution of readReplica(node)?.executed ?? []) {
          const { sequence, digest, request } = execution;
          const [other, known] = first.get(sequence) ?? [];
          compared();
          if (known === undefined) first.set(sequence, [node.name, execution]);
          else if (known.digest !== digest)
            return `at sequence number ${sequence}, ${other} executed ${describeOperation(known.request?.operation)} and ${node.name} executed ${describeOperation(request?.operation)}`;
        }
        return undefined;
      },
    });
  },
};

const validity: Checker = {
  id: "pbft_validity",
  title: "Validity: a correct replica executes only requests that the client has signed.",
  source: `${SOURCE}, §4.1`,
  create: () =>
    watch({
      memory: [],
      subscriptions: [{ detector, changeBits: EXECUTED }],
      look(node, compared) {
        for (const { sequence, request } of readReplica(node)?.executed ?? []) {
          if (request === null) continue;
          compared();
          if (createRequest(request.client, request.timestamp, request.operation).tag !== request.tag)
            return `${node.name} executed a forged request at sequence number ${sequence}`;
        }
        return undefined;
      },
    }),
};

function isOverruled(slot: Slot | null): boolean {
  if (!slot?.decided || !slot.prepared) return false;
  const { decided, prepared } = slot;
  return prepared.proposal.view > decided.view && prepared.proposal.digest !== decided.digest;
}

const viewChangeSafety: Checker = {
  id: "pbft_view_change_keeps_decisions",
  title: "View change: no later view prepares another request at a committed sequence number.",
  source: `${SOURCE}, §4.4`,
  create: () =>
    watch({
      memory: [],
      subscriptions: [{ detector, changeBits: EXECUTED | LATER_VIEW }],
      appliesTo: (node) => (readReplica(node)?.replica.view ?? 0) > 0,
      look(node, compared) {
        compared();
        const slot = readReplica(node)?.replica.log.find(isOverruled);
        if (!slot?.decided) return undefined;
        const { sequence, view } = slot.decided;
        return `${node.name} committed sequence number ${sequence} in view ${view}, and prepared another request for it in view ${slot.prepared?.proposal.view}`;
      },
    }),
};

export const SAFETY_CHECKERS: readonly Checker[] = [agreement, validity, viewChangeSafety];
