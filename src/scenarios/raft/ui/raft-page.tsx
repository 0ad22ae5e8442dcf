/** The first page of the Raft scenarios. The Consensus page has the entries, votes and terms in full. */

import type { ReactNode } from "react";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import type { JointParameters } from "../scenarios/joint-consensus.ts";
import type { RaftData } from "../view/raft-assigns.ts";
import { actionOf, toggleOf } from "./raft-action.ts";
import { RaftPicture } from "./raft-picture.tsx";
import { namesOf, outcomeOf, overwrittenOf, voterChangeOf } from "./raft-words.ts";

export function topicOf(input: TopicInput<"raft">): TopicParts | null {
  const { assigns, run, act, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const violated = Object.values(run.invariants).find(({ violation }) => violation !== null)?.title;
  const isViolated = violated !== undefined;
  return {
    outcome: storyOf(data, run, isViolated) ?? outcomeOf(data, violated),
    action: actionOf(input, data, isViolated),
    picture: (
      <RaftPicture
        {...{ data, isViolated, playing, drawTimeUs }}
        isTest={isTest(run)}
        speed={run.speed}
        onServer={(server) => act(toggleOf(server))}
      />
    ),
  };
}

export function PageComponent(page: PageProps<"raft">): ReactNode {
  if (page.assigns.data === null)
    return (
      <EmptyState title="This scenario has no replicated log" reason="Open a Raft scenario to see one." />
    );
  return (
    <Page label="Raft">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}

// The sentence of the Raft picture where a scenario has a story of its own. Elsewhere it is that of `outcomeOf`.

/** Whether the run is shown as a test, which passes while no invariant is violated. */
const isTest = ({ scenario }: RunAssigns): boolean => scenario === "green-for-years";

export function storyOf(data: RaftData, run: RunAssigns, isViolated: boolean): TopicOutcome | undefined {
  if (isTest(run)) return testStoryOf(data, run, isViolated);
  if (isViolated) return undefined;
  return tornStoryOf(data) ?? overwriteStoryOf(data) ?? replacementStoryOf(data, run);
}

function testStoryOf(
  { servers, unsafe, needed, outages, state }: RaftData,
  { defects, invariants }: RunAssigns,
  isViolated: boolean,
): TopicOutcome | undefined {
  const hasOnlyCrashes = state !== "lost" && outages.every(({ effect }) => effect === "crash");
  if (!isViolated && defects.length === 0 && hasOnlyCrashes)
    return {
      tone: "neutral",
      text: `The test crashes three servers in turn, and passes: all ${Object.keys(invariants).length} invariants, the rules that Raft must keep, hold so far.`,
    };
  const isCut = servers.some(({ cannotReach }) => cannotReach.length > 0);
  if (unsafe === null || defects.length === 0 || !isCut) return undefined;
  return {
    tone: "bad",
    text: `With the network cut, the test catches the seeded bug: the leader committed entry ${unsafe.index} with ${counted(unsafe.holders.length, "copy", "copies")} instead of ${needed}.`,
  };
}

function tornStoryOf({ servers, leader, outages }: RaftData): TopicOutcome | undefined {
  const torn = servers.filter(({ hasTornWrite }) => hasTornWrite);
  const last = outages.at(-1);
  if (torn.length === 0 || last?.effect !== "crash" || leader === null) return undefined;
  const isOfLast = torn.every(({ name }) => last.nodes.includes(name));
  if (!isOfLast || servers.some(({ isApart }) => isApart)) return undefined;
  const who = torn.length > 2 && torn.length === last.nodes.length ? "each" : namesOf(torn);
  return {
    tone: "good",
    text: `${last.subject} crashed, and ${who} had to discard a half-written record. No committed entry was lost, because each was on the disks of a majority.`,
  };
}

function overwriteStoryOf(data: RaftData): TopicOutcome | undefined {
  const overwritten = overwrittenOf(data);
  if (overwritten === undefined || data.leader === null) return undefined;
  return {
    tone: "warning",
    text: `A new leader overwrote an entry that ${overwritten.copies} of ${data.voters} servers had. Raft had never confirmed it, because copies do not commit an entry of an old term.`,
  };
}

/** From the start of the run until the first of the two servers has a vote. */
function replacementStoryOf(data: RaftData, { scenario, parameters }: RunAssigns): TopicOutcome | undefined {
  const isPlanned = scenario === "joint-consensus" && (parameters as JointParameters).changes === "once";
  if (!isPlanned || data.outages.length > 0 || voterChangeOf(data) !== "") return undefined;
  return {
    tone: "pending",
    text: "In this run, n6 and n7 will replace n1 and n2. First the five members elect a leader, and n6 copies its log.",
  };
}
