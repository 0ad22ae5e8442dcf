/** The inspector of a process: its supervisor and name, its actions, and sections that open on request. */
import { type ReactNode, useEffect, useState } from "react";
import type { InspectorAssigns, InspectorSection } from "../../host/assigns/views.ts";
import { SequenceDiagram } from "../parts/sequence-diagram.tsx";
import { uiStore, useUi } from "../state/hooks.ts";
import { setParams } from "../state/ui-store.ts";
import { Actions } from "./inspector-actions.tsx";
import { Facts, keyed, Rows } from "./inspector-facts.tsx";
import { useSession } from "./session-context.tsx";
import { WhyChain } from "./why-chain.tsx";

/** A state that is one term, as an Elixir server's is, is short enough to be open at once. */
function isShortState({ title, rows }: InspectorSection): boolean {
  return title === "State" && rows.length === 1 && rows[0]?.detail === null;
}

export function ProcessInspector({ inspector }: { readonly inspector: InspectorAssigns }): ReactNode {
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
