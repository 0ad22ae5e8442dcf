/** The inspector's causal chain: the causes of the selection's last event, back to the root cause. */

import type { ReactNode } from "react";
import type { WhyAssigns } from "#worker/assigns/views.ts";
import { Button } from "../parts/widgets/button.tsx";
import { unbroken } from "../parts/widgets/format.ts";
import { sayWhy } from "../parts/widgets/why-messages.ts";
import { WhyStory } from "../parts/widgets/why-story.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { select, setPage, setParams } from "../state/ui-store.ts";

interface WhyChainProps {
  readonly rows: WhyAssigns | null;
  readonly mechanism: readonly string[] | undefined;
  readonly proposal?: string | undefined;
  /** What goes behind Raw trace. */
  readonly children?: ReactNode;
}

function showVote(proposal: string): void {
  select(uiStore, null);
  setParams(uiStore, "coordination", { proposal });
  setPage(uiStore, "coordination");
}

export function WhyChain({ rows: why, mechanism, proposal, children }: WhyChainProps) {
  const session = useSession();
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params.inspector);
  if (why === null && mechanism === undefined) return null;
  const unfold = Array.isArray(params?.["unfold"]) ? params["unfold"] : [];
  const title = sayWhy("why");
  return (
    <section className="inspector-section" aria-label={title}>
      <h3 className={why?.event === selection ? "visually-hidden" : undefined}>{title}</h3>
      {proposal !== undefined && (
        <p>
          <Button onPress={() => showVote(proposal)}>Show the vote and its evidence</Button>
        </p>
      )}
      {mechanism && (
        <ol className="why-mechanism" aria-label="Mechanism">
          {mechanism.map((text) => (
            <li key={text}>{unbroken(text)}</li>
          ))}
        </ol>
      )}
      {mechanism && why && <h3>Chain of events</h3>}
      {why && (
        <WhyStory
          why={why}
          selected={selection}
          onGo={(event) => {
            select(uiStore, event);
            void session.transport({ kind: "seek_event", event });
          }}
          onSeek={(us) => void session.transport({ kind: "seek", us })}
          onUnfold={(fold) => setParams(uiStore, "inspector", { ...params, unfold: [...unfold, fold] })}
        >
          {children}
        </WhyStory>
      )}
    </section>
  );
}
