/**
 * The versions of one variable, newest first, with time, proposer and the reason for any rollback. It also has two
 * operator actions: roll back the newest change, and block new proposals.
 */

import { useId } from "react";
import type {
  ProposalRow,
  VariableRow,
  VariablesAssigns,
  VersionRow,
} from "../../../../host/assigns/views.ts";
import type { PageProps } from "../../../../web/page.ts";
import { valueText } from "../../../../web/variables/variable-values.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import { useGlide } from "../../../../web/widgets/use-glide.ts";
import { proposerText, skewSentence } from "./proposal-messages.ts";
import "./rollout.css";

/** As many as fit beside the charts; the inspector has them all. */
const SHOWN = 6;

export interface VersionListProps extends Pick<PageProps<"variables">, "select" | "act"> {
  readonly assigns: VariablesAssigns;
  readonly variable: VariableRow;
}

export function VersionList({ assigns, variable, select, act }: VersionListProps) {
  const id = useId();
  const list = useGlide<HTMLOListElement>();
  const { name, title = name, isFrozen, rollbackTo } = variable;
  const versions = assigns.history.filter((version) => version.variable === name).reverse();
  return (
    <section className="card versions" aria-labelledby={id}>
      <header className="control-row versions-head">
        <h3 id={id}>{`Versions of ${title}`}</h3>
        {rollbackTo === null ? null : (
          <Button
            onPress={() => act({ kind: "rollback", target: name })}
          >{`Roll back to v${rollbackTo}`}</Button>
        )}
        <Button onPress={() => act({ kind: isFrozen ? "release" : "freeze", target: name })}>
          {isFrozen ? "Unfreeze" : "Freeze"}
          <span className="visually-hidden">{` ${title}`}</span>
        </Button>
      </header>
      {isFrozen ? (
        <p className="versions-frozen">Frozen: new proposals are refused until it is unfrozen.</p>
      ) : null}
      <ol className="version-list" ref={list}>
        {versions.slice(0, SHOWN).map((version) => (
          <li key={version.version} data-rollback={version.rollback?.reason}>
            <span className="version-name">{`v${version.version}`}</span>
            <span className="version-value data">{valueText(version.value)}</span>
            <span className="number">{formatTime(version.atUs)}</span>
            <span className="version-why">
              <Why version={version} assigns={assigns} select={select} />
            </span>
          </li>
        ))}
      </ol>
      {versions.length > SHOWN ? (
        <p className="versions-older">{`${versions.length - SHOWN} older ones are in the inspector`}</p>
      ) : null}
    </section>
  );
}

interface WhyProps extends Pick<VersionListProps, "assigns" | "select"> {
  readonly version: VersionRow;
}

function Why({ version, assigns, select }: WhyProps) {
  const { proposal: id, rollback, skewUs } = version;
  const proposal = assigns.proposals.find((one) => one.id === id);
  const text = whyText(version, proposal);
  const skew = skewUs === null || id === null ? "" : `; ${skewSentence(skewUs)}`;
  if (id === null || proposal === undefined) return `${text}${skew}`;
  return (
    <>
      <button type="button" className="link-button link-quiet" onClick={() => select(id)}>
        {text}
      </button>
      {rollback === null ? skew : ""}
    </>
  );
}

function whyText({ rollback, proposal, version }: VersionRow, row: ProposalRow | undefined): string {
  if (proposal === null) return "initial value";
  if (rollback === null) {
    if (row === undefined) return "changed";
    const by = proposerText(row.proposer);
    return row.withoutVote ? `set by ${by} without a vote` : `accepted, proposed by ${by}`;
  }
  const who = rollback.reason === "guard" ? "the rollback guard" : "an operator";
  return `${who} rolled back v${version - 1}: value of v${rollback.to}`;
}
