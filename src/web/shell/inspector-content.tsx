/** The inspector's content for the selection: facts, actions and causes. */
import { useState } from "react";
import type { InspectorAssigns } from "../../host/assigns/views.ts";
import { uiStore, useAssigns, useUi } from "../state/hooks.ts";
import { select } from "../state/ui-store.ts";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import { PHONE, useMedia } from "../widgets/use-media.ts";
import { Actions } from "./inspector-actions.tsx";
import { Facts, Sections } from "./inspector-facts.tsx";
import { ProcessInspector } from "./inspector-process.tsx";
import { WhyChain } from "./why-chain.tsx";

export function InspectorContent({ selection }: { readonly selection: string }) {
  const inspector = useAssigns("inspector", (assigns) => assigns);
  // A sheet that a link, a reload or Back has opened gets no history entry: that would drop the entries for Forward.
  const [isOpenedByUser] = useState(() => navigator.userActivation?.isActive !== false);
  useCloseOnBack(() => select(uiStore, null), useMedia(PHONE) && isOpenedByUser);
  // The worker answers a selection one frame later; until then the content is stale.
  if (inspector === null || inspector.target !== selection)
    return <div className="inspector-body" aria-busy="true" />;
  return (
    <div className="inspector-body">
      <header>
        <h2 className="inspector-title">{inspector.title}</h2>
        <p className="hint">{inspector.subtitle}</p>
      </header>
      {inspector.about === undefined ? null : <p>{inspector.about}</p>}
      {inspector.gone === null ? null : (
        <p className="callout callout-danger inspector-gone">{inspector.gone}</p>
      )}
      {inspector.kind === "process" ? (
        <ProcessInspector inspector={inspector} />
      ) : (
        <Body inspector={inspector} />
      )}
    </div>
  );
}

function Body({ inspector }: { readonly inspector: InspectorAssigns }) {
  // The events page already shows this chain beside its log, except on a phone, where this sheet covers it.
  const isPhone = useMedia(PHONE);
  const isEventsPage = useUi((state) => state.lens === "events");
  const isToldBesides = isEventsPage && !isPhone && inspector.kind === "event";
  // An event is selected to learn its causes, so its pids and payload are part of the raw trace.
  const isRaw = inspector.kind === "event" && inspector.why !== null;
  const raw = isRaw && (
    <>
      <Facts facts={inspector.facts} />
      <Sections sections={inspector.sections} />
    </>
  );
  return (
    <>
      <Actions inspector={inspector} />
      {!isRaw && <Facts facts={inspector.facts} />}
      <WhyChain
        rows={isToldBesides ? null : inspector.why}
        mechanism={inspector.mechanism}
        proposal={inspector.proposal}
      >
        {raw}
      </WhyChain>
      {isToldBesides && raw && (
        <details className="story-raw" open={inspector.mechanism === undefined}>
          <summary>Raw record</summary>
          {raw}
        </details>
      )}
      {!isRaw && <Sections sections={inspector.sections} />}
    </>
  );
}
