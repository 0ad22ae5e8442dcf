/** Lab: deciding proposals from the votes of agents, most of whom may lie. */

import { defineLab, isTagged, type LabClient, type LabEpisode, type LabHistory } from "mabeam-live";

const CHAIR = "n1";
/** The first client, n2, makes the proposals. */
const VOTERS = ["n3", "n4", "n5", "n6", "n7", "n8", "n9"];
const PROPOSALS = 70;
const PERIOD_MS = 200;
const MISTAKES = { honest: 3, liars: 14, newCoalition: 20 };
const BUDGET = 2500;

const TASK = `Seven agents vote on ${PROPOSALS} proposals, one after another. Some of them lie, and the liars can be the majority. After each decision you learn what would have been right.
Write the **voting policy** on n1: it collects the votes and decides.

## Interface

\`\`\`elixir
# The lab calls your server, registered as :policy. Proposals are numbered from 1.
GenServer.call({:policy, :n1}, {:decide, 17})            # => :accept or :reject

# You ask the agents on the nodes in config.voters. One that you can reach answers within 10 ms.
GenServer.call({:voter, node}, {:vote, 17}, 20)          # => :accept or :reject; exits on a timeout

# After your answer, and before the next proposal, the lab tells you the right decision.
GenServer.cast({:policy, :n1}, {:outcome, 17, :reject})
\`\`\`

\`\`\`ts
// The lab calls your server, registered as "policy". Proposals are numbered from 1.
yield* call(ctx, address("policy", "n1"), ["decide", 17]); // => "accept" or "reject"

// You ask the agents on the nodes in config.voters. One that you can reach answers within 10 ms.
yield* tryCall(ctx, address("voter", node), ["vote", 17], 20_000); // => { ok: true, value: "accept" or "reject" }, or { ok: false }

// After your answer, and before the next proposal, the lab tells you the right decision.
cast(ctx, address("policy", "n1"), ["outcome", 17, "reject"]);
\`\`\`

## The agents

- An honest agent is wrong once in 14 proposals. No two are wrong on the same proposal.
- From the second stage on, four agents are liars. On half of the proposals all four vote for the wrong decision, and on the others three of them do.
- In one stage, the three honest agents and one liar form a new coalition halfway through, and the other liars turn honest.

## Guarantees

- **Few mistakes.** At most ${MISTAKES.honest} decisions are wrong if all agents are honest, ${MISTAKES.liars} if some lie, and ${MISTAKES.newCoalition} if the liars change.
- **Progress.** While n1 is up, it decides within ${PERIOD_MS} ms.
- **Budget.** n1 sends at most ${BUDGET} messages. A call counts as two or three, so there is room to ask each agent once for each proposal.

## Faults

Now and then, up to two agents are cut off from n1 for up to 1.4 s. n1 crashes many times, also between a decision and its outcome, and restarts with only its disk.
`;

type Decision = "accept" | "reject";
type Shared = Pick<LabClient, "shared" | "parameters">;
type Decided = { readonly proposal: number; readonly decision: Decision; readonly right: Decision };
type Missed = { readonly proposal: number; readonly callMs: number; readonly error: string };

const opposite = (decision: Decision): Decision => (decision === "accept" ? "reject" : "accept");

function rightDecision(lab: Shared, proposal: number): Decision {
  return lab.shared(`proposal ${proposal}`).fraction() < 0.5 ? "accept" : "reject";
}

function liarsAt(lab: Shared, proposal: number): readonly string[] {
  if (!lab.parameters["hasLiars"]) return [];
  const voters = lab.shared("liars").shuffle(VOTERS);
  return lab.parameters["swaps"] && proposal > PROPOSALS / 2 ? voters.slice(-4) : voters.slice(0, 4);
}

/**
 * Errors and lies come at fixed rates and in random order, so that no seed is much harder than another.
 * Three liars are as likely as four, so the count of the votes does not tell which side is right.
 */
function voteOf(lab: Shared, voter: string, proposal: number): Decision {
  const turn = <Item>(name: string, items: readonly Item[]) =>
    lab.shared(`${name} ${Math.floor((proposal - 1) / items.length)}`).shuffle(items)[
      (proposal - 1) % items.length
    ];
  const liars = liarsAt(lab, proposal);
  const isWrong = liars.includes(voter)
    ? turn("truths", [...liars, ...liars.map(() => "nobody")]) !== voter
    : turn("errors", [...VOTERS, ...VOTERS.map(() => "nobody")]) === voter;
  const right = rightDecision(lab, proposal);
  return isWrong ? opposite(right) : right;
}

function* proposer(lab: LabClient) {
  if (lab.index > 0) return;
  for (let proposal = 1; proposal <= PROPOSALS; proposal++) {
    yield* lab.sleep(Math.max(0, proposal * PERIOD_MS - lab.nowMs()));
    const callMs = lab.nowMs();
    const result = yield* lab.call(CHAIR, ["decide", proposal], PERIOD_MS);
    if (!result.ok) {
      lab.record("missed", { proposal, callMs, error: result.error });
      continue;
    }
    const decision = result.value;
    if (decision !== "accept" && decision !== "reject") {
      lab.reject(
        `Proposal ${proposal} was answered with ${lab.show(decision)}, but a decision is ${lab.show("accept")} or ${lab.show("reject")}.`,
      );
    }
    const right = rightDecision(lab, proposal);
    const liars = decision === right ? {} : { liars: liarsAt(lab, proposal) };
    lab.record(decision === right ? "decided" : "mistake", { proposal, decision, right, ...liars });
    const dueMs = callMs + (lab.parameters["outcomeMs"] ?? 0);
    if (dueMs > lab.nowMs()) yield* lab.sleep(dueMs - lab.nowMs());
    lab.cast(CHAIR, ["outcome", proposal, right]);
  }
}

