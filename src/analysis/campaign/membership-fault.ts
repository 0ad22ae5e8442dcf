/**
 * A directed fault for scenarios that change membership: a change is interrupted when only the servers that are leaving
 * have its last entry, another voter crashes, and the rest is left alone for long enough to show whether it recovers.
 *
 * Invariant: it draws from a stream of its own, so the other seeds of a campaign do not depend on it.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import {
  LIVENESS_TIMEOUTS,
  readLeader,
  readServer,
  type ServerReading,
} from "#foundation/consensus/index.ts";
import { atOnce, type Injection, type Step } from "./injection.ts";
import { ELECTION_US, HEAL, nameOf, wait } from "./steps.ts";

const EVERY_NTH_SEED = 4;

/** Besides a joint configuration, the number of voters to wait for: with an even one, every vote is soon needed. */
const VOTER_COUNTS = [undefined, 4, 2] as const;

/** Long enough for the next change to reach a leader that can no longer replicate it. */
const MUTE_US = 300_000;

/** The fault with which this world's seed begins; empty for most seeds and scenarios. */
export function membershipFault(world: World, patienceUs: number): Injection {
  if (world.seed % EVERY_NTH_SEED !== 0 || world.scenario.changesMembership !== true) return [];
  const prng = createPrng(world.seed, "membership strike");
  const voterCount = VOTER_COUNTS[(world.seed / EVERY_NTH_SEED) % VOTER_COUNTS.length];
  const victimDraw = prng.nextBelow(1_000);
  let leader: ServerReading | undefined;
  const awaitChange: Step = {
    patienceUs,
    arm: () => () => {
      const reading = readLeader(world.nodes);
      if (reading === undefined || !isWorthInterrupting(reading, voterCount)) return undefined;
      leader = reading;
      return [];
    },
  };
  return [
    awaitChange,
    // What the leader has just sent gets out.
    wait(100 + prng.nextBelow(2_000)),
    atOnce(() => (leader === undefined ? [] : mute(world, leader))),
    wait(MUTE_US),
    atOnce(() => (leader === undefined ? [] : crashStaying(world, leader, victimDraw))),
    wait(prng.nextBelow(MUTE_US)),
    HEAL,
    awaitCommit(world),
  ];
}

function isWorthInterrupting(
  { configuration, commitIndex, lastIndex }: ServerReading,
  voterCount: number | undefined,
): boolean {
  const { voters, outgoing } = configuration;
  return outgoing.length > 0 || (voters.length === voterCount && commitIndex === lastIndex);
}

/** The leader still hears replies and requests, but its next entry reaches none of the voters that stay. */
function mute(world: World, { node, configuration }: ServerReading): readonly Action[] {
  const others = configuration.voters.filter((id) => id !== node);
  const links = others.map((id) => `${nameOf(world, node)}>${nameOf(world, id)}`);
  return links.length === 0 ? [] : [{ kind: "cut_links", target: "network", links }];
}

/** Only where a majority is left without it. */
function crashStaying(world: World, { node, configuration }: ServerReading, draw: number): readonly Action[] {
  const { voters, outgoing } = configuration;
  const staying = voters.filter((id) => id !== node && (outgoing.length === 0 || outgoing.includes(id)));
  const victim = staying[draw % staying.length];
  return victim === undefined || voters.length < 3
    ? []
    : [{ kind: "crash_node", target: nameOf(world, victim) }];
}

/** Waits for the next commit, or until the liveness checker has had time to object. */
function awaitCommit(world: World): Step {
  const highest = (read: (server: ServerReading) => number): number =>
    Math.max(0, ...world.nodes.flatMap((node) => readServer(node) ?? []).map(read));
  return {
    patienceUs: LIVENESS_TIMEOUTS * ELECTION_US,
    arm: () => {
      const untilUs =
        world.nowUs + (LIVENESS_TIMEOUTS + 1) * highest((server) => server.electionTimeoutMaxUs);
      const committed = highest((server) => server.commitIndex);
      return () =>
        world.nowUs >= untilUs || highest((server) => server.commitIndex) > committed ? [] : undefined;
    },
  };
}
