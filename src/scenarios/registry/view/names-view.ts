/** How each node of `unused-setting` serves its lookups, and who holds each name in `split-heal-registry`. */

import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Node } from "#beam/kernel/index.ts";
import { quantileOfHistogram } from "#beam/numeric/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { islandsOf } from "#beam/world/islands.ts";
import { processAt } from "#beam/world/process-at.ts";
import { PROCESS_REGISTRY } from "#foundation/registry/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { DESKS, type Desk } from "../model/desk.ts";
import { BACKENDS, type LookupPlan } from "../model/name-lookups.ts";
import { ADMIN } from "../model/names.ts";
import { readLookups } from "../readings/lookups.ts";

export interface LookupNode {
  readonly node: string;
  readonly isDown: boolean;
  readonly isSetToEts: boolean;
  /** Whether its code acts on the setting. */
  readonly isHeeded: boolean;
  /** Lookups so far that came from ETS. */
  readonly direct: number;
  /** In the registry server's mailbox. */
  readonly waiting: number;
  /** The median since the setting last changed. */
  readonly tookUs: number | null;
}

export interface NameRow {
  readonly name: string;
  /** The indices of the nodes whose process takes itself for the holder. */
  readonly holders: readonly number[];
  /** Of the holders, the one that has held it longest. */
  readonly first: number | null;
  /** The conflict that was resolved last, unless the name has been taken since. */
  readonly handover: { readonly from: number; readonly to: number } | null;
}

export interface SharedNames {
  /** By node index. Nodes with the same `side` reach each other. */
  readonly nodes: readonly { readonly name: string; readonly isUp: boolean; readonly side: number }[];
  readonly names: readonly NameRow[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** At most one of them is set. */
    readonly names: { readonly lookups: readonly LookupNode[] | null; readonly shared: SharedNames | null };
  }
}

function stateOf<State>(node: Node, name: string): State | undefined {
  const process = processAt(node, name);
  return process && (serverStateOf(process)?.state as State | undefined);
}

function lookupsOn(node: Node): LookupNode {
  const figures = readLookups(node);
  const server = processAt(node, PROCESS_REGISTRY);
  return {
    node: node.name,
    isDown: server === undefined,
    isSetToEts: figures?.setting === BACKENDS.after,
    isHeeded: stateOf<LookupPlan>(node, ADMIN)?.isHeeded === true,
    direct: figures?.direct ?? 0,
    waiting: server?.mailboxLength ?? 0,
    tookUs: figures?.took.count ? Math.round(quantileOfHistogram(figures.took, 0.5)) : null,
  };
}

function sharedNames({ world: { nodes, network }, domain }: Run): SharedNames {
  // A node that is down stays on the side that its links put it on.
  const sides = islandsOf(
    nodes.length,
    () => true,
    (a, b) => network.isCut(a, b) || network.isCut(b, a),
  );
  const events = eventsOfNames(domain, "desk.taken", "desk.handed_over");
  const rowOf = (name: string): NameRow => {
    const holders = nodes.filter((node) => stateOf<Desk>(node, name)?.isHolder).map(({ index }) => index);
    const last = events.findLast(({ data }) => data.desk === name);
    const [to] = holders;
    const isHandedOver = last?.name === "desk.handed_over" && holders.length === 1 && to !== undefined;
    const takenBy = (node: number): number =>
      events.findLastIndex(
        (event) => event.name === "desk.taken" && event.node === node && event.data.desk === name,
      );
    const [first = null] = holders.toSorted((a, b) => takenBy(a) - takenBy(b));
    return { name, holders, first, handover: isHandedOver ? { from: last.node, to } : null };
  };
  return {
    nodes: nodes.map(({ name, up, index }) => ({ name, isUp: up, side: sides[index] ?? index })),
    names: DESKS.map(rowOf),
  };
}

export function createNamesView(): LiveView<"names"> {
  return {
    name: "names",
    render(run) {
      const { scenario, nodes } = run.world;
      return {
        lookups: scenario.id === "unused-setting" ? nodes.map(lookupsOn) : null,
        shared: scenario.id === "split-heal-registry" ? sharedNames(run) : null,
      };
    },
  };
}
