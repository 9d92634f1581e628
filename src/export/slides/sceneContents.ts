/** Chooses the texts of a scene's slides, as a presentation does. A question precedes its answer. */
import i18next from 'i18next';
import type { SceneDryRun } from '../../lessons';
import { computeCorrectResponse } from '../../lessons';
import { getOptionLetter } from '../../lessons/answerOptionLetters';
import { listTaskHints } from '../../lessons/listTaskHints';
import { describeAnswer } from '../../lessons/questions/describeAnswer';
import { getOpeningText } from '../../lessons/sceneTexts';
import { buildAnswerSlide, buildOpeningSlide, splitRules } from '../../lessons/slides';
import { splitBoldText } from '../../lessons/splitBoldText';
import { splitTable } from '../../lessons/textSlides';
import { toParagraphs } from './slideLayouts';
import type { Paragraph } from './slideTypes';

export interface SceneContent {
  readonly kind: 'narration' | 'rules' | 'question' | 'answer';
  readonly title: string;
  readonly body: readonly Paragraph[];
  readonly notes: string;
}

/** Reads the `**bold**` of lessons. */
export const parseLessonText = (...texts: readonly string[]): readonly Paragraph[] =>
  toParagraphs(texts.join('\n')).map(({ segments }) => ({
    segments: splitBoldText(segments[0]!.text),
  }));

const toItem = (text: string, item: NonNullable<Paragraph['item']>): Paragraph => ({
  segments: splitBoldText(text.replaceAll(/\s+/g, ' ')),
  item,
});

const toBold = (text: string): readonly Paragraph[] =>
  parseLessonText(text).map(({ segments }) => ({
    segments: segments.map((segment) => ({ ...segment, strong: true })),
  }));

/** The headings are bold. */
export const parseTable = (table: readonly string[]): readonly (readonly Paragraph[])[] =>
  splitTable(table).map((cells, row) =>
    cells.map((cell, column) => ({
      segments: splitBoldText(cell.replaceAll(/\s+/g, ' ')).map(({ text, strong }) => ({
        text,
        strong: strong || row === 0 || column === 0,
      })),
    })),
  );

const joinNotes = (...texts: readonly string[]): string =>
  parseLessonText(...texts)
    .map(({ segments }) => segments.map(({ text }) => text).join(''))
    .join('\n');

/** A comparison leaves room for two lines: one for the question, and one for its options. */
function layOutQuestion(
  question: readonly Paragraph[],
  options: readonly string[],
  isCompared: boolean,
): readonly Paragraph[] {
  if (!isCompared)
    return [
      ...question,
      ...options.map((text, index) => toItem(text, { style: 'letters', index })),
    ];
  const space = { text: ' ', strong: false };
  const lettered = options.map((text, at) => `**${getOptionLetter(at)}.**\u00a0${text}`);
  return [
    { segments: question.flatMap(({ segments }) => [space, ...segments]).slice(1) },
    ...parseLessonText(lettered.join('\u2003 ')),
  ];
}

export function listSceneContents(
  run: SceneDryRun,
  givens: readonly string[],
): readonly SceneContent[] {
  const { t } = i18next;
  const { scene, beside } = run.scene;
  const { title, ask, task, shortSay } = scene;
  const say = getOpeningText(scene);
  const fill = (text: string): string => run.fill(text);
  // A presentation cuts a long narration, but a slide can shrink it.
  const opening = buildOpeningSlide({ ...scene, shortSay: shortSay || say }, fill);
  const notes = joinNotes(fill(scene.notes ?? ''), shortSay ? fill(say) : '');
  const narration = parseLessonText(opening.say);
  if (scene.rules !== undefined)
    return splitRules(scene).map((rules, page, pages) => {
      const first = pages.slice(0, page).flat().length;
      const items = rules.map((rule, at) => toItem(rule, { style: 'numbers', index: first + at }));
      return { kind: 'rules', title, body: [...(page === 0 ? narration : []), ...items], notes };
    });
  const setup = [...narration, ...parseLessonText(...givens)];
  if (ask === undefined && task === undefined)
    return [{ kind: 'narration', title, body: setup, notes }];
  const contents: SceneContent[] = [];
  const correct = computeCorrectResponse(run);
  if (correct !== null) {
    const { text, because, steps } = describeAnswer(run, correct, true);
    const answerNotes = joinNotes(t('slides.answerNote', { answer: text }), because, ...steps);
    const { question, answer, answerIndex, explanation } = buildAnswerSlide(run);
    const letter = answerIndex === undefined ? '' : `${getOptionLetter(answerIndex)}. `;
    contents.push(
      {
        kind: 'question',
        title,
        body: layOutQuestion(
          [...setup, ...toBold(question)],
          opening.options,
          beside !== undefined,
        ),
        notes: joinNotes(notes, answerNotes),
      },
      {
        kind: 'answer',
        title: t('slides.answerTitle', { title }),
        body: [
          ...parseLessonText(beside ? '' : question),
          ...toBold(letter + answer),
          ...parseLessonText(explanation),
        ],
        notes: answerNotes,
      },
    );
  }
  if (task !== undefined)
    contents.push({
      kind: 'question',
      title,
      body: [...setup, ...toBold(opening.task)],
      notes: joinNotes(notes, ...listTaskHints(task).map(fill)),
    });
  return contents;
}
