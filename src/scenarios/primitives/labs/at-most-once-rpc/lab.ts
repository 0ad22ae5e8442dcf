/** Lab: remote calls that are retried over a faulty network, and still take effect at most once. */

import {
  defineLab,
  isTagged,
  type LabClient,
  type LabEpisode,
  type LabHistory,
  type Term,
} from "mabeam-live";

const SERVER = "n1";
const FAULTS_END_MS = 3000;
const BUDGET = 2000;
const ROUND_MS = 220;

const TASK = `Shops charge their customers at a ledger, which books every request that it gets. The ledger is on n1 and takes only local calls, but the shops talk to n2 and n3.
Write the remote procedure call between them: a **stub** on n2 and n3, and a **server** on n1. The same module starts on all three nodes.

## Interface

\`\`\`elixir
# A shop calls your stub, registered as :rpc. Several shops use one stub at the same time.
GenServer.call({:rpc, :n2}, {:charge, 120})  # => {:ok, receipt} or :unknown

# Your server on n1 books the charge. The booking stands even if n1 crashes before the call returns.
GenServer.call(:ledger, {:charge, 120})      # => receipt, an integer
\`\`\`

\`\`\`ts
// A shop calls your stub, registered as "rpc". Several shops use one stub at the same time.
yield* call(ctx, address("rpc", "n2"), ["charge", 120]); // => ["ok", receipt] or "unknown"

// Your server on n1 books the charge. The booking stands even if n1 crashes before the call returns.
yield* call(ctx, "ledger", ["charge", 120]); // => receipt, an integer
\`\`\`

## Guarantees

- **At most once.** No call is booked twice. Two calls with the same amount are two charges.
- **The right receipt.** A call returns the receipt of its own booking.
- **Progress.** Every call returns a receipt, unless its stub's node crashes. It may return \`unknown\` instead only if n1 was down at some time during the call.
- **Budget.** n1, n2 and n3 send each other at most ${BUDGET} messages, for up to 60 calls.

## Faults

Between n1 and the stubs, messages are lost, delayed, duplicated and reordered, and links are cut. Any of the three nodes can crash at any moment, and restarts with only its disk. A key on the disk is a string (in Elixir also an atom), not a tuple.
Faults end after 3 s, and the run after 10 s. Shops wait that long for an answer, and never repeat a call.
`;

type Call = { readonly id: string; readonly stub: string; readonly amount: number };
type Answer = {
  readonly id: string;
  readonly receipt?: number;
  readonly reply?: "unknown";
  readonly error?: string;
};
type Booking = { readonly amount: number; readonly receipt: number };

function* shop(lab: LabClient) {
  const stub = lab.servers[1 + (lab.index % 2)] as string;
  yield* lab.sleep(ROUND_MS);
  for (let count = 0; lab.nowMs() < FAULTS_END_MS; count++) {
    // Each amount is charged twice in a row, so it cannot serve as a request id.
    const amount = 100 * (lab.index + 1) + Math.floor(count / 2);
    const id = `${lab.node}/${count}`;
    lab.record("call", { id, stub, amount });
    const result = yield* lab.call(stub, ["charge", amount], lab.durationMs);
    lab.record("answer", { id, ...(result.ok ? outcomeOf(lab, result.value) : { error: result.error }) });
    // Every other call of all shops comes at the same instant, so the time cannot serve as a request id either.
    const lateMs = count % 2 === 0 ? lab.random.between(0, 100) : 0;
    yield* lab.sleep(ROUND_MS - (lab.nowMs() % ROUND_MS) + lateMs);
  }
}

function outcomeOf(lab: LabClient, answer: Term): Omit<Answer, "id"> {
  if (answer === "unknown") return { reply: answer };
  if (isTagged(answer, "ok") && typeof answer[1] === "number") return { receipt: answer[1] };
  return lab.reject(
    `A charge returned ${lab.show(answer)}, but it must return the ledger's receipt, as in ${lab.show(["ok", 1])}, or ${lab.show("unknown")}.`,
  );
}

/** Each call with its answer, if it has one yet. */
function callsOf(history: LabHistory) {
  const answers = new Map(history.named<Answer>("answer").map((answer) => [answer.data.id, answer]));
  return history.named<Call>("call").map(({ data, atMs }) => ({
    ...data,
    atMs,
    answer: answers.get(data.id),
    text: `charge of ${data.amount} sent to ${data.stub} at ${Math.round(atMs)} ms`,
  }));
}

