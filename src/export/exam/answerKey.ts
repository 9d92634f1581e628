/** The answer key of a set of worksheets: one row per sheet, and one column per question. */
import { getOptionLetter } from '../../lessons/answerOptionLetters';
import { groupBy } from '../../lib/collections/groupBy';
import type { SvgNode } from '../svgTree';
import { appendSvgNode as add } from '../svgTree';
import { formatCorrectAnswer, formatPoints, removeBoldMarkers } from './examText';
import type { ExamAnswer, ExamPart, ExamProblem } from './examTypes';
import type { WorksheetSet } from './worksheets';

/** More questions than this continue in another table. */
export const MAX_KEY_COLUMNS = 8;

export const getPartLetter = (index: number): string =>
  index < 26 ? getOptionLetter(index).toLowerCase() : `-${index + 1}`;

interface NumberedPart extends ExamPart {
  /** The number on the sheet, such as `2b`. */
  readonly number: string;
}

const listParts = (problems: readonly ExamProblem[]): readonly NumberedPart[] =>
  problems.flatMap(({ parts }, at) =>
    parts.map((part, index) => ({
      ...part,
      number: `${at + 1}${parts.length > 1 ? getPartLetter(index) : ''}`,
    })),
  );

const formatKeyEntry = (answer: ExamAnswer): string =>
  answer.type === 'choice'
    ? getOptionLetter(answer.options.findIndex(({ isCorrect }) => isCorrect))
    : formatCorrectAnswer(answer);

function addFormerAnswers(key: SvgNode, { isFromRoster, sheets }: WorksheetSet): void {
  const changes = sheets.flatMap(({ id, name, problems }) =>
    listParts(problems).flatMap(({ number, formerAnswers = [] }) =>
      formerAnswers.map(({ release, answer }) => ({
        release,
        sheet: isFromRoster ? `${name} (ID ${id})`.trim() : `Sheet ${id}`,
        text: `Question ${number}: ${formatKeyEntry(answer)}.`,
      })),
    ),
  );
  for (const [release, ofRelease] of groupBy(changes, (one) => one.release)) {
    const note = `If the sheets were printed with version ${release}, these answers apply instead:`;
    add(add(key, 'p'), 'strong', {}, note);
    for (const [sheet, ofSheet] of groupBy(ofRelease, (one) => one.sheet))
      add(key, 'p', {}, `${sheet}. ${ofSheet.map(({ text }) => text).join(' ')}`);
  }
}

export function addAnswerKey(parent: SvgNode, set: WorksheetSet): void {
  const { title, isFromRoster, sheets } = set;
  const key = add(parent, 'article', { class: 'worksheet worksheet--key' });
  add(key, 'h1', {}, `Answer key: ${title}`);
  const rows = sheets.map(({ id, name, problems }) => ({ id, name, parts: listParts(problems) }));
  // A pool can give some students a scene with a task and others one without.
  const columns = [
    ...new Map(rows.flatMap(({ parts }) => parts).map((one) => [one.id, one])).values(),
  ];
  const all = rows.flatMap(({ parts }) => parts);
  const versions = new Map(
    columns.map(({ id }) => [
      id,
      groupBy(
        all.filter((one) => one.id === id),
        (one) => one.title,
      ),
    ]),
  );
  /** Tells the alternatives of a pool apart. Empty if there is only one. */
  const formatVersion = ({ id, title: own }: ExamPart): string => {
    const titles = [...(versions.get(id)?.keys() ?? [])];
    return titles.length > 1 ? ` (version ${titles.indexOf(own) + 1})` : '';
  };
  for (const [part, ...others] of [...versions.values()].flatMap((one) => [...one.values()])) {
    if (part === undefined) continue;
    const { number, text, points, answer, explanation } = part;
    const isSame = others.every((one) => one.text === text);
    const hint = answer.type === 'written' && explanation !== '' ? ` Hint: ${explanation}` : '';
    const line = add(key, 'p');
    add(
      line,
      'strong',
      {},
      `${number}${formatVersion(part)}. ${part.title} (${formatPoints(points)}). `,
    );
    add(line, 'span', {}, removeBoldMarkers(`${isSame ? '' : 'For example: '}${text}${hint}`));
  }
  for (let first = 0; first < columns.length; first += MAX_KEY_COLUMNS) {
    const shown = columns.slice(first, first + MAX_KEY_COLUMNS);
    const table = add(key, 'table');
    const head = add(table, 'thead');
    // Browsers repeat the head on every page.
    const headings = [
      ...(isFromRoster ? ['Student', 'ID'] : ['Sheet']),
      ...shown.map((one) => one.number),
    ];
    add(add(head, 'tr'), 'td', { colspan: headings.length }, `Answer key · ${title}`);
    const headRow = add(head, 'tr');
    for (const heading of headings) add(headRow, 'th', { scope: 'col' }, heading);
    const body = add(table, 'tbody');
    for (const { id, name, parts } of rows) {
      const row = add(body, 'tr');
      if (isFromRoster) add(row, 'td', {}, name);
      add(row, 'th', { scope: 'row' }, id);
      for (const column of shown) {
        const part = parts.find((one) => one.id === column.id);
        const number =
          part === undefined || part.number === column.number ? '' : `${part.number}: `;
        add(
          row,
          'td',
          {},
          part === undefined
            ? '–'
            : `${number}${formatKeyEntry(part.answer)}${formatVersion(part)}`,
        );
      }
    }
  }
  addFormerAnswers(key, set);
}
