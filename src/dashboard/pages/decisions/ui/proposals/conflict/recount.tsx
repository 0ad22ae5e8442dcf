/** What majority, negotiation and auction make of the vote in view, each with a button that replays the run under it. */
import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import { Button } from "../../../../../parts/widgets/button.tsx";
import { useSession } from "../../../../../state/session-context.tsx";
import type { CoordinationData, Recount } from "../../../view/proposals/assigns.ts";
import { replayWith } from "../current-run.ts";
import { PROTOCOL_TEXT } from "../protocol-text.ts";
import { percent } from "../tally.ts";

/** The protocols that differ most in how they settle a conflict. */
export const CONTRASTED = ["majority", "negotiation", "auction"] as const;

export function reasonUnder(
  protocol: keyof Recount["verdicts"],
  { verdicts, objections, bidShareFor }: Recount,
): string {
  if (bidShareFor === null) return "Nobody gains.";
  if (protocol === "auction") return `Gains are ${percent(bidShareFor)} of all bids.`;
  if (protocol === "negotiation" && objections > 0)
    return `${pluralize(objections, "agent objects", "agents object")}.`;
  if (verdicts[protocol] === "rejected") return "Too few agents agree.";
  return protocol === "majority" ? "Most agents agree." : "Nobody objects.";
}

interface RecountRowProps {
  readonly data: CoordinationData;
  readonly onShow: (proposal: string) => void;
}

export function RecountRow({ data, onShow }: RecountRowProps): ReactNode {
  const session = useSession();
  const { contested, rangeVote } = data;
  const vote = data.conflict?.hasVote ? data.shown : null;
  const recount = vote?.recount;
  if (!recount)
    return (
      <p className="control-row decisions-recount">
        {contested !== null && <Button onPress={() => onShow(contested)}>Recount a contested vote</Button>}
        {rangeVote !== null && rangeVote !== vote?.id && (
          <Button onPress={() => onShow(rangeVote)}>Show the vote on the range</Button>
        )}
      </p>
    );
  return (
    <section className="control-row decisions-recount" aria-label="The same ballots, recounted">
      <h3>The same ballots, recounted</h3>
      <ul className="decisions-protocols">
        {CONTRASTED.map((protocol) => {
          const [{ name }, isInUse] = [PROTOCOL_TEXT[protocol], protocol === data.protocol];
          return (
            <li key={protocol} aria-current={isInUse}>
              <div>
                <p>
                  <b data-verdict={recount.verdicts[protocol]}>{`${name}: ${recount.verdicts[protocol]}`}</b>{" "}
                  <span className="hint">{reasonUnder(protocol, recount)}</span>
                </p>
                <Button
                  pressed={isInUse}
                  hint="Replays this run to the same moment under the protocol"
                  onPress={() => !isInUse && void replayWith(session, data, { protocol })}
                >
                  {isInUse ? "In use" : "Use"}
                  <span className="visually-hidden">{` ${name}`}</span>
                </Button>
              </div>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
