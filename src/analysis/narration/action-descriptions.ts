/** What an input did, told afterwards: the sentence a chain of causes ends with. */

import { type Action, describeAction } from "../../engine/world/input.ts";
import type { Language } from "../lessons/lesson.ts";
import { GERMAN_ACTION_TEXTS } from "./german/index.ts";

/** `{who}` did what to `{what}`; every kind of action that is not here is told in the words of a plan. */
const ACTION_TEXTS = {
  you: "You",
  script: "The script",
  kill: "{who} killed {what}",
  crash: "{who} crashed {what}",
  exit_process: "{who} ended {what} with reason {how}",
  suspend_process: "{who} suspended {what}",
  resume_process: "{who} resumed {what}",
  crash_node: "{who} crashed {what}",
  restart_node: "{who} restarted {what}",
  pause_node: "{who} paused {what}",
  resume_node: "{who} resumed {what}",
  cut_link: "{who} cut the link {what}",
  heal_link: "{who} healed the link {what}",
  partition: "{who} cut {how} off from the rest",
  heal_all: "{who} healed every link",
  loss: "{who} let link {what} lose {how} % of its messages",
  propose: "{who} proposed {how}",
  rollback: "{who} rolled {what} back",
  freeze: "{who} froze {what}",
  release: "{who} released {what}",
  campaign: "{who} told {what} to stand for election",
  transfer_leadership: "{who} asked the leader to hand over to {what}",
  align_timers: "{who} let all servers wait equally long for a leader",
  set_rule: "{who} gave {what} another rule: {how}",
  shade_bids: "{who} let {what} bid {how} % below the truth",
  set_strategy: "{who} let {what} trade by {how}",
  set_threshold: "{who} gave an alert another threshold: {how}",
  silence_alert: "{who} silenced an alert: {how}",
  hang_process: "{who} hung {what}",
  flood_process: "{who} flooded {what} with {how} messages",
  other: "{who} did this: {how}",
} as const;

export type ActionTexts = Readonly<Record<keyof typeof ACTION_TEXTS, string>>;

const WORDS: Readonly<Record<Language, ActionTexts>> = { en: ACTION_TEXTS, de: GERMAN_ACTION_TEXTS };

export interface InputAuthor {
  readonly who: "you" | "script";
  /** A killed process is called by the name it had, where that is known. */
  readonly processName: (pid: string) => string;
  readonly language?: Language;
}

export function describeInput(action: Action, { who, processName, language = "en" }: InputAuthor): string {
  const words = WORDS[language];
  const name = textKeyOf(action);
  const what = action.kind.endsWith("_process") ? processName(action.target) : action.target;
  const values: Readonly<Record<string, string>> = { who: words[who], what, how: manner(action) };
  return words[name].replace(/\{(\w+)\}/g, (_, hole: string) => values[hole] ?? "");
}

function textKeyOf(action: Action): keyof ActionTexts {
  const { kind } = action;
  if (kind === "kill_process") return action.reason;
  return kind in ACTION_TEXTS ? (kind as keyof ActionTexts) : "other";
}

/** What else the sentence says of it. */
function manner(action: Action): string {
  switch (action.kind) {
    case "exit_process":
      return action.reason;
    case "partition":
      return action.group.join(", ");
    case "loss":
      return String(action.percent);
    case "flood_process":
      return String(action.count);
    case "set_rule":
      return action.rule.replaceAll("_", " ");
    case "set_strategy":
      return action.strategy.replaceAll("_", " ");
    case "shade_bids":
      return String(action.percent);
    case "set_threshold":
      return `${action.rule}, ${action.threshold}`;
    case "silence_alert":
      return `${action.rule}, ${action.seconds} s`;
    case "propose":
      return describeAction(action).replace(/^propose /, "");
    default:
      return describeAction(action);
  }
}
