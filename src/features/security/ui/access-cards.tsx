/** The roles with their permissions, and forms that try them out. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { parseBySpec } from "../../../web/variables/variable-values.ts";
import { ADMIN, AGENT_VERBS, CLUSTER, ROLES, type Role, USERS } from "../model/names.ts";
import { PERMISSIONS, type Permission } from "../model/policy.ts";
import type { SecurityData } from "../view/security-view.ts";

interface RoleRow {
  readonly role: Role;
  readonly members: string;
}

function describe({ actions, resources, except }: Permission): string {
  const what = actions === "any" ? "everything" : actions.join(", ");
  if (except !== undefined) return `${what} all but ${except.join(", ")}`;
  return resources === "any" ? what : `${what} ${resources.join(", ")}`;
}

const COLUMNS: readonly Column<RoleRow>[] = [
  { title: "Role", value: ({ role }) => role, widthPx: 90 },
  {
    title: "May",
    value: ({ role }) => PERMISSIONS[role].map(describe).join("; ") || "nothing",
    widthPx: 480,
  },
  { title: "Held by", value: ({ members }) => members },
];

function choice(name: string, label: string, choices: readonly string[]): Field {
  return { name, label, type: "choice", choices };
}

export function RolesCard({ principals }: Pick<SecurityData, "principals">): ReactNode {
  const namesIn = (role: Role): string[] =>
    principals.filter((one) => one.role === role).map(({ name }) => name);
  const rows = ROLES.map((role) => ({ role, members: namesIn(role).join(", ") }));
  return (
    <Card title="Roles" hint={`on the other pages you are the admin, whose user name is “${ADMIN}”`}>
      <Table
        label="Roles"
        columns={COLUMNS}
        rows={rows}
        rowId={({ role }) => role}
        empty="There is no role."
      />
    </Card>
  );
}

interface FormsProps extends Pick<PageProps<"security">, "act"> {
  readonly data: SecurityData;
}

export function AccessForms({ data: { principals, agents, variables }, act }: FormsProps): ReactNode {
  const user = choice("user", "User", USERS);
  return (
    <Grid columnMinPx={300}>
      <Card title="Propose as a user">
        <Form
          label="Propose as a user"
          fields={[
            user,
            choice(
              "target",
              "Variable",
              variables.map(({ name }) => name),
            ),
            { name: "value", label: "Value", type: "text" },
          ]}
          values={{ user: "bob", target: "momentum", value: "0.7" }}
          submitLabel="Propose"
          onSubmit={({ user, target, value }) => {
            const spec = variables.find(({ name }) => name === target);
            if (spec === undefined) return "The cluster has not declared its variables yet.";
            const parsed = parseBySpec(spec, String(value));
            if (!parsed.ok) return parsed.message;
            return act({ kind: "propose_as", user: String(user), target: spec.name, value: parsed.value });
          }}
        />
      </Card>
      <Card title="Manage an agent as a user">
        <Form
          label="Manage an agent as a user"
          fields={[user, choice("verb", "Order", AGENT_VERBS), choice("target", "Agent", agents)]}
          values={{ user: "alice", verb: "stop", target: agents[0] ?? "" }}
          submitLabel="Send"
          onSubmit={({ user, verb, target }) =>
            act({
              kind: "manage_agent_as",
              user: String(user),
              verb: verb as (typeof AGENT_VERBS)[number],
              target: String(target),
            })
          }
        />
      </Card>
      <Card title="Grant a role">
        <Form
          label="Grant a role"
          fields={[
            choice(
              "target",
              "Principal",
              principals.map(({ name }) => name).filter((name) => name !== ADMIN && name !== CLUSTER),
            ),
            choice("role", "Role", ROLES),
          ]}
          values={{ target: "bob", role: "operator" }}
          submitLabel="Grant"
          onSubmit={({ target, role }) =>
            act({ kind: "grant_role", target: "network", principal: String(target), role: role as Role })
          }
        />
      </Card>
    </Grid>
  );
}
