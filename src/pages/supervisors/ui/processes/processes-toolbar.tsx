/** Above the table: filter, how many processes there are and match, and on a narrow screen the sort order. */
import { useId } from "react";
import type { ProcessesAssigns } from "../../../../host/assigns/views.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { FilterBox } from "../../../../web/widgets/filter-box.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import { COLUMN_TITLE, isDescendingFirst, isProcessColumn } from "./process-columns.tsx";

export interface ProcessesToolbarProps {
  readonly assigns: ProcessesAssigns;
  readonly filter: string;
  readonly narrow: boolean;
  readonly onFilter: (text: string) => void;
  readonly onRegistered: (isWanted: boolean) => void;
  readonly onSort: (column: string, descending: boolean) => void;
}

export function ProcessesToolbar({
  assigns,
  filter,
  narrow,
  onFilter,
  onRegistered,
  onSort,
}: ProcessesToolbarProps) {
  const { total, matching } = assigns;
  const count =
    matching === total
      ? counted(total, "process", "processes")
      : `${formatCount(matching)} of ${formatCount(total)} processes match`;
  return (
    <header className="control-row card-bar processes-toolbar">
      <FilterBox
        label="Filter processes"
        placeholder="name, pid, node or state"
        value={filter}
        result={count}
        onChange={onFilter}
      />
      {assigns.hasRegistry || assigns.registered ? (
        <Button
          pressed={assigns.registered === true}
          hint="Only the services and agents in the process registry"
          onPress={() => onRegistered(!assigns.registered)}
        >
          Registered names
        </Button>
      ) : null}
      {narrow ? <SortMenu assigns={assigns} onSort={onSort} /> : null}
      <p className="hint processes-count number">{count}</p>
    </header>
  );
}

function SortMenu({ assigns, onSort }: Pick<ProcessesToolbarProps, "assigns" | "onSort">) {
  const id = useId();
  return (
    <span className="processes-sort">
      <label htmlFor={id}>Sort by</label>
      <select
        id={id}
        value={assigns.sort}
        onChange={({ currentTarget: { value } }) => {
          if (isProcessColumn(value)) onSort(value, isDescendingFirst(value));
        }}
      >
        {Object.entries(COLUMN_TITLE).map(([column, title]) => (
          <option key={column} value={column}>
            {title.toLowerCase()}
          </option>
        ))}
      </select>
    </span>
  );
}
