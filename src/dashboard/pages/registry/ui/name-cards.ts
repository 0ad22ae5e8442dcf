/** The three cards of the Registry page: how a name lost its holder, who took it, and what a lookup finds since. */

import type { ChosenName, NamePeriod, NameStory } from "#worker/assigns/registry.ts";
import type { StoryCard } from "../../../parts/story-cards.tsx";
import { counted, shortenLabel } from "../../../parts/widgets/words.ts";
import { describeLength } from "../../shared/ui/name-lanes.tsx";

const NAME_LENGTH_MAX = 32;

export const shortName = ({ label }: ChosenName): string => shortenLabel(label, NAME_LENGTH_MAX);

export function findLatestGap(periods: readonly NamePeriod[]): NamePeriod | undefined {
  return periods.findLast(({ holderCount }) => holderCount === 0);
}

export function describeGap(gap: NamePeriod, nowUs: number): string {
  return `${gap.toUs === null ? "" : "had "}no holder for ${describeLength(gap, nowUs)}`;
}

function lossCard(name: string, { during: { left, holderCount }, killedBy }: NameStory): StoryCard {
  const card = (
    tone: StoryCard["tone"],
    title: string,
    detail = "Its name was unregistered.",
  ): StoryCard => ({ tone, title, detail });
  const holder = holderCount > 0 ? `a holder of ${name}` : name;
  if (killedBy !== null)
    return card("problem", `${killedBy === "user" ? "You" : "The scenario"} killed ${holder}.`);
  switch (left?.cause) {
    case "node_down":
      return card("problem", `${left.node} went down.`, `The holder of ${name} ran there.`);
    case "table_lost":
      return card("problem", "The registry lost its entries.", `${name} was among them.`);
    case "conflict":
      return card("problem", `${name} was registered twice.`, "Its holder had to give way.");
    case "crashed":
      return card("problem", `The holder of ${name} crashed.`);
    case "stopped":
      return card("neutral", `The holder of ${name} stopped.`);
    default:
      return { tone: "neutral", title: `${name} was unregistered.` };
  }
}

function gapCards(name: string, story: NameStory, hadFailedRestart: boolean): readonly StoryCard[] {
  const { during, after } = story;
  const loss = lossCard(name, story);
  if (during.holderCount > 0)
    return [
      loss,
      { tone: "good", title: `Lookups still found ${counted(during.holderCount, "process", "processes")}.` },
    ];
  if (after === null) {
    const tone = loss.tone === "neutral" ? "neutral" : "warning";
    return [
      loss,
      { tone, title: "No process has registered it since.", detail: "Every lookup fails until one does." },
    ];
  }
  const isSame = after.pids[0] === during.left?.pid;
  return [
    loss,
    isSame
      ? { tone: "response", title: "The same process got the name back." }
      : {
          tone: "response",
          title: "A new process registered the name.",
          detail: hadFailedRestart ? "An earlier restart had failed." : "It has a different process id.",
        },
    {
      tone: "good",
      title: "Others find it again by name.",
      detail: isSame ? undefined : "A lookup returns the new process.",
    },
  ];
}

function conflictResult(name: string, { during, after }: NameStory, otherConflicts: number): StoryCard {
  const others = counted(otherConflicts, "other name");
  if (after === null)
    return {
      tone: "warning",
      title: `${name} has ${during.holderCount} holders.`,
      detail: `${otherConflicts === 0 ? "" : `${others} ${otherConflicts === 1 ? "has" : "have"} several too. `}The result of a lookup depends on who asks.`,
    };
  const title = "The name has one holder again.";
  if (otherConflicts > 0)
    return {
      tone: "warning",
      title,
      detail: `${others} still ${otherConflicts === 1 ? "has" : "have"} several.`,
    };
  return {
    tone: "good",
    title,
    detail: after.left === null ? undefined : `The process on ${after.left.node} lost it.`,
  };
}

function conflictCards(name: string, story: NameStory, otherConflicts: number): readonly StoryCard[] {
  const wasPartitioned = story.partition !== null;
  return [
    wasPartitioned
      ? {
          tone: "problem",
          title: "The network was partitioned.",
          detail: `${name} kept running on its side.`,
        }
      : { tone: "problem", title: `${name} already had a holder.` },
    {
      tone: "response",
      title: `${wasPartitioned ? "The other side" : "Another process"} registered it too.`,
    },
    conflictResult(name, story, otherConflicts),
  ];
}

export function cardsOf(chosen: ChosenName): readonly StoryCard[] {
  const { story, holder, isClusterWide, periods } = chosen;
  const name = shortName(chosen);
  if (
    isClusterWide &&
    holder?.isCutOff &&
    periods.at(-1)?.state !== "conflict" &&
    story?.partition !== "ongoing"
  )
    return [
      { tone: "problem", title: `${holder.node} is cut off.`, detail: `${name} keeps running there.` },
      { tone: "warning", title: "The other side has no holder so far." },
    ];
  if (story !== null)
    return story.during.state === "conflict"
      ? conflictCards(name, story, chosen.otherConflicts)
      : gapCards(
          name,
          story,
          periods.some(
            ({ failedRestarts = 0, fromUs }) => failedRestarts > 0 && fromUs >= story.during.fromUs,
          ),
        );
  if (holder === null) return [{ tone: "neutral", title: `No process holds ${name}.` }];
  return [{ tone: "prompt", title: `Press “Kill ${name}”.`, detail: "Then watch where its name leads." }];
}
