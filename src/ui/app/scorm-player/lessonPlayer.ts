/** Plays a lesson or a practice topic in a SCORM package. Both show the correct answer, so first answers count. */
import i18next from 'i18next';
import type { Lesson } from '../../../lessons';
import { instantiateLesson, readLessonText } from '../../../lessons';
import { sumPoints } from '../../../lessons/sumPoints';
import { hashText } from '../../../lib/rollingHash';
import { downloadText, toFileName } from '../../lib/download';
import { requireValue } from '../../lib/labels/formatProblems';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import { findMovedScenes, followMovedScenes } from '../../state/stores/lessonProgress';
import type { ActiveLesson, LessonInstance } from '../../state/stores/lessonStore';
import { openLessonInstance } from '../../features/lesson/control/openLessonInstance';
import type { ActivityPlayer, Assessment, PlayerContext } from './activityPlayer';
import { toPercent } from './lmsRecord';
import { getLessonStore } from '../../state/stores/lessonStore';

interface Progress
  extends
    Pick<ActiveLesson, 'at' | 'tried' | 'responses'>,
    Pick<LessonInstance, 'misses'>,
    Required<Pick<LessonInstance, 'earlierResults'>> {
  readonly key: string;
  /** The indexes of the scenes whose task was solved. */
  readonly solved: readonly number[];
  readonly furthest: number;
  /** The number of scenes. Version 0.3 did not save it. */
  readonly of?: number;
}

/** What a lesson saves beside its progress, since version 0.5. Scores are percentages. */
interface SavedLesson extends Progress {
  /** The hash of the lesson's text, which shows that the package was replaced. */
  readonly edition?: number;
  /** What the progress is worth in that edition. */
  readonly score?: number;
  readonly keptScore?: number;
}

/** A lecturer can replace a built-in lesson's package with a new export, in which scenes and options have moved. */
function findMoves({ of }: Progress, { title, scenes }: Lesson): readonly number[] | undefined {
  const id = builtInLessons.find((one) => one.title === title)?.id ?? '';
  const indexes = findMovedScenes(id, of);
  return indexes?.at(-1) === scenes.length && of !== scenes.length ? indexes : undefined;
}

function upgradeProgress(saved: Progress, lesson: Lesson): Progress {
  const indexes = findMoves(saved, lesson);
  if (indexes === undefined) return saved;
  const move = (at: number): number => indexes[at] ?? lesson.scenes.length;
  return {
    ...followMovedScenes(saved, indexes),
    furthest: move(saved.furthest),
    solved: saved.solved.map(move),
  };
}

function assessLesson(
  { scenes }: Pick<Lesson, 'scenes'>,
  { tried, solved, furthest }: Progress,
): Assessment {
  const parts = scenes.flatMap(({ ask, task }, at) => [
    ...(ask
      ? [{ points: ask.points ?? 1, isEarned: tried[at] === true, isDone: at in tried }]
      : []),
    ...(task
      ? [{ points: task.points ?? 1, isEarned: solved.includes(at), isDone: solved.includes(at) }]
      : []),
  ]);
  const max = sumPoints(parts.map(({ points }) => points));
  if (max === 0) {
    const done = Math.min(furthest + 1, scenes.length);
    return {
      share: done / scenes.length,
      summary: i18next.t('submit.reached', { done, all: scenes.length }),
    };
  }
  const total = sumPoints(parts.map(({ points, isEarned }) => (isEarned ? points : 0)));
  const open = parts.filter(({ isDone }) => !isDone).length;
  return { share: total / max, summary: i18next.t('submit.lesson', { total, max, open }) };
}

/** Versions 0.3 and 0.4 saved no score, so it is computed from the scenes that the lesson had then. */
function findFormerScore(saved: SavedLesson, lesson: Lesson): number {
  if (saved.score !== undefined) return saved.score;
  const moved = findMoves(saved, lesson)?.flatMap((at) => lesson.scenes[at] ?? []);
  const scenes = moved ?? lesson.scenes.slice(0, saved.of);
  return toPercent(assessLesson({ scenes }, saved).share);
}

