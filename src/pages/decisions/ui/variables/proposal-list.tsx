/** The pipeline of proposals, newest first, for all variables or one. */
import { useId, useState } from "react";
import type { ProposalRow, VariablesAssigns } from "../../../../host/assigns/views.ts";
import { uiStore, useRun } from "../../../../web/state/hooks.ts";
import { setPage, setParams } from "../../../../web/state/ui-store.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { useGlide } from "../../../../web/widgets/use-glide.ts";
import { ProposalItem } from "./proposal-item.tsx";

/** As many as fit a screen; older ones are one button away. */
const SHOWN_FIRST = 5;

export interface ProposalListProps {
  readonly assigns: VariablesAssigns;
  readonly selection: string | null;
  readonly select: (target: string | null) => void;
  /** The variable to which the list is limited; "" for all. */
  readonly filter: string;
  readonly onFilter: (variable: string) => void;
}

export function ProposalList({ assigns, selection, select, filter, onFilter }: ProposalListProps) {
  const id = useId();
  const hasProposalsTab = useRun((run) => run.features !== undefined);
  const [all, setAll] = useState(false);
  const list = useGlide<HTMLOListElement>();
  const matching = assigns.proposals.filter(
    ({ changes }) => filter === "" || changes.some(({ variable }) => variable === filter),
  );
  const shown = all ? matching : matching.slice(0, SHOWN_FIRST);
  return (
    <section className="proposals" aria-labelledby={`${id}-title`}>
      <header className="control-row proposals-head">
        <h3 id={`${id}-title`}>Proposals</h3>
        <span className="hint">{countText(assigns.proposals, matching)}</span>
        <label className="proposals-filter" htmlFor={id}>
          of
          <select id={id} value={filter} onChange={(event) => onFilter(event.currentTarget.value)}>
            <option value="">all variables</option>
            {assigns.order.map((name) => (
              <option key={name} value={name}>
                {assigns.variables[name]?.title ?? name}
              </option>
            ))}
          </select>
        </label>
      </header>
      {matching.length === 0 ? (
        <NoProposals filter={assigns.variables[filter]?.title ?? filter} onClear={() => onFilter("")} />
      ) : (
        <ol className="proposal-list" ref={list} aria-label="Proposals, newest first">
          {shown.map((proposal) => (
            <ProposalItem
              key={proposal.id}
              proposal={proposal}
              selected={proposal.id === selection}
              onSelect={() => select(proposal.id)}
              onShowVote={hasProposalsTab ? () => showVote(proposal.id) : undefined}
            />
          ))}
        </ol>
      )}
      {matching.length > SHOWN_FIRST ? (
        <Button onPress={() => setAll(!all)}>
          {all ? `Show the newest ${SHOWN_FIRST} only` : `Show ${matching.length - SHOWN_FIRST} older`}
        </Button>
      ) : null}
    </section>
  );
}

function showVote(proposal: string): void {
  setParams(uiStore, "coordination", { proposal });
  setPage(uiStore, "coordination");
}

function NoProposals({ filter, onClear }: { readonly filter: string; readonly onClear: () => void }) {
  if (filter !== "")
    return (
      <EmptyState
        title={`No proposal for ${filter}`}
        reason="Only other variables have proposals so far."
        action={{ label: "Show all variables", onPress: onClear }}
      />
    );
  return (
    <EmptyState
      title="No proposals yet"
      reason="An agent makes a proposal when its measurements favour another value. To make one yourself, use “Propose a value” above."
    />
  );
}

function countText(all: readonly ProposalRow[], matching: readonly ProposalRow[]): string {
  const open = matching.filter((proposal) => proposal.status === "open").length;
  const count = matching.length === all.length ? `${all.length}` : `${matching.length} of ${all.length}`;
  return `${count}, ${open} open, newest first`;
}
