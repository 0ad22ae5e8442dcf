/** The Consensus page: the decisions in the Raft log, which server has them, and what a failed leader does to them. */

import { type ReactNode, use } from "react";
import { type PageId, pagesOf } from "../../../web/navigation/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PlayButton, useRunCommands, withWhy } from "../../../web/parts/story-actions.tsx";
import { PageIntro, StoryCards } from "../../../web/parts/story-cards.tsx";
import { ReadOnlyRun } from "../../../web/picture/page-topic.tsx";
import { uiStore, useRun } from "../../../web/state/hooks.ts";
import { type Params, setPage, setParams } from "../../../web/state/ui-store.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { LogColumn } from "../view/consensus-assigns.ts";
import { crashAction, cutAction, type LogAction } from "./consensus-actions.ts";
import { cardsOf, violatesRaft } from "./consensus-cards.ts";
import { ConsensusTable, pendingText } from "./consensus-table.tsx";
import "./consensus.css";

export { topicOf } from "./consensus-topic.tsx";

const INTRO =
  "Every node keeps the same list of decisions, the Raft log, and a majority must store each one.";

function open(page: PageId, params: Params): void {
  setParams(uiStore, page, { ...uiStore.getState().params[page], ...params });
  setPage(uiStore, page);
}

export function PageComponent(page: PageProps<"decision-log">): ReactNode {
  const { log } = page.assigns;
  const commands = useRunCommands();
  const hasDecisions = useRun((run) => pagesOf(run).includes("coordination"));
  const other = use(ReadOnlyRun);
  const isViolated = useRun((run) => violatesRaft(other ?? run)) === true;
  if (log === null)
    return (
      <Page label="Consensus">
        <PageIntro text={INTRO} />
        <EmptyState
          title="No Raft server is running"
          reason="Each server's log appears here when it starts."
        />
      </Page>
    );
  const buttonOf = ({ label, inputs }: LogAction, isPrimary: boolean): ReactNode => {
    const press = (): void => {
      page.setParams({});
      const now = commands?.();
      if (inputs.length > 1)
        now?.plan(inputs.map(({ atUs, action }) => ({ atUs: now.nowUs + 1 + atUs, action })));
      else for (const { action } of inputs) page.act(action);
    };
    return (
      <PlayButton
        {...{ label, isPrimary }}
        leavesClock={inputs.length > 1}
        onPress={inputs.length === 0 ? null : press}
      />
    );
  };
  const onColumn = ({ proposal, from, to, term }: LogColumn): void => {
    if (proposal !== null && hasDecisions) open("coordination", { proposal });
    else open("consensus", { from, entry: from === to ? `${from}.${term}` : "" });
  };
  return (
    <Page label="Consensus">
      <PageIntro text={INTRO}>
        {buttonOf(cutAction(log), log.hasCut)}
        {buttonOf(crashAction(log), !log.hasCut)}
      </PageIntro>
      <StoryCards cards={withWhy(cardsOf(log, isViolated), log.story?.election?.event, page.select)} />
      <div className="part-card decision-log">
        <ConsensusTable {...{ log, onColumn }} onServer={page.select} />
        <div className="log-footer">
          <button
            type="button"
            className="link-button log-every-entry"
            onClick={() => open("consensus", { from: 0, entry: "" })}
          >
            Show every entry
          </button>
          <strong>committed</strong>
          <span>{pendingText(log)}</span>
        </div>
      </div>
    </Page>
  );
}
