/** Groups the nodes by region and zone, and says what an outage has done to the client's writes. */

import { formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { listed, pluralize } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { type Level, placeName } from "../model/names.ts";
import type { NodeRow, RegionsData } from "../view/regions-view.ts";

export interface Domain {
  readonly level: Level;
  readonly name: string;
  readonly nodes: readonly NodeRow[];
  readonly isDown: boolean;
}

export function domainsIn(rows: readonly NodeRow[], level: Level): readonly Domain[] {
  return [...new Set(rows.map((row) => row[level]))].map((name) => {
    const nodes = rows.filter((row) => row[level] === name);
    return { level, name, nodes, isDown: nodes.every(({ isUp }) => !isUp) };
  });
}

/** The regions that are down, and the zones that are down in the others. */
export function outagesIn(rows: readonly NodeRow[]): readonly Domain[] {
  return domainsIn(rows, "region").flatMap((region) =>
    region.isDown ? [region] : domainsIn(region.nodes, "zone").filter(({ isDown }) => isDown),
  );
}

function titleOf({ level, name }: Domain): string {
  return level === "zone" ? `zone ${placeName(name)}` : placeName(name);
}

export function toggleLabel(domain: Domain): string {
  return `${domain.isDown ? "Restore" : "Take down"} ${titleOf(domain)}`;
}

/** Null unless writes commit now and have been measured since the last node came or went. */
export function currentLatencyUs({ seconds, nodes, quorum, client }: RegionsData): number | null {
  const nodesDown = nodes.filter(({ isUp }) => !isUp).length;
  const isCurrent = seconds.slice(-2).every((second) => second.nodesDown === nodesDown);
  return quorum.hasQuorum && client === "writing" && isCurrent ? (seconds.at(-1)?.latencyUs ?? null) : null;
}

function namesOrCount(names: readonly string[], noun: string): string {
  return names.length > 3 ? `${names.length} ${noun}` : listed(names);
}

/** Undefined while all nodes are up. */
function whatIsDown(rows: readonly NodeRow[]): string | undefined {
  const outages = outagesIn(rows);
  const others = rows.filter((row) => !row.isUp && outages.every(({ nodes }) => !nodes.includes(row)));
  const names = [...outages.map(titleOf), ...others.map(({ node }) => node)];
  if (names.length === 0) return undefined;
  const subject = namesOrCount(names, "sites").replace(/^zone/, "Zone");
  return `${subject} ${names.length > 1 ? "are" : "is"} down`;
}

export function outcomeOf(data: RegionsData): TopicOutcome {
  const { nodes, quorum, client, lastHealthy } = data;
  const down = whatIsDown(nodes);
  if (nodes.every(({ isUp }) => !isUp))
    return { tone: "bad", text: `${down}, and with that every node: no write can commit.` };
  if (!quorum.hasQuorum) {
    const cause = down ?? "The voters are paused or cut off from each other";
    const text = `${cause}, which leaves ${quorum.reached} of ${pluralize(quorum.voters, "voter")}: without a majority no write can commit.`;
    return { tone: "bad", text };
  }
  if (client === "down") return { tone: "warning", text: "The client is down, so nothing is written." };
  const regions = domainsIn(nodes, "region").filter((one) => one.nodes.some((row) => row.isInQuorum));
  const where = namesOrCount(regions.map(titleOf), "regions");
  const nowUs = currentLatencyUs(data);
  if (down === undefined) {
    if (client === "failing")
      return { tone: "warning", text: "All nodes are up, but the client's writes are timing out." };
    const takes = nowUs === null ? "" : `, which takes ${formatRoundedDuration(nowUs)}`;
    return {
      tone: "neutral",
      text: `A write commits once a majority of the voters in ${where} has it${takes}.`,
    };
  }
  const kept = `${down}, but ${where} ${regions.length > 1 ? "keep" : "keeps"} the quorum`;
  if (nowUs === null) return { tone: "warning", text: `${kept}: the client's writes are failing over.` };
  const [now, before] = [
    formatRoundedDuration(nowUs),
    formatRoundedDuration(lastHealthy?.latencyUs ?? nowUs),
  ];
  return {
    tone: "warning",
    text: `${kept}: a commit takes ${now}${now === before ? "" : ` instead of ${before}`}.`,
  };
}
