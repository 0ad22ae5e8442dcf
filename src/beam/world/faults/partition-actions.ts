/** Actions that cut and heal links: single links, lists of links, and partitions into groups. */

import { setCut } from "../connections.ts";
import { type ActionSpec, type Affected, defineAction, type FieldSpec } from "./action-spec.ts";
import type { FaultDeclaration } from "./fault-declaration.ts";
import { nodeIndexOf, parseWays } from "./targets.ts";

/** One direction of a link, by node index. */
type Way = readonly [from: number, to: number];
type Groups = readonly (readonly string[])[];

const GROUP: FieldSpec = {
  name: "group",
  title: "Nodes on one side",
  unit: "",
  type: { is: "nodes" },
  isOptional: false,
  initial: ["n1", "n2"],
};
const GROUPS: FieldSpec = {
  ...GROUP,
  name: "groups",
  title: "Groups",
  type: { is: "groups" },
  initial: [["n1"], ["n2"]],
};
const LINKS: FieldSpec = {
  ...GROUP,
  name: "links",
  title: "Links",
  type: { is: "links" },
  initial: ["n1-n2"],
};

const inNetwork = { family: "network", target: "link", fields: [] } as const;

export const PARTITION_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...inNetwork,
    kind: "cut_link",
    role: "fault",
    title: "Cut a link",
    what: "Drops all messages, in one or both directions. After a second of silence both nodes disconnect. On the platform and in an Elixir cluster, a shorter cut only delays the messages.",
    fault: ({ target }, world) => ({
      ...declareCut(world, () => waysOf(world, target)),
      mark: "cut",
      still: `the link ${target} is still cut`,
      effect: "cut",
    }),
    phrases: [{ words: "cut {target}" }],
    end: ({ target }) => ({ kind: "heal_link", target }),
    apply: (world, { target }, inputSeq) => setCuts(world, waysOf(world, target), true, inputSeq),
    describe: ({ target }) => `cut link ${target}`,
    narration: { en: (_, who, target) => `${who} cut the link ${target}` },
  }),
  defineAction({
    ...inNetwork,
    kind: "heal_link",
    role: "cure",
    title: "Heal a link",
    what: "The link delivers messages again.",
    phrases: [{ words: "heal {target}" }],
    apply: (world, { target }, inputSeq) => setCuts(world, waysOf(world, target), false, inputSeq),
    describe: ({ target }) => `heal link ${target}`,
    narration: { en: (_, who, target) => `${who} healed the link ${target}` },
  }),
  defineAction({
    ...inNetwork,
    kind: "cut_links",
    role: "fault",
    title: "Cut several links",
    what: "A partial partition: a ring of overlapping majorities, a bridge, a chain.",
    fault: ({ links }, world) => ({
      ...declareCut(world, () => waysOf(world, links)),
      mark: "links cut",
      still: "links are still cut",
      effect: "cut",
      links,
    }),
    target: "world",
    fields: [LINKS],
    phrases: [{ words: "cut the links {links}" }],
    narration: { en: ({ links }, who) => `${who} cut the links ${links.join(", ")}` },
    end: ({ target, links }) => ({
      kind: "heal_links",
      target,
      links,
    }),
    apply: (world, { links }, inputSeq) => setCuts(world, waysOf(world, links), true, inputSeq),
  }),
  defineAction({
    ...inNetwork,
    kind: "heal_links",
    role: "cure",
    narration: { en: ({ links }, who) => `${who} healed the links ${links.join(", ")}` },
    title: "Heal several links",
    what: "These links deliver messages again.",
    target: "world",
    fields: [LINKS],
    phrases: [{ words: "heal the links {links}" }],
    apply: (world, { links }, inputSeq) => setCuts(world, waysOf(world, links), false, inputSeq),
  }),
  defineAction({
    ...inNetwork,
    kind: "partition",
    role: "fault",
    title: "Partition",
    what: "A group of nodes and the rest cannot reach each other.",
    fault: ({ group }, world) => ({
      ...declareCut(world, () => waysBetween(world, [group])),
      mark: "cut off",
      effect: "partition",
      nodes: group,
    }),
    target: "world",
    fields: [GROUP],
    phrases: [{ words: "cut off {group}" }],
    aliases: [
      { words: "cut {group} off from the rest" },
      { words: "cut {group} off" },
      { words: "cut off {group} from the rest" },
      { words: "partition {group}" },
      { words: "split {group}" },
    ],
    end: ({ target, group }) => ({
      kind: "rejoin",
      target,
      groups: [group],
    }),
    whySkipped: (world, { group }) => whyNoOtherSide(world, [group]),
    apply: (world, { group }, inputSeq) => setCuts(world, waysBetween(world, [group]), true, inputSeq),
    describe: ({ group }) => `cut ${group.join(", ")} off from the rest`,
    narration: { en: ({ group }, who) => `${who} cut ${group.join(", ")} off from the rest` },
  }),
  defineAction({
    ...inNetwork,
    kind: "split",
    role: "fault",
    title: "Multi-way partition",
    what: "Groups of nodes cannot reach each other.",
    fault: ({ groups }, world) => ({
      ...declareCut(world, () => waysBetween(world, groups)),
      mark: "split",
      effect: "partition",
      subject: "network",
      nodes: groups.flat(),
    }),
    target: "world",
    fields: [GROUPS],
    phrases: [{ words: "split into {groups}" }],
    aliases: [{ words: "split {groups}" }],
    end: ({ target, groups }) => ({
      kind: "rejoin",
      target,
      groups,
    }),
    whyMalformed: ({ groups }) => (groups.length < 2 ? "split needs at least two groups" : undefined),
    whySkipped: (world, { groups }) => whyNoOtherSide(world, groups),
    whyRefused: (_, { groups }) => whyOverlapping(groups),
    apply: (world, { groups }, inputSeq) => setCuts(world, waysBetween(world, groups), true, inputSeq),
    narration: {
      en: ({ groups }, who) =>
        `${who} split the network into ${groups.map((one) => one.join(", ")).join(" | ")}`,
    },
  }),
  defineAction({
    ...inNetwork,
    kind: "rejoin",
    role: "cure",
    title: "Rejoin groups",
    what: "Heals the links between these groups; a single group is rejoined with the rest.",
    target: "world",
    fields: [GROUPS],
    phrases: [{ words: "rejoin {groups}" }],
    whySkipped: (world, { groups }) => whyNoOtherSide(world, groups),
    whyRefused: (_, { groups }) => whyOverlapping(groups),
    apply: (world, { groups }, inputSeq) => setCuts(world, waysBetween(world, groups), false, inputSeq),
    narration: { en: ({ groups }, who) => `${who} reconnected ${groups.flat().join(", ")}` },
  }),
  defineAction({
    ...inNetwork,
    kind: "heal_all",
    role: "cure",
    title: "Heal all links",
    what: "Heals every cut or clogged link.",
    target: "world",
    phrases: [{ words: "heal every link" }],
    aliases: [{ words: "heal all links" }, { words: "heal all" }],
    apply(world, _, inputSeq) {
      for (const way of everyWay(world)) {
        setCut(world, way, false, inputSeq);
        world.transport.unclog(way[0], way[1]);
      }
    },
    narration: { en: (_, who) => `${who} healed every link` },
  }),
];

