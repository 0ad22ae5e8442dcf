/** The Overview: what this is, what happened, the cluster, and what its clients get. */

import { type ReactNode, use, useCallback, useMemo, useRef } from "react";
import { loadCode } from "../../../host/load-code.ts";
import type { Action } from "../../../host/protocol.ts";
import { useUntuned } from "../../../web/compare/untuned-store.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import type { PageProps } from "../../../web/page.ts";
import { IncidentCards } from "../../../web/parts/incident-cards.tsx";
import { Page } from "../../../web/parts/page.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import type { TopicOf } from "../../../web/picture/contract.ts";
import { PredictionSlot } from "../../../web/slots/prediction-slot.ts";
import { useRun } from "../../../web/state/hooks.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import { NoPlatform } from "../../shared/ui/page-elements.tsx";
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

const Comparison = lazyComponent(async () => (await import("./charts/comparison.tsx")).Comparison, {
  subject: "The comparison",
});

const BaselineCards = lazyComponent(async () => (await import("./charts/baseline-cards.tsx")).BaselineCards, {
  subject: "The comparison",
});

export function PageComponent(props: PageProps<"overview">): ReactNode {
  const { data } = props.assigns;
  if (data === null) return <NoPlatform />;
  const { rules, round } = data.challenge ?? {};
  if (rules && round) return <RoundScreen {...props} {...{ data, rules, round }} />;
  if (props.params["baselines"] === true)
    return (
      <Page label="Overview">
        <BaselineCards chart={data.chart} />
      </Page>
    );
  return <Overview {...props} data={data} />;
}

function Overview(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { data, params, act, playing } = props;
  const { offers, chart, variable, loop, figures, predictions, service } = data;
  const push = usePush(props);
  const slowMotion = useSlowMotion();
  const served = use(PredictionSlot);
  const isServing = props.assigns.requests !== undefined;
  const introduction =
    useRun(({ parameters }) => introductionOf(parameters, figures, service, isServing)) ?? "";
  const isCompared = params["untuned"] === true && chart.canCompare;
  const untuned = useUntuned(isCompared);
  // A user's own team runs beside the editor, where the chart's card is below the window.
  const isInIntro = service?.teamSize !== undefined;
  const button = useComparisonToggle({ isCompared, isInIntro, hasBuiltInTuner: chart.hasBuiltInTuner }, push);
  const toggle = chart.canCompare && !isInIntro ? button : null;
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
          {chart.canCompare && isInIntro && button}
        </PageIntro>
        <IncidentCards
          suggestion={(offers.traffic ?? offers.handwriting ?? offers.crash).title}
          onReplay={slowMotion.replay}
        />
        {isCompared ? (
          <Comparison {...{ chart, untuned, playing, toggle }} />
        ) : (
          <>
            <ClusterCard {...props} slowMotion={slowMotion} />
            <div className="overview-side">
              <ChartCards chart={chart} digits={loop.handwriting?.digits} dip={loop.dip} toggle={toggle} />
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
          </>
        )}
      </div>
    </Page>
  );
}

/** A press replaces the card that holds the button, so the next card's button takes over the focus. */
function useComparisonToggle(
  { isCompared, isInIntro, hasBuiltInTuner }: Record<"isCompared" | "isInIntro" | "hasBuiltInTuner", boolean>,
  push: ReturnType<typeof usePush>,
): ReactNode {
  const wasPressed = useRef(false);
  return useMemo(
    () => (
      <button
        type="button"
        className={isInIntro ? "button button-plain" : isCompared ? "button" : "link-button"}
        ref={(button) => {
          if (button === null || !wasPressed.current) return;
          wasPressed.current = false;
          button.focus();
        }}
        onClick={() => {
          wasPressed.current = true;
          push({ untuned: !isCompared });
        }}
      >
        {isCompared
          ? "Back to the cluster"
          : hasBuiltInTuner
            ? "Compare your agents"
            : "Compare without tuning"}
      </button>
    ),
    [isCompared, isInIntro, hasBuiltInTuner, push],
  );
}
