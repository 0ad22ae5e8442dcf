// A lab of your own, in one file. docs/writing-labs.md explains each part.
//   mabeam lab show examples/own-lab.ts --starter typescript > bank.ts
//   mabeam lab check examples/own-lab.ts bank.ts
import { defineLab, type LabHistory } from "mabeam-live";

const TYPESCRIPT = `import { defineServer, defineSolution, reply, serverChild, started } from "mabeam-live";

type Deposit = readonly ["deposit", id: string, amount: number];

const bank = defineServer<{ balance: number }>("bank", {
  init: () => started({ balance: 0 }),
  handleCall(_ctx, [, _id, amount]: Deposit, _from, state) {
    return reply(state.balance + amount, { balance: state.balance + amount });
  },
});

export default defineSolution("bank", { modules: [bank], start: () => serverChild(bank) });
`;

const ELIXIR = `defmodule Bank do
  use GenServer
  use MABEAM.Lab, id: "bank"

  def start_link(_config), do: GenServer.start_link(__MODULE__, 0, name: :bank)
  def init(balance), do: {:ok, balance}
  def handle_call({:deposit, _id, amount}, _from, balance), do: {:reply, balance + amount, balance + amount}
end
`;

const DEPOSITS = 20;

function whyWrongBalance(history: LabHistory): string | undefined {
  const wrong = history.named("deposited").find(({ data }) => data.balance !== data.expected);
  if (wrong === undefined) return undefined;
  const { id, balance, expected } = wrong.data;
  return `After the deposit ${id}, the balance was ${history.show(balance)} instead of ${expected}.`;
}

export default defineLab({
  id: "bank",
  title: "Idempotent deposits",
  summary: "Count each deposit once, although the client repeats it.",
  task: `The server \`bank\` answers the call \`deposit, id, amount\` with the balance after that deposit.

A client that gets no reply repeats the request with the same id. Count each deposit once.`,
  hints: ["Was the request lost, or its reply? The client cannot tell.", "Remember the reply to each id."],
  starters: { typescript: TYPESCRIPT, elixir: ELIXIR },
  server: "bank",
  servers: 1,
  durationMs: 2_000,
  *client(lab) {
    let expected = 0;
    for (let number = 1; number <= DEPOSITS; number++) {
      const [id, amount] = [`d${number}`, lab.random.between(1, 100)];
      expected += amount;
      let answer = yield* lab.call("n1", ["deposit", id, amount], 20);
      while (!answer.ok) {
        yield* lab.sleep(10);
        answer = yield* lab.call("n1", ["deposit", id, amount], 20);
      }
      lab.record("deposited", { id, balance: answer.value, expected });
      yield* lab.sleep(30);
    }
  },
  checks: [
    { id: "counted_once", kind: "safety", title: "Each deposit counts exactly once.", check: whyWrongBalance },
    {
      id: "all_answered",
      kind: "progress",
      title: "Every deposit is answered.",
      check(history) {
        const count = history.named("deposited").length;
        return count < DEPOSITS ? `Only ${count} of ${DEPOSITS} deposits were answered.` : undefined;
      },
    },
  ],
  stages: [
    { id: "no-faults", title: "No faults", points: 30 },
    {
      id: "lost-replies",
      title: "Replies are lost",
      points: 70,
      faults: ({ random }) =>
        [100, 300, 500].map((fromMs) => ({ atMs: fromMs + random.between(0, 100), forMs: 60, fault: "cut n1>n2" })),
    },
  ],
});
