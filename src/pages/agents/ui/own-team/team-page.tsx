/** The Agents page of a user's own team: the agents' rows, one of their fields over time, and the selected agent's messages. */

import { type CSSProperties, type ReactNode, use } from "react";
import { openTemplate } from "../../../../web/menus/templates.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Choice } from "../../../../web/parts/choice.tsx";
import { Card, Page } from "../../../../web/parts/page.tsx";
import { PageIntro } from "../../../../web/parts/story-cards.tsx";
import type { TopicInput, TopicParts } from "../../../../web/picture/contract.ts";
import { ReadOnlyRun } from "../../../../web/picture/page-topic.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { Button, IconButton } from "../../../../web/widgets/button.tsx";
import { EmptyState } from "../../../../web/widgets/empty-state.tsx";
import { Icon } from "../../../../web/widgets/icon.tsx";
import { usePush } from "../../../../web/widgets/use-push.ts";
import { secondsText } from "../../../../web/widgets/words.ts";
import { FaultButtons } from "../../../shared/ui/fault-buttons.tsx";
import type { OwnTeamData, Statistic } from "../../view/own-team/assigns.ts";
import { chartTitle, FieldChart } from "./field-chart.tsx";
import { TeamRows } from "./team-rows.tsx";
import { failureText, fieldsText, introduction, messagesText } from "./team-words.ts";
import "./team-page.css";

type Push = ReturnType<typeof usePush>;

const STATISTICS: readonly Statistic[] = ["sum", "mean", "each"];

export function topicOf({
  assigns: { data },
  run,
  act,
  params,
  setParams,
}: TopicInput<"team">): TopicParts | null {
  if (data === null) return null;
  const failure = failureText(data.mistake, run.invariants);
  const { title, action } = data.offers.cures[0] ?? data.offers.crash;
  return {
    outcome: failure
      ? { tone: "bad", text: failure }
      : {
          tone: data.messages.lost > 0 ? "warning" : "neutral",
          text: `${introduction(data)} ${messagesText(data.messages)}.`,
        },
    action: { label: title, onPress: action === null ? undefined : () => act(action) },
    picture: <TeamRows data={data} onSelect={(agent) => setParams({ ...params, agent })} namesField />,
  };
}

export function PageComponent(props: PageProps<"team">): ReactNode {
  const { assigns, act, select } = props;
  const { data } = assigns;
  const push = usePush(props);
  const invariants = useRun((run) => run.invariants);
  const failure = failureText(data?.mistake ?? null, use(ReadOnlyRun)?.invariants ?? invariants ?? {});
  if (data === null) return <NoTeam />;
  const { offers, field, fields, selected, rows } = data;
  return (
    <Page label="Agents">
      <div className="team">
        <PageIntro text={introduction(data)}>
          <FaultButtons {...{ offers, act }} />
        </PageIntro>
        {failure !== undefined && (
          <p className="callout callout-danger team-failure page-violation" role="alert">
            {failure}
          </p>
        )}
        <div className="part-card team-agents" style={{ "--rows": rows.length } as CSSProperties}>
          <div className="team-field">
            {fields.length > 1 && field !== null ? (
              <Choice
                label="Field"
                isLabelHidden
                value={field.name}
                options={fields.map((name) => [name, name])}
                onChange={(name) => push({ field: name, chart: "" })}
              />
            ) : (
              <strong>{field?.name}</strong>
            )}
            {rows.some(({ isCopy }) => isCopy) && <span>The work of an old copy will be discarded.</span>}
          </div>
          <TeamRows data={data} onSelect={(id) => push({ agent: id === selected?.id ? "" : id })} />
        </div>
        <div className="team-below">
          <ChartCard {...{ data, push }} />
          <SelectedCard {...{ data, push, select }} />
        </div>
      </div>
    </Page>
  );
}

function ChartCard({ data, push }: { readonly data: OwnTeamData; readonly push: Push }): ReactNode {
  const { field, spanS, faults, messages, rows, selected } = data;
  const agent = rows.find(({ id }) => id === selected?.id)?.agent;
  return (
    <section className="part-card team-chart" aria-label="Over time">
      <header>
        {field?.type === "number" ? (
          <Choice
            label="Chart"
            isLabelHidden
            value={field.statistic}
            options={STATISTICS.map((statistic) => [statistic, chartTitle({ ...field, statistic })])}
            onChange={(chart) => push({ chart })}
          />
        ) : (
          <h3>{field?.type === "category" ? chartTitle(field) : "Over time"}</h3>
        )}
        <span className="team-messages" data-lost={messages.lost > 0}>
          {messagesText(messages)}
        </span>
      </header>
      {field === null || field.type === "text" ? (
        <p className="team-hint">
          {field === null
            ? "The fields of the agents' state are charted here."
            : `${field.name} is neither a number nor one of a few short values, so it has no chart.`}
        </p>
      ) : (
        <FieldChart {...{ field, spanS, faults, agent }} />
      )}
      {field?.type === "number" && field.mayDip && messages.lost === 0 && (
        <p className="hint team-caption">The sum omits messages that are under way.</p>
      )}
    </section>
  );
}

function SelectedCard({
  data: { rows, selected },
  push,
  select,
}: Pick<PageProps<"team">, "select"> & { readonly data: OwnTeamData; readonly push: Push }): ReactNode {
  const row = rows.find(({ id }) => id === selected?.id);
  if (row === undefined || selected === null) return null;
  const { agent, node, fields, isCopy } = row;
  const buttons = (
    <>
      <Button onPress={() => select(isCopy ? `${node}:${agent}` : agent)}>Inspect</Button>
      <IconButton
        label={`Deselect ${agent}`}
        icon={<Icon name="close" />}
        onPress={() => push({ agent: "" })}
      />
    </>
  );
  return (
    <Card title={agent} hint={`on ${node}`} action={buttons}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it */}
      <section className="team-selected" aria-label="State and last messages" tabIndex={0}>
        {fields !== null && <p>{fieldsText(fields)}</p>}
        <ul aria-label="Last messages">
          {selected.messages.length === 0 && <li>It has not sent or received a message.</li>}
          {[...selected.messages.entries()].map(([at, { atUs, isSent, peer, text }]) => (
            <li key={at}>
              <small>{secondsText(atUs)}</small> {isSent ? "to" : "from"} {peer ?? "a process"}{" "}
              <code>{text}</code>
            </li>
          ))}
        </ul>
      </section>
    </Card>
  );
}

function NoTeam(): ReactNode {
  return (
    <EmptyState
      title="This run has no agents of your own"
      reason="Open an example, and change its code."
      action={{ label: "Open the traders", onPress: () => void openTemplate("traders.ex") }}
    />
  );
}