function bookedTwice(history: LabHistory): string | undefined {
  const calls = history.named<Call>("call");
  const bookings = history.named<Booking>("booked");
  for (const { data, atMs } of bookings) {
    const asked = calls.filter((call) => call.data.amount === data.amount && call.atMs <= atMs).length;
    const booked = bookings.filter((other) => other.data.amount === data.amount && other.atMs <= atMs);
    if (booked.length <= asked) continue;
    const times = booked.map((booking) => Math.round(booking.atMs)).join(", ");
    return `The ledger made ${booked.length} bookings of ${data.amount} (at ${times} ms), but shops had made only ${asked} ${asked === 1 ? "call" : "calls"} for that amount.`;
  }
  return undefined;
}

function wrongReceipt(history: LabHistory): string | undefined {
  const bookings = new Map(
    history.named<Booking>("booked").map((booking) => [booking.data.receipt, booking]),
  );
  for (const { amount, atMs, answer, text } of callsOf(history)) {
    if (answer?.data.receipt === undefined) continue;
    const booking = bookings.get(answer.data.receipt);
    const returned = `The ${text} returned receipt ${answer.data.receipt}`;
    if (booking === undefined || booking.atMs > answer.atMs) {
      return `${returned}, which the ledger had not issued.`;
    }
    if (booking.data.amount !== amount || booking.atMs < atMs) {
      return `${returned}, which belongs to the booking of ${booking.data.amount} at ${Math.round(booking.atMs)} ms.`;
    }
  }
  return undefined;
}

/** Whether the node was down during a call. The other nodes hear of a restart a little later. */
function wasDown({ faults }: LabHistory, node: string, callMs: number, endMs: number): boolean {
  const last = faults.findLast(({ target, atMs }) => target === node && atMs <= endMs);
  return last !== undefined && (last.kind === "crash_node" || last.atMs > callMs - 50);
}

function unanswered(history: LabHistory): string | undefined {
  for (const { stub, atMs, answer, text } of callsOf(history)) {
    if (typeof answer?.data.receipt === "number") continue;
    const crashed = (node: string) => wasDown(history, node, atMs, answer?.atMs ?? history.nowMs);
    if (crashed(stub)) continue;
    if (answer === undefined)
      return `The ${text} had no answer when the run ended at ${history.durationMs} ms.`;
    if (answer.data.error !== undefined)
      return `The ${text} failed with ${answer.data.error}, although ${stub} was up.`;
    if (!crashed(SERVER))
      return `The ${text} returned ${history.show("unknown")}, although ${SERVER} was up.`;
  }
  return undefined;
}

const LOSSY: LabEpisode = {
  atMs: 100,
  forMs: FAULTS_END_MS - 100,
  fault: ["n1-n2", "n1-n3"].map(
    (link) => `disturb ${link}, loss 20%, copies 30%, replay within 600 ms, reordering 40 ms`,
  ),
};

/** Crashes the server after the ledger has booked a charge, and before the receipt is back. */
function crashAfterBooking(atMs: number): LabEpisode {
  return {
    atMs,
    forMs: 150,
    waitMs: 400,
    fault: ({ records }) => {
      const last = records.at(-1);
      return last?.name === "booked" && last.atMs >= atMs ? `crash node ${SERVER}` : undefined;
    },
  };
}

/** Crashes the server when the network has lost one of its answers, so that the retry meets a restarted server. */
function crashAfterLostAnswer(atMs: number): LabEpisode {
  return {
    atMs,
    forMs: 150,
    waitMs: 400,
    onMessage: true,
    fault: (_history, sent) =>
      sent.some(({ from, arrivesMs }) => from === SERVER && arrivesMs === undefined)
        ? `crash node ${SERVER}`
        : undefined,
  };
}

/** Holds back the answers to a stub's first calls until it has restarted and taken new calls, which it may number alike. */
function crashBeforeFirstAnswers(stub: string): LabEpisode[] {
  return [
    { atMs: 150, forMs: 700, fault: `clog ${SERVER}>${stub}` },
    { atMs: 460, forMs: 150, fault: `crash node ${stub}` },
  ];
}

