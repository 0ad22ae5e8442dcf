/** The forms of the section Protocol: the protocol with its settings, and Byzantine agents. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { BALLOT_HANDLINGS } from "#mabeam/protocols/index.ts";
import type { PageProps } from "../../../../page.ts";
import { Form } from "../../../../parts/form.tsx";
import type { Field } from "../../../../parts/form-fields.ts";
import { Card, Grid } from "../../../../parts/page.tsx";
import { type Stat, StatCards } from "../../../../parts/stat-cards.tsx";
import { Button } from "../../../../parts/widgets/button.tsx";
import { formatCount, formatDuration } from "../../../../parts/widgets/format.ts";
import { useRun } from "../../../../state/hooks.ts";
import { useSession } from "../../../../state/session-context.tsx";
import type { CoordinationData } from "../../view/proposals/assigns.ts";
import { CompareButton, ComparisonCard } from "./comparison-card.tsx";
import { replayWith } from "./current-run.ts";
import { PROTOCOL_TEXT } from "./protocol-text.ts";

interface DataProps {
  readonly data: CoordinationData;
}

type FormProps = DataProps & Pick<PageProps<"coordination">, "act">;

/** The parameters that only this protocol reads. */
const SETTINGS: Readonly<
  Partial<Record<CoordinationData["protocol"], readonly (keyof PlatformParameters)[]>>
> = {
  weighted: ["weightCapPercent"],
  pbft: ["protocolSafeguards"],
  auction: ["protocolSafeguards"],
  hierarchical: ["clusterSize"],
  refinement: ["protocolRounds", "qualityPercent", "convergence"],
  negotiation: ["protocolRounds"],
};

function statsOf({ costs }: CoordinationData): readonly Stat[] {
  const { decided, expired, decisionMs, messages, fanIn } = costs;
  return [
    {
      label: "Decisions",
      value: `${decided}`,
      detail: `${expired} timed out`,
      hint: "Among the newest 20 proposals",
      tone: expired === 0 ? undefined : "warning",
    },
    {
      label: "Decision time",
      value: formatDuration(decisionMs === null ? null : 1_000 * decisionMs),
      detail: "median",
      hint: "From the opening of a proposal to its decision",
    },
    {
      label: "Messages per decision",
      value: formatCount(messages),
      detail: fanIn === null ? "median" : `median; ${fanIn} to the busiest receiver`,
    },
  ];
}

export function ProtocolSettings({ data }: DataProps): ReactNode {
  const session = useSession();
  return (
    <>
      <div className="decisions-toolbar">
        <fieldset aria-label="Protocol">
          {data.protocols.map((protocol) => (
            <Button
              key={protocol}
              pressed={protocol === data.protocol}
              hint="Replays this run under the protocol, with the same seed and inputs"
              onPress={() => protocol !== data.protocol && void replayWith(session, data, { protocol })}
            >
              {PROTOCOL_TEXT[protocol].name}
            </Button>
          ))}
        </fieldset>
        <CompareButton data={data} />
        <p className="hint">{PROTOCOL_TEXT[data.protocol].rule}</p>
      </div>
      <ComparisonCard data={data} />
      <StatCards label="Cost of a decision" stats={statsOf(data)} />
      <SettingsForm data={data} />
    </>
  );
}

function SettingsForm({ data }: DataProps): ReactNode {
  const session = useSession();
  const specs = useRun((run) => run.parameterSpecs) ?? [];
  const values = useRun((run) => run.parameters) ?? {};
  const names: readonly string[] = [
    "deadlineMs" satisfies keyof PlatformParameters,
    ...(SETTINGS[data.protocol] ?? []),
  ];
  const fields = specs
    .filter(({ name }) => names.includes(name))
    .map(({ name, title: label, choices, min = 0, max = 0, isWhole, initial }): Field => {
      if (typeof initial === "boolean") return { name, label, type: "boolean" };
      if (choices !== undefined) return { name, label, type: "choice", choices };
      return { name, label, type: isWhole ? "integer" : "number", min, max };
    });
  return (
    <Card title="Settings" hint="Applying them replays this run with the same seed and inputs">
      <Form
        label="Protocol settings"
        {...{ fields, values }}
        submitLabel="Apply and replay"
        onSubmit={(_, changed) => void replayWith(session, data, changed)}
      />
    </Card>
  );
}

function CoordinatorCard({ act }: Pick<FormProps, "act">): ReactNode {
  return (
    <Card title="Byzantine coordinator" hint="It tries to turn or block the verdict, until it counts again">
      <Form
        label="Byzantine coordinator"
        fields={[
          { name: "handling", label: "What it does with ballots", type: "choice", choices: BALLOT_HANDLINGS },
        ]}
        values={{ handling: "forge" }}
        submitLabel="Set coordinator"
        onSubmit={(values) => {
          const handling = BALLOT_HANDLINGS.find((one) => one === values["handling"]) ?? "count";
          act({ kind: "set_coordinator_behaviour", target: "network", handling });
        }}
      />
    </Card>
  );
}

export function ByzantineForms({ data, act }: FormProps): ReactNode {
  const { agents, behaviours } = data;
  const byzantine = agents.filter(({ behaviour }) => behaviour !== "correct");
  const fields: readonly Field[] = [
    {
      name: "agent",
      label: "Agent",
      type: "choice",
      choices: agents.map(({ agent }) => agent),
      titles: agents.map(({ agent }) => labelAgent(agent, "words")),
    },
    { name: "behaviour", label: "Behaviour", type: "choice", choices: behaviours },
  ];
  return (
    <Grid>
      <Card
        title="Byzantine agents"
        hint={
          byzantine.map(({ agent, behaviour }) => `${agent} is ${behaviour}`).join(", ") || "All are correct"
        }
      >
        <Form
          label="Byzantine agent"
          fields={fields}
          values={{ agent: agents[0]?.agent ?? "", behaviour: "equivocating" }}
          submitLabel="Set behaviour"
          onSubmit={({ agent, behaviour }) => {
            const chosen = behaviours.find((one) => one === behaviour) ?? "correct";
            act({ kind: "set_agent_behaviour", target: String(agent), behaviour: chosen });
          }}
        />
      </Card>
      {data.protocol === "pbft" ? <CoordinatorCard act={act} /> : null}
    </Grid>
  );
}
