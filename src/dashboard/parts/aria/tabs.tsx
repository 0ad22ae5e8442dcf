/** Tabs on React Aria. `Tabs` adds no box of its own, so the list and the panel are laid out by its parent. */
import type { ReactNode } from "react";
import { TabList as AriaTabList, Tabs as AriaTabs, Tab } from "react-aria-components";
import "./tabs.css";

export { TabPanel } from "react-aria-components";

interface TabsProps<Id extends string> {
  readonly tab: Id;
  readonly onChoose: (tab: Id) => void;
  /** A `TabList`, and a `TabPanel` whose id is `tab`. */
  readonly children: ReactNode;
}

export function Tabs<Id extends string>({ tab, onChoose, children }: TabsProps<Id>): ReactNode {
  return (
    <AriaTabs className="tabs" selectedKey={tab} onSelectionChange={(key) => onChoose(key as Id)}>
      {children}
    </AriaTabs>
  );
}

interface TabListProps {
  readonly label: string;
  readonly tabs: readonly (readonly [id: string, title: string])[];
}

export function TabList({ label, tabs }: TabListProps): ReactNode {
  return (
    <AriaTabList className="tab-list" aria-label={label}>
      {tabs.map(([id, title]) => (
        <Tab key={id} id={id}>
          {title}
        </Tab>
      ))}
    </AriaTabList>
  );
}
