/** The button that deletes an item of saved work. */
import { type ReactNode, useState } from "react";

interface DeleteButtonProps {
  readonly label: string;
  readonly question: string;
  readonly onDelete: () => void;
}

/** Deleting cannot be undone, so it takes a second press. */
export function DeleteButton({ label, question, onDelete }: DeleteButtonProps): ReactNode {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <button
      type="button"
      className={`button button-${isAsking ? "danger" : "plain"}`}
      aria-live="polite"
      onClick={() => (isAsking ? onDelete() : setIsAsking(true))}
      onBlur={() => setIsAsking(false)}
    >
      {isAsking ? question : label}
    </button>
  );
}
