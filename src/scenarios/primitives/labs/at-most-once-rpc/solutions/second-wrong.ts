/** Typical mistakes, as replacements in second.ex. */

const ID = "id = :crypto.strong_rand_bytes(16)";
const RETRY = "-> ask(id, amount, attempt + 1)";
const BOOKED = "answers = save(answers, id, {:ok, receipt})";
const BOOKING = "%{^id => :booking} ->\n";
const INTERRUPTED = "{id, :booking} -> {id, :unknown}";
const LAST_CLAUSE = "  defp ask(id, amount, attempt) do";
const FORGET = `  def handle_info({:forget, id}, answers), do: {:noreply, Map.delete(answers, id)}\n\n${LAST_CLAUSE}`;

export default [
  {
    title: "draws a new id for each retry",
    language: "elixir",
    stage: "lossy-links",
    check: "at_most_once",
    replace: [[RETRY, "-> ask(:crypto.strong_rand_bytes(16), amount, attempt + 1)"]],
  },
  {
    title: "takes its ids from System.unique_integer",
    language: "elixir",
    stage: "stub-crashes",
    check: "right_receipt",
    replace: [[ID, "id = {node(), System.unique_integer([:positive, :monotonic])}"]],
  },
  {
    title: "takes the time in milliseconds as an id",
    language: "elixir",
    stage: "no-faults",
    check: "right_receipt",
    replace: [[ID, "id = {node(), System.system_time(:millisecond)}"]],
  },
  {
    title: "forgets an answer when the stub acknowledges it",
    language: "elixir",
    stage: "lossy-links",
    check: "at_most_once",
    replace: [
      ["{:answer, answer} -> answer", "{:answer, answer} -> send({:rpc, :n1}, {:forget, id}) && answer"],
      [LAST_CLAUSE, FORGET],
    ],
  },
  {
    title: "forgets an answer after 2 s",
    language: "elixir",
    stage: "partitions",
    check: "at_most_once",
    replace: [
      [BOOKED, `${BOOKED}\n    Process.send_after(self(), {:forget, id}, 2_000)`],
      [LAST_CLAUSE, FORGET],
    ],
  },
  {
    title: "gives up after twelve attempts",
    language: "elixir",
    stage: "partitions",
    check: "calls_return",
    replace: [[RETRY, "-> if attempt < 12, do: ask(id, amount, attempt + 1), else: :unknown"]],
  },
  {
    title: "takes a lost connection for a crash of the server",
    language: "elixir",
    stage: "partitions",
    check: "calls_return",
    replace: [[RETRY, "-> if :n1 in Node.list(), do: ask(id, amount, attempt + 1), else: :unknown"]],
  },
  {
    title: "answers unknown to a repeat that arrives during the booking",
    language: "elixir",
    stage: "partitions",
    check: "calls_return",
    replace: [[BOOKING, `${BOOKING}        send(caller, {:answer, :unknown})\n`]],
  },
  {
    title: "marks a booking in progress only in memory",
    language: "elixir",
    stage: "server-crashes",
    check: "at_most_once",
    replace: [["save(answers, id, :booking)", "Map.put(answers, id, :booking)"]],
  },
  {
    title: "never answers a call whose booking a crash interrupted",
    language: "elixir",
    stage: "server-crashes",
    check: "calls_return",
    replace: [[INTERRUPTED, "{id, :booking} -> {id, :booking}"]],
  },
  {
    title: "keeps only the interrupted bookings after a restart",
    language: "elixir",
    stage: "server-crashes",
    check: "at_most_once",
    replace: [["{:ok, answers}", "{:ok, Map.filter(answers, fn {_id, answer} -> answer == :unknown end)}"]],
  },
];
