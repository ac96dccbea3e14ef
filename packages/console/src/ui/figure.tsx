import type { ReactNode } from "react";

interface FigureProps {
  title: string;
  value: string;
  note?: string | undefined;
  help?: string;
  children?: ReactNode;
}

/** One number in a list with the class `figures`. */
export function Figure({ title, value, note, help, children }: FigureProps): ReactNode {
  return (
    <div title={help}>
      <dt>{title}</dt>
      <dd>
        <strong>
          {value}
          {note !== undefined && <small className="extra"> {note}</small>}
        </strong>
        <div className="extra">{children}</div>
      </dd>
    </div>
  );
}