export default defineLab({
  id: "at-most-once-rpc",
  order: 2,
  title: "At-most-once RPC",
  summary: "Retry calls over a lossy network without ever charging a customer twice.",
  task: TASK,
  hints: [
    "A stub that hears nothing cannot tell whether its request or the reply was lost. It has to send the request again, so the server has to recognise a repeat.",
    "Give every call an id, and send it again every 100 ms until the answer comes. The server remembers the answer for each id, and repeats it without booking again.",
    "An id must never be used twice, not even after the stub's node restarts. Count the node's starts on its disk, and make the id from the node, that count and a sequence number. Match answers by the whole id too.",
    "The server can crash after the ledger has booked and before the receipt arrives. So store `unknown` under the id on disk before you call the ledger, and replace it with the receipt afterwards.",
  ],
  server: "rpc",
  servers: 3,
  clients: 4,
  durationMs: 10_000,
  client: shop,
  services: {
    ledger: {
      on: "servers",
      state: 0,
      handle(lab, request, last: number, from) {
        if (!isTagged(request, "charge") || typeof request[1] !== "number") {
          return lab.reject(
            `The ledger got ${lab.show(request)}, but it takes only ${lab.show(["charge", 120])}.`,
          );
        }
        if (lab.node !== SERVER || from !== SERVER) {
          return lab.reject(
            `Only a call on ${SERVER} to its own ledger books a charge, but the ledger on ${lab.node} got ${from ? `a call from ${from}` : "a cast"}.`,
          );
        }
        // The clock keeps receipts unique when a crash resets the state.
        const receipt = Math.max(last + 1, Math.floor(lab.nowMs()));
        lab.record("booked", { amount: request[1], receipt });
        return [receipt, receipt];
      },
    },
  },
  checks: [
    { id: "at_most_once", kind: "safety", title: "No call is booked twice.", check: bookedTwice },
    {
      id: "right_receipt",
      kind: "safety",
      title: "A call returns the receipt of its own booking.",
      check: wrongReceipt,
    },
    {
      id: "calls_return",
      kind: "progress",
      title: "Every call returns a receipt, unless a node crashes.",
      check: unanswered,
    },
    {
      id: "message_budget",
      kind: "budget",
      title: `The nodes send each other at most ${BUDGET} messages.`,
      usage: ({ peerMessages }) => ({ used: peerMessages, allowed: BUDGET }),
    },
  ],
  stages: [
    { id: "no-faults", title: "No faults", points: 15, seeds: 3 },
    {
      id: "lossy-links",
      title: "Lost, duplicated and reordered messages",
      points: 25,
      faults: () => [LOSSY],
    },
    {
      id: "partitions",
      title: "Partitions",
      points: 20,
      seeds: 5,
      faults: ({ random }) => {
        const [cutOff, delayed] = random.shuffle(["n2", "n3"]);
        return [
          // A charge is booked, and its receipt cannot get through for as long as faults last.
          { atMs: random.between(150, 400), forMs: 2600, fault: `cut ${SERVER}>${cutOff}` },
          // A request and its retries arrive together.
          ...[200, 1000].map((atMs) => ({ atMs, forMs: 750, fault: `clog ${delayed}>${SERVER}` })),
          {
            atMs: random.between(1800, 1900),
            forMs: random.between(400, 1100),
            fault: `cut ${SERVER}-${delayed}`,
          },
        ];
      },
    },
    {
      id: "stub-crashes",
      title: "Stubs crash",
      points: 15,
      seeds: 5,
      faults: ({ random }) => [
        LOSSY,
        ...crashBeforeFirstAnswers(random.pick(["n2", "n3"])),
        ...[1000, 2000].map((fromMs) => ({
          atMs: fromMs + random.between(0, 600),
          forMs: random.between(150, 400),
          fault: `crash node ${random.pick(["n2", "n3"])}`,
        })),
      ],
    },
    {
      id: "server-crashes",
      title: "The server crashes",
      points: 25,
      faults: ({ random }) => [
        LOSSY,
        crashAfterBooking(random.between(300, 700)),
        crashAfterLostAnswer(random.between(1300, 1400)),
        crashAfterBooking(random.between(2000, 2400)),
      ],
    },
  ],
});
