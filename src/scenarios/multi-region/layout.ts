/** Where the nodes run, and what follows from that: the latency of each link, what fails together, and placements to compare. */

import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import type { LinkBetween } from "#beam/world/link-state.ts";
import type { MultiRegionParameters } from "./feature.ts";
import { readTables, rowsOf, SAME_ZONE_ROUND_TRIP_MS, type Tables, whyUnknownRegion } from "./tables.ts";

const BYTES_PER_SECOND = 125_000_000;
/** The mean of the exponential delay on top of the table's, as a share of it. */
const JITTER_SHARE = 0.05;
const ZONE_SUFFIX = /^[a-z0-9_-]{0,4}$/;
const PLACEMENT_LENGTH_MAX = 1_000;

export interface Site {
  readonly region: string;
  readonly zone: string;
}

export interface Layout extends Tables {
  /** By node of the platform. */
  readonly sites: readonly Site[];
  readonly clientRegion: string;
}

/** A zone's name is its region's and a short suffix: `virginia_a`, `us-east-1a`. */
function siteOf(zone: string, { prices }: Tables): Site | undefined {
  const [region] = [...prices.keys()]
    .filter((name) => zone.startsWith(name))
    .sort((a, b) => b.length - a.length);
  return region === undefined || !ZONE_SUFFIX.test(zone.slice(region.length)) ? undefined : { region, zone };
}

/** Nodes are assigned to the zones of `placement` round-robin. */
export function readLayout(parameters: MultiRegionParameters): Result<Layout> {
  const text = (name: keyof MultiRegionParameters): string => String(parameters[name] ?? "");
  const tables = readTables(text("latency"), text("prices"));
  if (!tables.ok) return tables;
  const clientRegion = text("clientRegion").trim().toLowerCase();
  const problem = whyUnknownRegion(clientRegion, tables.value.prices);
  if (problem !== undefined) return err(`clientRegion: ${problem}`);
  if (text("placement").length > PLACEMENT_LENGTH_MAX)
    return err(`placement: the list is longer than ${PLACEMENT_LENGTH_MAX} characters`);
  const zones = rowsOf(text("placement")).flat();
  const nodes = Number(parameters.nodes);
  if (zones.length === 0 || zones.length > nodes)
    return err(
      `placement: name 1 to ${nodes} zones for the ${pluralize(nodes, "node")}, like ${clientRegion}_a; got ${zones.length}`,
    );
  const unknown = zones.find((zone) => siteOf(zone, tables.value) === undefined);
  if (unknown !== undefined) {
    const regions = [...tables.value.prices.keys()].join(", ");
    return err(
      `placement: ${quoted(unknown)} is not a zone like ${clientRegion}_a; the regions are ${regions}`,
    );
  }
  const sites = Array.from(
    { length: nodes },
    (_, node) => siteOf(zones[node % zones.length] as string, tables.value) as Site,
  );
  return ok({ ...tables.value, sites, clientRegion });
}

/** The client, like any extra node, is in a zone of its own in `clientRegion`. */
export function roundTripUsOf(
  { sites, clientRegion, roundTripMs }: Layout,
  from: number,
  to: number,
): number {
  const [a, b] = [from, to].map((node) => sites[node] ?? { region: clientRegion, zone: "" }) as [Site, Site];
  return 1_000 * (a.zone === b.zone ? SAME_ZONE_ROUND_TRIP_MS : roundTripMs(a.region, b.region));
}

export function linksOf(layout: Layout): LinkBetween {
  return (from, to) => {
    const shift = Math.round(roundTripUsOf(layout, from, to) / 2);
    const latencyUs = { kind: "shifted_exponential", shift, mean: shift * JITTER_SHARE } as const;
    return { latencyUs, bytesPerSecond: BYTES_PER_SECOND };
  };
}

/** By `region NAME` and `zone NAME`. */
export function domainsOf({ sites }: Layout): ReadonlyMap<string, readonly number[]> {
  const domains = new Map<string, readonly number[]>();
  for (const [node, { region, zone }] of sites.entries()) {
    for (const name of [`region ${region}`, `zone ${zone}`])
      domains.set(name, [...(domains.get(name) ?? []), node]);
  }
  return domains;
}

/** The nodes in the order in which the client prefers them. */
export function nearestFirst({ sites, clientRegion, roundTripMs }: Layout): readonly number[] {
  const distanceOf = (node: number): number => roundTripMs(clientRegion, sites[node]?.region ?? clientRegion);
  return [...sites.keys()].sort((a, b) => distanceOf(a) - distanceOf(b) || a - b);
}

export interface Placement {
  readonly title: string;
  readonly zones: string;
}

/** The usual choices around the first node's zone, which they all contain, so that one outage applies to all. */
export function candidatePlacements({ sites, prices }: Layout): readonly Placement[] {
  const { region: home, zone } = sites[0] as Site;
  // In the order of the price table, so that editing a latency leaves the placements as they were.
  const others = [...prices.keys()].filter((region) => region !== home);
  const siblings = ["b", "c", "a"].map((letter) => `${home}_${letter}`).filter((name) => name !== zone);
  const abroad = (count: number): readonly string[] => others.slice(0, count).map((region) => `${region}_a`);
  const choices: readonly (readonly [string, readonly string[]])[] = [
    ["One zone", [zone]],
    ["Three zones", [zone, ...siblings.slice(0, 2)]],
    ...(others.length > 0 ? [["Two regions", [zone, ...abroad(1)]] as const] : []),
    ...(others.length > 1 ? [["Three regions", [zone, ...abroad(2)]] as const] : []),
  ];
  return choices
    .filter(([, zones]) => zones.length <= sites.length)
    .map(([title, zones]) => ({ title, zones: zones.join("/") }));
}
