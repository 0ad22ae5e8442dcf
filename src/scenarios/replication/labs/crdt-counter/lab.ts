/** Lab: a replicated counter that stays available in a partition and converges afterwards. */

import { defineLab, type LabClient, type LabEpisode, type LabHistory } from "mabeam-live";

const NODES = ["n1", "n2", "n3"];
const FAULTS_END_MS = 3000;
const FINAL_READ_MS = 5000;
const TIMEOUT_MS = 100;
const BUDGET = 2500;

const TASK = `Three warehouses share one stock count. Each must keep working when it cannot reach the others, and afterwards all must agree without losing an update.
Write the counter as a **conflict-free replicated data type** (CRDT), with one replica on each node.

## Interface

\`\`\`elixir
# A client calls your server, registered as :counter, on any node. The count starts at 0.
GenServer.call({:counter, :n2}, {:add, -3})  # => :ok; the amount is any integer
GenServer.call({:counter, :n2}, :value)      # => an integer
\`\`\`

\`\`\`ts
// A client calls your server, registered as "counter", on any node. The count starts at 0.
yield* call(ctx, address("counter", "n2"), ["add", -3]); // => "ok"; the amount is any integer
yield* call(ctx, address("counter", "n2"), "value"); // => an integer
\`\`\`

\`config.node\` is this node, and \`config.peers\` lists the other two.

## Guarantees

- **Plausible reads.** A value includes every addition that this replica has acknowledged. It may include any of the others, each at most once.
- **Availability.** A replica that is up answers within ${TIMEOUT_MS} ms, even in a partition.
- **Convergence.** Two seconds after the last fault and the last addition, all replicas return the sum of the additions. One that a crash left unanswered may count or not.
- **Budget.** The replicas send each other at most ${BUDGET} messages, for up to 60 additions in 5 s.

## Faults

Between the replicas, messages are lost, duplicated and reordered, and links are cut. A node can crash at any moment, and restarts with only its disk. A write is durable before anything that you send after it leaves the node. Faults and additions end after 3 s.
`;

type Operation = LabHistory["operations"][number];

/** Makes one call and says whether it was answered. */
function* ask(lab: LabClient, replica: string, amount?: number) {
  const isRead = amount === undefined;
  const request = isRead ? "value" : ["add", amount];
  const pending = lab.invoke(isRead ? "read" : "add", replica, amount);
  const result = yield* lab.call(replica, request, TIMEOUT_MS);
  if (!result.ok) return false;
  if (isRead ? !Number.isInteger(result.value) : result.value !== "ok") {
    const expected = isRead ? "an integer" : lab.show("ok");
    lab.reject(`${lab.show(request)} returned ${lab.show(result.value)}, but it must return ${expected}.`);
  }
  lab.complete(pending, result.value);
  return true;
}

function* client(lab: LabClient) {
  const replica = lab.servers[lab.index] as string;
  yield* lab.sleep(lab.random.between(50, 150));
  while (lab.nowMs() < FAULTS_END_MS - TIMEOUT_MS) {
    const sign = lab.parameters["subtracts"] && lab.random.fraction() < 0.4 ? -1 : 1;
    // Adding only after an answered read keeps the additions with an unknown outcome few.
    if (yield* ask(lab, replica)) yield* ask(lab, replica, sign * lab.random.between(1, 20));
    yield* lab.sleep(lab.random.between(150, 250));
  }
  yield* lab.sleep(FINAL_READ_MS - lab.nowMs());
  yield* ask(lab, replica);
}

const amountOf = (addition: Operation) => addition.value as number;
const sum = (amounts: readonly number[]) => amounts.reduce((total, amount) => total + amount, 0);
const only = (history: LabHistory, op: string) => history.operations.filter((other) => other.op === op);

function implausibleRead(history: LabHistory): string | undefined {
  const additions = only(history, "add");
  for (const { key, result, returnMs } of only(history, "read")) {
    if (returnMs === undefined) continue;
    const begun = additions.filter((addition) => addition.callMs < returnMs);
    const isCertain = (addition: Operation) => addition.key === key && addition.returnMs !== undefined;
    const own = sum(begun.filter(isCertain).map(amountOf));
    const optional = begun.filter((addition) => !isCertain(addition)).map(amountOf);
    const low = own + sum(optional.filter((amount) => amount < 0));
    const high = own + sum(optional.filter((amount) => amount > 0));
    if ((result as number) >= low && (result as number) <= high) continue;
    return `${key} returned ${result} at ${Math.round(returnMs)} ms, but it had acknowledged additions of ${own} in total, and with the others the value could only be from ${low} to ${high}.`;
  }
  return undefined;
}

/** Whether the node was down during a call. The other nodes hear of a restart a little later. */
function wasDown({ faults }: LabHistory, node: string, callMs: number, endMs: number): boolean {
  const last = faults.findLast(({ target, atMs }) => target === node && atMs <= endMs);
  return last !== undefined && (last.kind === "crash_node" || last.atMs > callMs - 50);
}

function unavailable(history: LabHistory): string | undefined {
  const missed = history.operations.find(
    ({ key, callMs, returnMs }) =>
      returnMs === undefined && !wasDown(history, key, callMs, callMs + TIMEOUT_MS),
  );
  if (missed === undefined) return undefined;
  const request = history.show(missed.op === "add" ? ["add", missed.value] : "value");
  return `${missed.key} was up, but did not answer ${request} within ${TIMEOUT_MS} ms of the call at ${Math.round(missed.callMs)} ms.`;
}

