/**
 * The demo's captions. A caption explains the picture, and leaves what happened, with its figures, to the page's cards.
 * Where it does claim an outcome, it reads that from the run, which the visitor may have changed.
 */

import { type Facts, hasSpareCapacity } from "./facts.ts";

export const REWOUND_CAPTION =
  "You have rewound the run. Look around, and then press “Return”, which takes back what you do here.";

export const CAPTIONS = {
  draw: () =>
    "This is a simulated Elixir/OTP cluster. Its agents are learning to read handwriting. Draw one digit.",
  answer: () =>
    "The agents keep training, and each new model reads your digit again. If it stays wrong, press “Wrong?” to teach them.",
  team: () =>
    "Each row is an agent with its own model. Along the arrows, they average their models, so all gain what one has learnt.",
  kill: () => "Each row is a node: one machine. Each hexagon is an agent: one process. Kill one.",
  supervisor: () =>
    "OTP lets a process crash. Processes form a tree, in which each supervisor watches its children.",
  registry: () => "How does anyone reach an agent? The registry knows which process holds each name.",
  propose: () => "A node answers requests in batches. Would a larger batch size be better? Ask the agents.",
  weigh: () =>
    "Nobody takes your word for it. A few nodes try the value first, and everyone sees the measurements.",
  contest: ({ decision }) =>
    decision?.tally?.for && decision.tally.against
      ? "Same measurements, different interests: the agents disagree. No limit is at stake, so the majority decides."
      : "Each agent judges the same measurements by its own interest.",
  surge: () => "So far, traffic has been quiet. Give the agents a real problem.",
  overload: () => "Watch the queues. A full queue turns requests away.",
  trial: () => "Nobody tells the agents what to do. Compare the nodes: whose queue gets shorter?",
  vote: ({ decision }) =>
    `${decision?.outcome === "open" ? "Time is stopped in the middle of their vote." : "No vote is open."} One node, the leader, counts the ballots. Crash it.`,
  election: () => "The rings are timers. The first node whose timer runs out asks to take over.",
  log: () =>
    "This is Raft consensus. Every node keeps a copy of the log, and an entry counts once a majority has it.",
  recovery: (facts) =>
    `Capacity is what the cluster can answer.${hasSpareCapacity(facts) ? " It is now above the traffic." : ""}`,
  rewind: () =>
    "Telemetry has recorded the whole run. Rewind to its worst second, or click any other moment.",
  past: () => "This is no video. Every process, queue and model is exactly as it was then.",
  end: () =>
    "Did tuning help? Here are the same surge and crash without it. The machines were simulated; the learning and the votes were real.",
} as const satisfies Readonly<Record<string, (facts: Facts) => string>>;
