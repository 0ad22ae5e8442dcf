/** The invariants of a managed registry, checked whenever its server's state changes and when the server starts or ends. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { registryChanges, serviceChecker } from "../../checkers/index.ts";
import { type Replica, replicaViolationOf } from "../backends/replicated/index.ts";
import {
  backendNamed,
  isHeld,
  type MetadataValue,
  type RegistryEntry,
  type RegistryState,
  readRegistry,
} from "../index.ts";
import { observerOf } from "./observer.ts";
import { readReplicas } from "./replicated-target.ts";
import { ROUTE_TABLE, readLastRemoval, readRoute } from "./route.ts";

function nameOn({ name }: Node, { namespace, key }: RegistryEntry): string {
  return `${namespace}/${key} on ${name}`;
}

function disagreement(node: Node, { backend: name, data }: RegistryState): string | undefined {
  const [ctx, backend] = [observerOf(node), backendNamed(node.code, name)];
  const entries = backend.entriesIn(node, data);
  for (const entry of entries) {
    if (!isHeld(ctx, entry)) continue;
    const found = backend.find(ctx, data, [entry.namespace, entry.key]);
    if (found?.pid !== entry.pid)
      return `${nameOn(node, entry)} is listed as ${entry.pid.toString()}, but a lookup gives ${found?.pid.toString() ?? "nothing"}`;
    if (!sameTerm(found.metadata, entry.metadata))
      return `${nameOn(node, entry)} has other metadata in a lookup than in the list`;
  }
  const removed = readLastRemoval(node);
  if (removed === undefined || !isHeld(ctx, removed)) return undefined;
  const { namespace, key, serial, metadata } = removed;
  const answers = Object.entries(metadata).flatMap(([field, value]) =>
    backend.findByMetadata(ctx, data, namespace, [field, value as MetadataValue]),
  );
  const isFound = [backend.find(ctx, data, [namespace, key]), ...answers].some(
    (entry) => entry?.serial === serial,
  );
  return isFound ? `${nameOn(node, removed)} was unregistered and is still found` : undefined;
}

export const oneSourceOfTruth: Checker = serviceChecker(
  {
    id: "registry_one_source_of_truth",
    title: "The registry's lookups, lists and searches agree, and none finds an unregistered name.",
    source: "Registry backend contract",
  },
  registryChanges,
  () => ({ memory: [], inspect: ({ node, after }) => after && disagreement(node, after) }),
);

type Seen = { readonly owner: Pid | undefined; readonly entries: readonly RegistryEntry[] };

export const losesNoEntry: Checker = serviceChecker(
  {
    id: "registry_loses_no_entry",
    title: "A living process keeps its name until it is unregistered, also across a switch of the backend.",
    source: "Registry backend contract",
  },
  registryChanges,
  () => {
    const seen = new SmallMap<number, Seen>();
    return {
      memory: [seen],
      inspect({ node }) {
        const before = seen.get(node.index);
        const owner = node.tables.get(ROUTE_TABLE)?.owner;
        const entries = readRegistry(node)?.entries ?? [];
        seen.set(node.index, { owner, entries });
        // All tables end with their owner, by design.
        if (owner === undefined || before?.owner !== owner) return undefined;
        // A turn of the server unregisters at most one living holder.
        const accounted = new Set([...entries, readLastRemoval(node)].map((entry) => entry?.serial));
        const lost = before.entries.find(
          ({ serial, pid }) => !accounted.has(serial) && node.find(pid) !== undefined,
        );
        return lost && `${nameOn(node, lost)} has vanished, although ${lost.pid.toString()} is alive`;
      },
    };
  },
);

export const keepsMetadata: Checker = serviceChecker(
  {
    id: "registry_keeps_metadata",
    title: "An entry keeps its metadata when another backend takes over.",
    source: "Registry backend contract",
    appliesTo(_state, node) {
      const { migration = null, previous = null } = readRoute(node) ?? {};
      return migration?.phase === "cut_over" || previous !== null;
    },
  },
  registryChanges,
  () => {
    const seen = new SmallMap<number, Seen & { readonly active: string | undefined }>();
    return {
      memory: [seen],
      inspect({ node }) {
        const before = seen.get(node.index);
        const { active, migration = null } = readRoute(node) ?? {};
        // The active backend changes only during a migration, or with its end.
        if (migration === null && (before?.entries.length ?? 0) === 0) return undefined;
        const owner = node.tables.get(ROUTE_TABLE)?.owner;
        const entries = readRegistry(node)?.entries ?? [];
        seen.set(node.index, { owner, active, entries: migration === null ? [] : entries });
        if (before === undefined || before.owner !== owner || before.active === active) return undefined;
        const changed = entries.find(({ serial, metadata }) => {
          const earlier = before.entries.find((entry) => entry.serial === serial)?.metadata ?? {};
          return Object.entries(earlier).some(([field, value]) => !sameTerm(value, metadata[field]));
        });
        return (
          changed && `${nameOn(node, changed)} lost metadata when ${active} took over from ${before.active}`
        );
      },
    };
  },
);

export const failsOverOnlyWhenSick: Checker = serviceChecker(
  {
    id: "registry_fails_over_when_sick",
    title: "The backend monitor fails over only from a backend that is sick.",
    source: "Backend monitor",
    appliesTo: (_state, node) => readRoute(node)?.migration?.cause === "failover",
  },
  registryChanges,
  () => {
    const judgedUs = new SmallMap<number, number>();
    return {
      memory: [judgedUs],
      inspect({ node }) {
        const { migration = null, sick = null } = readRoute(node) ?? {};
        if (migration?.cause !== "failover" || judgedUs.get(node.index) === migration.startedUs)
          return undefined;
        const isNew = migration.copied === 0;
        judgedUs.set(node.index, migration.startedUs);
        return isNew && sick !== migration.from
          ? `${node.name} fails over from its healthy ${migration.from} backend`
          : undefined;
      },
    };
  },
);

export const copiesMatchOwner: Checker = serviceChecker(
  {
    id: "registry_copies_match_owner",
    title:
      "Under the replicated backend, a copy of a node's names equals that node's own in the same version.",
    source: "Naming invariant N5",
    appliesTo: (_state, node) => (readReplicas(node)?.others.length ?? 0) > 0,
  },
  registryChanges,
  () => {
    const owned = new SmallMap<number, Replica>();
    return {
      memory: [owned],
      inspect({ node }) {
        const replicas = readReplicas(node);
        if (replicas === undefined) return undefined;
        owned.set(node.index, replicas.own);
        return replicaViolationOf(replicas, (owner) => owned.get(owner));
      },
    };
  },
);
