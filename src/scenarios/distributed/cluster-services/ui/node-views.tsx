/**
 * The cluster as its members see it. Each node's column shows its leader, the other nodes' opinion of it, and its view of the
 * names, locks and counters. Two nodes may disagree.
 */

import type { PageProps } from "../../../../web/page.ts";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";
import { LeaderCell, OpinionCell, ShareCell } from "./cluster-cells.tsx";
import "./cluster.css";

export function NodeViews({
  assigns,
  selection,
  select,
}: Pick<PageProps<"cluster">, "assigns" | "selection" | "select">) {
  const nodes = assigns.order.flatMap((id) => assigns.nodes[id] ?? []);
  const { alive, leader } = assigns.standing;
  return (
    <div className="card cluster-page">
      <ul className="cluster-standing" aria-label="Cluster status">
        {[alive, leader].map((text) => (text === null ? null : <li key={text}>{text}</li>))}
      </ul>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <section className="cluster-scroll" aria-label="Each node's view" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <td />
              {nodes.map((node) => (
                <NodeHead key={node.id} node={node} isSelected={node.id === selection} onSelect={select} />
              ))}
            </tr>
          </thead>
          {leader === null ? null : <Leaders nodes={nodes} />}
          {alive === null ? null : <Opinions nodes={nodes} />}
          {assigns.sections.map((section) => (
            <Shared key={section.title} nodes={nodes} section={section} />
          ))}
        </table>
      </section>
    </div>
  );
}

interface HeadProps {
  readonly node: ClusterNode;
  readonly isSelected: boolean;
  readonly onSelect: (id: string) => void;
}

function NodeHead({ node: { id, status }, isSelected, onSelect }: HeadProps) {
  return (
    <th scope="col" data-status={status}>
      <button type="button" className="bare-button" aria-pressed={isSelected} onClick={() => onSelect(id)}>
        {id}
      </button>
      <span className="hint cluster-status">{status}</span>
    </th>
  );
}

interface RowsProps {
  readonly nodes: readonly ClusterNode[];
}

function Title({ text, hint, nodes }: RowsProps & { readonly text: string; readonly hint: string }) {
  return (
    <tr className="cluster-title">
      <th scope="rowgroup" colSpan={nodes.length + 1}>
        {text}
        <span> {hint}</span>
      </th>
    </tr>
  );
}

function Leaders({ nodes }: RowsProps) {
  return (
    <tbody>
      <Title text="Leader" hint="as seen by each node" nodes={nodes} />
      <tr>
        <th scope="row">follows</th>
        {nodes.map((node) => (
          <LeaderCell key={node.id} node={node} />
        ))}
      </tr>
    </tbody>
  );
}

function Opinions({ nodes }: RowsProps) {
  return (
    <tbody>
      <Title text="Membership" hint="bar: suspicion level of the failure detector" nodes={nodes} />
      {nodes.map((observer) => (
        <tr key={observer.id}>
          <th scope="row">{`seen by ${observer.id}`}</th>
          {nodes.map((node) => (
            <OpinionCell key={node.id} observer={observer} node={node} />
          ))}
        </tr>
      ))}
    </tbody>
  );
}

function Shared({ nodes, section }: RowsProps & { readonly section: ClusterAssigns["sections"][number] }) {
  return (
    <tbody>
      <Title text={section.title} hint={section.hint} nodes={nodes} />
      {section.rows.map(({ id, cells }) => (
        <tr key={id}>
          <th scope="row">{id}</th>
          {nodes.map((node) => (
            <ShareCell key={node.id} share={cells[node.id]} />
          ))}
        </tr>
      ))}
    </tbody>
  );
}
