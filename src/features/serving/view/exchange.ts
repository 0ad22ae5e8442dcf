/** A user's request as the page shows it: both bodies, and the messages between the processes. */

import { nodeName } from "../../../engine/base/index.ts";
import type { Attempt } from "../model/attempts.ts";
import type { Exchange } from "../model/exchanges.ts";
import { CLIENT, GATEWAY } from "../model/names.ts";

interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentUs: number;
  readonly receivedUs: number | null;
  readonly detail?: string;
}

export interface ExchangeAssigns {
  readonly request: string;
  /** Null while the request is under way. */
  readonly answer: { readonly status: number; readonly body: string } | null;
  readonly lanes: readonly {
    readonly id: string;
    readonly label: string;
    readonly note: string;
    readonly tone?: "bad";
  }[];
  readonly messages: readonly Arrow[];
  readonly phases: readonly { readonly label: string; readonly startUs: number }[];
}

function laneOf({ node, track }: Attempt): string {
  return `${nodeName(node)} ${track}`;
}

function arrowsOf(attempt: Attempt): Arrow[] {
  const { sentUs, endedUs, inference } = attempt;
  if (sentUs === null) return [];
  const replica = laneOf(attempt);
  if (inference === null)
    return [
      { from: GATEWAY, to: replica, kind: "failed call", sentUs, receivedUs: null, detail: attempt.error },
    ];
  return [
    { from: GATEWAY, to: replica, kind: "call", sentUs, receivedUs: inference.receivedUs },
    { from: replica, to: GATEWAY, kind: "reply", sentUs: inference.repliedUs, receivedUs: endedUs },
  ];
}

function phasesOf({ inference, error, queuedUs, sentUs, endedUs, node }: Attempt): ExchangeAssigns["phases"] {
  const isQueuedAtReplica = inference !== null && inference.receivedUs < inference.startedUs;
  const waitUs = queuedUs ?? (isQueuedAtReplica ? inference.receivedUs : undefined);
  const waits =
    waitUs === undefined || queuedUs === sentUs ? [] : [{ label: "Waits for a batch", startUs: waitUs }];
  if (inference === null)
    return [...waits, { label: `${nodeName(node)} failed: ${error}`, startUs: endedUs }];
  return [
    ...waits,
    { label: `Inference, batch of ${inference.batchSize}`, startUs: inference.startedUs },
    { label: "Reply", startUs: inference.repliedUs },
  ];
}

export function showExchange(exchange: Exchange & { readonly node: number }): ExchangeAssigns {
  const { request, sentUs, answer, node } = exchange;
  const attempts = answer?.attempts ?? [];
  const replicas = attempts.map((attempt) => {
    const id = laneOf(attempt);
    return [
      id,
      {
        id,
        label: id,
        note: attempt.error ?? `v${attempt.version}`,
        ...(attempt.error && { tone: "bad" as const }),
      },
    ] as const;
  });
  // Messages take no time where the client and its gateway share a node.
  const crossed = answer?.gateway === undefined ? [] : attempts;
  const response = answer && {
    from: GATEWAY,
    to: CLIENT,
    kind: "response",
    sentUs: crossed.at(-1)?.endedUs ?? answer.atUs,
    receivedUs: answer.atUs,
  };
  return {
    request,
    answer: answer?.response ?? null,
    lanes: [
      { id: CLIENT, label: "You", note: "" },
      { id: GATEWAY, label: "Gateway", note: nodeName(answer?.gateway ?? node) },
      ...new Map(replicas).values(),
    ],
    messages: [
      {
        from: CLIENT,
        to: GATEWAY,
        kind: "request",
        sentUs,
        receivedUs: crossed[0]?.queuedUs ?? crossed[0]?.sentUs ?? sentUs,
      },
      ...attempts.flatMap(arrowsOf),
      ...(response ? [response] : []),
    ],
    phases: attempts.flatMap(phasesOf),
  };
}
