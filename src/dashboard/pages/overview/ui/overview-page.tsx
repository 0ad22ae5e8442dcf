/** The Overview: what this is, what happened, the cluster, and what its clients get. */

import { type ReactNode, use, useCallback } from "react";
import { loadCode } from "#worker/load-code.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../page.ts";
import { IncidentCards } from "../../../parts/incident-cards.tsx";
import { Page } from "../../../parts/page.tsx";
import type { TopicOf } from "../../../parts/picture/contract.ts";
import { PredictionSlot } from "../../../parts/slots/prediction-slot.ts";
import { PageIntro } from "../../../parts/story-cards.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { useRun } from "../../../state/hooks.ts";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import { NoPlatform, openPage } from "../../shared/ui/page-elements.tsx";
import type { OverviewData } from "../view/assigns.ts";
import { RoundScreen } from "./challenge/entry.tsx";
import { ChartCards } from "./charts/chart-cards.tsx";
import { ClusterCard } from "./cluster-card.tsx";
import { introductionOf } from "./overview-words.ts";
import { PredictionsCard } from "./predictions-card.tsx";
import { useSlowMotion } from "./story/use-slow-motion.ts";
import { VariableCard } from "./variable-card.tsx";
import "./overview.css";

/** Only figures draw the topic, so the landing page does not download it. */
export const loadTopicOf = async (): Promise<TopicOf<"overview">> =>
  (await loadCode(() => import("./overview-topic.tsx"))).topicOf;

export function PageComponent(props: PageProps<"overview">): ReactNode {
  const { data } = props.assigns;
  if (data === null) return <NoPlatform />;
  const { rules, round } = data.challenge ?? {};
  if (rules && round) return <RoundScreen {...props} {...{ data, rules, round }} />;
  return <Overview {...props} data={data} />;
}

function Overview(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { data, params, act } = props;
  const { offers, chart, variable, loop, figures, predictions, service } = data;
  const push = usePush(props);
  const slowMotion = useSlowMotion();
  const served = use(PredictionSlot);
  const isServing = props.assigns.requests !== undefined;
  const introduction =
    useRun(({ parameters }) => introductionOf(parameters, figures, service, isServing)) ?? "";
  const hasChosen = Boolean(params["variable"]);
  const press = useCallback(
    (action: Action) => {
      // The chart turns to the effect of the action.
      if (hasChosen) push({ variable: "" });
      act(action);
    },
    [act, push, hasChosen],
  );
  return (
    <Page label="Overview">
      <div className="overview">
        <PageIntro text={introduction}>
          <FaultButtons act={press} {...{ offers, slowMotion }} />
          {service?.teamSize !== undefined && service.isTuned && (
            <Button onPress={() => openPage("tuning")}>Compare your agents</Button>
          )}
        </PageIntro>
        <IncidentCards
          suggestion={
            (offers.lead ?? offers.own ?? offers.traffic ?? offers.handwriting ?? offers.crash).title
          }
          onReplay={slowMotion.replay}
        />
        <ClusterCard {...props} slowMotion={slowMotion} />
        <div className="overview-side">
          <ChartCards chart={chart} digits={loop.handwriting?.digits} dip={loop.dip} />
          {service?.isTuned === false ? null : (
            <VariableCard
              track={variable}
              rules={data.challenge?.rules}
              push={push}
              startsRound={params["round"] === true}
            />
          )}
          {service ? null : (served ?? <PredictionsCard predictions={predictions} />)}
        </div>
      </div>
    </Page>
  );
}
