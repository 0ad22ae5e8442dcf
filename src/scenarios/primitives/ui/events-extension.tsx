/** Puts the causal order of the agents' stored events on the Event store tab. */

import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { ExtensionProps } from "#dashboard/page.ts";
import { type CardPanel, defineTable, flagCell, listActionForms } from "#dashboard/parts/panel-types.ts";
import { Panels } from "#dashboard/parts/panels.tsx";
import { EventStoreSlot } from "#dashboard/parts/slots/event-store-slot.ts";
import { usePush } from "#dashboard/parts/widgets/use-push.ts";
import type { CausalOrder } from "../view/causal-order.ts";

export function Extension({ Base, ...props }: ExtensionProps<"events">): ReactNode {
  const order = props.assigns.causalOrder;
  const push = usePush(props);
  return (
    <EventStoreSlot value={order ? <Panels of={[declareOrder(order, (event) => push({ event }))]} /> : null}>
      <Base {...props} />
    </EventStoreSlot>
  );
}

function declareOrder(order: CausalOrder, select: (place: string) => void): CardPanel {
  return {
    title: "Causal order by vector clocks",
    hint: `Of the last two rounds: ${pluralize(order.ordered, "pair")} ordered, ${order.concurrent} concurrent, ${order.misjudged} contradicted by the messages. Select an event to compare the others with it`,
    controls: listActionForms({ set_safeguard: "Switch a safeguard" }),
    table: defineTable({
      rows: order.rows,
      id: (row) => row.place,
      selected: order.rows.find(({ inTruth }) => inTruth === "same")?.place,
      onSelect: (row) => select(row.place),
      columns: {
        Agent: (row) => row.agent,
        Event: ({ isReceipt, round }) =>
          isReceipt ? `receives average ${round}` : `shares weights in round ${round}`,
        "Vector clock": (row) => `[${row.vector.join(" ")}]`,
        "By the clocks": ({ byClocks, inTruth }) => flagCell(byClocks, byClocks !== inTruth),
        "By the messages": (row) => row.inTruth,
      },
      empty: "No round has been stored yet.",
    }),
  };
}
