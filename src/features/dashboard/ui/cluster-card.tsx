/** The cluster: what a user can do to it, the story of the newest action or decision, and the picture. */

import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from "react";
import type { ClusterPictureData, PictureClients } from "../../../analysis/cluster/picture-data.ts";
import type { Action } from "../../../host/protocol.ts";
import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import type { PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { ClusterPicture } from "../../../web/picture/cluster/cluster-picture.tsx";
import { CutLayer } from "../../../web/picture/cluster/cut-layer.tsx";
import { incompleteCut, partitionOf } from "../../../web/picture/cluster/cuts.ts";
import type { ClusterLayout } from "../../../web/picture/cluster/layout.ts";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatSpeed } from "../../../web/widgets/format.ts";
import { Icon } from "../../../web/widgets/icon.tsx";
import { usePush } from "../../../web/widgets/use-push.ts";
import { nodesText } from "../story/story-steps.ts";
import type { OverviewData } from "../view/assigns.ts";
import type { Tuning } from "../view/tuning.ts";
import {
  crashToggle,
  cures,
  handwritingToggle,
  type Offer,
  otherFaults,
  type Toggle,
  trafficToggle,
} from "./cluster-actions.ts";
import { ClusterCaption } from "./cluster-caption.tsx";
import { storyOf, toldNow } from "./story/overview-story.ts";
import { StoryLine } from "./story/story-line.tsx";
import { marksOf } from "./story/tuning-marks.ts";
import { type SlowMotionControls, useStory } from "./story/use-story.ts";
import "./cluster-card.css";

const Menu = lazyComponent(async () => (await import("../../../web/aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
});

/** Further cures are in the menu. */
const CURES_SHOWN = 1;

type ActProps = Pick<PageProps<"overview">, "act"> & { readonly picture: ClusterPictureData };

export function ClusterCard(props: PageProps<"overview"> & { readonly data: OverviewData }): ReactNode {
  const { data, assigns, act, select, selection, playing, drawTimeUs } = props;
  const { picture, loop } = data;
  const { requests, tuning } = assigns;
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
  const subject = loop === null ? "faults" : handwritingToggle(loop) ? "digits" : "tuning";
  const hasCaption = Boolean(told?.episode || loop?.vote || loop?.handwriting?.digits.length);
  const buttons = (
    <Actions
      {...{ picture, loop, act, slowMotion, tuning }}
      clients={requests?.clients}
      isStarting={data.figures.health.word === "Starting"}
    />
  );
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

interface ActionsProps extends ActProps, Pick<OverviewData, "loop"> {
  readonly clients: PictureClients | undefined;
  readonly isStarting: boolean;
  readonly tuning: Tuning | null;
  readonly slowMotion: SlowMotionControls;
}

function Actions({ picture, loop, clients, act, isStarting, slowMotion, tuning }: ActionsProps): ReactNode {
  const [traffic, handwriting] = [trafficToggle(clients), handwritingToggle(loop)];
  const hasNoReverse =
    traffic?.isReverse === false && !handwriting?.isReverse && !crashToggle(picture).isReverse;
  const give = (action: Action | undefined): void => void (action && act(action));
  return (
    <div className="cluster-buttons">
      {otherCures(picture)
        .slice(0, CURES_SHOWN)
        .map(({ title, action }, index) => (
          <Button
            key={action.kind}
            variant={index === 0 && hasNoReverse ? "primary" : "plain"}
            onPress={() => act(action)}
          >
            {title}
          </Button>
        ))}
      <ToggleButton
        toggle={traffic}
        act={give}
        isPrimary={hasNoReverse && otherCures(picture).length === 0}
      />
      <ToggleButton toggle={handwriting} act={give} />
      <CrashButton {...{ picture, act, isStarting }} isPrimary={traffic === undefined} />
      <FaultMenu {...{ picture, act, slowMotion, tuning }} />
    </div>
  );
}

/** A restart is the reverse of the crash, and has its button. */
function otherCures(picture: ClusterPictureData): readonly (Offer & { readonly action: Action })[] {
  return cures(picture).filter(({ action }) => action.kind !== "restart_node");
}

interface ToggleProps {
  readonly toggle: Toggle | undefined;
  readonly act: (action: Action | undefined) => void;
  readonly isPrimary?: boolean;
  readonly isUnavailable?: boolean;
}

function ToggleButton({ toggle, act, isPrimary = false, isUnavailable }: ToggleProps): ReactNode {
  if (toggle === undefined) return null;
  return (
    // Not `disabled` during an election: the button would lose the focus.
    <button
      type="button"
      className={`button button-${isPrimary || toggle.isReverse ? "primary" : "plain"}`}
      title={toggle.hint}
      data-action={toggle.action?.kind}
      aria-disabled={isUnavailable}
      // The second click of a double click would undo the first.
      onClick={({ detail }) => detail < 2 && act(toggle.action)}
    >
      {toggle.title}
    </button>
  );
}

/** Pressed before the first election, it waits for the leader. */
function CrashButton(
  props: ActProps & { readonly isStarting: boolean; readonly isPrimary: boolean },
): ReactNode {
  const { picture, act, isStarting, isPrimary } = props;
  const [isWaiting, setIsWaiting] = useState(false);
  const toggle = crashToggle(picture);
  const { action } = toggle;
  useEffect(() => {
    if (!isWaiting || action === undefined) return;
    setIsWaiting(false);
    act(action);
  }, [isWaiting, action, act]);
  return (
    <ToggleButton
      {...{ toggle, isPrimary }}
      act={(chosen) => (chosen === undefined ? setIsWaiting(isStarting) : act(chosen))}
      isUnavailable={isWaiting || (action === undefined && !isStarting)}
    />
  );
}

function FaultMenu({
  picture,
  act,
  slowMotion,
  tuning,
}: ActProps & Pick<ActionsProps, "slowMotion" | "tuning">): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const faults = otherFaults(picture, tuning).map(({ action, ...entry }) => ({
    ...entry,
    isDisabled: action === undefined,
    run: () => action && act(action),
  }));
  const pace = {
    title: `Turn slow motion ${slowMotion.isWanted ? "off" : "on"}`,
    description: "Whether time slows by itself after your actions",
    run: () => slowMotion.setWanted(!slowMotion.isWanted),
  };
  const repairs = otherCures(picture)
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
