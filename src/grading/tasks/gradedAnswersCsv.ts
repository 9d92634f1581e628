/**
 * Exports graded answers as CSV. Columns copied from the input come after Conclave's own columns.
 */
import { BYTE_ORDER_MARK, formatCsvRow } from '../../lib/csvWriter';
import type { GradedAnswer } from './grading';

const COLUMNS = ['by', 'note', 'task', 'solved', 'event', 'atMs', 'acts', 'why', 'link'] as const;

/**
 * Prefixes each answer's link fragment with `base`, the app's URL, so that the link is clickable.
 */
export const makeAnswerLinksAbsolute = (
  answers: readonly GradedAnswer[],
  base: string,
): GradedAnswer[] =>
  answers.map((answer) => ({ ...answer, link: answer.link && base + answer.link }));

export function formatGradedAnswersCsv(answers: readonly GradedAnswer[]): string {
  const inputColumns = [...new Set(answers.flatMap(({ columns = {} }) => Object.keys(columns)))];
  const header = [
    ...COLUMNS,
    ...inputColumns.map((name) => (COLUMNS.some((own) => own === name) ? `${name} (input)` : name)),
  ];
  const rows = answers.map((answer) => {
    const cells = new Map(Object.entries(answer.columns ?? {}));
    return [...COLUMNS.map((name) => answer[name]), ...inputColumns.map((name) => cells.get(name))];
  });
  return [header, ...rows].map((row) => `${formatCsvRow(row)}\r\n`).join('');
}

/** Contents of the CSV file saved by both the web app and `grade --out`. */
export const formatGradedAnswersCsvFile = (answers: readonly GradedAnswer[]): string =>
  BYTE_ORDER_MARK + formatGradedAnswersCsv(answers);
