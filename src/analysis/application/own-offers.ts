/** Aims the fault buttons at a user's system: its own faults come first, and a kill hits one of its processes. */

import { nodeName } from "#beam/base/index.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import type { Action } from "#beam/world/input.ts";
import type { Hook } from "#foundation/hooks/index.ts";
import { isAboutOwnSystem } from "#mabeam/platform/index.ts";
import type { Offer, Offers, Toggle } from "../cluster/offers.ts";
import type { ClusterPictureData } from "../cluster/picture-data.ts";
import { listStanding } from "../faults/fault.ts";
import type { Run } from "../run/run.ts";
import type { OwnSystem } from "./own-system.ts";

/** A process that a button can kill. */
export interface KillTarget {
  /** "Jobs.Queue", or "a Jobs.Worker". */
  readonly name: string;
  /** Gives its name in an action; null if it does not run on that node. */
  readonly findOn: (node: number) => string | null | undefined;
}

const NAMED_MAX = 12;

function offerKill({ name, findOn }: KillTarget, working: readonly number[]): Offer {
  const node = working.find(findOn);
  const target = node === undefined ? null : findOn(node);
  return {
    title: `Kill ${name}`,
    description:
      node === undefined ? "It is not running" : `On ${nodeName(node)}, with the exit reason :kill`,
    action: target ? { kind: "kill_process", target, reason: "kill" } : null,
  };
}

/** The faults that the user's code declares, each as its cure while it stands. */
function listOwnFaults({ world, faults }: Run, node: string | undefined): readonly Toggle[] {
  const { actions = [], features = [] } = world.scenario;
  const isOwn = (spec: ActionSpec): boolean =>
    spec.kind.startsWith("fault_") ||
    features.some((one) => one.isOwn && one.actions?.some(({ kind }) => kind === spec.kind));
  const specs = actions.filter((spec) => spec.family === "custom" && isOwn(spec));
  return specs.flatMap(({ kind, title, what, target, fields, fault }): Toggle | [] => {
    if (fault === undefined || (target !== "world" && target !== "node")) return [];
    const standing = listStanding(faults).find(({ action, cure }) => action.kind === kind && cure);
    if (standing?.cure) return { ...standing.cure, description: `Ends “${standing.label}”`, isReverse: true };
    const place = target === "world" ? "network" : node;
    const values = Object.fromEntries(fields.map(({ name, initial }) => [name, initial]));
    const action = place === undefined ? null : ({ ...values, kind, target: place } as Action);
    return { title, description: what, action, isReverse: false };
  });
}

/** The first of `targets` gets a button, and the others are in the menu, before the platform's faults. */
export function aimOffers(
  run: Run,
  picture: ClusterPictureData,
  offers: Offers,
  targets: readonly KillTarget[],
): Offers {
  const working = picture.nodes.flatMap(({ status, isExtra, isCutOff }, node) =>
    status === "up" && !isExtra ? { node, isCutOff } : [],
  );
  const nodes = working.sort((a, b) => Number(a.isCutOff) - Number(b.isCutOff)).map(({ node }) => node);
  const [target] = nodes.map(nodeName);
  const [own, ...otherOwn] = listOwnFaults(run, target);
  const [kill, ...named] = targets.slice(0, NAMED_MAX).map((one) => offerKill(one, nodes));
  const crash: Offer = {
    title: `Crash ${target ?? "a node"}`,
    description: "Its processes stop, and lose their state",
    action: target === undefined ? null : { kind: "crash_node", target },
  };
  const isDown = offers.crash.isReverse;
  return {
    ...offers,
    ...(own && { own }),
    kill: kill ?? offers.kill,
    crash: isDown ? offers.crash : { ...crash, isReverse: false },
    faults: [
      ...otherOwn.filter(({ isReverse }) => !isReverse),
      ...named,
      isDown ? crash : offers.crash,
      ...offers.faults,
      ...(kill ? [offers.kill] : []),
    ],
    cures: offers.cures.filter(({ title }) => title !== own?.title),
  };
}

/** A service in TypeScript, whose processes have these names on every node. */
export function createServiceSystem(names: Hook<string>): OwnSystem {
  return {
    isSubject: isAboutOwnSystem,
    listProcesses: (node) =>
      names.valuesIn(node).flatMap((name) => {
        const pid = node.names.get(name);
        return (pid && node.find(pid)) ?? [];
      }),
    aimOffers(run, picture, offers) {
      const { nodes } = run.world;
      const targets = (nodes[0] ? names.valuesIn(nodes[0]) : []).map((name) => ({
        name,
        findOn: (node: number) => (nodes[node]?.names.has(name) ? `${nodeName(node)}:${name}` : null),
      }));
      return isAboutOwnSystem(nodes) ? aimOffers(run, picture, offers, targets) : offers;
    },
  };
}
