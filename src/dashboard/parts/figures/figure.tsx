/** A picture on its own run, with its action, play, reset and a scrubber. It needs neither a session nor the dashboard's run. */
import {
  type ReactNode,
  type Ref,
  type RefObject,
  use,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { fileNameOf } from "#beam/world/attachments.ts";
import { isLoadFailure, naming } from "#worker/load-code.ts";
import { startFigureWorker } from "#worker/start-figure-worker.ts";
import { codeIn } from "#worker/user-code.ts";
import { afterPaint } from "../../state/after-paint.ts";
import { ErrorBoundary } from "../error-boundary.tsx";
import { Pace, paceOf } from "../picture/pace.ts";
import { IsEnlarged, PictureWidth, TextMinPx } from "../picture/picture.tsx";
import { prefetchPage } from "../use-page.tsx";
import { useContainerSize } from "../widgets/use-container-size.ts";
import { OnSlide, Presses, useHold, usePlayCue } from "./clicker.ts";
import { connect } from "./connection.ts";
import { FigureBar, FigureComputing, FigureOutcome, FigureProblem, FigureTitle } from "./figure-parts.tsx";
import type { FigureHandle } from "./handle.ts";
import { Player, type PlayerState } from "./player.ts";
import { createPool } from "./pool.ts";
import type { FigureSpec } from "./spec.ts";
import { UseFigureButton } from "./use-figure-button.tsx";
import { useIsVisible } from "./use-is-visible.ts";

interface FigureProps {
  /** Another spec starts another run; an equal one does not. */
  readonly spec: FigureSpec;
  /** Its heading, its accessible name, and the name of exported files. */
  readonly title: string;
  /** The title as it is shown, if that is more than plain text. */
  readonly heading?: ReactNode;
  /** Its number, such as "Figure 2.1". */
  readonly label?: string | undefined;
  /** Where it is defined, such as "raft.md:12". It is named if the figure cannot be shown. */
  readonly origin?: string | undefined;
  readonly ref?: Ref<FigureHandle> | undefined;
  /** Each time that it has played or been moved to its end, or has played to an invariant violation. */
  readonly onEnd?: (() => void) | undefined;
  /** With the message, when its code does not compile. */
  readonly onCompileError?: ((problem: string) => void) | undefined;
  /** When the run has opened, and its page turns out to have no picture. */
  readonly onNoPicture?: (() => void) | undefined;
  /** For a figure with a goal, the address that embeds it with that goal. */
  readonly goalLink?: (() => string) | undefined;
  /** Further controls, between the picture and the bar. */
  readonly controls?: ((player: Player) => ReactNode) | undefined;
  /** Below the bar, where a change of its height moves no control. */
  readonly footer?: ((player: Player) => ReactNode) | undefined;
}

const pool = createPool(() => connect({ startWorker: startFigureWorker, afterPaint }));

/** A figure loads shortly before it is scrolled into view, so that the text does not move under the reader's eyes. */
const LOADS_WITHIN = "200px";

export function Figure(props: FigureProps): ReactNode {
  return <FigureOfSpec key={JSON.stringify(props.spec)} {...props} />;
}

function FigureOfSpec(props: FigureProps): ReactNode {
  const { title, label, ref, onEnd } = props;
  const [player] = useState(() => new Player(props.spec, pool));
  const root = useRef<HTMLElement>(null);
  const [isNear, isVisible] = [useIsVisible(root, LOADS_WITHIN), useIsVisible(root)];
  const [attempt, setAttempt] = useState(0);
  const handle = useMemo(() => handleOf(player, title, root), [player, title]);
  useImperativeHandle(ref, () => handle, [handle]);
  useEffect(() => () => player.close(), [player]);
  useEffect(() => player.setVisible(isVisible), [player, isVisible]);
  useEffect(() => {
    if (!isNear) return;
    prefetchPage(player.opening.page);
    void player.load();
  }, [player, isNear]);
  const reportEnd = useEffectEvent(() => onEnd?.());
  useEffect(() => player.store.subscribe((now, before) => hasEnded(now, before) && reportEnd()), [player]);
  const slide = use(OnSlide);
  useEffect(() => slide?.attach(player), [slide, player]);
  usePlayCue(player, use(Presses) > 0, slide?.onPlayedByHand);
  useHeightThatNeverShrinks(root, slide === null);
  return (
    <section
      ref={root}
      className="card figure"
      aria-label={label === undefined ? title : `${label}: ${title}`}
    >
      <ErrorBoundary
        key={attempt}
        title="This figure failed to render"
        onRetry={() => setAttempt(attempt + 1)}
      >
        <Contents {...props} {...{ player, handle }} />
      </ErrorBoundary>
    </section>
  );
}

function hasEnded(now: PlayerState, before: PlayerState): boolean {
  const wasMovedToEnd = now.targetUs === undefined && (before.targetUs ?? -1) >= now.spec.endUs;
  return now.endings > before.endings || wasMovedToEnd;
}

function handleOf(player: Player, title: string, root: RefObject<HTMLElement | null>): FigureHandle {
  return {
    title,
    moment: () => player.moment(),
    picture: () => root.current?.querySelector("figure.picture") ?? null,
    press: async () => void (await player.press()),
    play: () => player.play(),
    pause: () => player.pause(),
    seek: (us) => player.seek(us),
    reset: () => player.reset(),
    showEnd: () => player.showEnd(),
  };
}

function Contents(
  props: FigureProps & { readonly player: Player; readonly handle: FigureHandle },
): ReactNode {
  const { player, handle, title, label, origin } = props;
  const state = useStore(player.store);
  const topic = useMemo(() => player.topic(state), [player, state]);
  const ruler = useRef<HTMLDivElement>(null);
  const width = useContainerSize(ruler, true)?.width;
  const isOnSlide = use(OnSlide) !== null;
  const problem = problemOf(state, topic !== null, origin);
  useHold(topic === null && problem === undefined);
  // Controls give their own verdict, which the colour of the outcome could contradict.
  const outcome = topic && props.controls ? { ...topic.outcome, tone: "neutral" as const } : topic?.outcome;
  const compileError = hasCompileError(state) ? state.problem : undefined;
  const reportCompileError = useEffectEvent((text: string) => props.onCompileError?.(text));
  useEffect(() => void (compileError && reportCompileError(compileError)), [compileError]);
  const lacksPicture = state.frame !== undefined && topic === null;
  const reportNoPicture = useEffectEvent(() => props.onNoPicture?.());
  useLayoutEffect(() => void (lacksPicture && reportNoPicture()), [lacksPicture]);
  if (compileError !== undefined)
    return (
      <>
        <FigureTitle label={label} title={props.heading ?? title} />
        <p className="figure-compile-error" role="alert" data-empty>
          {compileError}
        </p>
      </>
    );
  return (
    <>
      <FigureTitle label={label} title={props.heading ?? title} />
      {outcome === undefined ? <div className="figure-waiting" /> : <FigureOutcome topic={{ outcome }} />}
      <div
        className="figure-picture"
        aria-busy={topic === null && problem === undefined}
        data-empty={topic === null}
      >
        <div ref={ruler} className="figure-ruler" />
        {width === undefined ? null : (
          <PictureWidth value={isOnSlide ? null : width}>
            <IsEnlarged value={isOnSlide}>
              <TextMinPx value={isOnSlide ? measureSlideTextPx(ruler.current) : 0}>
                <Pace value={paceOf(state.frame?.run)}>{topic?.picture}</Pace>
              </TextMinPx>
            </IsEnlarged>
          </PictureWidth>
        )}
        <FigureComputing state={state} />
        {topic === null && problem === undefined && state.targetUs === undefined && (
          <p className="figure-computing">Loading…</p>
        )}
        {problem === undefined ? null : <FigureProblem player={player} text={problem} />}
      </div>
      {props.controls?.(player)}
      <FigureBar {...{ player, state, topic }} range={[state.spec.startUs, state.spec.endUs]}>
        <UseFigureButton source={{ ...handle, goalLink: props.goalLink }} isDisabled={topic === null} />
      </FigureBar>
      {props.footer?.(player)}
    </>
  );
}

/** The back of a room can read a little over 16 px on a projector of 1366 by 768. Other slides get the same proportions. */
function measureSlideTextPx(inSlide: Element | null): number {
  // The panel of a live class takes a part of the window.
  const widthPx = inSlide?.closest(".slide-show")?.clientWidth ?? innerWidth;
  return 16.1 * Math.min(widthPx / 1366, innerHeight / 768);
}

/** Such a message names the file and line itself, and another attempt would fail in the same way. */
function hasCompileError({ problem, frame, spec }: PlayerState): boolean {
  const code = codeIn(spec.parameters);
  return frame === undefined && code !== undefined && problem?.startsWith(`${fileNameOf(code)}:`) === true;
}

function problemOf(
  { problem, frame, spec }: PlayerState,
  hasPicture: boolean,
  origin?: string,
): string | undefined {
  if (problem !== undefined && isLoadFailure(problem)) return naming("This figure", problem);
  const place = origin === undefined ? "" : `${origin}: `;
  if (problem !== undefined)
    return `${place}This figure could not ${frame === undefined ? "be opened" : "go on"}: ${problem}`;
  return frame === undefined || hasPicture
    ? undefined
    : `${place}The page “${spec.page}” has no picture of “${spec.scenario}”.`;
}

/** The outcome and the legend change their number of lines. The controls and the text below must not move up and down with them. */
function useHeightThatNeverShrinks(root: RefObject<HTMLElement | null>, isInText: boolean): void {
  useLayoutEffect(() => {
    const element = root.current;
    if (element === null || !isInText) return undefined;
    let width = 0;
    let frame = 0;
    const hold = (): void => {
      const isFree = element.offsetWidth !== width || element.querySelector("[data-empty=true]") !== null;
      width = element.offsetWidth;
      element.style.minHeight = isFree ? "" : `${element.getBoundingClientRect().height}px`;
    };
    // Changing the size inside the observer's callback would be reported as an error.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(hold);
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [root, isInText]);
}
