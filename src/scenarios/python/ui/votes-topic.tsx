/** One vote by a user's policy: what each agent measured, the function that it called, and what that returned. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import { AgentShape, Badge, Box, Label, type Sign } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { counted, shortened } from "#dashboard/parts/widgets/words.ts";
import type { Ballot } from "../model/voter.ts";
import type { CallRow, CallsAssigns } from "../view/python-view.ts";

type Input = Pick<TopicInput<"python">, "run" | "act" | "plan" | "playing" | "drawTimeUs">;
type Vote = CallRow & { readonly ballot: Ballot };

/** Far from the initial value, so that the measurements differ plainly. */
const PROPOSED_RATE = 0.9;
/** By then the cluster has a leader, and every agent has trained. */
const FIRST_VOTE_US = 1_500_000;
/** For so long the user's proposal stays in view, whatever the agents propose after it. */
const OWN_SHOWN_US = 15_000_000;
const VOTES_SHOWN = 10;

function changeText({ changes }: Ballot): string {
  const text = (value: unknown): string =>
    typeof value === "number" ? `${Number(value.toPrecision(3))}` : JSON.stringify(value);
  return changes.map(({ variable, from, to }) => `${variable} ${text(from)} → ${text(to)}`).join(", ");
}

/** Each agent's newest call on one proposal. */
function votesIn({ rows }: CallsAssigns, nowUs: number): readonly Vote[] {
  const calls = rows.filter((row): row is Vote => row.ballot !== null);
  const newest =
    calls.find(({ ballot, atUs }) => ballot.proposer === "person" && nowUs - atUs < OWN_SHOWN_US) ?? calls[0];
  const same = calls.filter(
    ({ ballot }) => newest !== undefined && changeText(ballot) === changeText(newest.ballot),
  );
  return [...new Map(same.toReversed().map((vote) => [vote.caller, vote])).values()].sort((a, b) =>
    a.caller.localeCompare(b.caller),
  );
}

const decisionOf = ({ isFailure, result }: Vote): string =>
  isFailure ? "error" : (result.split(":")[0] ?? "");

function outcomeOf(votes: readonly Vote[]): TopicOutcome {
  const [first] = votes;
  if (first === undefined)
    return {
      tone: "neutral",
      text: "Each agent measures a proposal, and then calls vote(ballot, state) for its decision.",
    };
  const count = (decision: string): number => votes.filter((vote) => decisionOf(vote) === decision).length;
  if (count("error") > 0)
    return {
      tone: "bad",
      text: `The policy failed in ${count("error")} of ${counted(votes.length, "call")}, and each failure ends its agent's process.`,
    };
  const abstained = count("abstain") > 0 ? `, and abstained for ${count("abstain")}` : "";
  return {
    tone: "neutral",
    text: `On ${changeText(first.ballot)}, the policy said accept for ${counted(count("accept"), "agent")} and reject for ${count("reject")}${abstained}.`,
  };
}

/** What answers the calls. It is the scenario's stand-in until a file has been run. */
type Policy = "built-in" | "Python" | "Elixir";

export function votesTopic(calls: CallsAssigns, input: Input, policy: Policy): TopicParts {
  const { run, act, plan, playing, drawTimeUs } = input;
  const votes = votesIn(calls, run.nowUs);
  const isBuiltIn = policy === "built-in";
  const { tone, text } = outcomeOf(votes);
  const outcome = {
    tone,
    text: isBuiltIn ? text : `A policy in ${policy} now casts each agent's vote. ${text}`,
  };
  const action = { kind: "propose", target: "learning_rate", value: PROPOSED_RATE } as const;
  const onPress = (): void =>
    run.nowUs < FIRST_VOTE_US ? plan([{ atUs: FIRST_VOTE_US, action }]) : act(action);
  return {
    outcome,
    action: { label: `Propose learning rate ${PROPOSED_RATE}`, onPress },
    picture: (
      <Picture
        label="Calls of the voting policy"
        description={outcome.text}
        wide={{ width: 620, height: 300 }}
        narrow={{ width: 360, height: 380 }}
        {...{ playing, drawTimeUs }}
      >
        {(canvas) => <Votes votes={votes.slice(0, VOTES_SHOWN)} isBuiltIn={isBuiltIn} {...canvas} />}
      </Picture>
    ),
  };
}

