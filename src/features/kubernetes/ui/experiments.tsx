/** Further things to try, each with its safe and its unsafe variant. */

import type { ReactNode } from "react";
import type { Action } from "../../../host/protocol.ts";
import type { PlatformParameters } from "../../../platform/cluster/index.ts";
import { Card, Grid } from "../../../web/parts/page.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { quorumOf } from "../model/settings.ts";
import type { PodsData } from "../view/pods-view.ts";

const target = "network";

interface Props {
  readonly data: PodsData;
  readonly act: (action: Action) => void;
}

export function Experiments({ data: { settings, cordoned }, act }: Props): ReactNode {
  const taskEveryMs = Number(useRun((run) => (run.parameters as PlatformParameters).taskEveryMs));
  const last = settings.voters - quorumOf(settings) + 1;
  const uncordon = (): void =>
    act({ kind: "uncordon_workers", target, worker: 1, last: settings.maxReplicas });
  const drain = (budget: { readonly maxUnavailable?: number }): void => {
    act({ kind: "set_disruption_budget", target, ...budget });
    act({ kind: "drain_workers", target, worker: 1, last });
  };
  const setInterval = (value: number): void =>
    act({ kind: "set_config", target, path: "agents.task_interval_ms", value });
  return (
    <Grid columnMinPx={260}>
      <Card title="Rolling update" hint="A pod is Ready once its port is open, or once Raft has caught up">
        <div className="control-row">
          <Button onPress={() => act({ kind: "roll_out_pods", target, probe: "port" })}>
            Roll out with port probe
          </Button>
          <Button onPress={() => act({ kind: "roll_out_pods", target, probe: "caught_up" })}>
            Roll out with Raft probe
          </Button>
        </div>
      </Card>
      <Card title="Node drain" hint={`Workers 1 to ${last}`}>
        <div className="control-row">
          <Button onPress={() => drain({})}>Drain without budget</Button>
          <Button onPress={() => drain({ maxUnavailable: settings.maxUnavailable ?? 1 })}>
            Drain with budget
          </Button>
          <Button onPress={uncordon} disabled={cordoned.length === 0}>
            Uncordon
          </Button>
        </div>
      </Card>
      <Card title="Autoscaling" hint="Training load">
        <div className="control-row">
          <Button onPress={() => setInterval(Math.round(taskEveryMs / 2))}>Double load</Button>
          <Button onPress={() => setInterval(taskEveryMs)}>Normal load</Button>
        </div>
      </Card>
    </Grid>
  );
}
