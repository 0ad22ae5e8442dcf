/** The frame of `embed=1`: the page's picture as a figure that fits the frame, or else the whole page, above a figure's controls. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { ErrorBoundary } from "../parts/error-boundary.tsx";
import { usePlayCue } from "../parts/figures/clicker.ts";
import type { Connection } from "../parts/figures/connection.ts";
import { specOfDashboard } from "../parts/figures/dashboard-run.ts";
import type { Effect } from "../parts/figures/effects.ts";
import { tellHeight, useHost } from "../parts/figures/embed-host.ts";
import { FigureBar, FigureComputing, FigureOutcome, FigureProblem } from "../parts/figures/figure-parts.tsx";
import type { FigureSource } from "../parts/figures/handle.ts";
import { dashboardLink, linkToPage, openInNewTab } from "../parts/figures/links.ts";
import { Player, type PlayerState } from "../parts/figures/player.ts";
import { createPool } from "../parts/figures/pool.ts";
import { type FigureSpec, SPAN_US } from "../parts/figures/spec.ts";
import { UseFigureButton } from "../parts/figures/use-figure-button.tsx";
import { useIsVisible } from "../parts/figures/use-is-visible.ts";
import { IncidentLine, ShowsOpenRun } from "../parts/incident-line.tsx";
import type { TopicParts } from "../parts/picture/contract.ts";
import { Pace, paceOf } from "../parts/picture/pace.ts";
import { OnMissingHeight } from "../parts/picture/picture.tsx";
import { Button } from "../parts/widgets/button.tsx";
import { useMedia } from "../parts/widgets/use-media.ts";
import { untilState } from "../state/arrival.ts";
import { type Lock, WHOLE_PAGE } from "../state/display.ts";
import { runStore, uiStore, useAssigns, useRunState, useUi } from "../state/hooks.ts";
import type { RunState } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { CATALOG_IDS, resolveLink } from "../state/session-address.ts";
import { useSession } from "../state/session-context.tsx";
import { isLocked, setParams } from "../state/ui-store.ts";
import { useIsPlayground } from "../tools/opening/open-playground.ts";
import { PageArea } from "./page-area.tsx";
import "./embed.css";

/** A loop rests on its outcome for this long. */
const LOOP_REST_MS = 2_500;

export function Embed(): ReactNode {
  const session = useSession();
  const [player, setPlayer] = useState<Player>();
  useEffect(() => followEmbed(session, setPlayer), [session]);
  const { isShown, presses } = useHost();
  const isVisible = useIsVisible(useRef(document.documentElement)) && isShown;
  useEffect(() => player?.setVisible(isVisible), [player, isVisible]);
  const isTroubled = useRunState(({ connection: { kind } }) => kind !== "connecting" && kind !== "live");
  const needsPage = useUi(({ notices }) => notices.some(({ coversPage }) => coversPage));
  const isPage = useIsPlayground() || isTroubled || needsPage;
  if (player === undefined) return isPage ? <PageArea /> : null;
  return <Playing {...{ player, isPage, presses }} />;
}

interface PlayingProps {
  readonly player: Player;
  readonly isPage: boolean;
  /** Of the host's clicker. */
  readonly presses: number;
}

function Playing({ player, isPage, presses }: PlayingProps): ReactNode {
  const session = useSession();
  const state = useStore(player.store);
  const { spec, frame, problem } = state;
  const { lock: locks, loop = false } = useUi(({ display }) => display);
  const reachedUs = useAssigns("timeline", ({ frontierUs }) => frontierUs) ?? 0;
  const topic = useMemo(() => (isPage ? null : player.topic(state)), [player, state, isPage]);
  useLoop(player, loop && frame !== undefined, locks.includes("faults"));
  usePlayCue(player, presses > 0 && !loop);
  if (frame === undefined && problem === undefined) return isPage ? <PageArea /> : null;
  const range = Number.isFinite(spec.endUs)
    ? ([spec.startUs, spec.endUs] as const)
    : ([0, SPAN_US * Math.ceil((reachedUs + 1) / SPAN_US)] as const);
  const openDashboard = (): void =>
    openInNewTab(
      topic === null || frame === undefined
        ? linkToPage(session, WHOLE_PAGE)
        : dashboardLink({ spec, nowUs: frame.run.nowUs }),
    );
  return (
    <>
      {topic === null ? <PageArea /> : <EmbeddedFigure {...{ topic, state }} />}
      <section className="embed-bar" aria-label="Playback controls">
        <h1 className="visually-hidden">{frame?.run.scenarioTitle}</h1>
        {problem === undefined ? null : <FigureProblem player={player} text={problem} />}
        <FigureBar {...{ player, state, topic, range, locks }}>
          <Button onPress={openDashboard} hint="Open the full dashboard at this time in a new tab">
            Open dashboard
          </Button>
          {topic === null || locks.includes("tools") ? null : (
            <UseFigureButton source={sourceOf(player, frame?.run.scenarioTitle ?? "")} />
          )}
        </FigureBar>
      </section>
    </>
  );
}

/** A link may have no end, and its own interventions are a story without a press. */
function sourceOf(player: Player, title: string): FigureSource {
  return {
    title,
    picture: () => document.querySelector(".embed-figure figure.picture"),
    moment() {
      const moment = player.moment();
      if (moment === null) return null;
      const { spec, nowUs } = moment;
      const lastUs = Math.max(spec.startUs, spec.inputs.at(-1)?.atUs ?? 0);
      const endUs = Number.isFinite(spec.endUs) ? spec.endUs : Math.max(nowUs, lastUs + SPAN_US);
      return {
        ...moment,
        spec: { ...spec, endUs },
        isUntouched: moment.isUntouched && lastUs === spec.startUs,
      };
    },
  };
}

