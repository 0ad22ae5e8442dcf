/** Debt 2, unsupervised processes: those of each node, and the test suites, which leak them. */
import type { CSSProperties, ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import type { TestsData } from "../view/assigns.ts";
import { Debt, NoPlatform } from "./debt.tsx";
import { supervisionOutcome, TEST_SERVER } from "./debt-outcomes.ts";
import { TestSuites } from "./test-suites.tsx";

export function PageComponent({ assigns, act }: PageProps<"tests">): ReactNode {
  const { data } = assigns;
  if (data === null) return <NoPlatform />;
  const outcome = supervisionOutcome(data);
  const [target] = data.nodes;
  const canRun = target !== undefined && outcome.tone !== "pending";
  const probe = {
    label: "Run tests that start servers",
    onPress: canRun ? () => act({ kind: "run_tests", target, suite: "fixture" }) : undefined,
  };
  return (
    <Page label="Supervision and tests">
      <Debt
        debt="Monitors, helpers and the servers that tests start are spawned without a supervisor. Nobody restarts one that dies, or stops one that is no longer needed."
        fix="From stage 1 the monitors are supervised, and from stage 3 every helper and test process is."
        isPaid={Object.entries(data.running.flags).every(
          ([id, isOn]) => isOn || !id.startsWith("supervised_"),
        )}
        outcome={outcome}
        probe={data.fixture === null ? probe : undefined}
        act={act}
      >
        <Census census={data.census} />
      </Debt>
      <TestSuites data={data} act={act} />
    </Page>
  );
}

/** The scale changes in steps of this many, because short-lived helpers come and go all the time. */
const CELLS_STEP = 40;

function Census({ census }: Pick<TestsData, "census">): ReactNode {
  const cells = CELLS_STEP * Math.ceil(Math.max(1, ...census.map(({ processes }) => processes)) / CELLS_STEP);
  const strip = (kind: string, count: number): ReactNode => (
    <i data-kind={kind} style={{ "--count": count } as CSSProperties} />
  );
  return (
    <>
      <h3>Processes of each node, one cell each</h3>
      <ul className="debt-census" style={{ "--cells": cells } as CSSProperties}>
        {census.map(({ node, isUp, processes, orphans }) => {
          const leaked = orphans.filter((label) => label === TEST_SERVER).length;
          return (
            <li key={node}>
              <strong>{node}</strong>
              <span className="debt-cells">
                {strip("leaked", leaked)}
                {strip("orphan", orphans.length - leaked)}
                {strip("supervised", processes - orphans.length)}
              </span>
              <span>
                {leaked === 0 ? null : <b data-kind="leaked">{`${leaked} left by tests, `}</b>}
                {orphans.length === leaked ? null : (
                  <b data-kind="orphan">{`${orphans.length - leaked} unsupervised, `}</b>
                )}
                {isUp ? `${processes - orphans.length} supervised` : "down"}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}
