/** What the Boosting page of 0.5.0 said about a takeover, and the labels of its shards and its Raft log. */

import { listed } from "../../../../engine/base/index.ts";
import { counted, secondsText } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Boosting = NonNullable<FormerInput<"boosting">["assigns"]["data"]>;

export function formerWords({ assigns: { data }, run }: FormerInput<"boosting">): FormerWords {
  if (data === null) return {};
  const light = run.invariants["boosting_matches_one_learner"];
  const isSame = light === undefined || light.applicable === false ? null : light.violation === null;
  const { tree, takeover, phase } = data;
  const shows = [
    tree?.histograms ? `1. Shards: histograms of ${tree.histograms.column}` : "1. Each agent holds a shard",
    ...(takeover?.moves ?? []).map(({ to }) => `${to.replace("agent_", "")} stood in for it`),
    ...takeoverLabels(data),
    ...(phase === "tune" ? [] : logLabels(data, isSame)),
  ];
  return { outcome: takeoverText(data, isSame), shows };
}

function takeoverLabels({ takeover, shards }: Boosting): readonly string[] {
  if (takeover === null || shards.some(({ isLost }) => isLost)) return [];
  const { moves, atUs, rounds } = takeover;
  const numbers = moves.map(({ shard }) => shard).sort((a, b) => a - b);
  const count = counted(moves.length, "shard");
  const what =
    moves.length > 3 ? count : `shard${moves.length > 1 ? "s" : ""} ${listed(numbers.map(String))}`;
  return [
    `other agents took over ${what} at ${secondsText(atUs)}; ${counted(rounds, "round")} trained since`,
    `${count} taken over`,
  ];
}

function logLabels(
  { phase, coordinator, log, growing }: Boosting,
  isSame: boolean | null,
): readonly string[] {
  const verdict = isSame
    ? ["Same sums, so the", "same trees as one", "learner's, bit for bit"]
    : ["Not the trees of", "one learner with", "all the rows"];
  return [
    ...(phase === "done" ? [] : ["2. Their sum picks a split"]),
    `4. Raft log, ${coordinator === null ? "no leader" : `led by ${coordinator}`}: rounds and their hashes`,
    ...log.flatMap(({ round, fingerprint }) => [`round ${round}`, fingerprint.slice(0, 6)]),
    ...(growing ? [`round ${growing.round}`, growing.stage === "commit" ? "commit…" : "growing"] : []),
    ...(isSame === null || log.length === 0 ? [] : verdict),
  ];
}

function takeoverText(data: Boosting, isSame: boolean | null): string | undefined {
  const { takeover, shards, nodes, phase, coordinator, isStalled } = data;
  const isBusy = coordinator === null || isStalled || shards.some(({ isLost }) => isLost);
  if (takeover === null || isSame === false || phase === "done" || isBusy) return undefined;
  const { moves, rounds } = takeover;
  const helpers = [...new Set(moves.map(({ to }) => to))];
  const who = helpers.length > 3 ? counted(helpers.length, "agent") : listed(helpers);
  const what = moves.length === 1 ? `the shard of ${moves[0]?.from}` : counted(moves.length, "shard");
  const isBack = moves.every(({ shard }) => shards[shard - 1]?.holder === shards[shard - 1]?.owner);
  const back = isBack ? ` and gave ${moves.length === 1 ? "it" : "them"} back` : "";
  const down = nodes.flatMap(({ name, isUp }) => (isUp ? [] : name));
  const end =
    rounds === 0 || isSame === null
      ? "training goes on"
      : "the model is unchanged: bit for bit that of one learner";
  return `${down.length === 0 ? "" : `${listed(down)} crashed; `}${who} took over ${what}${back}, and ${end}.`;
}
