/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "answers every order, but never trades",
    language: "elixir",
    stage: "no-faults",
    check: "coins_kept",
    replace: [
      ["if id in state.shared, do: send_to", "send_to"],
      ["put_in(state.gifts[id], {recipient, -amount})", "state"],
    ],
  },
  {
    title: "reports what its own orders add up to, and tells no recipient",
    language: "typescript",
    stage: "no-faults",
    check: "coins_kept",
    replace: [
      ["if (gifts[id]?.isShared) sendToAgent", "sendToAgent"],
      ['sendToAgent(ctx, peer, ["gifts", between]);', ""],
    ],
  },
  {
    title: "invents coins",
    language: "typescript",
    stage: "no-faults",
    check: "plausible_balances",
    replace: [["coins + change, 100)", "coins + 3 * Math.abs(change), 100)"]],
  },
  {
    title: "says done before the recipient knows the gift",
    language: "elixir",
    stage: "giver-forgets",
    check: "coins_kept",
    replace: [["if id in state.shared, do: send_to", "send_to"]],
  },
  {
    title: "says done at a repeated order, because its gift has been sent by then",
    language: "typescript",
    stage: "isolated-giver",
    check: "coins_kept",
    replace: [["if (gifts[id]?.isShared) sendToAgent", "if (id in gifts) sendToAgent"]],
  },
  {
    title: "stops repeating its gifts when the orders end",
    language: "typescript",
    stage: "recipient-forgets",
    check: "orders_done",
    replace: [["for (const peer of peers) {", "for (const peer of ctx.now() < 4_500_000 ? peers : []) {"]],
  },
  {
    title: "repeats only the gifts that it has made",
    language: "typescript",
    stage: "giver-forgets",
    check: "coins_kept",
    replace: [
      ["({ partner }) => partner === peer", "({ partner, change }) => partner === peer && change < 0"],
      [
        "    const news =",
        '    if (message[1].some(({ change }) => change < 0))\n      sendToAgent(ctx, sender, ["gifts", message[1].map((gift) => ({ ...gift, change: -gift.change }))]);\n    const news =',
      ],
    ],
  },
  {
    title: "replaces its gifts by the partner's",
    language: "elixir",
    stage: "no-faults",
    check: "orders_done",
    replace: [
      [
        "Map.merge(state.gifts, learnt), shared: Enum.into(Map.keys(learnt), state.shared)",
        "learnt, shared: MapSet.new()",
      ],
    ],
  },
  {
    title: "repeats its gifts without a pause",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [["everyMs: 250", "everyMs: 50"]],
  },
];
