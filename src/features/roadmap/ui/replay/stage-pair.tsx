/** Two recordings side by side on one clock: for each stage its verdict, its cluster and three figures. */
import type { ReactNode } from "react";
import { RingPicture } from "../../../../web/picture/cluster/ring-picture.tsx";
import { Pace } from "../../../../web/picture/pace.ts";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { STAGE_DEBTS } from "../../phases.ts";
import { frameAt, type Recording } from "../../replay/recording.ts";
import { ClockBar } from "./clock-bar.tsx";
import { figuresOf, type Pair, type Scene, withoutOrphans } from "./scene.ts";
import type { Clock } from "./use-clock.ts";
import "./replay.css";

interface PairProps {
  readonly stages: readonly number[];
  /** Both are null until the runs are recorded. The panels keep their size meanwhile. */
  readonly pair: Pair | null;
  readonly scene: Scene | null;
  readonly clock: Clock;
}

const SIGNS = { neutral: null, good: "check", warning: "alert", bad: "close" } as const;

export function StagePair({ stages, pair, scene, clock }: PairProps): ReactNode {
  const isReady = pair !== null && scene !== null;
  return (
    <div className="replay" aria-busy={!isReady}>
      {isReady
        ? pair.map((recording) => <Panel key={recording.stage} {...{ recording, scene, clock }} />)
        : stages.map((stage) => (
            <div key={stage} className="replay-panel">
              <header>
                <Title stage={stage} />
              </header>
            </div>
          ))}
      {isReady ? <ClockBar {...{ pair, scene, clock }} /> : <div className="replay-clock" />}
    </div>
  );
}

function Title({ stage }: { readonly stage: number }): ReactNode {
  return (
    <h3>
      {`Stage ${stage}`}
      <span>{`: ${STAGE_DEBTS[stage]}`}</span>
    </h3>
  );
}

interface PanelProps {
  readonly recording: Recording;
  readonly scene: Scene;
  readonly clock: Clock;
}

function Panel({ recording, scene, clock }: PanelProps): ReactNode {
  const { stage } = recording;
  const frame = frameAt(recording, clock.atUs);
  const { tone, text, verdict = text } = scene.stateOf(frame, recording);
  const sign = SIGNS[tone];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for controls, and a region would be a landmark twice under the tour.
    <div className="replay-panel" role="group" aria-label={`Stage ${stage}`}>
      <header data-state={tone}>
        <Title stage={stage} />
        <strong>
          {sign === null ? null : <Icon name={sign} size={18} />}
          <span>{verdict}</span>
        </strong>
      </header>
      <Pace value={1}>
        <RingPicture
          data={(scene.pictureOf ?? withoutOrphans)(frame)}
          label={`Nodes and agents at stage ${stage}`}
          playing={clock.isPlaying}
          drawTimeUs={clock.drawTimeUs}
          moreNotes={(node) => scene.notesOf?.(frame, recording, node) ?? []}
        />
      </Pace>
      <dl>
        {figuresOf(scene, frame, recording).map((figure) => (
          <div key={figure.id} data-figure={figure.id} data-state={figure.tone}>
            <dt>{figure.label}</dt>
            <dd>
              <b>{figure.value}</b> {figure.detail}
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
