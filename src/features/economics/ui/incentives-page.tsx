/** The Incentives page: each mechanism's property on the last round's values, beside a rule that fails it. */
import type { ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import type { IncentivesData, MechanismRow } from "../view/assigns.ts";
import { NoEconomy, progressStat } from "./page-elements.tsx";
import "./incentives.css";

function statsOf({ progress, tested, mechanisms }: IncentivesData): readonly Stat[] {
  const records = mechanisms.flatMap(({ record }) => record ?? []);
  const holding = records.filter(({ holds }) => holds).length;
  const refuted = records.filter(({ counterExample }) => counterExample !== null).length;
  return [
    progressStat(progress),
    {
      label: "Agents in the tests",
      value: `${tested} of ${progress.bidders}`,
      detail: "those that value more training",
    },
    {
      label: "Properties that hold",
      value: `${holding} of ${mechanisms.length}`,
      detail:
        records[0] === undefined
          ? "needs three agents that value training"
          : `checked in round ${records[0].round}`,
      tone: holding < records.length ? "bad" : undefined,
    },
    {
      label: "Counter-examples found",
      value: `${refuted} of ${mechanisms.length}`,
      detail: "for the flawed rules",
    },
  ];
}

function Mechanism({ row }: { readonly row: MechanismRow }): ReactNode {
  const { title, rule, property, flawedRule, record } = row;
  const counterExample = record?.counterExample ?? null;
  return (
    <Card title={title}>
      <p>{rule}</p>
      <dl className="incentive">
        <dt data-tone={record?.holds === false ? "bad" : undefined}>
          {`${property}: ${record === null ? "not checked yet" : record.holds ? "holds" : "violated"}`}
        </dt>
        <dd>{record?.evidence}</dd>
        <dt>
          {record === null
            ? "Counter-example"
            : `Counter-example: fails in ${record.refutations} of ${record.checks} rounds`}
        </dt>
        <dd>
          {counterExample === null
            ? flawedRule
            : `${flawedRule} Round ${counterExample.round}: ${counterExample.evidence}`}
        </dd>
      </dl>
    </Card>
  );
}

export function Lens({ assigns: { data } }: LensProps<"incentives">): ReactNode {
  if (data === null) return <NoEconomy />;
  return (
    <Page
      label="Incentives"
      lead="In every round, each mechanism and a flawed alternative are applied to the agents' measured values and tested for the same property. These tests move no credits."
    >
      <StatCards label="Summary" stats={statsOf(data)} />
      <Grid columnMinPx={320}>
        {data.mechanisms.map((row) => (
          <Mechanism key={row.id} row={row} />
        ))}
      </Grid>
    </Page>
  );
}
