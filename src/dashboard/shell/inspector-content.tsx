/** The inspector's content for the selection: facts, actions and causes. */
import { type ReactNode, useEffect, useState } from "react";
import type { InspectorAssigns, InspectorSection } from "#worker/assigns/views.ts";
import { SequenceDiagram } from "../parts/sequence-diagram.tsx";
import { useCloseOnBack } from "../parts/widgets/use-close-on-back.ts";
import { PHONE, useMedia } from "../parts/widgets/use-media.ts";
import { uiStore, useAssigns, useUi } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { select, setParams } from "../state/ui-store.ts";
import { Actions } from "./inspector-actions.tsx";
import { Facts, keyed, Rows, Sections } from "./inspector-facts.tsx";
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

// The inspector of a process: its supervisor and name, its actions, and sections that open on request.

/** A state that is one term, as an Elixir server's is, is short enough to be open at once. */
function isShortState({ title, rows }: InspectorSection): boolean {
  return title === "State" && rows.length === 1 && rows[0]?.detail === null;
}

function ProcessInspector({ inspector }: { readonly inspector: InspectorAssigns }): ReactNode {
  const { facts, sections, messages, why, mechanism } = inspector;
  // A page can ask for one section by its title.
  const asked = useUi((state) => String(state.params.inspector?.["section"]).toLowerCase());
  const details = facts.filter(({ isDetail }) => isDetail);
  return (
    <>
      <Facts facts={facts.filter(({ isDetail }) => !isDetail)} />
      <Actions inspector={inspector} />
      <div key={asked}>
        {keyed(sections, ({ title }) => title).map(({ key, item }) => (
          <Fold
            key={key}
            title={item.title}
            isAsked={asked === item.title.toLowerCase()}
            startsOpen={isShortState(item)}
          >
            <Rows section={item} />
          </Fold>
        ))}
        <Fold title="Messages" isAsked={asked === "messages"}>
          <Messages messages={messages} />
        </Fold>
        {details.length === 0 ? null : (
          <Fold title="Details">
            <Facts facts={details} />
          </Fold>
        )}
      </div>
      {why?.story.origin === null || inspector.gone !== null ? (
        <WhyChain rows={why} mechanism={mechanism} />
      ) : null}
    </>
  );
}

function askForMessages(messages: boolean): void {
  setParams(uiStore, "inspector", { ...uiStore.getState().params.inspector, messages });
}

/** The worker looks for messages only while this is mounted. A page may replace the inspector's parameters meanwhile. */
function Messages({ messages }: Pick<InspectorAssigns, "messages">): ReactNode {
  const session = useSession();
  const params = useUi((state) => state.params.inspector);
  useEffect(() => {
    if (params?.["messages"] !== true) askForMessages(true);
  }, [params]);
  useEffect(() => () => askForMessages(false), []);
  if (messages === undefined) return null;
  if (messages.arrows.length === 0) return <p className="hint">None recently.</p>;
  return (
    <SequenceDiagram {...messages} onGo={(event) => void session.transport({ kind: "seek_event", event })} />
  );
}

function reveal(section: HTMLElement | null): void {
  section?.scrollIntoView({ block: "nearest" });
}

/** A closed section renders nothing, because its rows would change with every frame. */
function Fold(props: {
  readonly title: string;
  readonly startsOpen?: boolean;
  /** It starts open and in view. */
  readonly isAsked?: boolean;
  readonly children: ReactNode;
}): ReactNode {
  const [isOpen, setIsOpen] = useState(props.startsOpen === true || props.isAsked === true);
  return (
    <details
      ref={props.isAsked ? reveal : undefined}
      className="inspector-fold"
      open={isOpen}
      onToggle={(event) => setIsOpen(event.currentTarget.open)}
    >
      <summary>{props.title}</summary>
      {isOpen ? <div className="inspector-section">{props.children}</div> : null}
    </details>
  );
}