function EmbeddedFigure(props: { readonly topic: TopicParts; readonly state: PlayerState }): ReactNode {
  const { topic, state } = props;
  const main = useRef<HTMLElement>(null);
  const told = useRef({ width: 0, height: 0 });
  const [attempt, setAttempt] = useState(0);
  // The height only grows at one width, so that the host's text does not move up and down with the outcome.
  const onMissingHeight = (missingPx: number): void => {
    const { scrollHeight = 0, clientHeight = 0 } = main.current ?? {};
    // A frame that is not displayed has no size to go by.
    if (clientHeight === 0) return;
    const height = Math.ceil(innerHeight + scrollHeight - clientHeight + missingPx);
    if (innerWidth === told.current.width && height <= told.current.height) return;
    told.current = { width: innerWidth, height };
    tellHeight(height);
  };
  return (
    <main ref={main} className="embed-figure" id="page" tabIndex={-1}>
      <ErrorBoundary
        key={attempt}
        title="This figure failed to render"
        onRetry={() => setAttempt(attempt + 1)}
      >
        <ShowsOpenRun value>
          <IncidentLine />
        </ShowsOpenRun>
        <FigureOutcome topic={topic} />
        <OnMissingHeight value={onMissingHeight}>
          <Pace value={paceOf(state.frame?.run)}>{topic.picture}</Pace>
        </OnMissingHeight>
      </ErrorBoundary>
      <FigureComputing state={state} />
    </main>
  );
}

/** It begins with a press of the primary button, unless the link has interventions of its own. With reduced motion it waits for the reader. */
function useLoop(player: Player, loops: boolean, isLocked: boolean): void {
  const isOn = !useMedia("(prefers-reduced-motion: reduce)") && loops;
  useEffect(() => {
    if (!isOn) return undefined;
    const { inputs, startUs } = player.opening;
    const begin = async (): Promise<void> => {
      const isScripted = isLocked || inputs.some(({ atUs }) => atUs > startUs);
      if (isScripted || !(await player.press())) await player.play();
    };
    void begin();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const again = (): void => {
      void player.seek(player.store.getState().spec.startUs);
      void player.play();
    };
    const stop = player.store.subscribe((now, before) => {
      if (now.endings > before.endings) timer = setTimeout(again, LOOP_REST_MS);
      else if (now.isPlaying || now.frame?.run.nowUs !== before.frame?.run.nowUs) clearTimeout(timer);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [player, isOn, isLocked]);
}

// A figure's player on the dashboard's run, which the link of an embed has opened.

const LOCK_OF: Readonly<Record<Effect["kind"], Lock>> = {
  act: "faults",
  plan: "faults",
  rerun: "scenario",
  transport: "time",
};

function showsOpenedRun({ assigns, opened }: RunState): boolean {
  const hasArrived =
    opened?.id !== undefined && assigns.timeline?.runId === opened.id && assigns.run?.seekPercent === null;
  return hasArrived && uiStore.getState().lens in assigns;
}

/** The range is from the link's `t` to its `until`. Without `until` it has no end, unless it loops. */
function specOfLink(session: Session, run: RunAssigns): FigureSpec {
  const { atUs, untilUs, display, viewParams } = resolveLink(location.hash, CATALOG_IDS).address;
  const startUs = atUs ?? 0;
  const openEndUs = display?.loop ? startUs + SPAN_US : Number.POSITIVE_INFINITY;
  const endUs = untilUs !== null && untilUs > startUs ? untilUs : openEndUs;
  const { params, ...spec } = specOfDashboard(session, run);
  const { button: _, ...ofPage } = params;
  const button = viewParams?.["button"]?.toString();
  return { ...spec, params: ofPage, button, speed: run.speed, startUs, endUs };
}

/** Gives a new player for each run or page that something else than the player opens. Returns a function that stops it. */
function followEmbed(session: Session, onPlayer: (player: Player) => void): () => void {
  let player: Player | undefined;
  let shown: string | undefined;
  let isOpen = false;
  let isReopening = false;
  const connection: Connection = {
    store: runStore,
    client: {
      ...session.client,
      async mount({ view, params }) {
        setParams(uiStore, view, params);
        return { ok: true, value: null };
      },
    },
    async open({ scenario, seed, parameters, defects, inputs, speed, page: lens, params }, atUs) {
      if (isOpen) {
        isOpen = false;
        return;
      }
      isReopening = true;
      try {
        setParams(uiStore, lens, params);
        const address = { scenario, seed, parameters, defects, inputs, speed, lens, atUs };
        if (!(await session.openLink({ ...address, selection: null, untilUs: null }, false)))
          throw new Error("The run could not be opened again.");
        await untilState(runStore, showsOpenedRun);
      } finally {
        isReopening = false;
      }
    },
    close: () => undefined,
  };
  const pool = createPool(() => connection);
  const follow = (state: RunState): void => {
    const now = `${uiStore.getState().lens} ${state.opened?.id}`;
    if (now === shown || !showsOpenedRun(state)) return;
    shown = now;
    if (isReopening) return;
    player?.close();
    isOpen = true;
    player = new Player(specOfLink(session, state.assigns.run as RunAssigns), pool, {
      allows: ({ kind }) => !isLocked(uiStore, LOCK_OF[kind]),
    });
    void player.load();
    onPlayer(player);
  };
  const stop = runStore.subscribe(follow);
  follow(runStore.getState());
  return () => {
    stop();
    player?.close();
  };
}
