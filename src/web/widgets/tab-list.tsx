/**
 * Tabs as the ARIA practices describe them: one stop for the Tab key, arrows choose. The panel they belong to has the id
 * `${id}-panel` and is labelled by `${id}-${tab}`.
 */
import type { KeyboardEvent } from "react";
import "./tab-list.css";

interface TabListProps<Tab extends string> {
  readonly id: string;
  readonly label: string;
  readonly tabs: readonly (readonly [tab: Tab, title: string])[];
  readonly tab: Tab;
  readonly onChoose: (tab: Tab) => void;
}

export function TabList<Tab extends string>({ id, label, tabs, tab, onChoose }: TabListProps<Tab>) {
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = tabs.findIndex(([value]) => value === tab);
    const [next] = tabs[(at + step + tabs.length) % tabs.length] ?? [tab];
    onChoose(next);
    document.getElementById(`${id}-${next}`)?.focus();
  };
  return (
    <div className="tab-list" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(([value, title]) => (
        <button
          key={value}
          type="button"
          role="tab"
          id={`${id}-${value}`}
          aria-selected={value === tab}
          aria-controls={`${id}-panel`}
          tabIndex={value === tab ? 0 : -1}
          onClick={() => onChoose(value)}
        >
          {title}
        </button>
      ))}
    </div>
  );
}
