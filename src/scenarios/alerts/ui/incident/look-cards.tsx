/** The available inspections, by server. One that has been made stays open and shows current values. */
import { useEffect, useRef, useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import type { IncidentAssigns } from "../../view/incident-assigns.ts";
import { goOnIn, useIncident } from "./incident-context.ts";
import { filled, WORDS } from "./messages.ts";

const SIDES = ["mail", "work", "line"] as const;
export type Side = "calls" | (typeof SIDES)[number];
type IncidentFinding = IncidentAssigns["findings"][number];
type Figures = IncidentFinding["rows"][number]["figures"];

interface LookCardsProps {
  readonly incident: IncidentAssigns;
  readonly left: number;
}

export function LookCards({ incident: { servers, findings }, left }: LookCardsProps) {
  const calls = findings.find(({ look }) => look === "calls");
  return (
    <>
      {calls === undefined ? <LookButton look="calls" left={left} text={WORDS.callsLook} /> : null}
      <ul className="incident-servers">
        {servers.map((server) => (
          <li key={server}>
            <h4>{server}</h4>
            <dl>
              {calls === undefined ? null : <Row side="calls" finding={calls} server={server} />}
              {SIDES.map((side) => {
                const look = `${server}.${side}`;
                const finding = findings.find((one) => one.look === look);
                return <Row key={side} side={side} server={server} finding={finding} left={left} />;
              })}
            </dl>
          </li>
        ))}
      </ul>
    </>
  );
}

interface RowProps {
  readonly side: Side;
  readonly server: string;
  readonly finding: IncidentFinding | undefined;
  readonly left?: number;
}

/** The result replaces the button, so it takes over the keyboard focus. */
function Row({ side, server, finding, left = 0 }: RowProps) {
  const found = useRef<HTMLElement>(null);
  const [wasClosed] = useState(finding === undefined);
  const isOpen = finding !== undefined;
  useEffect(() => {
    if (isOpen && wasClosed) found.current?.focus();
  }, [isOpen, wasClosed]);
  const figures = finding?.rows.find((row) => row.server === server)?.figures;
  return (
    <div>
      <dt>{WORDS[side]}</dt>
      <dd ref={found} tabIndex={-1}>
        {figures === undefined ? (
          <LookButton
            look={`${server}.${side}`}
            left={left}
            text={WORDS.look}
            about={`${WORDS[side]}, ${server}`}
          />
        ) : (
          foundText(side, figures)
        )}
      </dd>
    </div>
  );
}

interface LookButtonProps {
  readonly look: string;
  readonly left: number;
  readonly text: string;
  readonly about?: string;
}

function LookButton({ look, left, text, about }: LookButtonProps) {
  const { place } = useIncident();
  return (
    <Button
      disabled={left === 0}
      hint={WORDS.lookHint}
      onPress={() => goOnIn(place, { looks: [...place.looks, look] })}
    >
      {text}
      <span className="visually-hidden">
        {about === undefined ? "" : `: ${about}`}. {WORDS.lookHint}
      </span>
      <span className="hint" aria-hidden="true">
        −1
      </span>
    </Button>
  );
}

export function foundText(side: Side, figures: Figures): string {
  if (side === "work" && figures["handled"] === 0) return WORDS.workNone;
  return filled(WORDS[`${side}Found`], figures);
}
