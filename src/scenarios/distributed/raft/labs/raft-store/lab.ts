/** Lab: a linearizable key-value store on a Raft log, judged by the history of its clients. */

import { defineLab, type LabClient, type LabHistory, type Term } from "mabeam-live";

const TASK = `Build a key-value store that stays correct and available while any minority of its servers fails. Replicate
its operations with Raft (section 5 and figure 2 of the paper, and section 8 on clients). Start from your solution to
the election lab. You need no snapshots and no membership changes.

## Interface

Your server runs on 3 or 5 nodes under the name \`store\`. \`config.peers\` lists the other nodes. Each key holds a list
of integers, which is empty at first. \`append\` adds a value at its end.

\`\`\`elixir
GenServer.call({:store, node}, {:append, key, value, client, seq})
#=> :ok | {:error, :not_leader}
GenServer.call({:store, node}, {:get, key})
#=> {:ok, list} | {:error, :not_leader}
\`\`\`

\`\`\`ts
yield* call(ctx, address("store", node), ["append", key, value, client, seq]);
// => "ok" | ["error", "not_leader"]
yield* call(ctx, address("store", node), ["get", key]);
// => ["ok", list] | ["error", "not_leader"]
\`\`\`

A client has one operation open at a time. After an error, or 150 ms without an answer, it sends the same request to
the next server. \`seq\` starts at 1 and grows with each new operation of that \`client\`.

## Guarantees

- The store is linearizable: each operation takes effect at one instant between its first request and its answer.
- An append takes effect once, however often it is sent.
- An operation finishes within 2 s, counted from its start or from the latest fault or repair.

## Faults

A message takes 1 to 3 ms. Links lose, duplicate and reorder messages. Partitions separate servers from each other,
while clients still reach all of them. Nodes crash and restart, at times all at once, and only the disk survives.
A duplicate can be 400 ms late. No fault keeps a majority apart for long.

## Budget

For each follower, your servers may exchange 150 messages a second and 6 for each operation.`;

const HINTS = [
  "Work in steps: elect a leader, replicate entries, advance the commit index, apply. Follow figure 2 to the letter. The leader keeps each caller with the index of its entry, and replies when it applies that entry.",
  "A leader that was cut off does not know that it has been replaced, so its memory may be out of date. The simplest safe read goes through the log like an append.",
  "A retried append can be in the log twice. Keep each client's highest applied seq in the state machine, where every server has it, and skip an append that is not newer. Forget the waiting callers when you step down: another entry may take their index.",
  "Replies can be late or duplicated, so let a follower say up to which index its log matches. It shortens its log only at a conflict. When it rejects, let it name an index to go back to, and resend at once unless you have already gone back that far.",
  "Write the term, the vote and the log to disk before you send anything that depends on them. Vote only for a candidate whose last term, and then last index, is at least yours. Commit an index when a majority has it and its entry is of the current term.",
];

const KEYS = ["x", "y"];
const OPERATION_LIMIT_MS = 2000;
const MESSAGES_PER_S = 150;
const MESSAGES_PER_OPERATION = 6;

type Operation = LabHistory["operations"][number];

/** The result in a server's answer, or undefined if it refused the request. */
function resultOf(lab: LabClient, op: string, answer: Term): Term {
  const [tag, list] = Array.isArray(answer) ? answer : [];
  if (tag === "error") return undefined;
  if (op === "append" && answer === "ok") return answer;
  if (op === "get" && tag === "ok" && Array.isArray(list)) return list;
  const expected = lab.show(op === "get" ? ["ok", [1, 2]] : "ok");
  return lab.reject(
    `The answer to ${op} was ${lab.show(answer)} instead of an error or a result such as ${expected}.`,
  );
}

