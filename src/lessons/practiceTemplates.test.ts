/**
 * Checks the practice templates: each yields valid instances, and the answers equal an independent
 * calculation.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { groupBy } from '../lib/collections/groupBy';
import type { Scenario } from '../scenario/types';
import { createSession } from '../session/createSession';
import type { Session } from '../session/types';
import {
  computeCorrectResponse,
  describeInstance,
  instantiateLesson,
  loadPracticeCatalog,
} from './index';
import { describeMethod } from './questions/describeAnswer';
import { explainAnswer } from './questions/explainAnswer';
import { finishSceneDryRun } from './sceneDryRun';
import { TEMPLATES_SOLVED_FROM_TEXT, solveFromText } from './testing/answersFromText';
import { REFERENCE_ANSWERS, readGivens } from './testing/referenceAnswers';
import { isDeepTestRun, listSeeds } from '../lib/testing/testDepth';

const catalog = await loadPracticeCatalog();

it('has exactly one reference calculation for each template', () => {
  expect([...Object.keys(REFERENCE_ANSWERS), ...TEMPLATES_SOLVED_FROM_TEXT].sort()).toEqual(
    catalog.map(({ id }) => id).sort(),
  );
});

it.each(catalog)('$id has correct and varied answers', async ({ id, load }) => {
  const template = await load();
  const students = listSeeds(40, 500);
  const answers = template.scenes.map((): string[] => []);
  for (const [index, student] of students.entries()) {
    const lesson = await instantiateLesson(template, String(student));
    if (!lesson.ok) throw new Error(JSON.stringify(lesson.problems));
    // The parts of a question share one run, and no answer needs its properties to be checked.
    const sessions = new Map<Scenario, Session>();
    for (const [at, scene] of lesson.value.scenes.entries()) {
      const { scenario, algorithm } = scene;
      const session =
        sessions.get(scenario) ?? createSession(scenario, algorithm, undefined, () => []);
      sessions.set(scenario, session);
      const dryRun = finishSceneDryRun(scene, session);
      const answer = computeCorrectResponse(dryRun)?.value;
      const expected = TEMPLATES_SOLVED_FROM_TEXT.includes(id)
        ? solveFromText(id, at, describeInstance(scene).join(' '))
        : REFERENCE_ANSWERS[id]?.[at]?.(readGivens(scenario));
      const where = `${scene.scene.title} in ${JSON.stringify(scenario)}`;
      expect(expected, `a reference for ${where}`).toBeDefined();
      expect(answer, where).toEqual(expected);
      // The feedback ends its calculation with the number that was asked for.
      if (index < 20 && scene.scene.ask?.answer?.type === 'number')
        expect(explainAnswer(dryRun).at(-1), where).toMatch(new RegExp(`\\b${answer}\\b`));
      if (scene.scene.ask?.answer?.type === 'node')
        expect(describeMethod(dryRun).split(/\W/), `the hint for ${where}`).not.toContain(answer);
      answers[at]!.push(String(answer));
    }
  }
  // No answer is right for half of the students. A small sample may exceed that by three standard deviations.
  const maxShare = isDeepTestRun ? 0.5 : 0.75;
  for (const [at, list] of answers.entries()) {
    const most = Math.max(
      ...[...groupBy(list, (answer) => answer).values()].map(({ length }) => length),
    );
    expect(most / students.length, template.lesson.scenes[at]?.title).toBeLessThan(maxShare);
  }
});
