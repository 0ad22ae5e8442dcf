/** Typical mistakes, as replacements in the second solution. */

export default [
  {
    title: "books a repeated payment again",
    language: "elixir",
    stage: "no-faults",
    check: "plausible_balances",
    replace: [["      payment in state.log -> state\n", ""]],
  },
  {
    title: "takes two equal gifts for one",
    language: "elixir",
    stage: "no-faults",
    check: "coins_kept",
    replace: [["payment in state.log ->", "Enum.any?(state.log, &match?({_, ^from, ^to, ^amount}, &1)) ->"]],
  },
  {
    title: "ignores a repeated order",
    language: "elixir",
    stage: "lossy-links",
    check: "orders_done",
    replace: [
      ["send_to(to, {:pay, payment})", "if payment not in state.log, do: send_to(to, {:pay, payment})"],
    ],
  },
  {
    title: "sends no receipt for a repeated payment",
    language: "elixir",
    stage: "lossy-links",
    check: "orders_done",
    replace: [
      ["send_to(agent.from, {:receipt,", "if payment not in state.log, do: send_to(agent.from, {:receipt,"],
    ],
  },
  {
    title: "says done as soon as it has sent the payment",
    language: "elixir",
    stage: "lossy-links",
    check: "coins_kept",
    replace: [
      ["send_to(to, {:pay, payment})", "send_to(to, {:pay, payment})\n    send_to(agent.from, {:done, id})"],
    ],
  },
  {
    title: "trusts its state after a restart",
    language: "elixir",
    stage: "recipient-forgets",
    check: "coins_kept",
    replace: [["unheard: agent.peers}", "unheard: []}"]],
  },
  {
    title: "recovers only the gifts that it has received",
    language: "elixir",
    stage: "giver-forgets",
    check: "coins_kept",
    replace: [["{:log, state.log}", "{:log, Enum.filter(state.log, &(elem(&1, 1) == agent.name))}"]],
  },
  {
    title: "resets its balance at each start",
    language: "elixir",
    stage: "crashes",
    check: "coins_kept",
    replace: [["%{state | unheard: agent.peers}", "%{state | coins: 100, unheard: agent.peers}"]],
  },
];
