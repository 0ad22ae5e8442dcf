/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "counts tokens from 1 again after a crash",
    language: "elixir",
    stage: "crashes",
    check: "tokens_increase",
    replace: [["MABEAM.Disk.put(:token, token)", ""]],
  },
  {
    title: "takes the wall clock's time as its token",
    language: "elixir",
    stage: "crashes",
    check: "tokens_increase",
    replace: [["token = state.token + 1", "token = System.system_time(:microsecond)"]],
  },
  {
    title: "lets a late release end the next holder's lease",
    language: "typescript",
    stage: "paused-holders",
    check: "one_holder",
    replace: [["request[1] === state.token", "true"]],
  },
  {
    title: "grants the lock at once after a restart",
    language: "typescript",
    stage: "crashes",
    check: "one_holder",
    replace: [["freeAtUs: ctx.now() + leaseUs", "freeAtUs: ctx.now()"]],
  },
  {
    title: "accepts writes with any token",
    language: "typescript",
    stage: "paused-holders",
    check: "writes_fenced",
    replace: [["stored.token < state.stored.token", "false"]],
  },
  {
    title: "writes the storage's value to disk, but not its token",
    language: "typescript",
    stage: "crashes",
    check: "writes_fenced",
    replace: [['diskPut("stored", stored)', 'diskPut("stored", { ...stored, token: 0 })']],
  },
  {
    title: "writes the storage's token to disk, but not its value",
    language: "typescript",
    stage: "crashes",
    check: "reads_latest",
    replace: [['diskPut("stored", stored)', 'diskPut("stored", { ...stored, value: null })']],
  },
  {
    title: "keeps the value of a refused write",
    language: "typescript",
    stage: "paused-holders",
    check: "reads_latest",
    replace: [
      [
        'reply("stale", state)',
        'reply("stale", { ...state, stored: { ...state.stored, value: stored.value } })',
      ],
    ],
  },
  {
    title: "never lets a lease end",
    language: "typescript",
    stage: "paused-holders",
    check: "holders_write",
    replace: [["ctx.now() + state.leaseUs", "Number.MAX_SAFE_INTEGER"]],
  },
  {
    title: "tells the storage of every token",
    language: "elixir",
    stage: "no-faults",
    check: "message_budget",
    replace: [
      [
        "MABEAM.Disk.put(:token, token)",
        "MABEAM.Disk.put(:token, token)\nsend({:fencing, :n2}, {:granted, token})",
      ],
      [
        "defp now,",
        "def handle_info({:granted, token}, state), do: {:noreply, %{state | token: token}}\ndefp now,",
      ],
    ],
  },
];
