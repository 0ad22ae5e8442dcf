/**
 * The alerts panel: firing alerts, the rules with their current values, and resolved alerts. Editing a threshold and
 * silencing an alert (for five minutes) are ordinary interventions: they are in the journal, the link and undo.
 */

import { type KeyboardEvent, useState } from "react";
import type { AlertRow, AlertRuleRow, AlertsAssigns, PastAlertRow } from "#worker/assigns/alerts.ts";
import type { Action } from "#worker/protocol.ts";
import { PlainTable } from "../../../parts/plain-table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { formatDuration, formatNumber, formatTime } from "../../../parts/widgets/format.ts";
import { Icon } from "../../../parts/widgets/icon.tsx";
import { IncidentLink } from "../../../parts/widgets/incident-link.tsx";
import "./alerts.css";

const SILENCE_S = 300;

export interface AlertsPanelProps {
  readonly alerts: AlertsAssigns;
  readonly select: (target: string | null) => void;
  readonly act: (action: Action) => void;
}

export function AlertsPanel({ alerts: { rules, open, lately }, select, act }: AlertsPanelProps) {
  return (
    <section className="alerts" aria-label="Alerts">
      <div className="card alerts-now">
        <h3>Firing</h3>
        {open.length === 0 ? <p className="alerts-none">No alerts are firing.</p> : null}
        <ul>
          {open.map((alert) => (
            <OpenAlert key={alert.id} alert={alert} select={select} act={act} />
          ))}
        </ul>
        {lately.length === 0 ? null : <Lately alerts={lately} />}
        <p className="alerts-incident">
          <IncidentLink>Try an on-call incident</IncidentLink>
          <span className="alert-why">Diagnose a fault with a limited number of checks.</span>
        </p>
      </div>
      <Rules rules={rules} act={act} />
    </section>
  );
}

interface OpenAlertProps extends Omit<AlertsPanelProps, "alerts"> {
  readonly alert: AlertRow;
}

function OpenAlert({ alert, select, act }: OpenAlertProps) {
  const { rule, target, subject, title, when, unit, raisedUs, value, threshold, isSilent, event } = alert;
  const about = aboutText(alert);
  const silence: Action = { kind: "silence_alert", target, rule, subject, seconds: SILENCE_S };
  return (
    <li className="control-row alert-open">
      <Icon name="alert" size={16} />
      <p>
        <strong>{about}</strong> since {formatTime(raisedUs)}
        <span className="alert-why">
          {title}: {amountText(value, unit)}, {when} {amountText(threshold, unit)}
        </span>
      </p>
      <span className="alert-acts">
        {event === null ? null : (
          <Button onPress={() => select(event)} hint="Show the alert and its causes">
            Why?<span className="visually-hidden"> {about}</span>
          </Button>
        )}
        <Button
          onPress={() => act(silence)}
          disabled={isSilent}
          hint="Suppress notifications for this alert for five minutes"
        >
          {isSilent ? "Silenced" : "Silence"}
          <span className="visually-hidden">: {about}</span>
        </Button>
      </span>
    </li>
  );
}

function Lately({ alerts }: { readonly alerts: readonly PastAlertRow[] }) {
  return (
    <details className="hint alerts-lately">
      <summary>Recently resolved</summary>
      <ul>
        {alerts.map(({ id, rule, subject, raisedUs, resolvedUs }) => (
          <li key={id}>
            {aboutText({ rule, subject })}: {formatTime(raisedUs)}, for{" "}
            {formatDuration(resolvedUs - raisedUs)}
          </li>
        ))}
      </ul>
    </details>
  );
}

function Rules({ rules, act }: Pick<AlertsPanelProps, "act"> & { readonly rules: readonly AlertRuleRow[] }) {
  const hasSeveralNodes = new Set(rules.map(({ target }) => target)).size > 1;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="card ruled alert-rules" aria-label="Rules" tabIndex={0}>
      <PlainTable
        rows={rules}
        rowId={({ target, rule }) => `${target} ${rule}`}
        rowData={({ open }) => ({ "data-open": open > 0 })}
        columns={[
          {
            title: "Rule",
            cell: (rule) => (
              <>
                {ruleName(rule, hasSeveralNodes)}
                <span className="alert-why">{watchText(rule)}</span>
              </>
            ),
          },
          {
            title: "Current",
            cellClassName: "alert-value",
            cell: ({ value, unit }) => amountText(value, unit),
          },
          {
            title: "Threshold",
            cell: (rule) => <ThresholdField key={rule.threshold} rule={rule} act={act} />,
          },
        ]}
      />
    </section>
  );
}

/** "no_leader" becomes "no leader"; "server_2" is a name and stays. */
const spelled = (id: string): string => id.replace(/_(?!\d)/g, " ");

function aboutText({ rule, subject }: Pick<AlertRow, "rule" | "subject">): string {
  return spelled(subject === "all" ? rule : `${rule}, ${subject}`);
}

function ruleName({ rule, target }: AlertRuleRow, withNode: boolean): string {
  return withNode ? `${spelled(rule)} on ${target.split(":")[0]}` : spelled(rule);
}

function watchText({ title, windowS, forS, silentUntilUs }: AlertRuleRow): string {
  const lasting = forS === 0 ? "" : `, for ${forS} s`;
  const until = silentUntilUs === null ? "" : `, silenced until ${formatTime(silentUntilUs)}`;
  // A shorter window holds only the latest reading.
  const over = windowS < 0.001 ? "" : ` over ${windowS} s`;
  return `${title}${over}${lasting}${until}`;
}

/** A time in the unit that suits it; anything else as it is measured. */
function amountText(value: number | null, unit: string): string {
  return unit === "ms" && value !== null ? formatDuration(value * 1_000) : formatNumber(value, unit);
}

interface ThresholdFieldProps {
  readonly rule: AlertRuleRow;
  readonly act: (action: Action) => void;
}

/** Inline editor for a rule's threshold: Enter or blur submits it, Escape restores the text. */
function ThresholdField({ rule: { rule, target, when, threshold, unit }, act }: ThresholdFieldProps) {
  const [text, setText] = useState(String(threshold));
  /** The last submitted value, so that a blur after Enter does not submit again. */
  const [ordered, setOrdered] = useState(threshold);
  const value = text.trim() === "" ? Number.NaN : Number(text.replace(",", "."));
  const isNumber = Number.isFinite(value);
  const give = () => {
    if (!isNumber) setText(String(threshold));
    if (!isNumber || value === ordered) return;
    setOrdered(value);
    act({ kind: "set_threshold", target, rule, threshold: value });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (event.key === "Enter") give();
    if (event.key === "Escape") setText(String(threshold));
  };
  return (
    <label className="alert-threshold">
      {when}
      <input
        className="data"
        type="text"
        inputMode="decimal"
        autoComplete="off"
        aria-label={`${rule} fires ${when}, in ${unit}`}
        aria-invalid={!isNumber}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        onBlur={give}
      />
      {unit}
    </label>
  );
}
