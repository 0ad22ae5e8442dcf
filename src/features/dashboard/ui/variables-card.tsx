/** The optimised variables, the form that proposes a value, and the newest proposal. */
import { memo, type ReactNode, useRef, useState } from "react";
import type { PageProps } from "../../../web/page.ts";
import { valueText } from "../../../web/pages/variables/variable-values.ts";
import { Card } from "../../../web/parts/page.tsx";
import type { Tuning } from "../view/tuning.ts";
import { Ballot } from "./ballot.tsx";
import { ProposeForm } from "./propose-form.tsx";
import "./variables-card.css";

interface VariablesCardProps extends Pick<PageProps<"overview">, "act" | "select" | "playing"> {
  readonly tuning: Tuning;
  readonly push: (params: Readonly<Record<string, unknown>>) => void;
}

/** The grid that the card has room for. */
const [COLUMNS, ROWS] = [3, 2];

const WAITS = { electing: "No leader: proposals wait", lost: "No quorum: proposals wait" };

export const VariablesCard = memo(function VariablesCard(props: VariablesCardProps): ReactNode {
  const { tuning, act, select, playing, push } = props;
  const { variables, proposal, quorum } = tuning;
  const [isProposing, setIsProposing] = useState(false);
  // A proposal that was made while the run is paused, and the one that was shown then.
  const [held, setHeld] = useState<{ readonly change: string; readonly after: string | undefined } | null>(
    null,
  );
  if (held !== null && (playing || proposal?.id !== held.after)) setHeld(null);
  const toggle = useRef<HTMLButtonElement>(null);
  const close = (change?: string): void => {
    setIsProposing(false);
    if (change !== undefined) setHeld({ change, after: proposal?.id });
    toggle.current?.focus();
  };
  const header = (
    <>
      <span className="tuned-wait" role="status">
        {quorum === "committing" || variables.length === 0 ? null : WAITS[quorum]}
      </span>
      <button
        ref={toggle}
        type="button"
        className="platform-link"
        aria-expanded={isProposing}
        disabled={variables.length === 0}
        onClick={() => setIsProposing(!isProposing)}
      >
        Propose a value
      </button>
    </>
  );
  return (
    <Card title="Variables" hint={quorum === "committing" ? standingText(tuning) : ""} action={header}>
      <Values {...{ tuning, select }} />
      <div className="ballot" data-open={!isProposing && proposal?.state === "open"}>
        {isProposing ? (
          <ProposeForm {...{ tuning, act, push }} onClose={close} />
        ) : held !== null ? (
          <p role="status">
            <b>Paused.</b> Press Play to put <span className="data">{held.change}</span> to the vote.
          </p>
        ) : proposal === null ? (
          <p className="platform-quiet">
            No proposal yet. An agent makes one when a trial finds a better value.
          </p>
        ) : (
          <Ballot proposal={proposal} select={select} />
        )}
      </div>
    </Card>
  );
});

/** What is on probation, or else what was rolled back. */
function standingText({ variables }: Tuning): string {
  for (const wanted of ["on probation", "rolled back"]) {
    const names = variables.flatMap(({ name, standing }) => (standing === wanted ? name : []));
    if (names.length > 0) return `${names.length === 1 ? names[0] : `${names.length} variables`} ${wanted}`;
  }
  return "";
}

function Values({
  tuning: { variables, subject },
  select,
}: Pick<VariablesCardProps, "tuning" | "select">): ReactNode {
  const shown = variables.filter(({ name }) => subject.includes(name));
  return (
    <div className="tuned" data-crowded={shown.length > COLUMNS * ROWS}>
      {shown.map(({ name, value, version, appliedBy, agents, standing }) => (
        <button
          key={name}
          type="button"
          className="tuned-variable"
          title={`${name} = ${value}, version ${version}${standing ? `, ${standing}` : ""}`}
          onClick={() => select(name)}
        >
          <span className="data">{name}</span>{" "}
          <span>
            <b className="number">{valueText(value)}</b>{" "}
            <span className="platform-quiet">
              {`v${version}${appliedBy < agents ? ` · ${appliedBy} of ${agents}` : ""}`}
            </span>
          </span>
        </button>
      ))}
    </div>
  );
}
