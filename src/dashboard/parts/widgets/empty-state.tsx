/** An empty state: what is missing, why, and one button for the next step. */
import { Button } from "./button.tsx";
import "./empty-state.css";

export interface EmptyStateProps {
  /** What is missing: "No proposals yet". */
  readonly title: string;
  /** Why, in one sentence. */
  readonly reason: string;
  readonly action?: { readonly label: string; readonly onPress: () => void };
}

export function EmptyState({ title, reason, action }: EmptyStateProps) {
  return (
    <div className="empty-state">
      <p className="empty-state-title">{title}</p>
      <p className="empty-state-reason">{reason}</p>
      {action ? <Button onPress={action.onPress}>{action.label}</Button> : null}
    </div>
  );
}
