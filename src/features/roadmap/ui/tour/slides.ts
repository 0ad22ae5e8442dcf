/**
 * The tour's slides of the cluster. They are moments of one pair of runs, which meets one fault after the other.
 *
 * Invariant: a caption takes every result from the recordings, at the end of its scene.
 */

import { NEWEST_EDITION } from "../../../../engine/world/edition.ts";
import type { Note } from "../../../../web/picture/cluster/wording.ts";
import { formatDuration } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import { type Frame, frameAt, type Recording } from "../../replay/recording.ts";
import { crashOutcome, crashScene, tasksSince } from "../replay/crash-scene.ts";
import type { PairOrder } from "../replay/pair-order.ts";
import { orphansIn, type Pair, type Scene, withoutOrphans } from "../replay/scene.ts";

export interface Slide {
  readonly caption: string;
  readonly scene: Scene;
  /** Selectors of what the caption names, in each stage's panel. */
  readonly spots: readonly string[];
}

const MS = 1_000;
const [DRILL_US, KILL_US, STALL_US, RESUME_US, CRASH_US] = [
  2_290 * MS,
  3_290 * MS,
  4_000 * MS,
  6_000 * MS,
  7_000 * MS,
];
const [FROM_US, UNTIL_US] = [1_000 * MS, 12_000 * MS];

export function tourOrder(seed: number): PairOrder {
  return {
    ...{ scenario: "platform", seed, parameters: { edition: NEWEST_EDITION }, stages: [0, 4] },
    ...{ fromUs: FROM_US, crashUs: CRASH_US, untilUs: UNTIL_US },
    inputs: [
      { atUs: DRILL_US, action: { kind: "registry_drill", target: "n1", fault: "double_registration" } },
      { atUs: KILL_US, action: { kind: "kill_process", target: "n3:health_monitor", reason: "kill" } },
      { atUs: STALL_US, action: { kind: "suspend_process", target: "n4:event_store" } },
      { atUs: RESUME_US, action: { kind: "resume_process", target: "n4:event_store" } },
    ],
  };
}

const node = (name: string): string => `[data-node="${name}"]`;
const figure = (id: string): string => `[data-figure="${id}"]`;
const note = (tone: Note["tone"], text: string, short: string): readonly Note[] => [{ tone, text, short }];

/** "At stage 0 …; at stage 4 …." */
function contrast(
  pair: Pair,
  { untilUs }: Scene,
  say: (frame: Frame, recording: Recording) => string,
): string {
  const [before, after] = pair.map((one) => `stage ${one.stage}, ${say(frameAt(one, untilUs), one)}`);
  return `At ${before}. At ${after}.`;
}

function atRest(pair: Pair): Slide {
  const scene: Scene = {
    ...{ fromUs: FROM_US, untilUs: 2_000 * MS, event: null },
    stateOf: () => ({ tone: "neutral", text: "no fault yet" }),
    figureOf: tasksSince(FROM_US, "in this second"),
    pictureOf: ({ picture }) => picture,
  };
  const { nodes, agents } = frameAt(pair[0], scene.untilUs).picture;
  const results = contrast(pair, scene, (frame) =>
    orphansIn(frame) === 0
      ? "none is"
      : `${orphansIn(frame)} of ${frame.processes} processes are orphans, without a supervisor`,
  );
  const caption = `${nodes.length} nodes and ${agents.length} agents, same seed. ${results}`;
  return { caption, scene, spots: [figure("orphans")] };
}

function registry(pair: Pair): Slide {
  const isShared = ({ picture }: Frame, { drills }: Recording): boolean | undefined =>
    drills.find(({ atUs }) => atUs <= picture.nowUs)?.isReproduced;
  const scene: Scene = {
    ...{ fromUs: 1_800 * MS, untilUs: 2_800 * MS, event: { atUs: DRILL_US, text: "two ask for one name" } },
    stateOf(frame, recording) {
      const shared = isShared(frame, recording);
      if (shared === undefined) return { tone: "neutral", text: "the name is free" };
      return shared
        ? { tone: "bad", text: "both got the name" }
        : { tone: "good", text: "the second was refused" };
    },
    figureOf(frame, recording) {
      const shared = isShared(frame, recording);
      const value = shared === undefined ? "0" : shared ? "2" : "1";
      return {
        id: "owners",
        label: "Owners of the name",
        value,
        detail: "at most 1 is correct",
        tone: shared ? "bad" : "neutral",
      };
    },
    notesOf(frame, recording, index) {
      const shared = isShared(frame, recording);
      if (index !== 0 || shared === undefined) return [];
      return shared ? note("bad", "2 owners", "2 owners") : note("good", "1 owner", "1 owner");
    },
  };
  const results = contrast(pair, scene, (frame, recording) => scene.stateOf(frame, recording).text);
  return {
    caption: `Two processes on n1 register the same name. ${results}`,
    scene,
    spots: [node("n1"), figure("owners")],
  };
}

