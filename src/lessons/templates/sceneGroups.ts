/** The two ways in which scenes belong together: a `pool` of alternatives, and parts with `sameRunAs`. */
import { RandomStream } from '../../lib/seededRandomStream';
import type { ValidationProblemCollector } from '../../scenario/validation/semanticValidation';
import { formatValueForErrorMessage } from '../../scenario/validation/validationProblems';
import type { Lesson, LessonScene } from '../types';

/** Follows `sameRunAs` back to the scene that has the scenario. */
function findSource({ scenes }: Lesson, scene: LessonScene): LessonScene {
  let source = scene;
  for (const earlier of scenes.slice(0, scenes.indexOf(scene)).reverse())
    if (earlier.title === source.sameRunAs) source = earlier;
  return source;
}

/** Returns the scenes that show the same run as `scene`, in order. It is always among them. */
export function listScenesSharingRun(lesson: Lesson, scene: LessonScene): readonly LessonScene[] {
  const source = findSource(lesson, scene);
  return lesson.scenes.filter(
    (one) => one === source || (one.sameRunAs !== undefined && findSource(lesson, one) === source),
  );
}

/** Moves the scenes of each pool to its first one, so that all students get one order of questions. */
export function gatherPools(lesson: Lesson): readonly LessonScene[] {
  const { scenes } = lesson;
  const getPlace = (scene: LessonScene): number => {
    const members = scenes.filter((one) => one === scene || (one.pool && one.pool === scene.pool));
    const sources = members
      .map((one) => findSource(lesson, one))
      .filter((one) => !members.includes(one) && one.pool === undefined);
    // A pool of parts must stay behind every scene whose run one of them shares.
    return Math.max(
      scenes.indexOf(members[0] ?? scene),
      ...sources.map((one) => scenes.indexOf(one) + 0.5),
    );
  };
  const places = new Map(scenes.map((scene) => [scene, getPlace(scene)]));
  return scenes.toSorted((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0));
}

/** Returns the scenes that a student gets. A part goes with the scene whose run it shares. */
export function chooseScenes(lesson: Lesson, key: string): readonly LessonScene[] {
  return gatherPools(lesson).filter((scene) => {
    const source = findSource(lesson, scene);
    const isChosen = (member: LessonScene): boolean => {
      const members = lesson.scenes.filter(({ pool }) => pool === member.pool);
      return (
        member.pool === undefined ||
        members[new RandomStream(`${key}/${member.pool}/pool`).between(0, members.length - 1)] ===
          member
      );
    };
    return isChosen(source.pool === undefined ? scene : source);
  });
}

const formatPoints = ({ ask, task }: LessonScene): string =>
  String([ask && (ask.points ?? 1), task && (task.points ?? 1)]);

/** Every student must get exactly one scene of each pool, worth the same points. */
export function validateSceneGroups(lesson: Lesson, found: ValidationProblemCollector): void {
  const { scenes } = lesson;
  const listPool = (name: string | undefined) => scenes.filter(({ pool }) => pool === name);
  for (const [at, scene] of scenes.entries()) {
    const report = (key: string, problem: string, hint: string): void =>
      found.add(['scenes', at, key], problem, hint);
    const { pool, sameRunAs, vary, beside } = scene;
    const source = findSource(lesson, scene);
    if (sameRunAs !== undefined && source === scene)
      report(
        'sameRunAs',
        `No earlier scene is titled ${formatValueForErrorMessage(sameRunAs)}.`,
        'Use the title of a scene that comes before this one.',
      );
    if (source !== scene && source.textOnly)
      report('sameRunAs', 'A text-only question has no run to share.', 'Remove "sameRunAs".');
    if (sameRunAs !== undefined && vary !== undefined)
      report(
        'vary',
        'A scene that reuses another scene’s run cannot vary it.',
        'Remove "vary" or "sameRunAs".',
      );
    if (beside !== undefined && source.vary !== undefined)
      report(
        'beside',
        'A scene that varies cannot compare clusters.',
        'Remove "beside" or "vary".',
      );
    if (source !== scene && source.pool !== undefined) {
      const sources =
        pool === undefined ? [] : listPool(pool).map((one) => findSource(lesson, one));
      const alternatives = listPool(source.pool);
      if (
        pool === source.pool ||
        sources.length !== alternatives.length ||
        alternatives.some((one) => !sources.includes(one))
      )
        report(
          'sameRunAs',
          `Only some students get ${formatValueForErrorMessage(source.title)}, so the others would have no such question.`,
          `Add one such scene for each scene of the pool ${formatValueForErrorMessage(source.pool)}, and put them in a second pool.`,
        );
    }
    if (pool === undefined) continue;
    if (scenes.some((one) => one.pool === undefined && one.title === pool))
      report(
        'pool',
        `A scene outside the pool is also named ${formatValueForErrorMessage(pool)}.`,
        'Rename the pool or that scene.',
      );
    const [first = scene] = listPool(pool);
    if (formatPoints(scene) !== formatPoints(first))
      report(
        'pool',
        `This scene is not graded like ${formatValueForErrorMessage(first.title)}, which is in the same pool.`,
        'Give all scenes of a pool a question, a task or both, with the same points.',
      );
  }
}
