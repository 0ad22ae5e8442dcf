/** The inspector's facts and lists. A reference to another entity links to it. */
import type { ReactNode } from "react";
import type { InspectorAssigns, InspectorSection } from "#worker/assigns/views.ts";
import { uiStore } from "../state/hooks.ts";
import { select } from "../state/ui-store.ts";

export function Facts({ facts }: { readonly facts: InspectorAssigns["facts"] }) {
  if (facts.length === 0) return null;
  return (
    <dl className="inspector-facts">
      {facts.map(({ name, value, target }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd className="data">
            <Door target={target}>{value}</Door>
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function Sections({ sections }: { readonly sections: readonly InspectorSection[] }) {
  return sections.map((section) => (
    <section key={section.title} className="inspector-section">
      <h3>{section.title}</h3>
      <Rows section={section} />
    </section>
  ));
}

export function Rows({ section }: { readonly section: InspectorSection }): ReactNode {
  return (
    <>
      {section.rows.length === 0 ? <p className="hint">{section.empty}</p> : null}
      <ul>
        {keyed(section.rows, (row) => `${row.target} ${row.text}`).map(({ key, item: row }) => (
          <li key={key}>
            <span className="data">
              <Door target={row.target}>{row.text}</Door>
            </span>
            {row.detail === null ? null : <span className="hint data">{row.detail}</span>}
          </li>
        ))}
      </ul>
    </>
  );
}

/** A link that selects `target`, or plain text when there is no target. */
function Door({ target, children }: { readonly target: string | null; readonly children: ReactNode }) {
  if (target === null) return children;
  return (
    <button type="button" className="link-button link-quiet door" onClick={() => select(uiStore, target)}>
      {children}
    </button>
  );
}

/** Items may repeat (two equal messages in a mailbox): the key is the name and how often it came before. */
export function keyed<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
): { key: string; item: Item }[] {
  const seen = new Map<string, number>();
  return items.map((item) => {
    const name = nameOf(item);
    const count = seen.get(name) ?? 0;
    seen.set(name, count + 1);
    return { key: `${name} ${count}`, item };
  });
}
