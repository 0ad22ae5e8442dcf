/** Puts the causal order of the agents' stored events on the Event store tab. */

import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { ExtensionProps, PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Picture } from "../../../web/picture/picture.tsx";
import { EventStoreSlot } from "../../../web/slots/event-store-slot.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import type { CausalOrder } from "../view/causal-order.ts";
import { ClocksPanel } from "./clocks-panel.tsx";
import "./primitives.css";

export function Extension({ Base, ...props }: ExtensionProps<"events">): ReactNode {
  const order = props.assigns.causalOrder;
  return (
    <EventStoreSlot value={order ? <CausalOrderCard {...props} order={order} /> : null}>
      <Base {...props} />
    </EventStoreSlot>
  );
}

function CausalOrderCard(props: PageProps<"events"> & { readonly order: CausalOrder }): ReactNode {
  const { order, playing, drawTimeUs } = props;
  const push = usePush(props);
  const counts = `${pluralize(order.ordered, "pair")} ordered, ${order.concurrent} concurrent, ${order.misjudged} contradicted by the messages`;
  return (
    <Card title="Causal order by vector clocks" hint={counts}>
      <div className="causal-order">
        <Picture
          label="Stored events and their vector clocks"
          description={`Of the last two rounds: ${counts}.`}
          wide={{ width: 960, height: 240 }}
          narrow={{ width: 340, height: 240 }}
          {...{ playing, drawTimeUs }}
        >
          {(area) => <ClocksPanel {...{ order, area }} onSelect={(event) => push({ event })} />}
        </Picture>
      </div>
    </Card>
  );
}
