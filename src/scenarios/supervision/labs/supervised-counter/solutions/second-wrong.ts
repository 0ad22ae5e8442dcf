/** Typical mistakes, as replacements in the second solution. */

const WRITE = `    MABEAM.Disk.put("count", count)\n`;
const INIT = `  def init(nil), do: {:ok, MABEAM.Disk.get("count", 0)}`;

export default [
  {
    title: "keeps the default restart intensity",
    language: "elixir",
    stage: "crash-loop",
    check: "runs",
    replace: [[", max_restarts: 20, max_seconds: 1", ""]],
  },
  {
    title: "makes the counter a temporary child",
    language: "elixir",
    stage: "process-crash",
    check: "keeps_answering",
    replace: [["[Store, Front]", "[Store, Supervisor.child_spec(Front, restart: :temporary)]"]],
  },
  {
    title: "writes to the disk only in terminate",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [
      [WRITE, ""],
      [
        INIT,
        `  def init(nil) do
    Process.flag(:trap_exit, true)
    {:ok, MABEAM.Disk.get("count", 0)}
  end

  def terminate(_reason, count), do: MABEAM.Disk.put("count", count)`,
      ],
    ],
  },
  {
    title: "writes the count from before the increment",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [[`_from, _old) do\n${WRITE}`, `_from, old) do\n    MABEAM.Disk.put("count", old)\n`]],
  },
  {
    title: "writes to the disk every 10 ms",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [
      [WRITE, ""],
      [
        INIT,
        `  def init(nil) do
    :timer.send_interval(10, :flush)
    {:ok, MABEAM.Disk.get("count", 0)}
  end

  def handle_info(:flush, count) do
    MABEAM.Disk.put("count", count)
    {:noreply, count}
  end`,
      ],
    ],
  },
  {
    title: "replies before it writes",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [
      [
        "    Store.write(count)\n    GenServer.reply(from, count)",
        "    GenServer.reply(from, count)\n    Store.write(count)",
      ],
    ],
  },
  {
    title: "reads and writes the count in a task for each request",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [["    serve(request, from)\n", "    Task.start(fn -> serve(request, from) end)\n"]],
  },
  {
    title: "sets the count on the disk to 0 at every boot",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [["    Supervisor.start_link(", `    MABEAM.Disk.put("count", 0)\n    Supervisor.start_link(`]],
  },
  {
    title: "replies with the count from before the increment",
    language: "elixir",
    stage: "no-faults",
    check: "no_lost_increment",
    replace: [["GenServer.reply(from, count)", "GenServer.reply(from, count - 1)"]],
  },
];
