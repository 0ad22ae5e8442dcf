/** The parts of a figure that a chapter and an embed share: the outcome above the picture, and the bar of controls. */
import type { CSSProperties, ReactNode } from "react";
import type { Lock } from "../../state/display.ts";
import type { TopicParts } from "../picture/contract.ts";
import { OutcomeText } from "../picture/topic.tsx";
import { Button, IconButton } from "../widgets/button.tsx";
import { formatTime } from "../widgets/format.ts";
import { Icon } from "../widgets/icon.tsx";
import type { Player, PlayerState } from "./player.ts";
import "./figure.css";

const RESET_ICON = "M4 4v4h4M4.3 8A6 6 0 1 1 4.2 11.5";
/** An arrow key moves the scrubber by one of these. */
const POSITIONS = 100;

/** `label` is the figure's number. */
export function FigureTitle(props: {
  readonly label?: string | undefined;
  readonly title: ReactNode;
}): ReactNode {
  return (
    <p className="figure-title">
      <span className="figure-label">{props.label}</span> {props.title}
    </p>
  );
}

export function FigureOutcome({ topic }: { readonly topic: Pick<TopicParts, "outcome"> }): ReactNode {
  return (
    <div className="figure-outcome topic-bar" data-tone={topic.outcome.tone}>
      <OutcomeText outcome={topic.outcome} />
    </div>
  );
}

/** Covers the picture of an earlier moment while a long seek is under way, so that it is not taken for the result. */
export function FigureComputing({ state }: { readonly state: PlayerState }): ReactNode {
  return state.targetUs === undefined ? null : <p className="figure-computing">Computing…</p>;
}

export function FigureProblem({
  player,
  text,
}: {
  readonly player: Player;
  readonly text: string;
}): ReactNode {
  return (
    <div className="figure-problem">
      <p role="alert">{text}</p>
      <Button onPress={() => void player.load()}>Try again</Button>
    </div>
  );
}

interface BarProps {
  readonly player: Player;
  readonly state: PlayerState;
  readonly topic: TopicParts | null;
  /** The scrubber's, in µs. */
  readonly range: readonly [number, number];
  readonly locks?: readonly Lock[];
  /** At its right end. */
  readonly children: ReactNode;
}

export function FigureBar({ player, state, topic, range, locks = [], children }: BarProps): ReactNode {
  const { isPlaying } = state;
  const action = locks.includes("faults") ? undefined : topic?.action;
  return (
    <div className="figure-bar">
      {action === undefined ? null : (
        <button
          type="button"
          className="button button-primary"
          aria-disabled={action.onPress === undefined}
          // The second click of a double click would undo the first.
          onClick={({ detail }) => detail < 2 && void player.press()}
        >
          {action.label}
        </button>
      )}
      {topic?.stepping === undefined || locks.includes("time") ? null : (
        <button
          type="button"
          className="button button-plain figure-next"
          aria-disabled={(state.frame?.run.nowUs ?? 0) >= state.spec.endUs}
          onClick={() => void player.nextMessage()}
        >
          Next message
        </button>
      )}
      <div className="figure-transport">
        <IconButton
          label={isPlaying ? "Pause" : "Play"}
          icon={<Icon name={isPlaying ? "pause" : "play"} />}
          onPress={() => void (isPlaying ? player.pause() : player.play())}
        />
        {locks.includes("time") ? null : (
          <IconButton label="Reset" icon={<Icon path={RESET_ICON} />} onPress={() => void player.reset()} />
        )}
        <Scrubber {...{ player, state, range }} isLocked={locks.includes("time")} />
      </div>
      <div className="figure-menu">{children}</div>
    </div>
  );
}

function Scrubber(
  props: Pick<BarProps, "player" | "state" | "range"> & { readonly isLocked: boolean },
): ReactNode {
  const { player, state, isLocked } = props;
  const [fromUs, toUs] = props.range;
  const { frame, spec, targetUs = frame?.run.nowUs ?? fromUs } = state;
  const shareOf = (us: number): number => (us - fromUs) / Math.max(1, toUs - fromUs);
  const marks = new Set(spec.inputs.map(({ atUs }) => Math.round(POSITIONS * shareOf(atUs))));
  const placed = (position: number): CSSProperties => ({ "--share": position / POSITIONS }) as CSSProperties;
  const position = Math.round(POSITIONS * shareOf(targetUs));
  return (
    <>
      <div className="figure-scrubber" style={placed(position)}>
        {[...marks].map((mark) =>
          mark < 0 || mark > POSITIONS ? null : (
            <span key={mark} className="figure-mark" style={placed(mark)} />
          ),
        )}
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={formatTime(targetUs)}
          max={POSITIONS}
          value={position}
          disabled={isLocked}
          onChange={({ target }) =>
            void player.seek(Math.round(fromUs + ((toUs - fromUs) * target.valueAsNumber) / POSITIONS))
          }
        />
      </div>
      <output className="figure-time number" aria-label="Virtual time" aria-live="off">
        {formatTime(frame?.run.nowUs ?? null)}
      </output>
    </>
  );
}
