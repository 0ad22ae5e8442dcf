/** The open branch by name, once there are several or checkpoints are off. Until then, Run details has the branches. */
import type { ReactNode } from "react";
import { useAssigns } from "../state/hooks.ts";
import { Icon } from "../widgets/icon.tsx";
import { PopoverButton } from "./popover-button.tsx";

export function BranchMenu(): ReactNode {
  const name = useAssigns("timeline", ({ branch, branches }) => branches[branch]?.name ?? branch);
  const count = useAssigns("timeline", ({ branchOrder }) => branchOrder.length) ?? 0;
  const isOff = useAssigns("timeline", ({ recording }) => recording.off !== null) ?? false;
  if (count <= 1 && !isOff) return null;
  const others = count > 1 ? `, ${count} in all` : "";
  return (
    <PopoverButton
      label={`Branch: ${name}${others}${isOff ? "; no checkpoints" : ""}`}
      overlay="branches"
      className="button branch-button"
    >
      <Icon name={isOff ? "alert" : "branch"} size={16} />
      <span className="number">{count}</span>
    </PopoverButton>
  );
}
