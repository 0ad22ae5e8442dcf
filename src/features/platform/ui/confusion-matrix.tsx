/** How often each digit of the validation set was predicted as each other one. */
import { type CSSProperties, memo, type ReactNode } from "react";
import { Card } from "../../../web/parts/page.tsx";
import type { Predictions } from "../view/assigns.ts";
import "./predictions.css";

export const ConfusionMatrix = memo(function ConfusionMatrix({
  confusion,
}: Pick<Predictions, "confusion">): ReactNode {
  const digits = [...confusion.keys()];
  const most = Math.max(1, ...confusion.flat());
  return (
    <Card title="Confusion matrix" hint="rows: true digit; columns: predicted digit">
      {digits.length === 0 ? null : (
        <table className="confusion number" aria-label="Confusion matrix">
          <thead>
            <tr>
              <td />
              {digits.map((digit) => (
                <th key={digit} scope="col">
                  {digit}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {digits.map((label) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {digits.map((predicted) => {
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
      )}
    </Card>
  );
});
