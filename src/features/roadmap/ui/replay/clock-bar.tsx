/** Play, pause and scrub for both recordings, over a band of states for each. */

import { type ReactNode, useMemo, useRef } from "react";
import { IconButton } from "../../../../web/widgets/button.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { useContainerSize } from "../../../../web/widgets/use-container-size.ts";
import { secondsText } from "../../../../web/widgets/words.ts";
import { FRAME_US } from "../../replay/recording.ts";
import { type Band, bandLabel, bandsOf, type Pair, type Scene } from "./scene.ts";
import type { Clock } from "./use-clock.ts";

interface Props {
  readonly pair: Pair;
  readonly scene: Scene;
  readonly clock: Clock;
}

const ONE_LINE_MIN_PX = 420;

export function ClockBar({ pair, scene, clock }: Props): ReactNode {
  const { fromUs, untilUs, event } = scene;
  const { atUs, isPlaying } = clock;
  const bands = useMemo(() => pair.map((recording) => bandsOf(scene, recording)), [pair, scene]);
  const share = (us: number): string => `${(100 * us) / (untilUs - fromUs)}%`;
  const track = useRef<HTMLDivElement>(null);
  const trackPx = useContainerSize(track, true)?.width ?? 0;
  const labelOf = (band: Band): string =>
    bandLabel(
      band,
      (trackPx * (band.untilUs - band.fromUs)) / (untilUs - fromUs),
      trackPx < ONE_LINE_MIN_PX ? 2 : 1,
    );
  const sinceUs = atUs - (event?.atUs ?? 0);
  const time = `${event === null ? "" : sinceUs < 0 ? "−" : "+"}${secondsText(Math.abs(sinceUs))}`;
  return (
    <div className="replay-clock" data-wraps={trackPx > 0 && trackPx < ONE_LINE_MIN_PX}>
      <div className="replay-buttons">
        <IconButton
          label={isPlaying ? "Pause both runs" : "Play both runs"}
          icon={<Icon name={isPlaying ? "pause" : "play"} />}
          onPress={() => (isPlaying ? clock.pauseAt(atUs) : clock.playFrom(atUs < untilUs ? atUs : fromUs))}
        />
      </div>
      <div className="replay-stages" aria-hidden="true">
        {pair
          .map(({ stage }) => `Stage ${stage}`)
          .map((name) => (
            <b key={name}>{name}</b>
          ))}
      </div>
      <div className="replay-track" ref={track}>
        {pair.map(({ stage }, side) => (
          <ol key={stage} aria-label={`States at stage ${stage}`}>
            {bands[side]?.map((band) => (
              <li
                key={band.fromUs}
                data-state={band.tone}
                style={{ width: share(band.untilUs - band.fromUs) }}
              >
                <span aria-hidden="true">{labelOf(band)}</span>
                <span className="visually-hidden">{band.text}</span>
              </li>
            ))}
          </ol>
        ))}
        {event === null ? null : (
          <span className="replay-event" style={{ left: share(event.atUs - fromUs) }}>
            <b>{event.text}</b>
          </span>
        )}
        <input
          type="range"
          aria-label="Time in both runs"
          aria-valuetext={time}
          min={fromUs}
          max={untilUs}
          step={FRAME_US}
          value={atUs}
          onChange={({ currentTarget }) => clock.pauseAt(currentTarget.valueAsNumber)}
        />
        <span className="replay-cursor" aria-hidden="true" style={{ left: share(atUs - fromUs) }}>
          <b>{time}</b>
        </span>
      </div>
    </div>
  );
}
