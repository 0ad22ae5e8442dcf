/** The cluster: the faults that can be injected, the story of the last one, and the picture. */

import { type ReactNode, useCallback, useEffect, useRef, useState } from "react";
import type { ClusterPictureData } from "../../../analysis/cluster/picture-data.ts";
import { nodesText } from "../../../analysis/cluster/story-steps.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import type { PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { ClusterPicture } from "../../../web/picture/cluster/cluster-picture.tsx";
import { CutLayer } from "../../../web/picture/cluster/cut-layer.tsx";
import { incompleteCut, partitionOf } from "../../../web/picture/cluster/cuts.ts";
import type { ClusterLayout } from "../../../web/picture/cluster/layout.ts";
import { StoryLine } from "../../../web/picture/cluster/story-line.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatSpeed } from "../../../web/widgets/format.ts";
import { Icon } from "../../../web/widgets/icon.tsx";
import { usePush } from "../../../web/widgets/use-push.ts";
import type { OverviewData } from "../view/assigns.ts";
import { crashOfLeader, cures, otherFaults } from "./cluster-actions.ts";
import { type SlowMotionControls, useStory } from "./use-story.ts";
import "./cluster-card.css";

const Menu = lazyComponent(async () => (await import("../../../web/aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
});

/** Further cures are in the menu. */
const CURES_SHOWN = 2;

type ActProps = Pick<PageProps<"overview">, "act"> & { readonly picture: ClusterPictureData };

export function ClusterCard(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { data, assigns, act, select, selection, playing, drawTimeUs } = props;
  const { picture, story } = data;
  const slowMotion = useStory(story);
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
  const buttons = (
    <div className="cluster-buttons">
      {cures(picture)
        .slice(0, CURES_SHOWN)
        .map(({ title, action }) => (
          <Button key={action.kind} onPress={() => act(action)}>
            {title}
          </Button>
        ))}
      <FaultMenu {...{ picture, act, slowMotion }} />
      <CrashButton {...{ picture, act }} isStarting={data.figures.health.word === "Starting"} />
    </div>
  );
  return (
    <Card title="Cluster" action={buttons}>
      {story === null ? (
        <p className="cluster-invitation">
          The leader orders every decision, and moves agents off lost machines. Crash it, or drag across the
          links to cut them.
        </p>
      ) : (
        <StoryLine story={story} onWhy={select} />
      )}
      <div className="cluster-container">
        <ClusterPicture
          data={picture}
          requests={assigns.requests}
          onNode={select}
          {...{ onAgent, selection, playing, drawTimeUs, speed, ground }}
        />
        <SlowMotionBar {...slowMotion} />
      </div>
      <CutHint {...{ picture, act }} />
    </Card>
  );
}

/** Pressed before the first election, it waits for the leader. */
function CrashButton({ picture, act, isStarting }: ActProps & { readonly isStarting: boolean }): ReactNode {
  const [isWaiting, setIsWaiting] = useState(false);
  const crash = crashOfLeader(picture);
  useEffect(() => {
    if (!isWaiting || crash === undefined) return;
    setIsWaiting(false);
    act(crash);
  }, [isWaiting, crash, act]);
  return (
    // Not `disabled` during the election that it causes: the button would lose the focus.
    <button
      type="button"
      className="button button-primary"
      aria-disabled={isWaiting || (crash === undefined && !isStarting)}
      onClick={() => (crash === undefined ? setIsWaiting(isStarting) : act(crash))}
    >
      Crash the leader's machine
    </button>
  );
}

function FaultMenu({
  picture,
  act,
  slowMotion,
}: ActProps & { readonly slowMotion: SlowMotionControls }): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const faults = otherFaults(picture).map(({ action, ...entry }) => ({
    ...entry,
    isDisabled: action === undefined,
    run: () => action && act(action),
  }));
  const pace = {
    title: `Turn slow motion ${slowMotion.isWanted ? "off" : "on"}`,
    description: "Whether time slows by itself after your faults",
    run: () => slowMotion.setWanted(!slowMotion.isWanted),
  };
  const repairs = cures(picture)
    .slice(CURES_SHOWN)
    .map(({ title, action }) => ({ title, description: action.target, run: () => act(action) }));
  const groups = [
    ...(repairs.length > 0 ? [{ title: "Repairs", entries: repairs }] : []),
    { title: "Faults", entries: faults },
    { title: "Time", entries: [pace] },
  ];
  return (
    <>
      <button
        ref={button}
        type="button"
        className="button"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
      >
        Other faults <Icon name="chevronDown" size={16} />
      </button>
      {isOpen ? (
        <Menu label="Other faults" triggerRef={button} onOpenChange={setIsOpen} {...{ isOpen, groups }} />
      ) : null}
    </>
  );
}

function SlowMotionBar({ skip, setWanted, isWanted }: SlowMotionControls): ReactNode {
  const speed = useRun((run) => run.slowMotion);
  if (speed == null) return null;
  return (
    <div className="cluster-pace">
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
