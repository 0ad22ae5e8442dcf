/**
 * A multi-node test fixture: each node runs the function for its index (`main` on the first). Messages between nodes take 10 µs,
 * and connections can be cut.
 */

import {
  createCode,
  type Module,
  Node,
  type ProcessFunction,
  peerDown,
  type Term,
} from "#beam/kernel/index.ts";
import { OTP_MODULES } from "#beam/otp/index.ts";
import type { Roles } from "./play.ts";

const LATENCY_US = 10;

export interface MultiNodeFixture {
  readonly nodes: readonly Node[];
  readonly told: readonly Term[];
  run(untilUs: number): void;
  /** Drops the connection between two nodes, with all signals in flight on it. */
  cut(a: number, b: number): void;
}

/** `main` runs on node 0 and `other` on the rest. */
export function multiNode(count: number, roles: Roles, modules: readonly Module[] = []): MultiNodeFixture {
  const cast: Module = { name: "t", functions: roles as Readonly<Record<string, ProcessFunction>> };
  const code = createCode([...OTP_MODULES, cast, ...modules]);
  const told: Term[] = [];
  let seq = 0;
  const isCut = (a: Node, b: number) => !a.connected.has(b);
  const nodes: Node[] = Array.from({ length: count }, (_, index) => {
    const node: Node = new Node({
      index,
      seed: 1,
      code,
      transmit: (to, signal) => {
        const target = nodes[to];
        if (target === undefined || isCut(node, to)) return;
        target.arrive(node.nowUs + LATENCY_US, index, ++seq, signal);
      },
    });
    node.onEmit = (event, data) => {
      if (event === "told") told.push(data);
    };
    return node;
  });
  for (const node of nodes) {
    for (const other of nodes) if (other !== node) node.connected.add(other.index);
  }
  for (const node of nodes.toReversed()) node.boot(["t", node.index === 0 ? "main" : "other", []], 0);
  const run = (untilUs: number) => {
    for (;;) {
      const next = nodes.reduce((a, b) => (b.nextTimeUs() < a.nextTimeUs() ? b : a));
      if (next.nextTimeUs() > untilUs) break;
      next.step();
    }
    for (const node of nodes) node.idleUntil(untilUs);
  };
  return {
    nodes,
    told,
    run,
    cut(a, b) {
      peerDown(nodes[a] as Node, b, 0, 0);
      peerDown(nodes[b] as Node, a, 0, 0);
    },
  };
}
