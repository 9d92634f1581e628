/** A data table with one header row. Other props, such as `aria-label`, go to the table element. */
import type { ComponentProps, ReactNode } from 'react';
import './table.css';

interface TableProps extends ComponentProps<'table'> {
  /** The column headers. `false` leaves a column out. */
  readonly columns: readonly (string | number | false)[];
  readonly caption?: ReactNode;
  /** Gives the headers to screen readers only. */
  readonly hideHeaders?: boolean;
}

/** `children` are the rows. */
export function Table(props: TableProps): ReactNode {
  const { columns, caption, hideHeaders, className = '', children, ...table } = props;
  return (
    <table {...table} className={`table ${className}`.trim()}>
      {caption && <caption>{caption}</caption>}
      <thead className={hideHeaders ? 'visually-hidden' : undefined}>
        <tr>
          {columns
            .filter((header) => header !== false)
            .map((header, at) => (
              <th key={at} scope="col">
                {header}
              </th>
            ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
