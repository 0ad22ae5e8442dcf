/** Debt 1, the registry that ignores its backends: six drills that provoke its faults, and the test bench. */

import type { ReactNode } from "react";
import { DRILL_TITLES, LEGACY_FAULTS, type LegacyFault } from "../../../platform/cluster/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import { Debt, NoPlatform } from "./debt.tsx";
import { isMigrating, registryOutcome } from "./debt-outcomes.ts";
import { RegistryBackends } from "./registry-backends.tsx";

const FAULTS = Object.keys(LEGACY_FAULTS) as readonly LegacyFault[];

export function PageComponent({ assigns, act, params, setParams }: PageProps<"registry">): ReactNode {
  const { data } = assigns;
  if (data === null) return <NoPlatform />;
  const target = data.backends.find(({ status }) => status !== null)?.node;
  const drill = (fault: LegacyFault) =>
    target === undefined || isMigrating(data)
      ? undefined
      : () => act({ kind: "registry_drill", target, fault });
  const probe = { label: "Try to take a service's name", onPress: drill("split_stores") };
  return (
    <Page label="Registry">
      <Debt
        debt="Processes find each other by name in a registry. It has backends to store the names, but ignores them and writes to two stores of its own, which can disagree."
        fix="From stage 1 every operation goes through one backend, which is monitored and can be replaced under load."
        isPaid={data.running.flags["registry_delegation"] === true}
        outcome={registryOutcome(data)}
        probe={data.drills.length === 0 ? probe : undefined}
        act={act}
      >
        <h3>Drills that try to make the registry contradict itself</h3>
        <ul className="debt-drills">
          {FAULTS.map((fault) => {
            const result = data.drills.find((one) => one.fault === fault);
            return (
              <li key={fault}>
                <button
                  type="button"
                  className="tile-button"
                  data-failed={result?.isReproduced}
                  aria-disabled={drill(fault) === undefined}
                  onClick={drill(fault)}
                >
                  <strong>{DRILL_TITLES[fault]}</strong>
                  <span>
                    <Icon
                      name={result === undefined ? "play" : result.isReproduced ? "close" : "check"}
                      size={16}
                    />
                    {result === undefined
                      ? "Run"
                      : result.isReproduced
                        ? `Failed: ${result.symptom}`
                        : "Passed"}
                  </span>
                </button>
              </li>
            );
          })}
        </ul>
      </Debt>
      <Details title="Backends and test bench">
        <RegistryBackends {...{ data, act, params, setParams }} />
      </Details>
    </Page>
  );
}
