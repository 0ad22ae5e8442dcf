/**
 * The topology page (the "stage"): nodes on a ring, their processes, links and messages, or the same as a list.
 *
 * This file holds the shared state: the container size, the open menu, and picture or list. Drawing depends only on the
 * assigns, and user actions go out through `select` and `act`.
 */
import { useRef, useState } from "react";
import type { StageAssigns } from "../../../host/assigns/views.ts";
import type { PageProps } from "../../page.ts";
import { useRun } from "../../state/hooks.ts";
import { EmptyState } from "../../widgets/empty-state.tsx";
import { useContainerSize } from "../../widgets/use-container-size.ts";
import { useMedia } from "../../widgets/use-media.ts";
import { ActionMenu } from "./action-menu.tsx";
import { FlightCanvas } from "./flight-canvas.tsx";
import { InvitationButton } from "./invitation-button.tsx";
import { actionsFor, findProcess } from "./stage-actions.ts";
import { StageBar } from "./stage-bar.tsx";
import { StageKey } from "./stage-key.tsx";
import { StageList } from "./stage-list.tsx";
import { StagePicture } from "./stage-picture.tsx";
import { useStageScene } from "./stage-scene.ts";
import { FLIGHTS_DRAWN_MAX, flightCount } from "./traffic.ts";
import { useStageMenu } from "./use-stage-menu.ts";
import "./stage-page.css";

/** The legend starts open in a container at least this wide, if `KEY_HEIGHT` also matches. */
const KEY_WIDTH_MIN = 720;
/** At this height the nodes still have room to show their processes above the legend. */
const KEY_HEIGHT = "(min-height: 800px)";

export function PageComponent(props: PageProps<"stage">) {
  const { assigns: stage, selection, select, act } = props;
  const container = useRef<HTMLDivElement>(null);
  const measured = useContainerSize(container, stage.order.length > 0);
  // Until the container is measured, the size only decides whether the legend fits.
  const size = measured ?? { width: document.documentElement.clientWidth, height: 1 };
  const scene = useStageScene(stage, size);
  const invitation = useRun((run) => run.invitation);
  const reducedMotion = useMedia("(prefers-reduced-motion: reduce)");
  const hasHeight = useMedia(KEY_HEIGHT);
  const [isList, setIsList] = useState(false);
  const [keyWish, setKeyWish] = useState<boolean | null>(null);
  const { menu, openMenu, openMenuAt, closeMenu } = useStageMenu(container);
  const isKeyOpen = keyWish ?? (hasHeight && size.width >= KEY_WIDTH_MIN);

  if (stage.order.length === 0) {
    return <EmptyState title="No nodes yet" reason="Nodes appear once the scenario starts them." />;
  }
  const entries = menu === null ? [] : actionsFor(menu.target, stage, invitation);
  return (
    <div className="stage">
      <StageBar
        {...{ stage, isList, isKeyOpen, act }}
        toggleList={() => setIsList(!isList)}
        toggleKey={() => setKeyWish(!isKeyOpen)}
      />
      <div ref={container} className="stage-container" data-detail={scene.ring.detail}>
        {isList ? (
          <StageList stage={stage} selection={selection} select={select} openMenu={openMenuAt} />
        ) : measured === null ? null : (
          <>
            <StagePicture {...{ stage, scene, selection, invitation, select, act, openMenu }}>
              <FlightCanvas
                stage={stage}
                ring={scene.ring}
                playing={props.playing}
                theme={props.theme}
                reducedMotion={reducedMotion}
                drawTimeUs={props.drawTimeUs}
              />
            </StagePicture>
            {invitation === null ? null : <InvitationButton {...{ invitation, stage, scene, act }} />}
          </>
        )}
        <ActionMenu
          at={menu?.at ?? null}
          title={menuTitle(menu?.target ?? null, stage)}
          actions={entries}
          onAct={act}
          onClose={closeMenu}
        />
      </div>
      {isKeyOpen && !isList ? (
        <StageKey
          reducedMotion={reducedMotion}
          crowded={flightCount(stage.flights) > FLIGHTS_DRAWN_MAX}
          isAlone={stage.order.length === 1}
          hasConsensus={stage.hasConsensus}
        />
      ) : null}
    </div>
  );
}

function menuTitle(target: string | null, stage: StageAssigns): string {
  if (target === null) return "the network";
  const process = findProcess(target, stage);
  return process === null ? target : `${process.label} ${target}`;
}
