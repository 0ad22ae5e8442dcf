/** The two-phase commit page: the messages and locks of one sale, and the sales so far beside those of Raft. */

import type { ReactNode } from "react";
import { listed, nodeName } from "../../../../engine/base/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import type { TopicAction, TopicInput, TopicOutcome, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import type { CommitAssigns } from "../view/replica-views.ts";
import { blockedOf, CommitPicture } from "./commit-picture.tsx";
import { NoSales } from "./no-sales.tsx";

export function topicOf(input: TopicInput<"two-phase-commit">): TopicParts | null {
  const { assigns, run, playing, drawTimeUs } = input;
  const { sales } = assigns;
  if (sales === null) return null;
  const outcome = outcomeOf(assigns);
  return {
    outcome,
    action: actionOf(input),
    picture: (
      <CommitPicture
        {...{ assigns, sales, playing, drawTimeUs }}
        nowUs={run.nowUs}
        description={outcome.text}
      />
    ),
  };
}

/** The moment after the votes lasts a few milliseconds, so the button goes back to the latest one. */
function actionOf({ assigns: { down, inDoubt }, act, plan }: TopicInput<"two-phase-commit">): TopicAction {
  const target = nodeName(down.indexOf(true));
  if (down.includes(true))
    return { label: `Restart ${target}`, onPress: () => act({ kind: "restart_node", target }) };
  const label = "Crash the coordinator after the votes";
  if (inDoubt === null) return { label, onPress: undefined };
  const crash = { kind: "crash_node", target: nodeName(inDoubt.coordinator) } as const;
  return { label, onPress: () => plan([{ atUs: inDoubt.atUs + 1, action: crash }]) };
}

function outcomeOf(assigns: CommitAssigns): TopicOutcome {
  const { down, cuts, sale } = assigns;
  const blocked = blockedOf(assigns).map(nodeName);
  if (blocked.length > 0)
    return {
      tone: "bad",
      text: `${listed(blocked)} voted yes and cannot reach the coordinator, so the seats stay locked.`,
    };
  if (down.includes(true) || cuts.some((cut) => cut.length > 0))
    return { tone: "warning", text: "Not every replica can vote, so every transaction aborts." };
  if (sale?.decision === "abort" && !sale.lockedUs.includes(null))
    return {
      tone: "warning",
      text: `All had voted yes, but ${nodeName(sale.coordinator)} had not decided, so the sale was aborted.`,
    };
  return {
    tone: "neutral",
    text: "The box office that has a buyer coordinates the sale, and needs a yes from all the others.",
  };
}

export function PageComponent(page: PageProps<"two-phase-commit">): ReactNode {
  if (page.assigns.sales === null) return <NoSales />;
  return (
    <Page label="Two-phase commit">
      <PageTopic of={topicOf} page={page} />
    </Page>
  );
}
