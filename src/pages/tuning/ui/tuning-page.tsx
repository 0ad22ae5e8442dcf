/** The Tuning page: the verdict, one variable against time, the totals, and the evidence of one decision. */

import type { ReactNode } from "react";
import { labelVariable } from "../../../analysis/tuning/variable-wording.ts";
import { DAY } from "../../../analysis/variants/day.ts";
import { pluralize } from "../../../engine/base/index.ts";
import type { Forecast } from "../../../platform/cluster/index.ts";
import { findGoodValues, useCanSearch } from "../../../web/measure/open-sweep.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PlayButton } from "../../../web/parts/story-actions.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { playDay } from "../../../web/variants/play-day.ts";
import { useBand } from "../../../web/variants/use-band.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { usePush } from "../../../web/widgets/use-push.ts";
import { capitalised } from "../../shared/view/messages.ts";
import type { TuningData } from "../view/assigns.ts";
import { ActionsMenu } from "./actions-menu.tsx";
import { EvidenceCard } from "./evidence-card.tsx";
import { TuningPicture } from "./plot/tuning-picture.tsx";
import { buildScene, findSuggestion, findVisitorsValue } from "./scene.ts";
import { TotalsCard } from "./totals-card.tsx";
import type { Headline } from "./verdict.ts";
import "./tuning-page.css";

export { loadTopicOf } from "./tuning-topic.tsx";

const OUTLOOKS: Readonly<Record<Forecast["outlook"], string>> = {
  likely: "Likely to win",
  close: "It could go either way",
  unlikely: "Unlikely to win",
};

function describeSuggestion(forecast: Forecast | null | undefined): string | undefined {
  if (forecast === null) return "The agents can measure no other value now.";
  return (
    forecast &&
    `${OUTLOOKS[forecast.outlook]}: on copies, ${forecast.inFavour} of ${pluralize(forecast.asked, "agent")} measured a gain.`
  );
}

export function PageComponent(props: PageProps<"tuning">): ReactNode {
  const { data } = props.assigns;
  return data === null ? (
    <EmptyState
      title="No variables yet"
      reason="This page follows a variable once a cluster of agents has agreed on one."
    />
  ) : (
    <Tuning {...props} data={data} />
  );
}

function Tuning(props: PageProps<"tuning"> & { readonly data: TuningData }): ReactNode {
  const { data, params, act, select, playing } = props;
  const { variable, variables, evidence } = data;
  const push = usePush(props);
  const scenario = useRun((run) => run.scenario) ?? "";
  const fixed = findVisitorsValue(data, params);
  const others = useBand(variable.isLive ? variable.name : null, fixed, Math.floor(data.spanS[1]));
  const { scene, headline } = buildScene(data, others, fixed, scenario);
  const { standings, band } = scene;
  return (
    <Page label="Tuning">
      <div className="tuning">
        <Intro {...{ data, headline, scenario, act }} />
        <section className="part-card tuning-plot" aria-label="Plot">
          <select
            aria-label="Variable"
            value={variable.name}
            onChange={({ target }) => push({ variable: target.value, fixed: "", decision: "", suggest: "" })}
          >
            {variables.map((one) => (
              <option key={one.name} value={one.name}>
                {`${one.title === undefined ? one.name : capitalised(labelVariable(one))}${one.unit ? ` (${one.unit})` : ""}`}
              </option>
            ))}
          </select>
          <ActionsMenu {...{ data, fixed, push, act, select, playing }} />
          <TuningPicture
            scene={scene}
            hasTotals={false}
            onMove={(value) => push({ fixed: value, suggest: "" })}
            onSelect={(decision) => push({ decision })}
          />
        </section>
        <div className="tuning-side">
          {standings && band && <TotalsCard {...{ data, standings, band }} />}
          {variable.isLive && others?.problem != null && (
            <p className="error-text" role="alert">{`The other runs have failed: ${others.problem}`}</p>
          )}
          {evidence && (
            <EvidenceCard {...{ data, evidence }} note={describeSuggestion(findSuggestion(data, params))} />
          )}
        </div>
      </div>
    </Page>
  );
}

interface IntroProps extends Pick<PageProps<"tuning">, "act"> {
  readonly data: TuningData;
  readonly headline: Headline;
  readonly scenario: string;
}

function Intro({
  data: { offers, isOwnService },
  headline: { sentences, tone },
  scenario,
  act,
}: IntroProps): ReactNode {
  const session = useSession();
  const isBeaten = useCanSearch() && (tone === "bad" || tone === "warning");
  const offersDay = !isOwnService && scenario !== DAY.scenario;
  return (
    <div className="page-intro tuning-intro" data-tone={tone}>
      <p>
        {sentences[0]} <strong>{sentences[1]}</strong>
      </p>
      {/* The figures change with every second, so a screen reader hears only the verdict. */}
      <span className="visually-hidden" role="status">
        {tone === "pending" ? "" : sentences[0]}
      </span>
      <div className="page-intro-actions">
        {offersDay && (
          <Button
            variant="primary"
            hint="Two peaks of traffic, and slow machines between them"
            onPress={() => void playDay(session)}
          >
            Play a day
          </Button>
        )}
        {isBeaten && isOwnService && (
          <Button variant="primary" onPress={findGoodValues}>
            Find good values
          </Button>
        )}
        {offers.map(({ title, action }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a button that turns into its reverse keeps the focus.
          <PlayButton key={at} label={title} onPress={action && (() => act(action))} />
        ))}
      </div>
    </div>
  );
}
