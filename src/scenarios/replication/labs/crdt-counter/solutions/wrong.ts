/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "subtracts from a total that is merged by its maximum",
    language: "elixir",
    stage: "negative-amounts",
    check: "plausible_reads",
    replace: [["if amount < 0, do: -1, else: 1", "1"]],
  },
  {
    title: "merges by overwriting",
    language: "typescript",
    stage: "lossy-links",
    check: "plausible_reads",
    replace: [["merge(state.totals, theirs)", "{ ...state.totals, ...theirs }"]],
  },
  {
    title: "keeps its totals in memory only",
    language: "typescript",
    stage: "crashes",
    check: "plausible_reads",
    replace: [['ctx.diskPut("totals", totals);', ""]],
  },
  {
    title: "keeps the count on one node",
    language: "elixir",
    stage: "lossy-links",
    check: "availability",
    replace: [
      [
        "  def handle_call(:value, _from, state) do",
        `  def handle_call(request, from, state) when node() != :n1 do
    spawn(fn -> GenServer.reply(from, GenServer.call({:counter, :n1}, request)) end)
    {:noreply, state}
  end

  def handle_call(:value, _from, state) do`,
      ],
    ],
  },
  {
    title: "gossips every 10 ms",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [["GOSSIP_US = 100_000", "GOSSIP_US = 10_000"]],
  },
];
