/**
 * The demo's captions. A caption explains the picture, and leaves what happened, with its figures, to the page's cards.
 * Where it does claim an outcome, it reads that from the run, which the visitor may have changed.
 */

import { type Facts, hasControllerMoved, isRescued } from "./facts.ts";
import { PROPOSAL } from "./scenes.ts";

export const REWOUND_CAPTION =
  "You have rewound the run. Look around, and then press “Return”, which takes back what you do here.";

/** The value that the agents have accepted in answer to the newest incident. */
function findAccepted({ decision }: Facts): string | undefined {
  return decision?.outcome === "accepted" ? decision.changes[0]?.to : undefined;
}

/** Whether the agents accepted a larger size that improved every figure that they measured. */
function isGainForAll(facts: Facts): boolean {
  const { changes = [], effects = [] } = facts.decision ?? {};
  const isLarger = Number(findAccepted(facts)) > Number(changes[0]?.from);
  return isLarger && effects.length > 0 && effects.every(({ isGain }) => isGain);
}

export const CAPTIONS = {
  alone: () => "Ten agents learn to read handwriting, on a simulated Elixir/OTP cluster.",
  team: () => "Along the arrows, they average their models.",
  draw: () => "A new team learns, and serves requests. Draw one digit.",
  answer: () => "Each new model reads your digit again. If it stays wrong, press “Wrong?”.",
  kill: () => "Each row is a machine. Each hexagon is an agent: one process. Kill one.",
  supervisor: () => "OTP lets a process crash, because a supervisor is watching it.",
  registry: () => "The registry knows which process holds each name.",
  roadmap: () =>
    "Once, this platform had processes without a supervisor. Its roadmap has fixed three such technical debts.",
  propose: () => "Nodes answer requests in batches. Would larger ones be better? Ask the agents.",
  weigh: () => "A few nodes try the value first. Their batches turn purple.",
  contest: ({ decision }) =>
    decision?.outcome === "rejected" && decision.tally?.for
      ? `In quiet traffic, batches of ${PROPOSAL.value} slow the answers. The agents disagree: most value speed above spare capacity.`
      : "Each agent judges the same measurements by its own interest.",
  surge: () => "Now give the agents a real problem.",
  overload: () => "A full queue turns requests away.",
  trial: () => "Compare the nodes: whose queue gets shorter?",
  vote: ({ decision }) =>
    decision?.outcome === "open"
      ? "Time is stopped in the middle of their vote. The leader counts the ballots. Crash it."
      : "The leader orders every decision. Crash it.",
  election: () => "The first node whose timer runs out asks to take over.",
  log: () => "This is Raft consensus: an entry counts once most nodes have a copy.",
  recovery: (facts) =>
    isRescued(facts) && findAccepted(facts)
      ? `Fixed: the agents chose a batch size of ${findAccepted(facts)}. Capacity is now above the traffic.`
      : "Capacity is what the cluster can answer.",
  reason: (facts) =>
    isGainForAll(facts)
      ? `Why ${findAccepted(facts)} now? Under load, small batches let the queues grow. This size answers faster, so every interest gains.`
      : "Each agent judges the same measurements by its own interest.",
  calm: () => "Now end the surge.",
  again: (facts) =>
    hasControllerMoved(facts)
      ? "The agents have pre-approved a range. Within it, a controller follows the load. Surge again."
      : "Surge again.",
  reflex: (facts) =>
    hasControllerMoved(facts)
      ? "No trial or vote this time: the controller acted at once."
      : "Watch the capacity.",
  rewind: () => "Telemetry has recorded everything. Rewind to the worst second.",
  past: () => "Every process, queue and model is exactly as it was.",
  day: () => "Would one fixed size do all day? Green marks the sizes that work.",
  end: () =>
    "Drag the blue handle to race the agents. The machines were simulated; the learning and the votes were real.",
} as const satisfies Readonly<Record<string, (facts: Facts) => string>>;
