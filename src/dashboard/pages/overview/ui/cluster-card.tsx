/** The cluster's health and its picture, in which a user selects nodes and agents and cuts links. */

import { type CSSProperties, type ReactNode, useCallback, useMemo } from "react";
import { partitionOf } from "#analysis/cluster/partition.ts";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { nodesText } from "#analysis/incident/words.ts";
import type { PageProps } from "../../../page.ts";
import { lazyComponent } from "../../../parts/loading/lazy-component.tsx";
import { ClusterPicture } from "../../../parts/picture/cluster/cluster-picture.tsx";
import { CutLayer } from "../../../parts/picture/cluster/cut-layer.tsx";
import { incompleteCut } from "../../../parts/picture/cluster/cuts.ts";
import type { RowLayout } from "../../../parts/picture/cluster/row-layout.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { useRun } from "../../../state/hooks.ts";
import type { OverviewData } from "../view/assigns.ts";
import { healthLineOf } from "./overview-words.ts";
import { marksOf } from "./story/tuning-marks.ts";
import type { SlowMotionControls } from "./story/use-slow-motion.ts";
import "./cluster-card.css";

interface ClusterCardProps extends PageProps<"overview"> {
  readonly data: OverviewData;
  readonly slowMotion?: SlowMotionControls;
}

const ApplicationView = lazyComponent(async () => (await import("./application-view.tsx")).ApplicationView, {
  subject: "The picture",
});

export function ClusterCard(props: ClusterCardProps): ReactNode {
  const { data, assigns, act, select, selection, playing, drawTimeUs, slowMotion } = props;
  const { picture, loop, application } = data;
  const { requests } = assigns;
  const variable = data.variable?.words.name;
  const marks = useMemo(() => marksOf(picture, loop, variable), [picture, loop, variable]);
  const speed = useRun((run) => run.slowMotion ?? run.speed) ?? 1;
  const push = usePush(props);
  const onAgent = useCallback(
    (agent: string) => {
      push({ agent });
      select(agent);
    },
    [push, select],
  );
  const { cuts } = picture;
  const ground = useCallback((layout: RowLayout) => <CutLayer {...{ layout, cuts, act }} />, [cuts, act]);
  const cluster = (
    <ClusterPicture
      data={picture}
      onNode={select}
      isBrief
      {...{ requests, marks, onAgent, selection, playing, drawTimeUs, speed, ground }}
    />
  );
  return (
    <section className="part-card cluster-card" aria-label="Cluster">
      <Health {...{ data, assigns }} />
      <div className="cluster-container" style={{ "--rows": picture.nodes.length } as CSSProperties}>
        {application?.rows.length ? (
          <ApplicationView
            cluster={picture}
            onSelect={select}
            {...{ application, requests, marks, selection, playing, drawTimeUs }}
          >
            {cluster}
          </ApplicationView>
        ) : (
          cluster
        )}
      </div>
      {slowMotion && <SlowMotionBar skip={slowMotion.skip} />}
      <CutHint {...{ picture, act }} />
      {data.service?.warnings.map((text) => (
        <p key={text} className="hint" role="alert">
          {text}
        </p>
      ))}
      {data.debt && (
        <p className="hint">{`Roadmap stage ${data.debt.stage}, with ${data.debt.flagsOff} of its fixes off.`}</p>
      )}
    </section>
  );
}

function Health({ data, assigns }: Pick<ClusterCardProps, "data" | "assigns">): ReactNode {
  const { word, tone, detail } = healthLineOf(data, assigns.requests?.clients?.queues);
  const { figures, chart } = data;
  const p95Ms = chart.traffic?.seconds.at(-1)?.p95Ms ?? null;
  const { name, hint, format } = FIGURES.latency;
  return (
    <ul className="cluster-health" aria-label="Summary">
      <li data-tone={tone} title={`${figures.running} of ${figures.agents} agents running`}>
        <strong>{word}</strong> <span>{detail}</span>
      </li>
      {p95Ms === null ? null : (
        <li className="cluster-latency" title={hint}>{`${name} ${format(p95Ms)} at the clients`}</li>
      )}
    </ul>
  );
}

function SlowMotionBar({ skip }: Pick<SlowMotionControls, "skip">): ReactNode {
  if (!useRun((run) => run.slowMotion !== undefined)) return null;
  return (
    <div className="cluster-pace">
      <span className="cluster-chip">Slow motion</span>
      <Button onPress={skip} hint="Go on at normal speed. “Other faults” turns slow motion off.">
        Skip
      </Button>
    </div>
  );
}

function CutHint({ picture, act }: Pick<ClusterCardProps, "act"> & Pick<OverviewData, "picture">): ReactNode {
  const cut = incompleteCut(picture);
  if (cut === undefined) return null;
  const { bridges, group } = cut;
  return (
    <p className="cluster-hint">
      <span>
        The cut is incomplete: {nodesText(bridges)} still {bridges.length === 1 ? "reaches" : "reach"} both
        sides.
      </span>
      <Button onPress={() => act(partitionOf(group))}>Cut off {nodesText(group)}</Button>
    </p>
  );
}
