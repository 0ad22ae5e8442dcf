/** Chooses the node whose console is shown. */
import type { ReactNode } from "react";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { consoleStore } from "./console-store.ts";

export function NodePicker({ assigns: { node, nodes } }: { readonly assigns: ConsoleAssigns }): ReactNode {
  return (
    <select
      aria-label="Node"
      value={node}
      onChange={({ currentTarget }) => consoleStore.setState({ node: currentTarget.value })}
    >
      {nodes.map(({ name, label = name, status }) => (
        <option key={name} value={name}>
          {status === "up" ? label : `${label} (${status})`}
        </option>
      ))}
    </select>
  );
}
