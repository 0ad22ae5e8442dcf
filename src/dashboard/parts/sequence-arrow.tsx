/** The arrow of a message, in the sequence diagram and in every picture that shows messages. */
import type { ReactNode } from "react";
import { headingOn, type Path, pathData, pointOn, translate } from "./picture/geometry.ts";
import type { Tone } from "./picture/tone.ts";

const FATES = ["under way", "delivered", "lost"] as const;
const [HEAD, CROSS] = ["M0 0l-9-4.5v9z", "M-5-5l10 10m0-10l-10 10"];

export type Fate = (typeof FATES)[number];

interface MessageArrowProps extends Path {
  readonly fate: Fate;
  /** Its colour within a `Picture`. */
  readonly tone?: Tone;
  /** A CSS colour in place of the tone's. */
  readonly colour?: string;
  readonly width?: number;
  /** Also when it is delivered, as a reply is in UML. */
  readonly isDashed?: boolean;
  /** The share of its path at which a lost message ends. */
  readonly lostAt?: number;
}

/** It is dashed unless it is delivered, and a lost one ends in a red cross. */
export function MessageArrow(props: MessageArrowProps): ReactNode {
  const { fate, tone = "accent", width = 1.5, isDashed, lostAt = 0.5 } = props;
  const isLost = fate === "lost";
  const path = isLost && lostAt < 1 ? { from: props.from, to: pointOn(props, lostAt) } : props;
  const colour = isLost ? "var(--danger)" : (props.colour ?? "var(--tone)");
  return (
    <g className="sequence-message" data-fate={fate} data-tone={tone} stroke={colour} fill="none">
      <path
        d={pathData(path)}
        strokeWidth={width}
        strokeDasharray={isDashed || fate !== "delivered" ? "5 4" : undefined}
      />
      {isLost ? (
        <path d={CROSS} strokeWidth={2.5} transform={translate(path.to)} />
      ) : (
        <path
          d={HEAD}
          fill={colour}
          strokeWidth={width - 1}
          strokeLinejoin="round"
          transform={`${translate(path.to)} rotate(${headingOn(path, 1).toFixed(0)})`}
        />
      )}
    </g>
  );
}

/** The mark of a picture's legend. */
export function drawLegendArrow(fate: Fate, colour?: string): ReactNode {
  return (
    <MessageArrow
      from={{ x: -11, y: 0 }}
      to={{ x: 11, y: 0 }}
      lostAt={0.7}
      {...{ fate }}
      {...(colour && { colour })}
    />
  );
}

export const MESSAGE_LEGEND = FATES.map((fate) => ({ mark: drawLegendArrow(fate), text: fate }));
