/** The consensus page's toolbar: cluster-wide actions and display options. */
import { useState } from "react";
import type { ReplicationAssigns } from "../../../../host/assigns/raft-log.ts";
import type { VariableRow } from "../../../../host/assigns/views.ts";
import type { Action } from "../../../../host/protocol.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { ProposeForm } from "../../../shared/ui/propose-form.tsx";
import { ALIGN_TIMERS, NO_ORDERS } from "./orders.ts";

export interface ConsensusToolbarProps {
  readonly assigns: ReplicationAssigns;
  readonly isTable: boolean;
  readonly isFollowing: boolean;
  readonly isProposing: boolean;
  readonly setProposing: (isProposing: boolean) => void;
  readonly push: (change: Params) => void;
  readonly act: (action: Action) => void;
}

export function ConsensusToolbar(props: ConsensusToolbarProps) {
  const { assigns, isTable, isFollowing, isProposing, setProposing, push, act } = props;
  const { canOrder, cuts, variables } = assigns;
  return (
    <div className="control-row card-bar consensus-toolbar">
      <Button
        disabled={!canOrder}
        hint={
          canOrder
            ? "Give all servers the same election timeout, then crash the leader to provoke a split vote"
            : NO_ORDERS
        }
        shortcut="A"
        onPress={() => act(ALIGN_TIMERS)}
      >
        Align timers
      </Button>
      <Button
        disabled={cuts.length === 0}
        hint={cuts.length === 0 ? "No link is cut" : "Restore every cut link"}
        shortcut="H"
        onPress={() => act({ kind: "heal_all", target: "network" })}
      >
        Heal all links
      </Button>
      <Button
        disabled={variables.length === 0}
        pressed={isProposing}
        hint={
          variables.length === 0
            ? "There is no variable to propose a value for"
            : "Propose a new value for a variable and watch its log entries"
        }
        shortcut="O"
        onPress={() => setProposing(!isProposing)}
      >
        Propose a value
      </Button>
      <span className="consensus-view-switches">
        <Button pressed={isTable} hint="Show the logs as tables" onPress={() => push({ table: !isTable })}>
          Tables
        </Button>
        <Button
          pressed={isFollowing}
          hint="Keep the newest entries in view (End)"
          onPress={() => push({ from: isFollowing ? assigns.window.from : 0 })}
        >
          Follow
        </Button>
      </span>
      {isProposing && variables.length > 0 ? (
        <ProposeRow assigns={assigns} act={act} onClose={() => setProposing(false)} />
      ) : null}
    </div>
  );
}

interface ProposeRowProps {
  readonly assigns: ReplicationAssigns;
  readonly act: (action: Action) => void;
  readonly onClose: () => void;
}

function ProposeRow({ assigns: { variables }, act, onClose }: ProposeRowProps) {
  const [name, setName] = useState(variables[0]?.name ?? "");
  const variable = variables.find((entry) => entry.name === name) ?? variables[0];
  if (variable === undefined) return null;
  return (
    <div className="consensus-propose">
      <label>
        Variable{" "}
        <select
          value={variable.name}
          onChange={(event) => setName(event.currentTarget.value)}
          onKeyDown={(event) => event.stopPropagation()}
        >
          {variables.map((entry) => (
            <option key={entry.name}>{entry.name}</option>
          ))}
        </select>
      </label>
      <ProposeForm
        key={variable.name}
        variable={variable as VariableRow}
        onPropose={(value) => {
          act({ kind: "propose", target: variable.name, value });
          onClose();
        }}
        onClose={onClose}
      />
    </div>
  );
}