function diverged(history: LabHistory): string | undefined {
  const reads = only(history, "read").filter(
    ({ callMs, returnMs }) => callMs > FAULTS_END_MS && returnMs !== undefined,
  );
  const additions = only(history, "add");
  const total = sum(additions.filter(({ returnMs }) => returnMs !== undefined).map(amountOf));
  const unanswered = additions.filter(({ returnMs }) => returnMs === undefined).map(amountOf);
  const allowed = new Set([total]);
  for (const amount of unanswered) for (const value of [...allowed]) allowed.add(value + amount);
  if (reads.every(({ result }) => result === reads[0]?.result && allowed.has(result as number)))
    return undefined;
  const values = reads.map(({ key, result }) => `${result} on ${key}`).join(", ");
  const optional = unanswered.length === 0 ? "" : ` (unanswered: ${unanswered.join(", ")})`;
  return `At ${FINAL_READ_MS} ms the value was ${values}, but all should agree on the sum of the additions, ${total}${optional}.`;
}

function lossy(links: readonly string[]): LabEpisode {
  const fault = links.map(
    (link) => `disturb ${link}, loss 25%, copies 30%, replay within 800 ms, reordering 150 ms`,
  );
  return { atMs: 100, forMs: FAULTS_END_MS - 100, fault };
}

function isolate(node: string, atMs: number, forMs: number): LabEpisode {
  const links = NODES.filter((peer) => peer !== node).map((peer) => `${node}-${peer}`);
  return { atMs, forMs, fault: `cut the links ${links.join(" ")}` };
}

/** Crashes a replica as soon as it has acknowledged an addition, before a write that follows the reply is durable. */
function crashAfterAddition(node: string, atMs: number): LabEpisode {
  return {
    atMs,
    forMs: 200,
    waitMs: 400,
    onMessage: true,
    fault({ operations }, sent) {
      const last = operations.findLast(({ key }) => key === node);
      const isReply = last?.op === "add" && sent.some(({ from, to }) => from === node && to === last.client);
      return isReply ? `crash node ${node}` : undefined;
    },
  };
}

export default defineLab({
  id: "crdt-counter",
  order: 4,
  title: "CRDT counter",
  summary: "Keep a replicated counter available in a partition, and make it converge afterwards.",
  task: TASK,
  hints: [
    "An addition that you forward can be lost or arrive twice. Send state instead, every 100 ms, and find a merge for which copies and order do not matter.",
    "One number is not enough: if two replicas both say 5, is the count 5 or 10? Keep a total for each node. A replica changes only its own, and the value is their sum.",
    "If a total only grows, the larger of two versions is the newer one, so merge by the maximum for each node. For subtraction, keep a second growing total of what each node has taken away. This is a PN-counter.",
    "Peers may not have heard of an addition when its node crashes. Write your totals to disk before you acknowledge, and read them when you start.",
  ],
  server: "counter",
  servers: NODES.length,
  clients: NODES.length,
  durationMs: FINAL_READ_MS + 2 * TIMEOUT_MS,
  client,
  checks: [
    {
      id: "plausible_reads",
      kind: "safety",
      title: "A value includes the replica's own additions, and no other more than once.",
      check: implausibleRead,
    },
    {
      id: "availability",
      kind: "progress",
      title: `A replica that is up answers within ${TIMEOUT_MS} ms.`,
      check: unavailable,
    },
    {
      id: "convergence",
      kind: "progress",
      title: "In the end all replicas return the sum of the additions.",
      check: diverged,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: `The replicas send each other at most ${BUDGET} messages.`,
      usage: ({ peerMessages }) => ({ used: peerMessages, allowed: BUDGET }),
    },
  ],
  stages: [
    { id: "no-faults", title: "No faults, positive amounts", points: 15, seeds: 3 },
    {
      id: "lossy-links",
      title: "Lost, duplicated and reordered messages",
      points: 20,
      seeds: 5,
      faults: ({ links }) => [lossy(links(NODES))],
    },
    {
      id: "negative-amounts",
      title: "Negative amounts on lossy links",
      points: 20,
      parameters: { subtracts: true },
      faults: ({ links }) => [lossy(links(NODES))],
    },
    {
      id: "partitions",
      title: "Partitions",
      points: 20,
      seeds: 5,
      parameters: { subtracts: true },
      faults: ({ random }) => {
        const [first, second] = random.shuffle(NODES) as [string, string];
        return [isolate(first, random.between(200, 500), 1100), isolate(second, 1700, FAULTS_END_MS - 1700)];
      },
    },
    {
      id: "crashes",
      title: "Crashes during a partition",
      points: 25,
      parameters: { subtracts: true },
      faults: ({ random, links }) => {
        const [first, second, third] = random.shuffle(NODES) as [string, string, string];
        const [firstMs, secondMs] = [random.between(200, 300), random.between(1400, 1500)];
        return [
          lossy(links(NODES)),
          { atMs: 0, fault: `disk of ${first} is slow, sync 2 ms` },
          isolate(first, firstMs, 1100),
          crashAfterAddition(first, firstMs + random.between(300, 450)),
          isolate(second, secondMs, 1100),
          { atMs: secondMs + random.between(400, 600), forMs: 200, fault: `crash node ${second}` },
          // No addition follows this restart, so the replicas have to catch up without one.
          isolate(third, 2600, FAULTS_END_MS - 2600),
          { atMs: FAULTS_END_MS - 90, forMs: 80, fault: `crash node ${third}` },
        ];
      },
    },
  ],
});
