/** Checks a whole lesson: plays each scene, and samples the instances of each template. */
import type { Command } from '../engine/protocol';
import { EARLY_END_PROBLEM, findCorrectedEnd } from './earlyEnds';
import type { LoadedLesson, LoadedLessonScene } from './readLesson';
import type { TaskSolutions } from './readTaskSolutions';
import { createLessonSceneCheckReport, listSolutionProblems } from './sceneCheckReport';
import type { AnswerSpread, LessonReport, LessonSceneReport } from './reportTypes';
import { hasDominantAnswer, sampleAnswerSpread } from './templates/answerSpread';
import { describeInstance } from './templates/describeInstance';
import { instantiateScene } from './templates/instantiate';

/** With more rejected draws per instance than this, the search may fail for some student. */
const MAX_REJECTED_PER_INSTANCE = 9;

function listWarnings(spread: AnswerSpread): string[] {
  const {
    instances,
    distinctInstances,
    answers: [first],
  } = spread;
  const warnings: string[] = [];
  if (first !== undefined && hasDominantAnswer(spread))
    warnings.push(
      `The answer is ${first.answer} in ${first.count} of ${instances} variants, so it is easy to guess or copy.`,
    );
  if (2 * distinctInstances < instances) warnings.push('Many students will get the same variant.');
  return warnings;
}

function checkTemplate(
  loaded: LoadedLessonScene,
  solution?: readonly Command[],
): LessonSceneReport {
  const spread = sampleAnswerSpread(loaded);
  const example = spread.ok ? instantiateScene(loaded, '1') : spread;
  if (!spread.ok || !example.ok) {
    const problems = example.ok
      ? []
      : example.problems.map(({ problem, hint }) => `${problem} ${hint}`);
    return {
      title: loaded.scene.title,
      algorithm: loaded.algorithm.id,
      from: null,
      until: null,
      commands: [],
      problems,
    };
  }
  const report = createLessonSceneCheckReport(example.value);
  const problems = [...report.problems];
  const { instances, rejected } = spread.value;
  if (rejected.reduce((sum, { count }) => sum + count, 0) > MAX_REJECTED_PER_INSTANCE * instances)
    problems.push(
      `More than 90% of the draws are rejected, mostly because ${rejected[0]?.reason}. Some students may get no variant.`,
    );
  // A solution names the nodes of the scene's own scenario, so that is where it is played.
  const task = solution && createLessonSceneCheckReport(loaded, solution).task;
  if (solution !== undefined) problems.push(...listSolutionProblems(loaded.scene.task, task));
  return {
    ...report,
    ...(task && { task }),
    problems,
    givens: describeInstance(example.value),
    template: spread.value,
    warnings: listWarnings(spread.value),
  };
}

/** If `studentId` is given, `loaded` must be that student's instance. */
export function createLessonCheckReport(
  loaded: LoadedLesson,
  {
    solutions,
    studentId,
  }: { readonly solutions?: TaskSolutions | null; readonly studentId?: string | undefined },
): LessonReport {
  const scenes = loaded.scenes.map((one): LessonSceneReport => {
    const { scene, questionId, instanceHash, sharedBy: [source = scene] = [] } = one;
    const solution = solutions?.get(scene.title);
    const report: LessonSceneReport = source.vary
      ? checkTemplate(one, solution)
      : createLessonSceneCheckReport(one, solution);
    return {
      ...report,
      ...(findCorrectedEnd(one) && { problems: [...report.problems, EARLY_END_PROBLEM] }),
      ...((scene.pool !== undefined || questionId !== scene.title) && { pool: questionId }),
      ...(studentId !== undefined && {
        instanceHash,
        givens: one.scene.textOnly ? [] : describeInstance(one),
      }),
    };
  });
  const holds = scenes.every(({ problems }) => problems.length === 0);
  return {
    title: loaded.lesson.title,
    ...(studentId !== undefined && { studentId }),
    holds,
    scenes,
  };
}
