/** The optimised variables, the form that proposes a value, and the proposal with each agent's evaluation and vote. */
import { memo, type ReactNode, type SyntheticEvent, useRef, useState } from "react";
import type { ProposalReading, VariableReading } from "../../../platform/cluster/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { valueText } from "../../../web/pages/variables/variable-values.ts";
import { type Field, parseField, rangeText } from "../../../web/parts/form-fields.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import type { OverviewData } from "../view/assigns.ts";
import { lossChangeText, STATE_WORDS, tallyText, voteKind, voteText } from "../view/messages.ts";
import { openPage } from "./page-elements.tsx";
import "./variables-card.css";

type VariablesCardProps = Pick<OverviewData, "variables" | "proposal"> &
  Pick<LensProps<"overview">, "act" | "select">;

export const VariablesCard = memo(function VariablesCard(props: VariablesCardProps): ReactNode {
  const { variables, proposal, act, select } = props;
  const [isProposing, setIsProposing] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setIsProposing(false);
    toggle.current?.focus();
  };
  const button = (
    <button
      ref={toggle}
      type="button"
      className="button"
      aria-expanded={isProposing}
      disabled={variables.length === 0}
      onClick={() => setIsProposing(!isProposing)}
    >
      Propose a value
    </button>
  );
  return (
    <Card title="Variables" action={button}>
      <div className="tuned">
        {isProposing ? (
          <ProposeForm variables={variables} act={act} onClose={close} />
        ) : (
          variables.map(({ name, value, version, appliedBy, agents }) => (
            <button key={name} type="button" className="tuned-variable" onClick={() => select(name)}>
              <span className="data">{name}</span> <b className="number">{valueText(value)}</b>{" "}
              <span className="platform-quiet">{`v${version} · used by ${appliedBy}/${agents}`}</span>
            </button>
          ))
        )}
      </div>
      <div className="ballot" data-open={proposal?.state === "open"}>
        {proposal === null ? (
          <p className="platform-quiet">No proposal yet. An agent makes one when a trial lowers its loss.</p>
        ) : (
          <Ballot proposal={proposal} select={select} />
        )}
      </div>
    </Card>
  );
});

interface ProposeFormProps extends Pick<VariablesCardProps, "variables" | "act"> {
  readonly onClose: () => void;
}

function fieldOf({ name, spec }: VariableReading): Field {
  if (spec.type !== "float" && spec.type !== "integer") return { name, label: name, type: "text" };
  return {
    name,
    label: name,
    type: spec.type === "float" ? "number" : "integer",
    min: spec.min,
    max: spec.max,
  };
}

/** Typing replaces the suggested value, and Enter proposes it. */
function selectOnMount(input: HTMLInputElement | null): void {
  input?.focus();
  input?.select();
}

/** It opens on a proposal that can be sent as it is. */
function ProposeForm({ variables, act, onClose }: ProposeFormProps): ReactNode {
  const textFor = (wanted: string): string => {
    const value = variables.find(({ name }) => name === wanted)?.value ?? "";
    return wanted !== "batch_size" ? String(value) : value === 128 ? "32" : "128";
  };
  const [draft, setDraft] = useState({ name: "batch_size", text: textFor("batch_size"), error: "" });
  const variable = variables.find(({ name }) => name === draft.name);
  if (variable === undefined) return null;
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    const parsed = parseField(fieldOf(variable), draft.text);
    if ("error" in parsed) setDraft({ ...draft, error: parsed.error });
    else if (parsed.value === variable.value)
      setDraft({ ...draft, error: `${variable.name} is ${draft.text} already.` });
    else {
      act({ kind: "propose", target: variable.name, value: parsed.value });
      onClose();
    }
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: Escape in any of its controls closes the form.
    <form
      className="tuned-form"
      aria-label="Propose a value"
      onSubmit={submit}
      onKeyDown={(event) => event.key === "Escape" && onClose()}
    >
      <select
        aria-label="Variable"
        value={draft.name}
        onChange={({ target }) => setDraft({ name: target.value, text: textFor(target.value), error: "" })}
      >
        {variables.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <input
        ref={selectOnMount}
        aria-label="New value"
        aria-invalid={draft.error !== ""}
        inputMode="decimal"
        value={draft.text}
        onChange={({ target }) => setDraft({ ...draft, text: target.value, error: "" })}
      />
      <button type="submit" className="button button-primary">
        Propose
      </button>
      <Button onPress={onClose}>Cancel</Button>
      <p className="platform-quiet" role="status" data-error={draft.error !== ""}>
        {draft.error || `Now ${valueText(variable.value)}. Allowed: ${rangeText(fieldOf(variable))}.`}
      </p>
    </form>
  );
}

/** With more voters than this, a vote is a segment of a bar without text. */
const LABELLED_VOTES_MAX = 12;
const VOTE_RULE =
  "An agent trains with both values. It votes for the new one only if its validation loss is significantly lower.";
const SIGNS = { accept: "✓", reject: "✕", abstain: "–", evaluating: "?", silent: "" };

interface BallotProps extends Pick<VariablesCardProps, "select"> {
  readonly proposal: ProposalReading;
}

function Ballot({ proposal, select }: BallotProps): ReactNode {
  const { id, state, changes, by, votes } = proposal;
  const isLabelled = votes.length <= LABELLED_VOTES_MAX;
  const wanted = changes.map(
    (one) =>
      `${one.variable} ${valueText(one.baseValue)} → ${valueText(one.value)}${one.proposedValue === undefined ? "" : ` (proposed: ${valueText(one.proposedValue)})`}`,
  );
  return (
    <>
      <div className="ballot-head">
        <p>
          <b>{STATE_WORDS[state]}:</b> <span className="data">{wanted.join(", ")}</span>{" "}
          <span className="platform-quiet">by {by === "user" ? "you" : by}</span>
        </p>
        <span className="ballot-links">
          <button type="button" className="platform-link" onClick={() => select(id)}>
            Why?
          </button>
          <button
            type="button"
            className="platform-link"
            onClick={() => openPage("events", { tab: "store", correlation: id })}
          >
            Follow events
          </button>
        </span>
      </div>
      <ol className="ballot-votes" aria-label="Votes" data-labelled={isLabelled}>
        {votes.map((vote) => (
          <li key={vote.agent} data-vote={voteKind(vote)} title={`${vote.agent} ${voteText(vote)}`}>
            <span className="visually-hidden">{`${vote.agent} ${voteText(vote)}`}</span>
            {isLabelled ? (
              <span aria-hidden="true">
                <b>{`${vote.agent.replace("agent_", "")} ${SIGNS[voteKind(vote)]}`}</b>
                <span className="ballot-change">{lossChangeText(vote)}</span>
              </span>
            ) : null}
          </li>
        ))}
      </ol>
      <p className="ballot-tally platform-quiet">
        {tallyText(proposal)}
        {isLabelled ? (
          <span className="ballot-change" title={VOTE_RULE}>
            Δ loss; ✓ if significant
          </span>
        ) : null}
      </p>
    </>
  );
}
