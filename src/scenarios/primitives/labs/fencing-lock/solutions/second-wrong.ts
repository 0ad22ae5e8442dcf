/** Typical mistakes, as replacements in second.ex. */

const RELEASE = "{:reply, :ok, free(state, token)}";
const RESTART = "{:ok, if(starts > 0, do: lease(state), else: state)}";
const TIMER = "Process.send_after(self(), {:expired, token}, state.lease_ms)";
const SAVE = "Disk.put(:latest, {token, value})";

export default [
  {
    title: "lets the timer of a released lease end the next one",
    language: "elixir",
    stage: "no-faults",
    check: "one_holder",
    replace: [["{:noreply, free(state, token)}", "{:noreply, %{state | held?: false}}"]],
  },
  {
    title: "lets a late release end the next lease",
    language: "elixir",
    stage: "paused-holders",
    check: "one_holder",
    replace: [[RELEASE, "{:reply, :ok, %{state | held?: false}}"]],
  },
  {
    title: "uses a lease of 300 ms whatever its config says",
    language: "elixir",
    stage: "paused-holders",
    check: "one_holder",
    replace: [["lease_ms: config.lease_ms", "lease_ms: 300"]],
  },
  {
    title: "remembers only the token of the latest write, also of a refused one",
    language: "elixir",
    stage: "paused-holders",
    check: "writes_fenced",
    replace: [["{:reply, :stale, latest}", "{:reply, :stale, put_elem(latest, 0, token)}"]],
  },
  {
    title: "waits only half a lease after a restart",
    language: "elixir",
    stage: "crashes",
    check: "one_holder",
    replace: [
      [
        RESTART,
        `Process.send_after(self(), {:expired, state.token + 1}, div(state.lease_ms, 2))\n    ${RESTART}`,
      ],
    ],
  },
  {
    title: "lets any release end the wait after a restart",
    language: "elixir",
    stage: "crashes",
    check: "one_holder",
    replace: [
      [
        RELEASE,
        "{:reply, :ok, free(state, if(rem(state.token, @tokens_per_start) == 1, do: state.token, else: token))}",
      ],
    ],
  },
  {
    title: "saves the end of a lease by the monotonic clock",
    language: "elixir",
    stage: "crashes",
    check: "one_holder",
    replace: [
      [TIMER, `${TIMER}\n    Disk.put(:ends_ms, System.monotonic_time(:millisecond) + state.lease_ms)`],
      [
        RESTART,
        `now_ms = System.monotonic_time(:millisecond)
    left_ms = max(Disk.get(:ends_ms, now_ms) - now_ms, 0)
    Process.send_after(self(), {:expired, state.token}, left_ms)
    {:ok, %{state | held?: left_ms > 0}}`,
      ],
    ],
  },
  {
    title: "starts no timer for the lease that it assumes after a restart",
    language: "elixir",
    stage: "crashes",
    check: "holders_write",
    replace: [[RESTART, "{:ok, %{state | held?: starts > 0}}"]],
  },
  {
    title: "saves only that it has started before, and not how often",
    language: "elixir",
    stage: "crashes",
    check: "tokens_increase",
    replace: [["Disk.put(:starts, starts + 1)", "Disk.put(:starts, 1)"]],
  },
  {
    title: "saves the storage's value without its token",
    language: "elixir",
    stage: "crashes",
    check: "writes_fenced",
    replace: [[SAVE, "Disk.put(:latest, {0, value})"]],
  },
  {
    title: "saves a write only if its token is new",
    language: "elixir",
    stage: "crashes",
    check: "reads_latest",
    replace: [
      ["_from, _latest) do", "_from, {highest, _}) do"],
      [SAVE, `if token > highest, do: ${SAVE}`],
    ],
  },
  {
    title: "answers a write 5 ms before it saves it",
    language: "elixir",
    stage: "crashes",
    check: "reads_latest",
    replace: [[SAVE, `spawn(fn -> Process.sleep(5) && ${SAVE} end)`]],
  },
];
