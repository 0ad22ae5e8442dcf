/** What a recording says about the crash of a node, and the sentence that compares two. */

import { listed } from "../../../../engine/base/index.ts";
import type { TopicOutcome } from "../../../../web/picture/topic.tsx";
import { counted, secondsText } from "../../../../web/widgets/words.ts";
import { type Frame, frameAt, type Recording } from "../../replay/recording.ts";
import { deadIn, type Figure, type Pair, type Scene, type State } from "./scene.ts";

const isWhole = (frame: Frame): boolean => frame.picture.leader !== null && deadIn(frame) === 0;

/** From the crash until there is a leader and every agent runs, for good. Null if the recording ends sooner. */
function recoveryUsOf({ frames }: Recording, crashUs: number): number | null {
  const whole = frames[frames.findLastIndex((frame) => !isWhole(frame)) + 1];
  return whole === undefined ? null : Math.max(0, whole.picture.nowUs - crashUs);
}

/** Tasks are counted from this time on, so that the figure shows what the fault cost. */
export function tasksSince(fromUs: number, detail: string): NonNullable<Scene["figureOf"]> {
  return ({ tasks }, recording): Figure => ({
    id: "tasks",
    label: "Training tasks done",
    value: `${Math.max(0, tasks - frameAt(recording, fromUs).tasks)}`,
    detail,
    tone: "neutral",
  });
}

export function crashScene(victim: string, fromUs: number, crashUs: number, untilUs: number): Scene {
  const stateOf = (frame: Frame, recording: Recording): State => {
    const { nowUs, leader } = frame.picture;
    if (nowUs < crashUs) return { tone: "neutral", text: "running", verdict: "Before the crash" };
    const recoveryUs = recoveryUsOf(recording, crashUs);
    if (recoveryUs !== null && isWhole(frame))
      return {
        tone: "good",
        text: "recovered",
        verdict: `Recovered in ${secondsText(recoveryUs)}`,
      };
    if (leader === null) return { tone: "warning", text: "no leader", verdict: "No leader" };
    return recoveryUs === null
      ? { tone: "bad", text: "nobody restarts the agents", verdict: "Does not recover" }
      : { tone: "warning", text: "agents still down", verdict: "Recovering" };
  };
  return {
    ...{ fromUs, untilUs, stateOf },
    event: { atUs: crashUs, text: `${victim} crashes` },
  };
}

/** `lost` is the number of agents that ran on the node. */
function resultOf(recording: Recording, crashUs: number, lost: number): string {
  const { nodes, agents, leader } = (recording.frames.at(-1) as Frame).picture;
  const recoveryUs = recoveryUsOf(recording, crashUs);
  const they = (verb: string): string => (lost === 1 ? `it ${verb}s` : `they ${verb}`);
  if (leader === null) return "no leader is elected";
  if (recoveryUs === null) return lost === 0 ? "other agents are down" : `${they("stay")} dead`;
  const moved = agents.filter(({ movedFrom }) => nodes[movedFrom ?? -1]?.name === recording.victim);
  const hosts = [...new Set(moved.map(({ node }) => nodes[node]?.name ?? ""))];
  if (moved.length === 0) return `all agents run under a leader after ${secondsText(recoveryUs)}`;
  const where = hosts.length > 3 ? `${hosts.length} other nodes` : listed(hosts);
  return `${they("restart")} on ${where} within ${secondsText(recoveryUs)}`;
}

export function crashOutcome([before, after]: Pair, crashUs: number): TopicOutcome {
  const { nodes, agents } = frameAt(after, crashUs - 1).picture;
  const lost = agents.filter(
    ({ node, status }) => nodes[node]?.name === after.victim && status !== "stopped",
  ).length;
  const [first, second] = [resultOf(before, crashUs, lost), resultOf(after, crashUs, lost)];
  const [one, other] = [before, after].map(({ stage }) => `at stage ${stage}`);
  const both = `at stages ${before.stage} and ${after.stage} alike`;
  const results = first === second ? `${both}, ${first}` : `${one} ${first}; ${other} ${second}`;
  return {
    tone: recoveryUsOf(after, crashUs) === null ? "bad" : "good",
    text: `${after.victim} crashes with ${counted(lost, "agent")}: ${results}.`,
  };
}
