/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "keeps the count only in the process",
    language: "typescript",
    stage: "process-crash",
    check: "no_lost_increment",
    replace: [['ctx.diskPut("count", count + 1);', ""]],
  },
  {
    title: "saves the count only in terminate",
    language: "elixir",
    stage: "process-crash",
    check: "no_lost_increment",
    replace: [
      ["MABEAM.Disk.put(:count, count + 1)", ""],
      [
        "{:reply, count, count}",
        "{:reply, count, count}\n  def terminate(_, count), do: MABEAM.Disk.put(:count, count)",
      ],
    ],
  },
  {
    title: "keeps the count in memory that outlives the process, but not the node",
    language: "elixir",
    stage: "node-crash",
    check: "no_lost_increment",
    replace: [
      ["MABEAM.Disk.get", ":persistent_term.get"],
      ["MABEAM.Disk.put", ":persistent_term.put"],
    ],
  },
  {
    title: "reserves counts in blocks of 10, and skips the rest of a block after a restart",
    language: "typescript",
    stage: "process-crash",
    check: "no_extra_increment",
    replace: [
      ['ctx.diskPut("count", count + 1);', 'if (count % 10 === 0) ctx.diskPut("count", count + 10);'],
    ],
  },
  {
    title: "keeps the default restart intensity",
    language: "elixir",
    stage: "crash-loop",
    check: "runs",
    replace: [[", max_restarts: 20, max_seconds: 1", ""]],
  },
  {
    title: "makes the counter a temporary child",
    language: "typescript",
    stage: "process-crash",
    check: "keeps_answering",
    replace: [["serverChild(counter)", 'serverChild(counter, null, { restart: "temporary" })']],
  },
  {
    title: "copies each count to the other nodes",
    language: "elixir",
    stage: "no-faults",
    check: "only_replies",
    replace: [
      [
        "{:reply, count + 1,",
        "for node <- Node.list(), do: send({:backup, node}, count + 1)\n    {:reply, count + 1,",
      ],
    ],
  },
];
