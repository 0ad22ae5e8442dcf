/** The Incentives page: what cheating earns against each of the nine mechanisms, and what it earns without them. */
import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { MECHANISM_IDS } from "../names.ts";
import { type IncentiveReading, otherAuctionNote } from "../readings/incentives.ts";
import type { IncentivesData } from "../view/assigns.ts";
import { incentivesOutcome, nextStep } from "./incentives-outcome.ts";
import { IncentivesPicture } from "./incentives-picture.tsx";
import { MECHANISM_TEXT } from "./mechanism-text.ts";
import { idOf, NoEconomy, titledChoice } from "./page-elements.tsx";
import "./incentives.css";

const TITLES = Object.fromEntries(MECHANISM_IDS.map((id) => [id, MECHANISM_TEXT[id].title]));

interface FormProps extends Pick<PageProps<"incentives">, "act"> {
  readonly data: IncentivesData;
}

function DeviationForm({ data: { agents }, act }: FormProps): ReactNode {
  const fields: readonly Field[] = [
    { name: "agent", label: "Agent", type: "choice", choices: agents },
    titledChoice("mechanism", "Mechanism", TITLES),
    { name: "behaviour", label: "Behaviour", type: "choice", choices: ["Cheats", "Is honest"] },
  ];
  return (
    <Form
      label="An agent's behaviour"
      fields={fields}
      values={{ agent: agents[0] ?? "", mechanism: MECHANISM_TEXT.vcg.title, behaviour: "Cheats" }}
      submitLabel="Apply"
      onSubmit={({ agent, mechanism = "", behaviour }) =>
        act({
          kind: behaviour === "Cheats" ? "start_deviation" : "end_deviation",
          target: String(agent),
          mechanism: idOf(TITLES, mechanism),
        })
      }
    />
  );
}

function Mechanism({ row, note }: { readonly row: IncentiveReading; readonly note: string }): ReactNode {
  const { title, on, off } = MECHANISM_TEXT[row.id];
  return (
    <Card title={title}>
      <dl className="incentive">
        <dt data-tone={row.holds ? undefined : "bad"}>{row.holds ? "On" : "On: cheating has paid so far"}</dt>
        <dd>{`${on} ${note}`}</dd>
        <dt>Off</dt>
        <dd>{off}</dd>
      </dl>
    </Card>
  );
}

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"incentives">): TopicParts | null {
  if (data === null) return null;
  const { label, actions } = nextStep(data);
  const onPress = (): void => {
    for (const action of actions) act(action);
  };
  return {
    outcome: incentivesOutcome(data),
    action: { label, onPress: actions.length > 0 ? onPress : undefined },
    picture: <IncentivesPicture {...{ data, act, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"incentives">): ReactNode {
  const {
    assigns: { data },
    act,
  } = page;
  if (data === null) return <NoEconomy />;
  return (
    <Page label="Incentives">
      <PageTopic of={topicOf} page={page} />
      <Details title="Rules of the mechanisms, and who cheats">
        <Grid columnMinPx={320}>
          <Card title="Who cheats" hint="a mechanism's comparison starts again when its cheats change">
            <DeviationForm {...{ data, act }} />
          </Card>
          {data.mechanisms.map((row) => (
            <Mechanism
              key={row.id}
              row={row}
              note={row.id === "vcg" ? (otherAuctionNote(data.auction) ?? "") : ""}
            />
          ))}
        </Grid>
      </Details>
    </Page>
  );
}
