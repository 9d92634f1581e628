/** Chooses the Log card's columns: commands while they fit, and otherwise only terms. */
import { estimateTextWidth } from '../../fontMetrics';
import { MAX_LOG_COLUMNS } from '../../nodes/logGridMarks';
import type { LogContent } from './logContent';
import { formatCommand } from './logContent';

export const MIN_TERM_WIDTH = 21;
const MAX_TERM_WIDTH = 42;
const MIN_COLUMNS = 4;
const [MIN_COMMAND_WIDTH, MAX_COMMAND_WIDTH] = [56, 84];
const MAX_APPLIED_WIDTH = 90;
/** After the last column, there is room for a triangle. */
export const END_WIDTH = 16;

export interface LogColumns {
  /** The indexes from 1 to this one share the first column. With 0, none is folded. */
  readonly folded: number;
  /** The indexes that have a column of their own. */
  readonly first: number;
  readonly last: number;
  readonly width: number;
  /** With 0, cells show only terms, and Applied is left out. */
  readonly appliedWidth: number;
}

/** True if the servers that have entries have all committed the same ones up to the index. */
function isSettled({ servers }: LogContent, index: number): boolean {
  const holders = servers.filter(({ lastIndex }) => lastIndex > 0);
  const terms = new Set(holders.flatMap(({ getEntry }) => getEntry(index)?.term ?? []));
  return terms.size < 2 && holders.every(({ commitIndex }) => commitIndex >= index);
}

function fitCommands(content: LogContent, space: number, isOneLine: boolean): LogColumns | null {
  const { servers, lastIndex } = content;
  const measure = (text: string): number => estimateTextWidth(text, 13, true);
  const widest = Math.max(
    ...servers.flatMap(({ getCommand, getEntry, lastIndex: end }) =>
      Array.from({ length: MIN_COLUMNS }, (_, back) => {
        const term = isOneLine ? ` t${getEntry(end - back)?.term ?? ''}` : '';
        return measure(formatCommand(getCommand(end - back)) + term);
      }),
    ),
  );
  const appliedWidth = Math.min(
    MAX_APPLIED_WIDTH,
    12 + Math.max(measure('Applied'), ...servers.map(({ applied }) => measure(applied))),
  );
  const free = space - appliedWidth - END_WIDTH;
  const least = Math.min(MAX_COMMAND_WIDTH, Math.max(MIN_COMMAND_WIDTH, widest + 14));
  const count = Math.floor(free / least);
  const folded = lastIndex > count ? lastIndex - count + 1 : 0;
  if (count < 2 || (folded > 0 && !isSettled(content, folded))) return null;
  const last = Math.max(count, lastIndex);
  return { folded, first: folded + 1, last, width: free / count, appliedWidth };
}

export interface ColumnNeeds {
  readonly space: number;
  readonly hasWrites: boolean;
  readonly isOneLine: boolean;
  /** The number of entries that the run is expected to reach. */
  readonly expected: number;
  /** An index that a long log must keep in view, because it is being repaired there. */
  readonly focus: number;
}

export function chooseColumns(content: LogContent, needs: ColumnNeeds): LogColumns {
  const { space, hasWrites, isOneLine, expected, focus } = needs;
  const commands = hasWrites ? fitCommands(content, space, isOneLine) : null;
  if (commands !== null) return commands;
  const { lastIndex } = content;
  const free = space - END_WIDTH;
  const least = Math.max(MIN_TERM_WIDTH, estimateTextWidth(String(lastIndex), 13) + 4);
  const wanted = Math.max(MIN_COLUMNS, expected, lastIndex);
  const count = Math.min(MAX_LOG_COLUMNS, Math.floor(free / least), wanted);
  const first = Math.max(1, Math.min(focus, lastIndex - count + 1));
  const width = Math.min(MAX_TERM_WIDTH, free / count);
  return { folded: 0, first, last: first + count - 1, width, appliedWidth: 0 };
}
