/** Be an agent: what the presenter and the phones tell each other. */

export type Choice = "accept" | "reject";
type Decision = Choice | "abstain";

export interface AgentMessage {
  readonly round: number;
  readonly choice: Choice;
}

export interface Motion {
  readonly proposal: number;
  readonly changes: readonly { readonly variable: string; readonly from: string; readonly to: string }[];
}

export interface AgentShared {
  /** The ballot that is waiting for the students. */
  readonly open:
    | (Motion & {
        readonly round: number;
        readonly leftSeconds: number;
        readonly metric: string;
        readonly isMaximized: boolean;
      })
    | null;
  readonly last: (Motion & { readonly result: string }) | null;
}

export interface AgentOwn {
  /** Null while the run has no agents to play. */
  readonly agent: string | null;
  /** Null if the agent has no vote in the open ballot. */
  readonly seat: {
    readonly measured: { readonly current: number; readonly proposed: number } | null;
    readonly own: Decision | null;
  } | null;
  readonly choice: Choice | null;
  /** What became of the student's vote in the last ballot. */
  readonly report: string;
}

export const VOTE_WORDS: Readonly<Record<Decision, string>> = {
  accept: "for",
  reject: "against",
  abstain: "to abstain",
};

export function changesText({ changes }: Motion): string {
  return changes.map(({ variable, from, to }) => `${variable} ${from}\u00a0→\u00a0${to}`).join(", ");
}
