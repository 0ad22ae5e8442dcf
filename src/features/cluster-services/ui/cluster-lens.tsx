/**
 * The cluster as its members see it: one column per node; in it what the others think of the node, whom it follows, and
 * which jobs of the cluster it runs. Two nodes may disagree, and that is the point.
 */

import type { LensProps } from "../../../web/lens.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { ClusterAssigns, ClusterNode } from "../view/cluster-assigns.ts";
import { JobCell, LeaderCell, OpinionCell, ShareCell } from "./cluster-cells.tsx";
import "./cluster.css";

export function Lens({ assigns, selection, select }: LensProps<"cluster">) {
  if (!assigns.hasServices) return <NoServices />;
  const nodes = assigns.order.flatMap((id) => assigns.nodes[id] ?? []);
  const { alive, leader, jobs } = assigns.standing;
  return (
    <section className="cluster-lens" aria-label="Cluster">
      <ul className="cluster-standing" aria-label="Cluster status">
        {[alive, leader, jobs].map((text) => (text === null ? null : <li key={text}>{text}</li>))}
      </ul>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls can be reached by keys. */}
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
          {jobs === null ? null : <Jobs nodes={nodes} jobs={assigns.jobs} />}
          {assigns.sections.map((section) => (
            <Shared key={section.title} nodes={nodes} section={section} />
          ))}
        </table>
      </section>
    </section>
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
      <button type="button" aria-pressed={isSelected} onClick={() => onSelect(id)}>
        {id}
      </button>
      <span className="cluster-status">{status}</span>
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

function Jobs({ nodes, jobs }: RowsProps & Pick<ClusterAssigns, "jobs">) {
  return (
    <tbody>
      <Title text="Job placement" hint="at most one instance of each job" nodes={nodes} />
      {jobs.map((job) => (
        <tr key={job.id}>
          <th scope="row">{job.id}</th>
          {nodes.map((node) => (
            <JobCell key={node.id} job={job} node={node} />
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

/** The address of a scenario that has these services, with this lens open. */
const SCENARIO_WITH_SERVICES = "#/run/cluster-services?lens=cluster";

function NoServices() {
  const open = () => {
    location.hash = SCENARIO_WITH_SERVICES;
  };
  return (
    <section className="cluster-lens" aria-label="Cluster">
      <EmptyState
        title="This scenario runs no cluster services"
        reason="It has no membership protocol, leader election or job failover to show."
        action={{ label: "Open the failover scenario", onPress: open }}
      />
    </section>
  );
}
