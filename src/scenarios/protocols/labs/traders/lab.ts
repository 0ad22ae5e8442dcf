/** Lab: agents that give each other coins on order, and lose none when messages are lost or an agent forgets. */

import { defineLab, type LabEpisode, type LabHistory } from "mabeam-live";

const TRADERS = ["agent_01", "agent_02", "agent_03", "agent_04"];
const NODES = ["n1", "n2", "n3", "n4", "n5"];
const COINS = 100;
const STEP_MS = 250;
/** In each round, every trader gets one order. The amounts are so small that no trader runs out of coins. */
const ROUNDS = 12;
const AMOUNT_MAX = 8;
const DONE_WITHIN_MS = 2000;
/** Long enough for the other nodes to elect a leader, and then to move a trader. */
const LOST_MS = 4200;
const FAULTS_END_MS = 7500;
const AUDIT_MS = 11_000;
const BUDGET = 2000;

const TASK = `Four traders begin with ${COINS} coins each. The lab's own agent orders them to give each other coins, and asks for their balances.
Write the trader as an **agent**, so that every gift counts exactly once.

## Interface

\`\`\`elixir
# Answer the lab's agent with send_to(agent.from, answer).
# Order 7: give 5 coins to agent_03.
{:give, 7, :agent_03, 5}  # answer {:done, 7}, now or later
:balance                  # answer {:balance, coins}
\`\`\`

\`\`\`ts
// Answer the lab's agent with sendToAgent(ctx, agent.from, answer).
// Order 7: give 5 coins to agent_03.
["give", 7, "agent_03", 5]; // answer ["done", 7], now or later
"balance"; // answer ["balance", coins]
\`\`\`

Only the giver gets an order, and it always has enough coins. The lab repeats the order every ${STEP_MS} ms until it hears \`done\` from the giver, and never after that.
The lab starts the four traders, and \`agent.peers\` lists the other three. What they send each other is up to you.

## Guarantees

- **Plausible balances.** A balance may lag behind. It is at most ${COINS} plus the gifts ordered for that trader so far, and at least ${COINS} minus those that it was ordered to give.
- **Orders get done.** Every order is answered by ${AUDIT_MS / 1000} s, and within ${DONE_WITHIN_MS / 1000} s in a run without faults.
- **No coin is lost or invented.** From ${AUDIT_MS / 1000} s on, each trader reports exactly the balance that the orders add up to.
- **Budget.** The traders send at most ${BUDGET} messages, for ${ROUNDS * TRADERS.length} orders.

## Faults

Messages are lost, nodes crash, and links are cut. A restarted trader keeps its state, but not its timers.
A trader whose node is lost or cut off goes on elsewhere from an older copy of its state, so it can **forget** what it has just done, even after it has told others. At most one trader forgets in a run. Orders end after about 4 s, and faults by ${FAULTS_END_MS / 1000} s.
`;

type Definition = Parameters<typeof defineLab>[0];
type Agent = NonNullable<Definition["agent"]>;
type Planner = Parameters<NonNullable<Definition["stages"][number]["faults"]>>[0];
type Order = { id: number; giver: string; recipient: string; amount: number };
type Balance = { trader: string; coins: number };
type State = { round: number; open: readonly Order[] };

/** Over any three rounds, each trader gives to each other one, so a short fault meets a gift between every pair. */
const step: Agent["step"] = (lab, { round, open }: State) => {
  const orders = (round < ROUNDS ? TRADERS : []).map((giver, index) => ({
    id: round * TRADERS.length + index + 1,
    giver,
    recipient: TRADERS[(index + 1 + (round % 3)) % TRADERS.length] as string,
    amount: lab.random.between(1, AMOUNT_MAX),
  }));
  for (const order of orders) lab.record("ordered", order);
  for (const { id, giver, recipient, amount } of [...open, ...orders])
    lab.send(giver, ["give", id, recipient, amount]);
  const sampled = orders.length + open.length > 0 ? [lab.random.pick(TRADERS)] : [];
  for (const trader of lab.nowMs() < AUDIT_MS ? sampled : TRADERS) lab.send(trader, "balance");
  return { round: round + 1, open: [...open, ...orders] };
};

