/**
 * Why the selected event happened. Each step links to its time without closing the panel.
 */
import { useEffect, useState } from "react";
import type { WhyAssigns } from "#worker/assigns/views.ts";
import { Button, IconButton } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import type { WhyListProps } from "../../../parts/widgets/why-list.tsx";
import { sayWhy, whyText } from "../../../parts/widgets/why-messages.ts";
import { WhyStory } from "../../../parts/widgets/why-story.tsx";
import "./why-panel.css";

export interface WhyPanelProps extends Omit<WhyListProps, "why"> {
  readonly why: WhyAssigns | null;
  readonly onClose: () => void;
}

export function WhyPanel({ why, onClose, ...list }: WhyPanelProps) {
  const isKnown = why !== null && why.story.steps.length > 0;
  return (
    <aside className="why-panel" aria-label="Why it happened">
      <header className="why-head">
        <h3>{`${sayWhy("why")}?`}</h3>
        {isKnown ? <CopyButton why={why} /> : null}
        <IconButton label="Close the causal chain" icon={<CloseIcon />} onPress={onClose} />
      </header>
      {isKnown ? (
        <div className="why-body">
          <WhyStory why={why} {...list} />
        </div>
      ) : (
        <NotYet why={why} />
      )}
    </aside>
  );
}

/** Shown while the chain is being computed, or when there is none. */
function NotYet({ why }: { readonly why: WhyAssigns | null }) {
  if (why === null || why.end === "searching")
    return (
      <EmptyState title="Tracing the causes" reason="Replaying this part of the run in the background." />
    );
  return <EmptyState title="No known causes" reason={why.endText} />;
}

const COPIED_MS = 2_000;

function CopyButton({ why }: { readonly why: WhyAssigns }) {
  const [state, setState] = useState<"idle" | "copied" | "failed">("idle");
  useEffect(() => {
    if (state === "idle") return undefined;
    const timer = setTimeout(() => setState("idle"), COPIED_MS);
    return () => clearTimeout(timer);
  }, [state]);
  const copy = () => {
    navigator.clipboard.writeText(whyText(why)).then(
      () => setState("copied"),
      () => setState("failed"),
    );
  };
  const text = sayWhy(state === "idle" ? "copy" : state);
  return (
    <span className="why-copy">
      <Button onPress={copy}>{text}</Button>
      <span className="visually-hidden" role="status">
        {state === "idle" ? "" : text}
      </span>
    </span>
  );
}

function CloseIcon() {
  return (
    <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" focusable="false">
      <path d="M2 2L12 12M12 2L2 12" stroke="currentColor" strokeWidth="1.5" />
    </svg>
  );
}
