/** The top of a debt's tab: its news, one button, what the debt and its fix are, and a picture of the running system. */
import type { ReactNode } from "react";
import type { Action } from "../../../host/protocol.ts";
import { type TopicAction, TopicBar, type TopicOutcome } from "../../../web/picture/topic.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { STAGE_TITLES } from "../phases.ts";
import "./roadmap.css";
import "./debt.css";

interface DebtProps {
  readonly debt: string;
  readonly fix: string;
  readonly isPaid: boolean;
  readonly outcome: TopicOutcome;
  /** What provokes the debt. Once it has its result, it is left out, and the button offers the other stage. */
  readonly probe?: TopicAction | undefined;
  readonly act: (action: Action) => void;
  readonly children: ReactNode;
}

export function Debt({ debt, fix, isPaid, outcome, probe, act, children }: DebtProps): ReactNode {
  const stage = isPaid ? 0 : STAGE_TITLES.length - 1;
  const contrast = {
    label: isPaid ? "Roll back to stage 0" : `Apply stage ${stage}`,
    onPress: () => act({ kind: "apply_stage", target: "network", stage }),
  };
  const side = (title: string, text: string, isRunning: boolean): ReactNode => (
    <div data-running={isRunning}>
      <dt>
        {title} {isRunning ? <span>running now</span> : null}
      </dt>
      <dd>{text}</dd>
    </div>
  );
  return (
    <div className="card roadmap-frame">
      <TopicBar outcome={outcome} action={probe ?? contrast} />
      <div className="debt">
        <dl className="debt-sides" data-paid={isPaid}>
          {side("The debt", debt, !isPaid)}
          {side("The fix", fix, isPaid)}
        </dl>
        {children}
      </div>
    </div>
  );
}

export function NoPlatform(): ReactNode {
  return (
    <EmptyState
      title="No node of the platform is running"
      reason="This page needs a running node of the scenario “Multi-agent platform”, or of one built on it."
    />
  );
}
