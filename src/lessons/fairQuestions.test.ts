/**
 * Checks that neither the position nor the length of an option gives a built-in lesson's answer away.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadLessonCatalog } from './lessonCatalog';
import { finishSceneDryRun } from './sceneDryRun';
import { SYLLABUS } from './syllabus';

interface Question {
  lesson: string;
  texts: string[];
  shortTexts: string[];
  answer: number;
}

const questions: Question[] = [];
for (const { id, load } of await loadLessonCatalog()) {
  for (const loaded of (await load()).scenes) {
    const options = loaded.scene.ask?.options;
    if (options === undefined) continue;
    const run = finishSceneDryRun(loaded);
    questions.push({
      lesson: id,
      texts: options.map(({ text }) => run.fill(text)),
      shortTexts: options.map(({ text, shortText }) => run.fill(shortText ?? text)),
      answer: run.options.findIndex(({ met }) => met),
    });
  }
}

/** A strategy ranks the options, and guesses among those that rank highest. */
type Strategy = (question: Question) => number[];

const STRATEGIES: Record<string, Strategy> = {
  first: ({ texts }) => texts.map((_, at) => -at),
  second: ({ texts }) => texts.map((_, at) => Number(at === 1)),
  last: ({ texts }) => texts.map((_, at) => at),
  longest: ({ texts }) => texts.map(({ length }) => length),
  shortest: ({ texts }) => texts.map(({ length }) => -length),
  'longest presented': ({ shortTexts }) => shortTexts.map(({ length }) => length),
};

function getPercentRight(asked: Question[], strategy: Strategy): number {
  const shares = asked.map((question) => {
    const ranks = strategy(question);
    const best = Math.max(...ranks);
    return Number(ranks[question.answer] === best) / ranks.filter((one) => one === best).length;
  });
  return (100 * shares.reduce((sum, share) => sum + share)) / asked.length;
}

const firstPart = SYLLABUS.filter(({ part }) => part === SYLLABUS[0]!.part).flatMap(({ topics }) =>
  topics.map(({ lesson }) => lesson),
);

describe.each([
  ['all lessons', questions],
  ['the first part of the syllabus', questions.filter(({ lesson }) => firstPart.includes(lesson))],
])('in %s', (_, asked) => {
  const chance = getPercentRight(asked, ({ texts }) => texts.map(() => 0));

  it.each(Object.entries(STRATEGIES))('the %s option scores about as chance does', (_name, one) => {
    const score = getPercentRight(asked, one);
    expect(Math.abs(score - chance), `${score}%, by chance ${chance}%`).toBeLessThanOrEqual(10);
  });
});
