/** Graded answers as CSV. The columns carried over from the input follow Conclave's own. */
import { BYTE_ORDER_MARK, formatCsvRow } from '../lib/csv';
import type { GradedAnswer } from './grading';

const COLUMNS = ['by', 'note', 'task', 'solved', 'event', 'atMs', 'acts', 'why', 'link'] as const;

/** `base` is the URL of the page, which makes the links clickable. */
export const withBaseUrl = (answers: readonly GradedAnswer[], base: string): GradedAnswer[] =>
  answers.map((answer) => ({ ...answer, link: answer.link && base + answer.link }));

export function formatAnswersCsv(answers: readonly GradedAnswer[]): string {
  const carried = [...new Set(answers.flatMap(({ columns = {} }) => Object.keys(columns)))];
  const header = [
    ...COLUMNS,
    ...carried.map((name) => (COLUMNS.some((own) => own === name) ? `${name} (input)` : name)),
  ];
  const rows = answers.map((answer) => {
    const cells = new Map(Object.entries(answer.columns ?? {}));
    return [...COLUMNS.map((name) => answer[name]), ...carried.map((name) => cells.get(name))];
  });
  return [header, ...rows].map((row) => `${formatCsvRow(row)}\r\n`).join('');
}

/** The file that both the page and `grade --out` save. */
export const formatAnswersFile = (answers: readonly GradedAnswer[]): string =>
  BYTE_ORDER_MARK + formatAnswersCsv(answers);
