/** The cells of the cluster table: each has a small icon and a text equivalent. */

import type { GlyphState } from "../../../../web/widgets/glyph-shapes.ts";
import { StateGlyph } from "../../../../web/widgets/state-glyph.tsx";
import type { ClusterMemberStatus, ClusterNode, ClusterShare } from "../view/cluster-assigns.ts";

const MEMBER_GLYPH: Readonly<Record<ClusterMemberStatus, GlyphState | null>> = {
  alive: "running",
  suspect: "candidate",
  dead: "crashed",
  left: "suspended",
  unknown: null,
};

export function OpinionCell({
  observer,
  node,
}: {
  readonly observer: ClusterNode;
  readonly node: ClusterNode;
}) {
  if (observer.id === node.id) return <td className="cluster-self">self</td>;
  const opinion = node.opinions[observer.id];
  if (opinion === undefined) return <td className="cluster-none">–</td>;
  const { member, suspicion } = opinion;
  return (
    <td data-member={member}>
      <Fact glyph={MEMBER_GLYPH[member]} text={member} />
      {suspicion === null ? null : (
        <span className="cluster-suspicion" aria-hidden="true">
          <span style={{ width: `${suspicion * 10}%` }} data-full={suspicion >= 10 || undefined} />
        </span>
      )}
    </td>
  );
}

/** Labels for the election phases of a node that has no leader. */
const PHASE_WORDS: Readonly<Record<string, string>> = {
  asking: "polling",
  pre_candidate: "polling",
  candidate: "candidate",
};

export function LeaderCell({ node: { id, election } }: { readonly node: ClusterNode }) {
  if (election === null) return <td className="cluster-none">–</td>;
  const { leader, term, phase } = election;
  if (leader === null)
    return (
      <td data-member="suspect">
        none<small>{PHASE_WORDS[phase] ?? "waiting"}</small>
      </td>
    );
  return (
    <td>
      {leader === id ? <Fact glyph="leader" text="self" /> : leader}
      <small>{`term ${term}`}</small>
    </td>
  );
}

export function ShareCell({ share }: { readonly share: ClusterShare | undefined }) {
  if (share === undefined) return <td />;
  return <td>{share.isHere ? <Fact glyph="running" text={share.text} /> : share.text}</td>;
}

function Fact({ glyph, text }: { readonly glyph: GlyphState | null; readonly text: string }) {
  return (
    <span className="cluster-fact">
      {glyph === null ? null : <StateGlyph kind="worker" state={glyph} size={14} />}
      {text}
    </span>
  );
}
