/** The Primitives page: put a primitive under stress, then switch its safeguard off and see what it had prevented. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { Safeguard } from "../model/names.ts";
import { ARRIVALS, arrivalsUsOf, TASKS_PER_MINUTE } from "../parameters.ts";
import type { PrimitivesData } from "../view/primitives-view.ts";
import { BarrierPanel } from "./barrier-panel.tsx";
import { BudgetPanel } from "./budget-panel.tsx";
import { ClocksPanel } from "./clocks-panel.tsx";
import { LockPanel } from "./lock-panel.tsx";
import { VERDICT_OF } from "./outcome.ts";
import { PrimitivesPicture, SAFEGUARDS, WORDING } from "./primitives-picture.tsx";

/** Long enough for the lease to expire and a successor to publish, also after an election. */
const PAUSE_MS = 6_000;
const FAULT_US = 12_000_000;

export function PageComponent(page: PageProps<"primitives">): ReactNode {
  if (page.assigns.data === null)
    return (
      <EmptyState
        title="The primitives are not running"
        reason="They need the feature “Coordination primitives” and a running node."
      />
    );
  return (
    <Page label="Primitives">
      <PageTopic of={topicOf} page={page} />
      <Details title="Stragglers and budget">
        <Settings />
      </Details>
    </Page>
  );
}

export function topicOf(input: TopicInput<"primitives">): TopicParts | null {
  const { assigns, params, setParams, act, playing, drawTimeUs } = input;
  const { data } = assigns;
  if (data === null) return null;
  const shown = SAFEGUARDS.find((one) => one === params["primitive"]) ?? "fencing";
  const isOff = data.off.includes(shown);
  const target = "network";
  const toggle = (): void =>
    act({ kind: "set_safeguard", target, safeguard: shown, state: isOff ? "on" : "off" });
  const pause = (): void => act({ kind: "pause_lock_holder", target, ms: PAUSE_MS });
  const crash = (node: string): void => act({ kind: "crash_node", target: node }, FAULT_US);
  const cut = (node: string): void => act({ kind: "partition", target, group: [node] }, FAULT_US);
  return {
    outcome: VERDICT_OF[shown](data),
    action: primaryActionOf(data, shown, { toggle, pause, crash, cut }),
    picture: (
      <PrimitivesPicture
        {...{ data, shown, playing, drawTimeUs }}
        onShow={(primitive) => setParams({ ...params, primitive })}
        onSwitch={toggle}
      >
        {(area) =>
          ({
            fencing: <LockPanel {...{ data, area }} />,
            barrier: <BarrierPanel {...{ data, area }} />,
            clocks: (
              <ClocksPanel
                order={data.order}
                area={area}
                onSelect={(event) => setParams({ ...params, event })}
              />
            ),
            escrow: <BudgetPanel {...{ data, area }} onCut={cut} />,
          })[shown]
        }
      </PrimitivesPicture>
    ),
  };
}

interface Moves {
  readonly toggle: () => void;
  readonly pause: () => void;
  readonly crash: (node: string) => void;
  readonly cut: (node: string) => void;
}

/** First the fault that the primitive survives, then the same without its safeguard, and then the way back. */
function primaryActionOf(
  data: PrimitivesData,
  shown: Safeguard,
  { toggle, pause, crash, cut }: Moves,
): TopicAction {
  const { tone } = VERDICT_OF[shown](data);
  const isOff = data.off.includes(shown);
  const name = WORDING[shown].safeguard.toLowerCase();
  const flip = {
    label: `Switch ${shown === "barrier" ? "the " : ""}${name} ${isOff ? "on" : "off"}`,
    onPress: toggle,
  };
  if (shown === "fencing") {
    if (isOff && tone === "bad") return flip;
    if (isOff || tone !== "good")
      return {
        label: "Pause the lock holder",
        onPress: tone === "pending" || tone === "warning" ? undefined : pause,
      };
    return {
      label: "Repeat without fencing",
      onPress() {
        toggle();
        pause();
      },
    };
  }
  const victim = data.nodes.at(-1)?.node;
  const canLoseOne = data.nodes.length >= 3 && data.nodes.every(({ status }) => status === "up");
  if (shown === "clocks" || isOff || tone === "good" || victim === undefined || !canLoseOne) return flip;
  return shown === "barrier"
    ? { label: `Crash ${victim}`, onPress: () => crash(victim) }
    : { label: `Cut off ${victim}`, onPress: () => cut(victim) };
}

const FIELDS: readonly Field[] = [
  { name: ARRIVALS.name, label: ARRIVALS.title, type: "text" },
  { ...TASKS_PER_MINUTE, label: TASKS_PER_MINUTE.title, type: "integer" },
];

function Settings(): ReactNode {
  const session = useSession();
  const parameters = useRun((run) => run.parameters) ?? {};
  return (
    <Card title="Start again with other settings" hint="The seed stays the same">
      <Form
        label="Stragglers and budget"
        fields={FIELDS}
        values={Object.fromEntries(FIELDS.map(({ name }) => [name, parameters[name] ?? ""]))}
        submitLabel="Restart"
        onSubmit={(values) => {
          const arrivals = arrivalsUsOf(values);
          return arrivals.ok ? void reopenWith(session, values) : arrivals.error;
        }}
      />
    </Card>
  );
}
