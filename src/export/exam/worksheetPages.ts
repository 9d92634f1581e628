/**
 * Divides a sheet into pages. Browsers neither number a sheet's pages nor pad it to an even count, so
 * heights are computed here from font metrics. All sizes are in px, and match `styles/worksheet.css`.
 */
import { estimateTextWidth } from '../../drawing/fontMetrics';
import { wrapGreedily } from '../imageCaption';
import { MAX_KEY_COLUMNS } from './answerKey';
import { formatPoints, getAnswerInstruction } from './examText';
import type { ExamAnswer, ExamFigure, ExamPart, ExamProblem, RuleCard } from './examTypes';
import type { WorksheetSet } from './worksheets';

/** What fits both A4, which is narrower, and Letter, which is shorter. */
const PAGE_WIDTH = 680;
const PAGE_HEIGHT = 935;
const HEADER_HEIGHT = 30;
const IDENTITY_HEIGHT = 34;
const FONT_SIZE = 13;
const LINE_HEIGHT = 17;
const GAP = 4;
const FIGURE_GAP = 16;
/** Wider figures go below the givens instead of beside them. */
const MAX_SIDE_FIGURE_WIDTH = 380;
/** The box can shrink to half of this, which absorbs errors in the estimates. */
const WORK_BOX_HEIGHT = 64;
const WRITTEN_ANSWER_HEIGHT = 118;
const KEY_ROW_HEIGHT = 21;

/** A problem, or the parts of it that fit on one page. */
export interface ProblemSlice {
  readonly problem: ExamProblem;
  readonly number: number;
  readonly firstPart: number;
  readonly endPart: number;
}

/** An empty page is room for the student's work. */
export type WorksheetPage = readonly (ProblemSlice | RuleCard)[];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const countLines = (text: string, width: number, size = FONT_SIZE): number =>
  wrapGreedily(text.replaceAll('\n', ' '), size, width, 0).reduce(
    (lines, line) => lines + Math.ceil(estimateTextWidth(line, size) / width),
    0,
  );

const measureParagraph = (text: string, width: number): number =>
  text === '' ? 0 : countLines(text, width) * LINE_HEIGHT + GAP;

const getFiguresWidth = ({ figures }: ExamProblem): number =>
  sum(figures.map(({ drawing }) => drawing.width + FIGURE_GAP));

export const hasSideFigures = (problem: ExamProblem): boolean =>
  getFiguresWidth(problem) <= MAX_SIDE_FIGURE_WIDTH;

export const needsWorkBox = ({ figures, parts }: ExamProblem): boolean =>
  figures.length > 0 && parts.every(({ answer }) => answer.type !== 'written');

const measureFigure = ({ drawing: { width, height }, caption }: ExamFigure): number =>
  height * Math.min(1, PAGE_WIDTH / width) +
  countLines(caption, Math.min(width, PAGE_WIDTH), 11) * 14;

function measureAnswerSpace(answer: ExamAnswer, width: number): number {
  if (answer.type === 'number') return LINE_HEIGHT + 7;
  if (answer.type === 'written') return WRITTEN_ANSWER_HEIGHT;
  const texts = answer.options.map(({ text }) => text);
  if (answer.type === 'choice') return sum(texts.map((text) => measureParagraph(text, width - 36)));
  const widest = Math.max(...texts.map((text) => estimateTextWidth(text, FONT_SIZE)));
  const total = sum(texts.map((text) => estimateTextWidth(text, FONT_SIZE) + 38));
  return Math.ceil(total / Math.max(widest, width - widest)) * (LINE_HEIGHT + GAP);
}

function measurePart({ introduction, text, points, answer }: ExamPart, width: number): number {
  const question = `(a) ${text} ${getAnswerInstruction(answer)} [${formatPoints(points)}]`;
  const words = measureParagraph(introduction, width) + measureParagraph(question, width);
  return GAP + words + measureAnswerSpace(answer, width);
}

const measureHeading = (text: string): number => 16 + 20 * countLines(text, PAGE_WIDTH - 80, 16);

const measureCard = ({ title, rules }: RuleCard): number =>
  measureHeading(title) + sum(rules.map((rule) => measureParagraph(rule, PAGE_WIDTH)));

function measureSlice({ problem, firstPart, endPart }: ProblemSlice): number {
  const { title, introduction, givens, figures, parts } = problem;
  const isStart = firstPart === 0;
  const isBeside = isStart && hasSideFigures(problem);
  const width = PAGE_WIDTH - (isBeside ? getFiguresWidth(problem) : 0);
  const heading = measureHeading(`00. ${title}`);
  const answers =
    sum(parts.slice(firstPart, endPart).map((part) => measurePart(part, width))) +
    (needsWorkBox(problem) ? WORK_BOX_HEIGHT : 0);
  if (!isStart) return heading + answers;
  const words = measureParagraph(introduction, width) + measureParagraph(givens.join(' '), width);
  const heights = figures.map(measureFigure);
  const pictures =
    getFiguresWidth(problem) > PAGE_WIDTH ? sum(heights) + GAP : Math.max(0, ...heights);
  return heading + (isBeside ? Math.max(words + answers, pictures) : words + pictures + answers);
}

/** A problem stays on one page, unless it is longer than a page. A rule card precedes its first problem. */
export function paginateSheet(
  { title, about }: Pick<WorksheetSet, 'title' | 'about'>,
  problems: readonly ExamProblem[],
  isDoubleSided: boolean,
): readonly WorksheetPage[] {
  const emptyRoom = PAGE_HEIGHT - HEADER_HEIGHT;
  let page: (ProblemSlice | RuleCard)[] = [];
  const pages = [page];
  let room =
    emptyRoom -
    24 * countLines(title, PAGE_WIDTH, 21) -
    IDENTITY_HEIGHT -
    measureParagraph(about, PAGE_WIDTH);
  const makeRoom = (height: number): void => {
    if (page.length === 0 || height <= room) return;
    pages.push((page = []));
    room = emptyRoom;
  };
  for (const [index, problem] of problems.entries()) {
    const { card } = problem;
    if (card !== null && !pages.flat().includes(card)) {
      makeRoom(measureCard(card));
      page.push(card);
      room -= measureCard(card);
    }
    const { length } = problem.parts;
    for (let firstPart = 0; firstPart < length;) {
      let slice = { problem, number: index + 1, firstPart, endPart: length };
      makeRoom(measureSlice(slice));
      while (slice.endPart > firstPart + 1 && measureSlice(slice) > room)
        slice = { ...slice, endPart: slice.endPart - 1 };
      page.push(slice);
      room -= measureSlice(slice);
      firstPart = slice.endPart;
    }
  }
  return isDoubleSided && pages.length % 2 === 1 ? [...pages, []] : pages;
}

export const countSheetPages = (set: WorksheetSet, isDoubleSided: boolean): number =>
  sum(set.sheets.map(({ problems }) => paginateSheet(set, problems, isDoubleSided).length));

/** An estimate, because the browser breaks the key's table into pages. */
export function estimateKeyPages({ sheets }: WorksheetSet): number {
  const parts = sheets[0]?.problems.flatMap((problem) => problem.parts).length ?? 0;
  const rows = Math.ceil(parts / MAX_KEY_COLUMNS) * (sheets.length + 2) + 2 * parts + 2;
  return Math.ceil((rows * KEY_ROW_HEIGHT) / PAGE_HEIGHT);
}
