/** The editable table of the servers' logs, zxids or capacities, terms, votes and commit indexes, with one row per server. */
import type { ClipboardEvent, KeyboardEvent, ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { getTermTintStyle } from '../../../lib/termTint';
import { editDraft } from './draftStore';
import { EMPTY_ROW } from './exerciseDraft';
import type { FieldProps } from './fieldParts';
import { ExerciseTextField, getProblemId, FieldProblem } from './fieldParts';
import type { GridColumn } from './gridEditing';
import { pasteRows, setCells, setLogEntries, splitLines, splitLogEntries } from './gridEditing';
import { Table } from '../../../components/Table';

const MIN_LOG_COLUMNS = 6;
const OTHER_COLUMNS = ['zxids', 'terms', 'votes', 'commits', 'capacities'] as const;

/** The fields that need the grid. An algorithm has at most one of them. */
export const GRID_KINDS = ['logs', 'zxids', 'capacities'] as const;

/** `at` is the position among the visible columns. */
interface CellPosition {
  readonly row: number;
  readonly at: number;
}

/** Returns the cell that a key moves to. Left and right first move the caret within the text. */
function findKeyTarget(
  { key, shiftKey, currentTarget }: KeyboardEvent<HTMLInputElement>,
  { row, at }: CellPosition,
): CellPosition | null {
  const { selectionStart, selectionEnd, value } = currentTarget;
  if (shiftKey) return null;
  if (key === 'ArrowUp') return { row: row - 1, at };
  if (key === 'ArrowDown') return { row: row + 1, at };
  if (key === 'Enter') return { row: row + 1, at: 0 };
  if (key === 'ArrowRight' && selectionEnd === value.length) return { row, at: at + 1 };
  const movesLeft = key === 'ArrowLeft' ? selectionStart === 0 : key === 'Backspace' && !value;
  return movesLeft ? { row, at: at - 1 } : null;
}

/** `unit` is the algorithm's word for an entry's number: term, ballot or epoch. */
export function ServerGrid(props: FieldProps & { readonly unit: string }): ReactNode {
  const { draft, definition, nodes, problems, unit } = props;
  const { t } = useTranslation();
  const id = useId();
  const table = useRef<HTMLTableElement>(null);
  const [active, setActive] = useState<CellPosition>({ row: 0, at: 0 });
  const [rejectedLines, setRejectedLines] = useState(0);
  const kind = GRID_KINDS.find((one) => definition.fields.includes(one)) ?? 'logs';
  const rows = nodes.map((_, row) => draft.rows[row] ?? EMPTY_ROW);
  // There is always an empty column for the next entry.
  const logColumns = Math.max(MIN_LOG_COLUMNS, ...rows.map(({ logs }) => logs.length + 1));
  const others = OTHER_COLUMNS.filter((field) => definition.fields.includes(field));
  const columns: readonly GridColumn[] = [
    ...Array.from({ length: kind === 'logs' ? logColumns : 0 }, (_, index) => index),
    ...others,
  ];
  const headers = columns.map((column) =>
    typeof column === 'number' ? column + 1 : t(`exercise.column.${column}`, { unit }),
  );
  // Capacities are shown side by side, so Left and Right also move between nodes.
  const isInline = kind === 'capacities';
  const focusCell = ({ row, at }: CellPosition): void => {
    const cells = table.current?.tBodies[0]?.rows[isInline ? row + at : row];
    cells?.querySelectorAll('input')[isInline ? 0 : at]?.focus();
  };

  const type = (row: number, column: GridColumn, text: string): void => {
    setRejectedLines(0);
    if (typeof column === 'string') return editDraft(setCells(draft, row, column, text));
    // A separator moves on to the next entry. A phone's number pad has only a period or a comma.
    const entries = text.trimStart().split(/[\s,.;]+/);
    flushSync(() =>
      editDraft(
        setLogEntries(
          draft,
          row,
          column,
          entries.slice(0, entries.length > 1 && entries.at(-1) === '' ? -1 : undefined),
        ),
      ),
    );
    if (entries.length > 1) focusCell({ row, at: column + entries.length - 1 });
  };
  const paste = (row: number, column: GridColumn, event: ClipboardEvent): void => {
    const text = event.clipboardData.getData('text');
    const cells = typeof column === 'number' ? splitLogEntries(text) : splitLines(text);
    if (cells.length <= 1) return;
    event.preventDefault();
    const pasted = pasteRows(draft, nodes, { row, column }, text);
    setRejectedLines(pasted === null ? splitLines(text).length : 0);
    if (pasted !== null) editDraft(pasted);
  };
  const getPlaceholder = (row: number, column: GridColumn): string => {
    if (typeof column === 'number') return '';
    if (column === 'capacities')
      return String(definition.getCapacity?.({}, nodes[row]?.priority ?? 0) ?? '');
    return column === 'zxids' || column === 'commits' ? '0' : t('exercise.auto');
  };
  const renderCell = (node: string, row: number, column: GridColumn, at: number): ReactNode => {
    const isEntry = typeof column === 'number';
    const value = (isEntry ? rows[row]?.logs[column] : rows[row]?.[column]) ?? '';
    const name = isEntry
      ? t('exercise.index', { index: column + 1 })
      : t(`exercise.column.${column}`, { unit });
    const field = `${isEntry ? 'logs' : column}.${node}`;
    const isTabStop =
      row === Math.min(active.row, nodes.length - 1) &&
      at === Math.min(active.at, columns.length - 1);
    return (
      <td key={column} className={isEntry ? 'exercise__entry' : `exercise__${column}`}>
        <ExerciseTextField
          isInvalid={field in problems}
          aria-describedby={field in problems ? getProblemId(field) : undefined}
          hideLabel
          label={t('exercise.cell', { node, column: name })}
          inputMode={column === 'zxids' || column === 'votes' ? 'text' : 'decimal'}
          placeholder={getPlaceholder(row, column)}
          style={isEntry && /^[1-9]\d*$/.test(value) ? getTermTintStyle(Number(value)) : {}}
          tabIndex={isTabStop ? 0 : -1}
          value={value}
          onFocus={(event) => {
            event.target.select();
            setActive({ row, at });
          }}
          onChange={(text) => type(row, column, text)}
          onPaste={(event) => paste(row, column, event)}
          onKeyDown={(event) => {
            const target = findKeyTarget(event, { row, at });
            if (target === null) return;
            event.preventDefault();
            focusCell(target);
          }}
        />
      </td>
    );
  };
  return (
    <div className="exercise__row">
      <span id={id} className="exercise__label">
        {t(`exercise.grid.${kind}`)}
      </span>
      <div className="stack stack--tight">
        <p id={`${id}-hint`} className="note">
          {t(`exercise.gridHint.${kind}`, { unit, context: unit })}{' '}
          {others.includes('terms') && t('exercise.gridHint.auto')}
        </p>
        <div className="exercise__grid" data-scrolls>
          <Table
            ref={table}
            className="table--compact"
            role="grid"
            hideHeaders={isInline}
            aria-labelledby={id}
            aria-describedby={`${id}-hint`}
            columns={[t(kind === 'capacities' ? 'exercise.node' : 'exercise.server'), ...headers]}
          >
            {nodes.map((node, row) => (
              <tr key={row}>
                <th scope="row">{node.id}</th>
                {columns.map((column, at) => renderCell(node.id, row, column, at))}
              </tr>
            ))}
          </Table>
        </div>
        {rejectedLines > 0 && (
          <p className="error-text exercise__problem" role="alert">
            {t('exercise.tooManyRows', { count: rejectedLines })}
          </p>
        )}
        {Object.keys(problems)
          .filter((field) => /^(logs|zxids|terms|votes|commits|capacities)\b/.test(field))
          .map((field) => {
            const node = field.split('.')[1];
            const prefix = node === undefined ? '' : `${node}: `;
            return <FieldProblem key={field} field={field} problems={problems} prefix={prefix} />;
          })}
      </div>
    </div>
  );
}
