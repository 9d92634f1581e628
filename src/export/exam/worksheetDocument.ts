/** Turns worksheets into an element tree, which the page shows and prints, and into an HTML file. */
import { getOptionLetter } from '../../lessons/answerOptionLetters';
import worksheetCss from '../../styles/worksheet.css?raw';
import { addDrawing, renderPrintableHtml } from '../printableHtml';
import { SvgNode, appendSvgNode as add } from '../svgTree';
import { addAnswerKey, getPartLetter } from './answerKey';
import { addLessonText, formatPoints, getAnswerInstruction } from './examText';
import type { ExamAnswer, ExamPart, ExamProblem, RuleCard } from './examTypes';
import type { ProblemSlice } from './worksheetPages';
import { hasSideFigures, needsWorkBox, paginateSheet } from './worksheetPages';
import type { Worksheet, WorksheetSet } from './worksheets';

export const WORKSHEET_CONTENTS = ['both', 'sheets', 'key'] as const;
export type WorksheetContents = (typeof WORKSHEET_CONTENTS)[number];

export interface WorksheetOptions {
  readonly contents: WorksheetContents;
  /** Gives every sheet an even number of pages, so that none starts on the back of another. */
  readonly isDoubleSided?: boolean;
}

const sumPoints = (parts: readonly ExamPart[]): number =>
  parts.reduce((sum, { points }) => sum + points, 0);

function addBlank(parent: SvgNode, label: string, size: 'short' | 'long'): void {
  add(add(parent, 'span', { class: `worksheet__blank worksheet__blank--${size}` }, label), 'span');
}

function addAnswerSpace(parent: SvgNode, answer: ExamAnswer): void {
  if (answer.type === 'number') return addBlank(parent, 'Answer:', 'short');
  if (answer.type === 'written') return void add(parent, 'div', { class: 'worksheet__box' });
  const list = add(parent, 'ul', {
    class: `worksheet__options worksheet__options--${answer.type}`,
  });
  for (const [index, { text }] of answer.options.entries()) {
    const item = add(list, 'li');
    if (answer.type === 'choice') add(item, 'b', {}, getOptionLetter(index));
    addLessonText(item, 'span', text);
  }
}

function addPart(parent: SvgNode, part: ExamPart, letter: string | null): void {
  const element = add(parent, 'div', { class: 'worksheet__part' });
  if (part.introduction !== '') addLessonText(element, 'p', part.introduction);
  const question = add(element, 'p');
  if (letter !== null) add(question, 'b', {}, `(${letter}) `);
  addLessonText(question, 'span', `${part.text} ${getAnswerInstruction(part.answer)}`.trim());
  if (letter !== null)
    add(question, 'span', { class: 'worksheet__points' }, ` [${formatPoints(part.points)}]`);
  addAnswerSpace(element, part.answer);
}

function addFigures(parent: SvgNode, { figures }: ExamProblem): void {
  if (figures.length === 0) return;
  const group = add(parent, 'div', { class: 'worksheet__figures' });
  for (const { drawing, caption } of figures) {
    const figure = add(group, 'figure');
    addDrawing(figure, drawing);
    if (caption !== '') add(figure, 'figcaption', {}, caption);
  }
}

const addWorkBox = (parent: SvgNode): void =>
  void add(parent, 'div', { class: 'worksheet__box worksheet__box--work' }, 'Your work');

function addProblem(parent: SvgNode, { problem, number, firstPart, endPart }: ProblemSlice): void {
  const { title, introduction, givens, parts } = problem;
  const isStart = firstPart === 0;
  const section = add(parent, 'section', { class: 'worksheet__problem' });
  const heading = add(section, 'h2');
  add(heading, 'span', {}, `${number}. ${title}`);
  add(
    heading,
    'span',
    { class: 'worksheet__points' },
    isStart ? ` ${formatPoints(sumPoints(parts))}` : ' continued',
  );
  const row = add(section, 'div', { class: 'worksheet__columns' });
  const column = add(row, 'div', { class: 'worksheet__text' });
  if (isStart) {
    if (introduction !== '') addLessonText(column, 'p', introduction);
    if (givens.length > 0) add(column, 'p', {}, givens.join(' '));
    addFigures(hasSideFigures(problem) ? row : column, problem);
  }
  for (const [index, part] of parts.slice(firstPart, endPart).entries())
    addPart(column, part, parts.length > 1 ? getPartLetter(firstPart + index) : null);
  if (needsWorkBox(problem)) addWorkBox(column);
}

function addRuleCard(parent: SvgNode, { title, rules }: RuleCard): void {
  const section = add(parent, 'section', { class: 'worksheet__problem' });
  add(section, 'h2', {}, title);
  for (const rule of rules) addLessonText(section, 'p', rule);
}

function addCover(
  page: SvgNode,
  { title, about, isFromRoster }: WorksheetSet,
  { id, name, problems }: Worksheet,
): void {
  add(page, 'h1', {}, title);
  const blanks = add(page, 'p', { class: 'worksheet__identity' });
  if (name === '') addBlank(blanks, 'Name:', 'long');
  else add(blanks, 'span', { class: 'worksheet__blank--long' }, `Name: ${name}`);
  if (isFromRoster) add(blanks, 'span', {}, `Student ID: ${id}`);
  else addBlank(blanks, 'Student ID:', 'short');
  const total = sumPoints(problems.flatMap(({ parts }) => parts));
  add(blanks, 'span', {}, `Total: ${formatPoints(total)}`);
  if (about !== '') addLessonText(page, 'p', about);
}

function addSheet(
  parent: SvgNode,
  set: WorksheetSet,
  sheet: Worksheet,
  isDoubleSided: boolean,
): void {
  const { id, name, problems } = sheet;
  const owner = set.isFromRoster ? `${name === '' ? '' : `${name} · `}ID ${id}` : `Sheet ${id}`;
  const article = add(parent, 'article', { class: 'worksheet worksheet--sheet' });
  const pages = paginateSheet(set, problems, isDoubleSided);
  for (const [at, slices] of pages.entries()) {
    const page = add(article, 'div', { class: 'worksheet__page' });
    const header = add(page, 'header');
    add(header, 'span', { class: 'worksheet__title' }, at === 0 ? '' : `${set.title} `);
    if (at > 0 && name === '') addBlank(header, 'Name:', 'long');
    const label = add(header, 'span');
    add(label, 'b', {}, owner);
    add(label, 'span', {}, ` · Page ${at + 1} of ${pages.length}`);
    if (at === 0) addCover(page, set, sheet);
    for (const slice of slices) {
      if ('rules' in slice) addRuleCard(page, slice);
      else addProblem(page, slice);
    }
    if (slices.length === 0) addWorkBox(page);
  }
}

/** Returns an element that is styled by `styles/worksheet.css`. */
export function buildWorksheetElement(
  set: WorksheetSet,
  { contents, isDoubleSided = false }: WorksheetOptions,
): SvgNode {
  const root = new SvgNode('div');
  if (contents !== 'key') for (const sheet of set.sheets) addSheet(root, set, sheet, isDoubleSided);
  if (contents !== 'sheets') addAnswerKey(root, set);
  return root;
}

/** Returns one HTML file with no scripts and no external resources. */
export function renderWorksheetHtml(set: WorksheetSet, options: WorksheetOptions): string {
  const title = `${set.title}: ${options.contents === 'key' ? 'answer key' : 'worksheets'}`;
  return renderPrintableHtml(title, worksheetCss, buildWorksheetElement(set, options));
}
