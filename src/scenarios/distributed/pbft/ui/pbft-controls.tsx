/** The PBFT page's controls: start again with other parameters, or change one replica while it runs. */

import type { ReactNode } from "react";
import { BEHAVIOURS } from "../../../../platform/mabeam/pbft/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { Form } from "../../../../web/parts/form.tsx";
import type { Field } from "../../../../web/parts/form-fields.ts";
import { Card, Grid } from "../../../../web/parts/page.tsx";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useRun } from "../../../../web/state/hooks.ts";
import { REPLICA_BEHAVIOURS, type ReplicaBehaviour, replicaName } from "../model/names.ts";
import type { PbftParameters } from "../scenarios/index.ts";

const SETUP_FIELDS: readonly (Field & { readonly name: keyof PbftParameters })[] = [
  { name: "replicas", label: "Replicas", type: "integer", min: 4, max: 100 },
  { name: "faulty", label: "Byzantine replicas", type: "integer", min: 0 },
  { name: "behaviour", label: "Their behaviour", type: "choice", choices: [...BEHAVIOURS, "mixed"] },
];

interface ControlsProps extends Pick<PageProps<"pbft">, "act" | "setParams"> {
  readonly replicas: number;
  readonly primary: string;
}

export function Controls({ act, setParams, replicas, primary }: ControlsProps): ReactNode {
  const session = useSession();
  const parameters = useRun((run) => run.parameters) ?? {};
  const names = Array.from({ length: replicas }, (_, replica) => replicaName(replica));
  return (
    <Grid>
      <Card title="New run" hint="try 7 replicas with 2, and then 3, colluding">
        <Form
          label="New run"
          fields={SETUP_FIELDS}
          values={parameters}
          submitLabel="Start"
          onSubmit={(values) => {
            if (Number(values["faulty"]) >= Number(values["replicas"]))
              return "At least one replica must be correct.";
            setParams({});
            return session.openRun({ parameters: values });
          }}
        />
      </Card>
      <Card title="Change a replica" hint="in this run">
        <Form
          label="Change a replica"
          fields={[
            { name: "target", label: "Replica", type: "choice", choices: names },
            { name: "behaviour", label: "New behaviour", type: "choice", choices: REPLICA_BEHAVIOURS },
          ]}
          values={{ target: primary, behaviour: "silent" }}
          submitLabel="Apply"
          onSubmit={({ target, behaviour }) =>
            act({ kind: "turn_replica", target: String(target), behaviour: behaviour as ReplicaBehaviour })
          }
        />
      </Card>
    </Grid>
  );
}
