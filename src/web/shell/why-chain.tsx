/** The inspector's causal chain: the causes of the selection's last event, back to the root cause. */
import { languageOf } from "../../analysis/narration/language.ts";
import type { WhyAssigns } from "../../host/assigns/views.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { select, setParams } from "../state/ui-store.ts";
import { sayWhy } from "../widgets/why-messages.ts";
import { WhyStory } from "../widgets/why-story.tsx";
import { useSession } from "./session-context.tsx";

export function WhyChain({ rows: why }: { readonly rows: WhyAssigns | null }) {
  const session = useSession();
  const selection = useUi((state) => state.selection);
  const params = useUi((state) => state.params.inspector);
  if (why === null) return null;
  const unfold = Array.isArray(params?.["unfold"]) ? params["unfold"] : [];
  const title = sayWhy(languageOf(why.level), "why");
  return (
    <section className="inspector-section" aria-label={title} lang={languageOf(why.level)}>
      <h3>{title}</h3>
      <WhyStory
        why={why}
        selected={selection}
        onGo={(event) => {
          select(uiStore, event);
          void session.transport({ kind: "seek_event", event });
        }}
        onSeek={(us) => void session.transport({ kind: "seek", us })}
        onUnfold={(fold) => setParams(uiStore, "inspector", { ...params, unfold: [...unfold, fold] })}
      />
    </section>
  );
}