function raiseToKeptScore(earned: Assessment, keptScore: number): Assessment {
  if (keptScore === 0) return earned;
  if (toPercent(earned.share) >= keptScore) return { ...earned, keptScore };
  const summary = `${earned.summary} ${i18next.t('submit.kept', { score: keptScore })}`;
  return { share: keptScore / 100, summary, keptScore };
}

function assessPractice({ scenes }: Lesson, { earlierResults, tried }: Progress): Assessment {
  const results = [...earlierResults, ...Object.values(tried)];
  const right = results.filter(Boolean).length;
  const least = scenes.filter(({ ask }) => ask).length;
  const all = Math.max(results.length, least);
  return { share: right / all, summary: i18next.t('submit.practice', { right, all, least }) };
}

export async function createPlayer(context: PlayerContext): Promise<ActivityPlayer> {
  const { app, kind, student, allowsResubmission } = context;
  const template = requireValue(await readLessonText(context.text));
  const { title } = template.lesson;
  const purpose = kind === 'practice' ? kind : 'lesson';
  const fresh: Progress = {
    of: template.scenes.length,
    key: student.id,
    at: 0,
    tried: {},
    earlierResults: [],
    responses: {},
    solved: [],
    furthest: 0,
  };
  const edition = hashText(context.text);
  const saved = (context.saved ?? { ...fresh, edition }) as SavedLesson;
  let { lesson } = requireValue(await instantiateLesson(template, saved.key));
  let progress: Progress = saved;
  let { keptScore = 0 } = saved;
  if (purpose === 'lesson' && saved.edition !== edition) {
    keptScore = Math.max(keptScore, findFormerScore(saved, lesson), context.submittedScore ?? 0);
    progress = upgradeProgress(saved, lesson);
  }
  getLessonStore(app).subscribe(({ active }) => {
    if (!active?.instance) return;
    const {
      at,
      phase,
      responses,
      instance: { key, earlierResults = [], misses = {} },
    } = active;
    ({ lesson } = active.loaded);
    // Starting the lesson again must not give a second try that the lecturer has not allowed.
    const kept = purpose === 'lesson' && !allowsResubmission ? progress.tried : {};
    const tried = { ...active.tried, ...kept };
    const isSolved = phase === 'seen' && lesson.scenes[at]?.task !== undefined;
    const solved = isSolved ? [...new Set([...progress.solved, at])] : progress.solved;
    progress = {
      of: template.scenes.length,
      key: key ?? progress.key,
      at,
      tried,
      earlierResults,
      ...(purpose === 'practice' && { misses }),
      responses,
      solved,
      furthest: Math.max(progress.furthest, at),
    };
    if (JSON.stringify(tried) !== JSON.stringify(active.tried))
      getLessonStore(app).setState({ active: { ...active, tried } });
    context.onChange();
  });
  const assess = (): Assessment =>
    purpose === 'practice'
      ? assessPractice(lesson, progress)
      : raiseToKeptScore(assessLesson(lesson, progress), keptScore);
  const getWork = (): SavedLesson =>
    purpose === 'practice'
      ? progress
      : { ...progress, edition, keptScore, score: toPercent(assessLesson(lesson, progress).share) };
  return {
    title,
    open: () => {
      const { key, earlierResults, misses = {}, responses, at, tried } = progress;
      return openLessonInstance(
        app,
        { template, purpose, key, earlierResults, misses },
        { id: `file ${title}`, at, tried, responses },
      );
    },
    getWork,
    assess: async () => assess(),
    download: () =>
      downloadText(
        `${toFileName(title)}.txt`,
        `${title}\n${student.name} (${student.id})\n${assess().summary}\n`,
        'text/plain',
      ),
  };
}
