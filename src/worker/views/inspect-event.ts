/** The inspector's page of one event. */

import { formatTime } from "#analysis/figures/numbers.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { isEventId, nodeName } from "#beam/base/index.ts";
import type { EventId } from "#beam/kernel/index.ts";
import { valueText } from "#beam/world/messages.ts";
import type { InspectorAssigns } from "../assigns/views.ts";
import { levelOf, namesOf } from "./names.ts";
import { toldRow } from "./told-rows.ts";
import { recordOf, type WhyContext, whyOf } from "./why-rows.ts";

export function inspectEvent(context: WhyContext, event: EventId): InspectorAssigns {
  const { run, params } = context;
  const id = eventIdText(event.node, event.seq);
  const why = whyOf(context, event);
  const record = recordOf(context, event);
  if (record === undefined) {
    return {
      target: id,
      kind: "event",
      title: `Event ${id}`,
      subtitle: "",
      gone:
        why.end === "searching"
          ? "This event is no longer in the trace. Replaying that part of the run to find it."
          : "This event has not happened in this branch, or the trace no longer holds it.",
      facts: [],
      sections: [],
      actions: [],
      why: why.end === "searching" ? why : null,
    };
  }
  const row = toldRow(run, record, levelOf(params["level"]), namesOf(run).nameOf);
  const actorPid = record.actor === 0 ? null : `<${nodeName(record.node)}.${record.actor}>`;
  const peerPid = record.peer === 0 ? null : `<${nodeName(record.peerNode)}.${record.peer}>`;
  return {
    target: id,
    kind: "event",
    title: "Why?",
    subtitle: `${formatTime(row.atUs)}, on ${row.node}`,
    gone: null,
    facts: [
      { name: "Node", value: row.node, target: row.node },
      { name: "Actor", value: row.actor ?? "the node itself", target: actorPid },
      { name: "Peer", value: row.peer ?? "none", target: peerPid },
      {
        name: "Cause",
        value: row.cause ?? "none",
        target: isEventId(row.cause) ? row.cause : null,
      },
      { name: "Kind", value: row.kind, target: null },
      { name: "Id", value: id, target: null },
    ],
    sections: [
      { title: "Description", rows: [{ text: row.text, detail: null, target: null }], empty: "" },
      {
        title: "Payload",
        rows: [
          { text: valueText(record.payload, 2_000, run.world.scenario.messages), detail: null, target: null },
        ],
        empty: "Nothing.",
      },
    ],
    actions: [],
    why,
  };
}