const TOP = 48;
const BADGES: Readonly<Record<string, { readonly sign: Sign; readonly tone: Tone }>> = {
  accept: { sign: "tick", tone: "good" },
  reject: { sign: "cross", tone: "neutral" },
  error: { sign: "alert", tone: "bad" },
};

const BUILT_IN = ["Not Python yet:", "a built-in rule", "accepts if the team", "measured a gain."];

interface VotesProps extends Canvas {
  readonly votes: readonly Vote[];
  readonly isBuiltIn: boolean;
}

function lossText({ loss }: Ballot, isNarrow: boolean): string {
  if (loss === null) return "not measured";
  const { current, proposed, margin } = loss;
  const change = `${current.toPrecision(3)} → ${proposed.toPrecision(3)}`;
  if (isNarrow) return change;
  const trend = Math.abs(proposed - current) <= margin ? "unclear" : proposed > current ? "worse" : "better";
  return `${change}: ${trend}`;
}

function Votes({ votes, isBuiltIn, width, height, isNarrow }: VotesProps): ReactNode {
  const box = isNarrow ? { x: 176, width: 56 } : { x: 214, width: 150 };
  const size = isNarrow ? 12 : 13;
  const rowHeight = (height - TOP - 2) / Math.max(3, votes.length);
  const [first] = votes;
  return (
    <>
      <Label at={{ x: 2, y: 9 }} anchor="start" isBold>
        {first ? shortened(`Proposed: ${changeText(first.ballot)}`, width / 8) : "No proposal yet"}
      </Label>
      <Label at={{ x: 2, y: 34 }} anchor="start" size={size} tone="neutral">
        1. Agents measure the loss
      </Label>
      <Label at={{ x: box.x, y: 34 }} anchor="start" size={size} tone="neutral">
        {isNarrow ? "2. Policy" : "2. They call the policy"}
      </Label>
      <Label at={{ x: box.x + box.width + 24, y: 34 }} anchor="start" size={size} tone="neutral">
        {isNarrow ? "3. Their votes" : "3. Its result is the vote"}
      </Label>
      <Box at={{ x: box.x, y: TOP }} width={box.width} height={height - TOP - 2} tone="accent" fill="tint">
        {[isNarrow ? "vote()" : "vote(ballot, state)", ...(isBuiltIn && !isNarrow ? BUILT_IN : [])].map(
          (text, line) => (
            <Label key={text} at={{ x: box.width / 2, y: 90 + 20 * line }} size={size} isBold={line === 0}>
              {text}
            </Label>
          ),
        )}
      </Box>
      {votes.map((vote, index) => {
        const [y, decision, endX] = [TOP + (index + 0.5) * rowHeight, decisionOf(vote), box.x + box.width];
        return (
          <g key={vote.caller}>
            <AgentShape
              at={{ x: 16, y }}
              radius={Math.min(15, rowHeight / 2)}
              fill={vote.isFailure ? "down" : "tint"}
            >
              <Label at={{ x: 0, y: 0 }} size={size} isBold>
                {labelAgent(vote.caller)}
              </Label>
            </AgentShape>
            <Label at={{ x: 38, y }} anchor="start" size={size}>
              {lossText(vote.ballot, isNarrow)}
            </Label>
            <Link from={{ x: box.x - 26, y }} to={{ x: box.x - 3, y }} hasArrow />
            <Link from={{ x: endX + 3, y }} to={{ x: endX + 22, y }} hasArrow />
            <Badge at={{ x: endX + 34, y }} radius={8} {...(BADGES[decision] ?? { sign: "wait" })} />
            <Label
              at={{ x: endX + 48, y }}
              anchor="start"
              size={size}
              tone={vote.isFailure ? "bad" : undefined}
            >
              {isNarrow ? decision : shortened(vote.result, 30)}
            </Label>
          </g>
        );
      })}
    </>
  );
}
