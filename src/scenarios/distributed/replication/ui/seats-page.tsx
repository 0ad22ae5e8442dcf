/** The CAP page: one hall sold through Raft and through counters that merge, and below it all five protocols in figures. */

import type { ReactNode } from "react";
import { listed } from "../../../../engine/base/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { PanelSections } from "../../../../web/parts/panels.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../../web/picture/contract.ts";
import { PageTopic } from "../../../../web/picture/page-topic.tsx";
import { counted } from "../../../../web/widgets/words.ts";
import type { SeatsAssigns } from "../view/replica-views.ts";
import type { SalesAssigns } from "../view/sales-assigns.ts";
import { declareSales } from "./details.ts";
import { NoSales } from "./no-sales.tsx";
import { partitionAction } from "./partition-action.ts";
import { hallOf, SeatsPicture } from "./seats-picture.tsx";

export function topicOf(input: TopicInput<"seats">): TopicParts | null {
  const { assigns, run, playing, drawTimeUs } = input;
  const { sales } = assigns;
  if (sales === null) return null;
  const isUndisturbed = (run.faults ?? []).length === 0;
  return {
    outcome: outcomeOf(assigns, sales, isUndisturbed),
    action: partitionAction(input, sales),
    picture: <SeatsPicture {...{ assigns, sales, isUndisturbed, playing, drawTimeUs }} />,
  };
}

function outcomeOf(assigns: SeatsAssigns, sales: SalesAssigns, isUndisturbed: boolean): TopicOutcome {
  const [strict, loose] = [hallOf(assigns, sales, "raft_log"), hallOf(assigns, sales, "merged_counters")];
  const [refuse, oversell] = [counted(strict.refused, "buyer"), counted(loose.oversold, "seat")];
  const minority = listed(assigns.minority.names);
  // The majority can refuse a buyer without any partition, such as before its first election.
  const [, refusedApart] = strict.refusedBy;
  const refuseApart = counted(refusedApart, "buyer");
  if (strict.isCut && loose.oversold > 0)
    return {
      tone: "bad",
      text: `With ${minority} cut off, those offices either refuse ${refuseApart}, or go on selling: ${oversell} oversold.`,
    };
  if (strict.isCut)
    return {
      tone: "warning",
      text: `With ${minority} cut off, those offices either refuse buyers (${refusedApart} so far), or sell without knowing what is left.`,
    };
  if (loose.oversold > 0) {
    const start = assigns.wasCut
      ? `The partition is over, but its cost stays. Raft refused ${refuseApart} on ${minority}`
      : `Merging takes time even without a partition. Raft refused ${refuse}`;
    return { tone: "bad", text: `${start}; selling first oversold ${oversell}.` };
  }
  if (strict.refused > 0 && !isUndisturbed)
    return { tone: "warning", text: `Raft refused ${refuse} while it had no majority for them.` };
  const result =
    strict.refused > 0
      ? `neither design has oversold. With Raft, ${refuse} gave up waiting`
      : "so far both designs work equally well";
  return {
    tone: "neutral",
    text: `${sales.offices.length} connected box offices sell ${counted(sales.stock, "seat")}, and ${result}.`,
  };
}

export function PageComponent(page: PageProps<"seats">): ReactNode {
  const { sales } = page.assigns;
  if (sales === null) return <NoSales />;
  return (
    <Page label="CAP">
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={{ "All five protocols: sales, latency and messages": () => declareSales(sales) }} />
    </Page>
  );
}
