/** The Coordination page: how the agents decide, message by message, and what each protocol costs. */
import type { ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { parseBySpec } from "../../../web/pages/variables/variable-values.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatCount, formatDuration } from "../../../web/widgets/format.ts";
import type { CoordinationData } from "../view/assigns.ts";
import { CompareButton, ComparisonCard } from "./comparison-card.tsx";
import { switchProtocol } from "./current-run.ts";
import { PROTOCOL_TEXT, scoreLabel, scoreText } from "./protocol-text.ts";
import { ExplanationCard, Highlights, SequenceCard, SessionsCard } from "./session-cards.tsx";
import "./coordination.css";

type Props = LensProps<"coordination">;

function statsOf({ costs, metric, accuracy }: CoordinationData): readonly Stat[] {
  const { decided, expired, decisionMs, messages, fanIn } = costs;
  return [
    {
      label: "Decisions",
      value: `${decided}`,
      detail: `${expired} timed out`,
      hint: "Among the newest 20 sessions",
      tone: expired === 0 ? undefined : "warning",
    },
    {
      label: "Decision time",
      value: formatDuration(decisionMs === null ? null : 1_000 * decisionMs),
      detail: "median",
      hint: "From the opening of a session to its decision",
    },
    {
      label: "Messages per decision",
      value: formatCount(messages),
      detail: fanIn === null ? "median" : `median; ${fanIn} to the busiest receiver`,
    },
    { label: scoreLabel(metric), value: scoreText(metric, accuracy), detail: "mean of the agents" },
  ];
}

function Toolbar({ data }: { readonly data: CoordinationData }): ReactNode {
  const session = useSession();
  return (
    <div className="coordination-toolbar">
      <fieldset aria-label="Protocol">
        {data.protocols.map((protocol) => (
          <Button
            key={protocol}
            pressed={protocol === data.protocol}
            hint="Replays this run under the protocol, with the same seed and inputs"
            onPress={() => protocol !== data.protocol && void switchProtocol(session, data, protocol)}
          >
            {PROTOCOL_TEXT[protocol].name}
          </Button>
        ))}
      </fieldset>
      <CompareButton data={data} />
      <p className="coordination-note">{PROTOCOL_TEXT[data.protocol].rule}</p>
    </div>
  );
}

function ProposalForm({
  variables,
  act,
}: Pick<CoordinationData, "variables"> & Pick<Props, "act">): ReactNode {
  return (
    <Form
      label="Proposal"
      fields={[
        { name: "variable", label: "Variable", type: "choice", choices: variables.map(({ name }) => name) },
        { name: "value", label: "Value", type: "text" },
      ]}
      values={{ variable: "learning_rate", value: "0.9" }}
      submitLabel="Propose"
      onSubmit={({ variable, value }) => {
        const spec = variables.find(({ name }) => name === variable);
        if (spec === undefined) return "The cluster has not declared its variables yet.";
        const parsed = parseBySpec(spec, String(value));
        return parsed.ok ? act({ kind: "propose", target: spec.name, value: parsed.value }) : parsed.message;
      }}
    />
  );
}

function Experiments({ data, act }: { readonly data: CoordinationData } & Pick<Props, "act">): ReactNode {
  const { agents, behaviours } = data;
  const byzantine = agents.filter(({ behaviour }) => behaviour !== "correct");
  const fields: readonly Field[] = [
    { name: "agent", label: "Agent", type: "choice", choices: agents.map(({ agent }) => agent) },
    { name: "behaviour", label: "Behaviour", type: "choice", choices: behaviours },
  ];
  return (
    <Grid>
      <Card title="Start a session" hint="Try a value that is far too large">
        <ProposalForm variables={data.variables} act={act} />
      </Card>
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
    </Grid>
  );
}

export function Lens({ assigns: { data }, act, params, setParams }: Props): ReactNode {
  if (data === null)
    return (
      <EmptyState
        title="This scenario does not run the platform"
        reason="Open the scenario “Multi-agent platform” to use this page."
      />
    );
  const { shown, sessions } = data;
  const openOn = shown?.openOn ?? null;
  const onShow = (session: number): void => setParams({ session });
  const buttons = (
    <>
      {params["session"] === shown?.number ? (
        <Button onPress={() => setParams({ session: 0 })}>Follow the newest</Button>
      ) : null}
      <Button
        disabled={openOn === null}
        onPress={() => openOn !== null && act({ kind: "cancel_decision", target: openOn })}
      >
        Cancel session
      </Button>
    </>
  );
  return (
    <Page label="Coordination">
      <Toolbar data={data} />
      <ComparisonCard data={data} />
      <StatCards label="Cost of a decision" stats={statsOf(data)} />
      {shown === null ? (
        <Card title="No session yet">
          <p className="coordination-note">
            A session starts when an agent, or you, proposes a new value for a variable.
          </p>
        </Card>
      ) : (
        <>
          <Highlights highlights={data.highlights} shown={shown.number} onShow={onShow} />
          <SequenceCard shown={shown} action={buttons} />
          <Grid columnMinPx={480}>
            <ExplanationCard explanation={shown.explanation} />
            <SessionsCard sessions={sessions} shown={shown.number} unvoted={data.unvoted} onShow={onShow} />
          </Grid>
        </>
      )}
      <Experiments data={data} act={act} />
    </Page>
  );
}
