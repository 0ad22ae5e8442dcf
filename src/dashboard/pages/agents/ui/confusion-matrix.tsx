/** How often each class of the validation set was predicted as each other one. */
import { type CSSProperties, memo, type ReactNode } from "react";
import { Card } from "../../../parts/page.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import "../../shared/ui/predictions.css";

export const ConfusionMatrix = memo(function ConfusionMatrix(props: {
  readonly predictions: Predictions;
}): ReactNode {
  const { confusion, target } = props.predictions;
  const classes = [...props.predictions.classes.entries()];
  const most = Math.max(1, ...confusion.flat());
  const noun = target ?? "digit";
  return (
    <Card title="Confusion matrix" hint={`rows: true ${noun}; columns: predicted ${noun}`}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <div className="confusion-scroll" tabIndex={0}>
        <table
          className="confusion number"
          aria-label="Confusion matrix"
          data-named={target !== null}
          style={{ "--classes": classes.length } as CSSProperties}
        >
          <thead>
            <tr>
              <td />
              {classes.map(([predicted, name]) => (
                <th key={predicted} scope="col" title={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {classes.map(([label, name]) => (
              <tr key={label}>
                <th scope="row" title={name}>
                  {name}
                </th>
                {classes.map(([predicted]) => {
                  const count = confusion[label]?.[predicted] ?? 0;
                  const style = { "--share": Math.sqrt(count / most) } as CSSProperties;
                  return (
                    <td key={predicted} data-wrong={label !== predicted} style={style}>
                      {count === 0 ? "" : count}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Card>
  );
});