function* useStore(lab: LabClient) {
  // The first client only reads, so it stays with a deposed leader that answers reads.
  const appendShare = lab.index === 0 ? 0 : 0.6;
  let tries = lab.index;
  let leader = "";
  for (let seq = 1; ; seq++) {
    yield* lab.sleep(lab.random.between(60, 140));
    const key = lab.random.pick(KEYS);
    const op = lab.random.fraction() < appendShare ? "append" : "get";
    const value = lab.index * 100 + seq;
    const pending = op === "get" ? lab.invoke("read", key) : lab.invoke(op, key, value);
    if (lab.parameters["startsAnywhere"]) tries = lab.random.between(1, lab.servers.length);
    while (true) {
      const server = lab.servers[tries % lab.servers.length] ?? "n1";
      const answer = yield* lab.call(server, op === "get" ? [op, key] : [op, key, value, lab.node, seq], 150);
      const result = answer.ok ? resultOf(lab, op, answer.value) : undefined;
      if (result !== undefined) {
        if (server !== leader) lab.record("served by", server);
        leader = server;
        lab.complete(pending, result);
        break;
      }
      tries++;
      yield* lab.sleep(20);
    }
  }
}

function finishedReads(history: LabHistory): (Operation & { list: readonly number[] })[] {
  return history.operations
    .filter(({ op, returnMs }) => op === "read" && returnMs !== undefined)
    .map((read) => ({ ...read, list: read.result as readonly number[] }));
}

function repeatedAppend(history: LabHistory): string | undefined {
  for (const { client, key, list, returnMs = 0 } of finishedReads(history)) {
    const twice = list.find((value, i) => list.indexOf(value) < i);
    if (twice === undefined) continue;
    return `The value ${twice} was appended to ${key} once, but the list that ${client} got at ${Math.round(returnMs)} ms has it more than once.`;
  }
  return undefined;
}

/** The most common violation has a simpler explanation than the general search gives. */
function missingAppend(history: LabHistory): string | undefined {
  const appends = history.operations.filter(({ op }) => op === "append");
  for (const { client, key, list, callMs } of finishedReads(history)) {
    const missing = appends.find(
      (append) =>
        append.key === key && (append.returnMs ?? callMs) < callMs && !list.includes(append.value as number),
    );
    if (missing === undefined) continue;
    return `${missing.client}'s append of ${missing.value} to ${key} was acknowledged at ${Math.round(missing.returnMs ?? 0)} ms, but the list that ${client} asked for at ${Math.round(callMs)} ms lacks it.`;
  }
  return undefined;
}

function notLinearizable(history: LabHistory): string | undefined {
  return (
    missingAppend(history) ??
    history.whyNotLinearizable({
      initial: [],
      apply: (list, op, value) => (op === "read" ? [list, list] : ["ok", [...(list as Term[]), value]]),
    })
  );
}

function stuckOperation({ operations, faults, nowMs }: LabHistory): string | undefined {
  for (const { client, op, key, callMs, returnMs = nowMs } of operations) {
    const changes = faults.map(({ atMs }) => atMs).filter((atMs) => atMs > callMs && atMs < returnMs);
    const times = [callMs, ...changes, returnMs];
    const fromMs = times.find((atMs, i) => (times[i + 1] ?? atMs) - atMs > OPERATION_LIMIT_MS);
    if (fromMs === undefined) continue;
    return `${client} tried every server from ${Math.round(fromMs)} ms on, but none completed its ${op === "read" ? "get of" : "append to"} ${key} within 2 s.`;
  }
  return undefined;
}

function latestLeader(history: LabHistory): string {
  return history.named<string>("served by").at(-1)?.data ?? "n1";
}

/** Cuts the largest minority of the servers off from the others. */
function isolate(history: LabHistory, side: "with leader" | "without leader"): string {
  const leader = latestLeader(history);
  const others = history.servers.filter((server) => server !== leader);
  const order = side === "with leader" ? [leader, ...others] : [...others, leader];
  const majority = order.splice(others.length / 2);
  const links = order.flatMap((inside) => majority.map((outside) => `${inside}-${outside}`));
  return `cut the links ${links.join(" ")}`;
}

function crashLeader(history: LabHistory): string {
  return `crash node ${latestLeader(history)}`;
}

/** Loses what the leader and its peers send each other from now on. Messages on their way still arrive. */
function silenceLeader(history: LabHistory): string[] {
  const leader = latestLeader(history);
  return history.servers.filter((peer) => peer !== leader).map((peer) => `${leader}-${peer} loses 100%`);
}

