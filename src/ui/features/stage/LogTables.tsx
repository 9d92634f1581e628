/** The Log and Writes cards as tables, for screen readers. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LogContent, ServerRow } from '../../../drawing/declared/log/logContent';
import { formatCommand, getNextIndex } from '../../../drawing/declared/log/logContent';
import { MAX_LOG_COLUMNS } from '../../../drawing/nodes/logGridMarks';

interface TextTableProps {
  readonly label: string;
  readonly headings: readonly (string | number)[];
  /** The first cell names the row. */
  readonly rows: readonly (readonly (string | number)[])[];
}

function TextTable({ label, headings, rows }: TextTableProps): ReactNode {
  return (
    <table aria-label={label}>
      <thead>
        <tr>
          {headings.map((heading) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, ...cells], row) => (
          <tr key={row}>
            <th scope="row">{name}</th>
            {cells.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function LogTables({ content }: { readonly content: LogContent }): ReactNode {
  const { t } = useTranslation();
  const { servers, lastIndex, leader, writes } = content;
  const length = Math.min(MAX_LOG_COLUMNS, lastIndex);
  const indexes = Array.from({ length }, (_, at) => lastIndex - length + 1 + at);
  const describeEntry = (server: ServerRow, index: number): string => {
    if (index <= server.snapshotIndex) return t('stage.twin.table.snapshot');
    const entry = server.getEntry(index);
    if (!entry) return t('stage.twin.log.gap');
    const term = t('stage.twin.table.term', { term: entry.term });
    return [formatCommand(server.getCommand(index)), term].filter(Boolean).join(', ');
  };
  return (
    <>
      <TextTable
        label={t('stage.twin.table.log')}
        headings={[
          t('stage.twin.table.server'),
          ...indexes.map((index) => t('stage.twin.table.index', { index })),
          t('stage.twin.table.committed'),
          t('stage.twin.table.applied'),
          t('stage.twin.table.next'),
        ]}
        rows={servers.map((server) => [
          server.node,
          ...indexes.map((index) => describeEntry(server, index)),
          server.commitIndex,
          server.applied,
          getNextIndex(leader, server.node) ?? '–',
        ])}
      />
      <TextTable
        label={t('stage.twin.table.writes')}
        headings={[
          t('stage.twin.table.write'),
          t('stage.twin.table.sentTo'),
          t('stage.twin.table.storedOn'),
          t('stage.twin.table.answer'),
        ]}
        rows={writes.map(({ command, node, storedOn, answer }) => [
          command,
          node,
          storedOn,
          answer,
        ])}
      />
    </>
  );
}