const onMessage: Agent["onMessage"] = (lab, message, state: State, trader) => {
  const [tag, value] = Array.isArray(message) && message.length === 2 ? message : [];
  if (!Number.isInteger(value) || (tag !== "done" && tag !== "balance"))
    lab.reject(
      `${trader} sent ${lab.show(message)} to the lab's agent, which takes only answers such as ${lab.show(["done", 7])} and ${lab.show(["balance", COINS])}.`,
    );
  if (tag === "balance") {
    lab.record("balance", { trader, coins: value });
    return state;
  }
  const order = state.open.find(({ id, giver }) => id === value && giver === trader);
  if (order === undefined) return state;
  lab.record("done", { id: order.id, trader });
  return { ...state, open: state.open.filter((other) => other !== order) };
};

/** The coins that the orders until `atMs` take from a trader, and those that they bring it. */
function sumOrders(history: LabHistory, trader: string, atMs: number) {
  const orders = history.named<Order>("ordered").filter((record) => record.atMs <= atMs);
  const sum = (role: "giver" | "recipient") =>
    orders.reduce((total, { data }) => total + (data[role] === trader ? data.amount : 0), 0);
  return { given: sum("giver"), received: sum("recipient") };
}

function implausibleBalance(history: LabHistory): string | undefined {
  for (const { atMs, data } of history.named<Balance>("balance")) {
    const { given, received } = sumOrders(history, data.trader, atMs);
    const report = `${data.trader} reported ${data.coins} coins at ${Math.round(atMs)} ms, but it began with ${COINS}`;
    if (data.coins > COINS + received)
      return `${report}, and the gifts ordered for it came to only ${received}.`;
    if (data.coins < COINS - given) return `${report}, and was ordered to give only ${given}.`;
  }
  return undefined;
}

function lateOrder(history: LabHistory): string | undefined {
  const answers = history.named<{ id: number }>("done");
  for (const { atMs, data } of history.named<Order>("ordered")) {
    const doneMs = answers.find((answer) => answer.data.id === data.id)?.atMs;
    const dueMs = history.faults.length === 0 ? atMs + DONE_WITHIN_MS : AUDIT_MS;
    if (doneMs !== undefined && doneMs <= dueMs) continue;
    const order = history.show(["give", data.id, data.recipient, data.amount]);
    return `The lab repeated ${order} to ${data.giver} from ${Math.round(atMs)} ms on, but had not heard ${history.show(["done", data.id])} from it by ${Math.round(dueMs)} ms.`;
  }
  return undefined;
}

const coinsText = (count: number) => (count === 1 ? "1 coin was" : `${count} coins were`);

function wrongBalances(history: LabHistory): string | undefined {
  const audited = history.named<Balance>("balance").filter(({ atMs }) => atMs >= AUDIT_MS);
  const silent = TRADERS.find((trader) => audited.every(({ data }) => data.trader !== trader));
  if (silent !== undefined)
    return `${silent} did not answer ${history.show("balance")} at the end of the run.`;
  const wrong = TRADERS.flatMap((trader) => {
    const { given, received } = sumOrders(history, trader, AUDIT_MS);
    const expected = COINS - given + received;
    const answer = audited.find(({ data }) => data.trader === trader && data.coins !== expected);
    return answer === undefined ? [] : [{ ...answer.data, expected }];
  });
  if (wrong.length === 0) return undefined;
  const surplus = wrong.reduce((total, { coins, expected }) => total + coins - expected, 0);
  const outcome =
    surplus === 0
      ? "The sum is right, but a gift did not count exactly once"
      : `${coinsText(Math.abs(surplus))} ${surplus < 0 ? "lost" : "invented"}`;
  const balances = wrong.map(
    ({ trader, coins, expected }) => `${trader} has ${coins} instead of ${expected}`,
  );
  return `${outcome}: in the end, ${balances.join(", ")}.`;
}