/** Deposes each leader after its first append. One that is cut off returns with the longest log, of an old term. */
function depose(history: LabHistory, turn: number): string | undefined {
  const earlier = history.faults.filter(({ text }) => /^(cut|crash)/.test(text));
  // An append that timed out before may be in the old leader's log too, which would hide its loss.
  const sinceMs = Math.max(earlier.at(-1)?.atMs ?? 0, history.nowMs - 150);
  const hasAppended = history.operations.some(({ result, callMs }) => result === "ok" && callMs > sinceMs);
  if (earlier.length !== turn || !hasAppended) return undefined;
  return turn % 2 === 0 ? isolate(history, "with leader") : crashLeader(history);
}

export default defineLab({
  id: "raft-store",
  order: 8,
  title: "A linearizable store on Raft",
  summary: "Replicate a key-value store with a Raft log, so that clients see one copy that never forgets.",
  task: TASK,
  hints: HINTS,
  server: "store",
  servers: 3,
  clients: 3,
  durationMs: 4000,
  client: useStore,
  checks: [
    { id: "appended_once", kind: "safety", title: "Each append takes effect once.", check: repeatedAppend },
    { id: "linearizable", kind: "safety", title: "The history is linearizable.", check: notLinearizable },
    {
      id: "operations_finish",
      kind: "progress",
      title: "Each operation finishes within 2 s.",
      check: stuckOperation,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: "The servers keep to the message budget.",
      usage: ({ peerMessages, servers, operations, nowMs }) => ({
        used: peerMessages,
        allowed:
          Math.round((MESSAGES_PER_S * nowMs) / 1000 + MESSAGES_PER_OPERATION * operations.length) *
          (servers.length - 1),
      }),
    },
  ],
  stages: [
    { id: "no-faults", title: "No faults", points: 10, seeds: 2 },
    {
      id: "unreliable-network",
      title: "Lost, duplicated and reordered messages",
      points: 20,
      seeds: 6,
      durationMs: 4700,
      faults: ({ links, servers, clients }) => [
        { atMs: 700, forMs: 1800, fault: links(servers, clients).map((link) => `disturb ${link}, loss 20%`) },
        {
          atMs: 700,
          forMs: 1800,
          fault: links(servers).map((link) => `disturb ${link}, loss 10%, copies 20%, reordering 40 ms`),
        },
      ],
    },
    {
      id: "partitions",
      title: "Partitions",
      points: 20,
      seeds: 5,
      servers: 5,
      durationMs: 6500,
      faults: ({ random }) => [
        // These followers come back with a higher term and an older log.
        { atMs: 500, forMs: 500, fault: (history) => isolate(history, "without leader") },
        { atMs: 1300, forMs: 500, fault: (history) => isolate(history, "without leader") },
        {
          atMs: random.between(2100, 2200),
          forMs: 2200,
          fault: (history) => isolate(history, "with leader"),
        },
      ],
    },
    {
      id: "crashes",
      title: "Crashes and restarts",
      points: 20,
      seeds: 5,
      durationMs: 7000,
      faults: ({ random, servers }) => [
        { atMs: random.between(800, 1000), forMs: 2300, fault: crashLeader },
        { atMs: 3000, forMs: 900, fault: crashLeader },
        {
          atMs: random.between(4500, 4700),
          forMs: 100,
          fault: servers.map((server) => `crash node ${server}`),
        },
      ],
    },
    {
      id: "late-messages",
      title: "Late messages from a deposed leader",
      points: 15,
      seeds: 5,
      durationMs: 7500,
      parameters: { startsAnywhere: true },
      faults: ({ links, servers }) => {
        const fault = links(servers).map((link) => `disturb ${link}, copies 50%, replay within 400 ms`);
        return [500, 2100, 3700].flatMap((atMs) => [
          { atMs, forMs: 300, fault },
          { atMs: atMs + 300, forMs: 1250, fault: silenceLeader },
        ]);
      },
    },
    {
      id: "leader-changes",
      title: "One leader after another",
      points: 15,
      seeds: 5,
      durationMs: 7500,
      faults: () =>
        [600, 700, 1400, 1500, 2200, 2300, 3000].map((atMs, turn) => ({
          atMs,
          waitMs: 4500 - atMs,
          forMs: 800,
          fault: (history) => depose(history, turn),
        })),
    },
  ],
});
