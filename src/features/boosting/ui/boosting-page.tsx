/** The Boosting page: watch a tree grow from the shards' histograms, lose an agent, and read the report. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card, Grid, Page, Section } from "../../../web/parts/page.tsx";
import { type PlainColumn, PlainTable } from "../../../web/parts/plain-table.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { ModelReportView } from "../../../web/report/model-report.tsx";
import { IncidentLine } from "../../../web/shell/incident-line.tsx";
import { uiStore } from "../../../web/state/hooks.ts";
import { setPage } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { formatNumber } from "../../../web/widgets/format.ts";
import { spelled } from "../../../web/widgets/words.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import { BoostingPicture } from "./boosting-picture.tsx";
import { LossChart } from "./loss-chart.tsx";
import { ModelButton } from "./model-button.tsx";
import { comparisonOf, killHolder, nextStepOf, outcomeOf } from "./outcome.ts";
import { hyperparametersText } from "./wording.ts";
import "./boosting.css";

const PHASES = { tune: "Tune", fit: "Fit", test: "Test", refit: "Refit", done: "Done" } as const;

const VARIABLES = [
  ["depth", "Tree depth"],
  ["learningRate", "Learning rate"],
  ["l2", "L2 regularisation"],
] as const;

const TRIAL_COLUMNS: readonly PlainColumn<BoostingData["trials"][number]>[] = [
  { title: "Trial", cell: ({ values }) => hyperparametersText(values) },
  { title: "Validation loss", cell: ({ validationLoss }) => formatNumber(validationLoss) },
  { title: "Outcome", cell: ({ outcome }) => spelled(outcome) },
];

export function topicOf(input: TopicInput<"boosting">): TopicParts | null {
  const {
    assigns: { data },
    run,
    act,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const comparison = comparisonOf(run.invariants["boosting_matches_one_learner"]);
  const { label, action } = nextStepOf(data);
  return {
    outcome: outcomeOf(data, comparison),
    action: { label, onPress: action && (() => act(action)) },
    picture: (
      <BoostingPicture
        {...{ data, comparison, playing, drawTimeUs }}
        onKill={({ shard }) => act(killHolder(shard))}
      />
    ),
  };
}

export function PageComponent(props: PageProps<"boosting">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Boosting {...props} data={data} />;
  return (
    <EmptyState
      title="No trees are growing"
      reason="It needs the scenario “Distributed gradient boosting” and a running node."
    />
  );
}

type Props = PageProps<"boosting"> & { readonly data: BoostingData };

function Boosting(props: Props): ReactNode {
  const { data } = props;
  return (
    <Page label="Boosting">
      <PageTopic of={topicOf} page={props} incident={<IncidentLine omit={["nodes"]} />} />
      <Card title="Training">
        <div className="control-row">
          <Controls {...props} />
        </div>
      </Card>
      <Grid>
        <LossChart data={data} />
        <Variables data={data} />
      </Grid>
      {data.report === null ? null : (
        <Section title="Report on the test rows">
          <ModelReportView report={data.report} hidesVerdict={data.phase === "done"} />
        </Section>
      )}
    </Page>
  );
}

function Controls({ data, params, setParams }: Props): ReactNode {
  const { phase, classes, fingerprint } = data;
  return (
    <>
      <ol className="hint boosting-phases" aria-label="Phases">
        {Object.entries(PHASES).map(([id, title]) => (
          <li key={id} aria-current={id === phase ? "step" : undefined}>
            {title}
          </li>
        ))}
      </ol>
      <span className="hint boosting-values">{fingerprint && `Model ${fingerprint.slice(0, 8)}`}</span>
      {classes.length <= 2 ? null : (
        <select
          className="boosting-class"
          aria-label="Class whose tree is shown"
          value={Number(params["class"] ?? 0)}
          onChange={({ target }) => setParams({ class: Number(target.value) })}
        >
          {[...classes.entries()].map(([index, name]) => (
            <option key={index} value={index}>
              Class {name}
            </option>
          ))}
        </select>
      )}
      <ModelButton data={data} />
      <Button onPress={() => setPage(uiStore, "data")}>Use your own data</Button>
    </>
  );
}

function Variables({ data: { hyperparameters, trials } }: Pick<Props, "data">): ReactNode {
  return (
    <Card
      title="Voted variables"
      action={<Button onPress={() => setPage(uiStore, "variables")}>Propose a value</Button>}
    >
      <dl className="boosting-variables">
        {VARIABLES.map(([field, title]) => (
          <div key={field}>
            <dt>{title}</dt>
            <dd className="number">{Number(hyperparameters[field].toPrecision(3))}</dd>
          </div>
        ))}
      </dl>
      {trials.length === 0 ? (
        <p className="part-hint">No trial has been run.</p>
      ) : (
        <PlainTable
          className="ruled boosting-trials"
          columns={TRIAL_COLUMNS}
          rows={trials}
          rowId={(_trial, index) => index}
        />
      )}
    </Card>
  );
}
