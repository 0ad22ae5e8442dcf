/** The Regions page: the map, and below it the measurements, the comparison of placements and the tables. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import type { RegionsData } from "../view/regions-view.ts";
import { useDetails } from "./details.ts";
import { type Domain, domainsIn, outagesIn, outcomeOf, toggleLabel } from "./regions.ts";
import { RegionsPicture } from "./regions-picture.tsx";
import "./regions-page.css";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"regions">): TopicParts | null {
  if (data === null) return null;
  const toggle = ({ level, name, isDown }: Domain): void =>
    act({ kind: isDown ? "end_outage" : "begin_outage", target: "network", level, name });
  const next = (outagesIn(data.nodes)[0] ?? domainsIn(data.nodes, "region")[0]) as Domain;
  return {
    outcome: outcomeOf(data),
    action: { label: toggleLabel(next), onPress: () => toggle(next) },
    picture: <RegionsPicture {...{ data, toggle, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"regions">): ReactNode {
  const { data } = page.assigns;
  return <Page label="Regions">{data && <Regions {...{ data, page }} />}</Page>;
}

function Regions({
  data,
  page,
}: {
  readonly data: RegionsData;
  readonly page: PageProps<"regions">;
}): ReactNode {
  return (
    <>
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={useDetails(data, page)} />
    </>
  );
}