/** What all cuts declare. One button heals them all. */
function declareCut({ network }: Affected, listWays: () => readonly Way[]): Omit<FaultDeclaration, "mark"> {
  return {
    still: "the network is still cut",
    cure: "Heal",
    cureAction: { kind: "heal_all", target: "network" },
    stands: () => listWays().some(([from, to]) => network.isCutOneWay(from, to)),
  };
}

export function setCuts(world: Affected, ways: readonly Way[], isCut: boolean, inputSeq: number): void {
  for (const way of ways) setCut(world, way, isCut, inputSeq);
}

export function waysOf({ nodes }: Affected, links: string | readonly string[]): readonly Way[] {
  return [links].flat().flatMap((link) => parseWays(link, nodes.length) ?? []);
}

/** Pair by pair, both ways together. */
function everyWay({ nodes }: Affected): readonly Way[] {
  return nodes.flatMap((_, a) =>
    nodes.flatMap((_, b): readonly Way[] =>
      a < b
        ? [
            [a, b],
            [b, a],
          ]
        : [],
    ),
  );
}

/**
 * The ways between the groups; with one group, between it and the rest. Nodes in no group are left alone otherwise. The outside
 * world belongs to the rest only if nothing else does.
 */
function waysBetween(world: Affected, groups: Groups): readonly Way[] {
  const count = world.nodes.length;
  const groupOf = new Map(
    groups.flatMap((group, number) => group.map((name) => [nodeIndexOf(name, count), number] as const)),
  );
  const isSingle = groups.length === 1;
  const { outsideNode = -1 } = world.scenario;
  const isSpared = !groupOf.has(outsideNode) && groupOf.size < count - 1;
  return everyWay(world).filter(([a, b]) => {
    if (isSpared && (a === outsideNode || b === outsideNode)) return false;
    const [left, right] = [groupOf.get(a), groupOf.get(b)];
    if (left === right) return false;
    return isSingle || (left !== undefined && right !== undefined);
  });
}

function whyNoOtherSide({ nodes }: Affected, groups: Groups): string | undefined {
  return groups.length > 1 || new Set(groups[0]).size < nodes.length
    ? undefined
    : "a partition needs at least one node on the other side";
}

function whyOverlapping(groups: Groups): string | undefined {
  const names = groups.length > 1 ? groups.flat() : [];
  return new Set(names).size < names.length ? "a node can be in one group only" : undefined;
}