function supervision(pair: Pair): Slide {
  const restartOf = ({ picture }: Frame, { restarts }: Recording): number | undefined =>
    restarts.find(({ id, atUs }) => id === "health_monitor" && atUs <= picture.nowUs)?.atUs;
  const scene: Scene = {
    ...{ fromUs: 2_900 * MS, untilUs: 3_900 * MS, event: { atUs: KILL_US, text: "monitor killed" } },
    stateOf(frame, recording) {
      const restartUs = restartOf(frame, recording);
      if (frame.unmonitored.includes("n3"))
        return { tone: "bad", text: "nobody restarts it", verdict: "Monitor stays dead" };
      if (restartUs === undefined) return { tone: "neutral", text: "the monitor runs" };
      const text = `its supervisor restarts it in ${formatDuration(restartUs - KILL_US)}`;
      return { tone: "good", text, verdict: "Monitor restarted" };
    },
    figureOf({ unmonitored, picture: { nodes } }) {
      const value = `${nodes.length - unmonitored.length} / ${nodes.length}`;
      const tone = unmonitored.length === 0 ? "neutral" : "bad";
      return { id: "monitors", label: "Health monitors", value, detail: "one for each node", tone };
    },
    notesOf(frame, recording, index) {
      if (index !== 2) return [];
      if (frame.unmonitored.includes("n3")) return note("bad", "monitor dead", "monitor dead");
      return restartOf(frame, recording) === undefined ? [] : note("good", "monitor restarted", "restarted");
    },
  };
  const results = contrast(pair, scene, (frame, recording) => scene.stateOf(frame, recording).text);
  return {
    caption: `The health monitor of n3 is killed. ${results}`,
    scene,
    spots: [node("n3"), figure("monitors")],
  };
}

function calls(pair: Pair): Slide {
  const waitingIn = ({ blocked, picture }: Frame): readonly string[] =>
    picture.agents.flatMap(({ name, node: index }) => (index === 3 && blocked.includes(name) ? name : []));
  const scene: Scene = {
    ...{ fromUs: 3_700 * MS, untilUs: 5_900 * MS, event: { atUs: STALL_US, text: "event store hangs" } },
    stateOf(frame, recording) {
      if (waitingIn(frame).length > 0) return { tone: "bad", text: "agents of n4 are blocked" };
      const isSpared =
        frame.picture.nowUs >= STALL_US && waitingIn(frameAt(recording, scene.untilUs)).length === 0;
      return isSpared
        ? { tone: "good", text: "agents of n4 train on" }
        : { tone: "neutral", text: "training" };
    },
    figureOf: tasksSince(STALL_US, "during the hang"),
    pictureOf(frame) {
      const agents = frame.picture.agents.map((one) => ({
        ...one,
        isHung: waitingIn(frame).includes(one.name),
      }));
      return { ...withoutOrphans(frame), agents };
    },
  };
  const results = contrast(pair, scene, (frame) =>
    waitingIn(frame).length === 0
      ? "they send their events without waiting, and train on"
      : `its ${counted(waitingIn(frame).length, "agent waits", "agents wait")} for the answer and cannot train`,
  );
  return { caption: `The event store of n4 hangs. ${results}`, scene, spots: [node("n4"), figure("agents")] };
}

function crash(pair: Pair): Slide {
  const { victim } = pair[1];
  const { nodes, agents } = frameAt(pair[1], UNTIL_US).picture;
  const hosts = agents.flatMap((agent) => (agent.movedFrom === null ? [] : (nodes[agent.node]?.name ?? [])));
  return {
    caption: crashOutcome(pair, CRASH_US).text,
    scene: crashScene(victim, CRASH_US - 900 * MS, CRASH_US, UNTIL_US),
    spots: [node(victim), figure("agents"), ...hosts.map((name) => `[aria-label="Stage 4"] ${node(name)}`)],
  };
}

export const CLUSTER_SLIDES: readonly { readonly title: string; readonly of: (pair: Pair) => Slide }[] = [
  { title: "One cluster, before and after the roadmap", of: atRest },
  { title: "The registry debt", of: registry },
  { title: "The supervision debt", of: supervision },
  { title: "The blocking-call debt", of: calls },
  { title: "The leader's machine dies", of: crash },
];