/**
 * A state is copied to the next two nodes. While the links to them are cut, the trader still talks to the other two, and it
 * forgets all of that when its node is lost. The cut ends before the nodes notice it and choose other backups.
 * The victims take turns, so that each Check hits every trader. One that `isAlone` reaches only the lab's agent.
 */
function forget(victims: readonly string[], { isAlone = false } = {}) {
  return ({ random, seed, servers, links }: Planner): LabEpisode[] => {
    const node = victims[seed % victims.length] as string;
    const backups = [1, 2].map((ahead) => NODES[(NODES.indexOf(node) + ahead) % NODES.length] as string);
    const unreachable = isAlone ? servers.filter((other) => other !== node) : backups;
    const atMs = random.between(1800, 2400);
    return [
      { atMs, forMs: 950, fault: `cut the links ${links([node], unreachable).join(" ")}` },
      { atMs: atMs + 900, forMs: LOST_MS, fault: `crash node ${node}` },
    ];
  };
}

export default defineLab({
  id: "traders",
  order: 11,
  title: "Traders that lose no coin",
  summary: "Write agents whose gifts count exactly once, although messages are lost and agents forget.",
  task: TASK,
  hints: [
    "An order can arrive twice, and a message to the recipient can be lost. Keep each gift under its order's id, and compute the balance from the gifts that you know. A repeated gift then changes nothing.",
    "In every step, send each partner the gifts between the two of you. The next message makes up for a lost one.",
    "A recipient can forget a gift that it has confirmed, and a giver one that it has made. Send the gifts of both directions, and never stop, so that each can remind the other.",
    "The lab stops repeating an order when it hears done. If only you know the gift at that moment and then forget it, it is gone. Answer only once the recipient has shown that it knows the gift too.",
  ],
  servers: TRADERS.length,
  durationMs: AUDIT_MS + 3 * STEP_MS,
  agent: { state: { round: 0, open: [] }, everyMs: STEP_MS, step, onMessage },
  checks: [
    {
      id: "plausible_balances",
      kind: "safety",
      title: "A balance stays within what the orders so far allow.",
      check: implausibleBalance,
    },
    { id: "orders_done", kind: "progress", title: "Every order is answered in time.", check: lateOrder },
    {
      id: "coins_kept",
      kind: "progress",
      title: "In the end, each trader has the coins that the orders add up to.",
      check: wrongBalances,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: `The traders send at most ${BUDGET} messages.`,
      usage: ({ messages }) => ({ used: messages, allowed: BUDGET }),
    },
  ],
  stages: [
    { id: "no-faults", title: "No faults", points: 15, seeds: 2 },
    {
      id: "lossy-links",
      title: "Lost messages",
      points: 15,
      seeds: 3,
      faults: ({ links }) => [
        { atMs: 1200, forMs: 3500, fault: links(NODES).map((link) => `disturb ${link}, loss 20%`) },
      ],
    },
    {
      id: "crashes",
      title: "A crash and a partition",
      points: 15,
      seeds: 3,
      faults: ({ random, servers }) => {
        const [first, second] = random.shuffle(servers);
        return [
          { atMs: random.between(1500, 1900), forMs: 500, fault: `crash node ${first}` },
          { atMs: random.between(2800, 3100), forMs: LOST_MS, fault: `cut off ${second}` },
        ];
      },
    },
    {
      id: "recipient-forgets",
      title: "A recipient forgets",
      points: 20,
      seeds: 3,
      // The lab's node is a backup of these two, so they get no order during the cut.
      faults: forget(["n3", "n4"]),
    },
    { id: "giver-forgets", title: "A giver forgets", points: 20, seeds: 2, faults: forget(["n1", "n2"]) },
    {
      id: "isolated-giver",
      title: "A giver reaches no other trader, and forgets",
      points: 15,
      seeds: 2,
      faults: forget(["n1", "n2"], { isAlone: true }),
    },
  ],
});
