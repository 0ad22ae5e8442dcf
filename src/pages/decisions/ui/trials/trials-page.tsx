/** The Trials tab of Decisions: the values that the agents have tried, and a handle for the user's own. */
import type { ReactNode } from "react";
import type { PlatformParameters } from "../../../../platform/cluster/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { PageIntro } from "../../../../web/parts/story-cards.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { usePush } from "../../../../web/widgets/use-push.ts";
import { SearchCard } from "./search-card.tsx";
import "./trials-page.css";

export function PageComponent(props: PageProps<"search">): ReactNode {
  const { assigns, act, select, playing, params } = props;
  const push = usePush(props);
  const isTuning = useRun(({ parameters }) => (parameters as PlatformParameters).tuning) !== "off";
  if (assigns.data === null && assigns.hasOwnTeam)
    return (
      <EmptyState
        title="These agents run no trials"
        reason="Each votes by its own code. The Proposals tab has their ballots and their reasons."
      />
    );
  if (assigns.data === null)
    return (
      <EmptyState
        title="No variables yet"
        reason="Tried values appear once a cluster of agents has agreed on its variables."
      />
    );
  return (
    <Page label="Trials">
      <div className="search-page">
        <PageIntro
          text={
            isTuning
              ? "The agents try values of each setting, and propose the best. You can propose one too."
              : "You can propose a value for each setting."
          }
        />
        <SearchCard
          tuning={assigns.data}
          {...{ act, select, playing, push }}
          chosen={String(params["variable"] ?? "")}
        />
      </div>
    </Page>
  );
}
