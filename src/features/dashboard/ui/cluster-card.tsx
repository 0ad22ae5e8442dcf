/** The cluster: what a user can do to it, the story of the newest action or decision, and the picture. */

import { type ReactNode, useCallback, useMemo } from "react";
import { partitionOf } from "../../../analysis/cluster/partition.ts";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { ClusterPicture } from "../../../web/picture/cluster/cluster-picture.tsx";
import { CutLayer } from "../../../web/picture/cluster/cut-layer.tsx";
import { incompleteCut } from "../../../web/picture/cluster/cuts.ts";
import type { ClusterLayout } from "../../../web/picture/cluster/layout.ts";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatSpeed } from "../../../web/widgets/format.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import { nodesText } from "../story/story-steps.ts";
import type { OverviewData } from "../view/assigns.ts";
import { ClusterCaption } from "./cluster-caption.tsx";
import { FaultButtons } from "./fault-buttons.tsx";
import { storyOf, toldNow } from "./story/overview-story.ts";
import { StoryLine } from "./story/story-line.tsx";
import { marksOf } from "./story/tuning-marks.ts";
import { type SlowMotionControls, useStory } from "./story/use-story.ts";
import "./cluster-card.css";

type ActProps = Pick<PageProps<"overview">, "act"> & { readonly picture: ClusterPictureData };

export function ClusterCard(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { data, assigns, act, select, selection, playing, drawTimeUs } = props;
  const { picture, loop } = data;
  const { requests } = assigns;
  const { story, told, marks } = useMemo(() => {
    const now = toldNow({ data });
    const marks = data.loop === null ? undefined : marksOf(data.picture, data.loop, now);
    return { story: storyOf({ data }), told: now, marks };
  }, [data]);
  const slowMotion = useStory(story, told?.story.id === "" ? told.story.text : null);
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
  const ground = useCallback((layout: ClusterLayout) => <CutLayer {...{ layout, cuts, act }} />, [cuts, act]);
  const subject = loop === null ? "faults" : data.offers.handwriting ? "digits" : "tuning";
  const hasCaption = Boolean(told?.episode || loop?.vote || loop?.handwriting?.digits.length);
  const buttons = <FaultButtons offers={data.offers} {...{ act, slowMotion }} />;
  return (
    <Card title="Cluster" action={buttons}>
      {told === null ? (
        <p className="cluster-invitation">{INVITATIONS[subject]}</p>
      ) : (
        <StoryLine story={told.story} onWhy={select} />
      )}
      {loop === null ? null : <ClusterCaption {...{ loop, told }} clients={requests?.clients} />}
      <div className="cluster-container">
        <ClusterPicture
          data={picture}
          onNode={select}
          {...{ requests, marks, onAgent, selection, playing, drawTimeUs, speed, ground }}
        />
        <SlowMotionBar
          {...slowMotion}
          place={loop === null ? "corners" : hasCaption ? "legend" : "caption"}
        />
      </div>
      <CutHint {...{ picture, act }} />
    </Card>
  );
}

const INVITATIONS = {
  faults:
    "The leader orders every decision, and moves agents off lost machines. Crash it, or drag across the links to cut them.",
  tuning:
    "The agents try other settings, pool what they measure, and vote. Give them a problem with a button above, or drag across the links to cut them.",
  digits:
    "The model reads handwritten digits. Give the agents a problem with a button above, or drag across the links.",
} as const;

/** `place` is what has room for it: a fault fills the legend, and a decision the caption. */
function SlowMotionBar(
  props: SlowMotionControls & { readonly place: "corners" | "caption" | "legend" },
): ReactNode {
  const { skip, setWanted, isWanted, place } = props;
  const speed = useRun((run) => run.slowMotion);
  if (speed == null) return null;
  return (
    <div className="cluster-pace" data-place={place}>
      <span className="cluster-chip">Slow motion {formatSpeed(speed)}</span>
      <Button onPress={skip} hint="Go on at normal speed">
        Skip
      </Button>
      {isWanted ? (
        <Button
          onPress={() => setWanted(false)}
          hint="Never slow down by itself. “Other faults” turns it on again."
        >
          Turn off
        </Button>
      ) : null}
    </div>
  );
}

function CutHint({ picture, act }: ActProps): ReactNode {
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
