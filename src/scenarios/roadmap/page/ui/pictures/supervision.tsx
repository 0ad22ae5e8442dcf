/** The lives of the health monitor and of the server that it should watch, beside the supervisor that has them as children. */

import type { ReactNode } from "react";
import { Lifeline } from "#dashboard/parts/picture/lifeline.tsx";
import { Link, Polyline } from "#dashboard/parts/picture/links.tsx";
import { Badge } from "#dashboard/parts/picture/shapes.tsx";
import { timeScale } from "#dashboard/parts/picture/time-lanes.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import type { SupervisionFacts } from "../../../index.ts";
import { Axis, type DrawingProps, Hang, Life, NARROW_WIDTH, Note, Tag } from "./parts.tsx";

export function SupervisionDrawing({ facts, width, height }: DrawingProps<SupervisionFacts>): ReactNode {
  const { isSupervised, restartedUs, hangUs, noticedUs } = facts;
  const isNarrow = width < NARROW_WIDTH;
  const [edge, tagX, tagWidth] = isNarrow ? [8, 28, 108] : [16, 52, 130];
  const [left, right] = [tagX + tagWidth + 10, width - edge - 4];
  const xOf = timeScale(facts, left, right);
  const [top, monitor, server] = [0.13 * height, 0.41 * height, 0.72 * height];
  const trunk = (edge + tagX) / 2;
  const branchTo = (y: number) => [
    { x: trunk, y: top },
    { x: trunk, y },
    { x: tagX, y },
  ];
  return (
    <>
      <Polyline points={branchTo(server)} />
      {isSupervised ? (
        <Polyline points={branchTo(monitor)} tone="good" width={3} />
      ) : (
        <Note at={{ x: tagX + tagWidth / 2, y: monitor + 28 }} tone="bad">
          no supervisor
        </Note>
      )}
      <MonitorLife {...{ facts, left, right, top, monitor }} />
      <Life {...{ left }} right={xOf(hangUs) + 4} y={server} />
      <Hang left={xOf(hangUs)} {...{ right }} y={server} text="hangs" />
      {noticedUs === null ? (
        <Note at={{ x: (xOf(hangUs) + right) / 2, y: server - 28 }} tone="bad">
          nobody checks
        </Note>
      ) : (
        <>
          <Link
            from={{ x: xOf(noticedUs), y: monitor }}
            to={{ x: xOf(noticedUs), y: server - 17 }}
            tone="good"
            width={2.5}
            hasArrow
          />
          <Note at={{ x: xOf(noticedUs) + 8, y: (monitor + server) / 2 - 6 }} anchor="start" tone="good">
            {isNarrow ? "finds it" : "finds the hang"}
          </Note>
        </>
      )}
      <Tag at={{ x: edge, y: top }} width={116} height={34} tone="neutral" fill="plain">
        Supervisor
      </Tag>
      <Tag at={{ x: tagX, y: monitor }} width={tagWidth} tone={restartedUs === null ? "bad" : "good"}>
        health monitor
      </Tag>
      <Tag at={{ x: tagX, y: server }} width={tagWidth} tone="accent">
        config server
      </Tag>
      <Axis {...facts} {...{ left, right }} y={height * 0.96 - 20} />
    </>
  );
}

interface MonitorLifeProps {
  readonly facts: SupervisionFacts;
  readonly left: number;
  readonly right: number;
  /** The heights of the supervisor, which stands to the left of `left`, and of the monitor's lane. */
  readonly top: number;
  readonly monitor: number;
}

function MonitorLife({ facts, left, right, top, monitor }: MonitorLifeProps): ReactNode {
  const { killedUs, restartedUs } = facts;
  const xOf = timeScale(facts, left, right);
  const killed = xOf(killedUs);
  return (
    <>
      <Life {...{ left }} right={killed} y={monitor} />
      {restartedUs === null ? (
        <>
          <Lifeline from={{ x: killed, y: monitor }} to={{ x: right, y: monitor }} life="down" />
          <Note at={{ x: (killed + right) / 2, y: monitor - 15 }} tone="bad">
            stays dead
          </Note>
        </>
      ) : (
        <>
          <Polyline
            points={[
              { x: left / 2, y: top },
              { x: killed, y: top },
              { x: killed, y: monitor - 20 },
            ]}
            tone="good"
            width={2.5}
          />
          <Link
            from={{ x: killed, y: top }}
            to={{ x: killed, y: monitor - 15 }}
            tone="good"
            width={2.5}
            hasArrow
          />
          <Note at={{ x: killed + 10, y: (top + monitor) / 2 - 6 }} anchor="start" tone="good">
            {`restarts it in ${formatDuration(restartedUs - killedUs)}`}
          </Note>
          <Life left={xOf(restartedUs)} {...{ right }} y={monitor} tone="good" />
        </>
      )}
      <Badge at={{ x: killed, y: monitor }} sign="cross" radius={13} />
      <Note at={{ x: killed, y: monitor + 28 }} tone="bad">
        killed
      </Note>
    </>
  );
}
