/** The Consensus page: the decisions in the Raft log, which server has them, and what a failed leader does to them. */

import { type CSSProperties, type ReactNode, use } from "react";
import { useWidth } from "../../../web/charts/use-width.ts";
import { pagesOf } from "../../../web/navigation/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PlayButton, useRunCommands, withWhy } from "../../../web/parts/story-actions.tsx";
import { PageIntro, StoryCards } from "../../../web/parts/story-cards.tsx";
import { ReadOnlyRun } from "../../../web/picture/page-topic.tsx";
import { uiStore, useRun } from "../../../web/state/hooks.ts";
import { setPage, setParams } from "../../../web/state/ui-store.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { useMedia } from "../../../web/widgets/use-media.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import { RevealedDetails } from "../../shared/ui/revealed-details.tsx";
import type { DecisionLog, LogColumn } from "../view/consensus-assigns.ts";
import { crashAction, cutAction, type LogAction } from "./consensus-actions.ts";
import { cardsOf, violatesRaft } from "./consensus-cards.ts";
import { ConsensusLists } from "./consensus-lists.tsx";
import { ConsensusPicture } from "./consensus-picture.tsx";
import "./consensus.css";

export { topicOf } from "./consensus-topic.tsx";

const INTRO =
  "Every node keeps the same list of decisions, the Raft log, and a majority must store each one.";

/** In a narrower card, the words of ten entries do not fit side by side. */
const HORIZONTAL_MIN_PX = 900;

export function PageComponent(page: PageProps<"decision-log">): ReactNode {
  const { log, lists } = page.assigns;
  const push = usePush(page);
  const commands = useRunCommands();
  const hasLog = useRun((run) => pagesOf(run).includes("decision-log"));
  const other = use(ReadOnlyRun);
  const isViolated = useRun((run) => violatesRaft(other ?? run)) === true;
  if (log === null)
    return (
      <Page label="Consensus">
        <PageIntro text={INTRO} />
        {hasLog ? (
          <EmptyState
            title="No Raft server is running"
            reason="Each server's log appears here when it starts."
          />
        ) : (
          <EmptyState title="This scenario has no replicated log" reason="Open a Raft scenario to see one." />
        )}
      </Page>
    );
  const buttonOf = ({ label, inputs }: LogAction, isPrimary: boolean): ReactNode => {
    const press = (): void => {
      push({ proposal: "" });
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
  return (
    <Page label="Consensus">
      <PageIntro text={INTRO}>
        {buttonOf(cutAction(log), log.hasCut)}
        {buttonOf(crashAction(log), !log.hasCut)}
      </PageIntro>
      <StoryCards cards={withWhy(cardsOf(log, isViolated), log.story?.election?.event, page.select)} />
      <LogCard {...{ page, log, push }} />
      {lists && (
        <RevealedDetails label="Every entry, term and vote">
          <ConsensusLists {...{ lists, push }} act={page.act} />
        </RevealedDetails>
      )}
    </Page>
  );
}

interface LogCardProps {
  readonly page: PageProps<"decision-log">;
  readonly log: DecisionLog;
  readonly push: ReturnType<typeof usePush>;
}

function LogCard({ page: { params, select, playing, drawTimeUs }, log, push }: LogCardProps): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const hasDecisions = useRun((run) => pagesOf(run).includes("coordination"));
  const isVertical = width > 0 && width < HORIZONTAL_MIN_PX;
  const isListed = params["list"] === "all";
  const onColumn = ({ proposal, to }: LogColumn): void => {
    if (proposal === null || !hasDecisions) {
      push({ list: "all", to });
      return;
    }
    setParams(uiStore, "coordination", { ...uiStore.getState().params.coordination, proposal });
    setPage(uiStore, "coordination");
  };
  const isTouch = useMedia("(pointer: coarse)");
  const committed = log.columns.filter(({ isCommitted }) => isCommitted).length;
  const style = { "--servers": log.servers.length, "--committed": committed } as CSSProperties;
  return (
    <div className="part-card decision-log" ref={ref} data-vertical={isVertical} style={style}>
      <ConsensusPicture
        {...{ log, isVertical, isTouch, onColumn, playing, drawTimeUs }}
        onServer={select}
        isFluid
      />
      <button
        type="button"
        className="link-button log-every-entry"
        aria-expanded={isListed}
        onClick={() => push({ list: isListed ? "" : "all", to: 0, term: 0 })}
      >
        Every entry, term and vote
      </button>
    </div>
  );
}