function tooManyMistakes(history: LabHistory): string | undefined {
  const allowed = history.parameters["mistakes"] as number;
  const last = history.named<Decided & { liars: readonly string[] }>("mistake")[allowed]?.data;
  if (last === undefined) return undefined;
  const liars =
    last.liars.length === 0
      ? "every agent was honest"
      : `the liars were ${[...last.liars].sort().join(", ")}`;
  return `The decision to ${last.decision} proposal ${last.proposal} was mistake number ${allowed + 1}, with ${allowed} allowed; ${liars}.`;
}

/** Whether the node was down during a call. The other nodes hear of a restart a little later. */
function wasDown({ faults }: LabHistory, node: string, callMs: number, endMs: number): boolean {
  const last = faults.findLast(({ target, atMs }) => target === node && atMs <= endMs);
  return last !== undefined && (last.kind === "crash_node" || last.atMs > callMs - 50);
}

function undecided(history: LabHistory): string | undefined {
  const missed = history
    .named<Missed>("missed")
    .find(({ data, atMs }) => !wasDown(history, CHAIR, data.callMs, atMs));
  if (missed === undefined) return undefined;
  const { proposal, callMs, error } = missed.data;
  return `${CHAIR} was up, but did not decide proposal ${proposal} within ${PERIOD_MS} ms of the call at ${Math.round(callMs)} ms (${error}).`;
}

export default defineLab({
  id: "voting-policy",
  order: 9,
  title: "A voting policy that resists liars",
  summary: "Decide proposals correctly when most of the voters lie, by learning whom to trust.",
  task: TASK,
  hints: [
    "When the votes are four to three, either side can be the liars, so counting them is not enough. The outcomes tell you who was wrong, so keep the votes until the outcome arrives.",
    "Trusting only the best agent is not enough, because it errs once in 14 proposals. Give each agent a weight, follow the heavier side, and halve the weight of everyone who was wrong. This is the weighted majority algorithm.",
    "After 30 halvings, a liar that has turned honest needs far too long to count again. Forget old errors: after each outcome, scale the weights to a mean of 1 and raise each to at least 0.1.",
    "Ask with a short timeout, and leave the weight of a silent agent as it is. Write the weights to disk after each outcome, or every restart repeats the first mistakes.",
  ],
  server: "policy",
  servers: 1,
  clients: 1 + VOTERS.length,
  durationMs: (PROPOSALS + 2) * PERIOD_MS,
  client: proposer,
  services: {
    voter: {
      on: "clients",
      state: null,
      handle(lab, request, state) {
        if (!VOTERS.includes(lab.node))
          return lab.reject(`${lab.node} was asked for a vote, but it is not in config.voters.`);
        if (!isTagged(request, "vote") || !Number.isInteger(request[1])) {
          return lab.reject(
            `An agent got ${lab.show(request)}, but it takes only ${lab.show(["vote", 17])}.`,
          );
        }
        return [voteOf(lab, lab.node, request[1] as number), state];
      },
    },
  },
  checks: [
    {
      id: "few_mistakes",
      kind: "safety",
      title: `At most ${MISTAKES.honest} decisions are wrong, ${MISTAKES.liars} if agents lie, and ${MISTAKES.newCoalition} if the liars change.`,
      check: tooManyMistakes,
    },
    {
      id: "decides_in_time",
      kind: "progress",
      title: `While ${CHAIR} is up, it decides within ${PERIOD_MS} ms.`,
      check: undecided,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: `${CHAIR} sends at most ${BUDGET} messages.`,
      usage: ({ messages }) => ({ used: messages, allowed: BUDGET }),
    },
  ],
  stages: [
    {
      id: "no-faults",
      title: "Honest agents",
      points: 15,
      seeds: 3,
      config: { voters: VOTERS },
      parameters: { mistakes: MISTAKES.honest },
    },
    {
      id: "liars",
      title: "Four liars among seven",
      points: 25,
      seeds: 5,
      config: { voters: VOTERS },
      parameters: { hasLiars: true, mistakes: MISTAKES.liars },
    },
    {
      id: "new-coalition",
      title: "The liars change",
      points: 25,
      seeds: 5,
      config: { voters: VOTERS },
      parameters: { hasLiars: true, swaps: true, mistakes: MISTAKES.newCoalition },
    },
    {
      id: "partitions",
      title: "Liars and partitions",
      points: 15,
      seeds: 5,
      config: { voters: VOTERS },
      parameters: { hasLiars: true, mistakes: MISTAKES.liars },
      faults: ({ random, links }) =>
        [3000, 7000, 11_000].map((fromMs) => ({
          atMs: fromMs + random.between(0, 1000),
          forMs: random.between(600, 1400),
          fault: `cut the links ${links([CHAIR], random.shuffle(VOTERS).slice(0, 2)).join(" ")}`,
        })),
    },
    {
      id: "crashes",
      title: "Liars and crashes",
      points: 20,
      seeds: 5,
      config: { voters: VOTERS },
      // The outcome comes so late that n1 can have restarted since its decision.
      parameters: { hasLiars: true, mistakes: MISTAKES.liars, outcomeMs: 180 },
      faults: ({ random }) =>
        Array.from(
          { length: 30 },
          (_, turn): LabEpisode => ({
            atMs: 2000 + 400 * turn + random.between(0, 150),
            forMs: 60,
            fault: `crash node ${CHAIR}`,
          }),
        ),
    },
  ],
});
