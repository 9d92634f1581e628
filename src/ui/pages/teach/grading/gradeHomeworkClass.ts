/** Grades homework in time slices, so that the page stays responsive. */
import i18next from 'i18next';
import type { LoadedLesson } from '../../../../lessons';
import { finishSceneDryRun, hasVariants, readLesson } from '../../../../lessons';
import { findSeenInstance } from '../../../../grading/homework/findSeenInstance';
import type { EarlierVersions } from '../../../../grading/homework/gradeHomework';
import { gradeHomework } from '../../../../grading/homework/gradeHomework';
import { formatGradesCsvFile } from '../../../../grading/gradebooks/gradesCsv';
import { findAnswer } from '../../../../grading/homework/scoreSubmission';
import type { InstanceScene } from '../../../../grading/homework/studentInstance';
import {
  createStudentInstance,
  describeResponse,
} from '../../../../grading/homework/studentInstance';
import type { SubmittedAnswer } from '../../../../lessons/submission';
import { decodeSubmission } from '../../../../lessons/submission';
import { splitBoldText } from '../../../../lessons/splitBoldText';
import { listOtherHandedOut } from '../../../features/lesson-editor/drafts/handedOutVersions';
import { requireValue } from '../../../lib/labels/formatProblems';
import { getShareUrl } from '../../../lib/shareUrl';
import { SLICE_MS } from '../../../lib/timeSlicing';
import type { GradedClass, GradingJob, WorkItem } from './gradedClass';
import { gradedVersionsStore, splitGradingId } from './gradedVersions';

function listSceneWork(instance: InstanceScene, answer?: SubmittedAnswer): WorkItem[] {
  const {
    scenario,
    scene: { title, ask, task, textOnly },
  } = instance;
  const { response, commands = [] } = answer ?? {};
  const describe = (text: string, given: string, actions: typeof commands): WorkItem => {
    const filled = text.includes('{{') ? finishSceneDryRun(instance).fill(text) : text;
    const run = { ...scenario, name: title, commands: [...(scenario.commands ?? []), ...actions] };
    const question = splitBoldText(filled)
      .map((part) => part.text)
      .join('');
    return {
      title,
      lines: [question, given],
      runNote: `${given} · ${question}`,
      run: textOnly ? null : JSON.stringify(run),
    };
  };
  const given = response
    ? i18next.t('grading.answer', { answer: describeResponse(instance, response) })
    : i18next.t('grading.noAnswer');
  return [
    ...(ask ? [describe(ask.text, given, [])] : []),
    ...(task
      ? [describe(task.text, i18next.t('grading.actions', { count: commands.length }), commands)]
      : []),
  ];
}

async function listWork(
  lesson: LoadedLesson,
  earlier: EarlierVersions,
  link: string,
): Promise<WorkItem[]> {
  if (link === '') return [];
  const submission = requireValue(decodeSubmission(link));
  const version = earlier.byTitle.get(submission.lesson) ?? lesson;
  const current = requireValue(await createStudentInstance(version, submission.studentId));
  const scenes = await findSeenInstance(submission, current, earlier.handedOut);
  return scenes.flatMap((scene) => listSceneWork(scene, findAnswer(submission, scene)));
}

/** Without a seed, variants depend on the title. Only this grading's titles count, or a student could pick a variant. */
async function loadFormerVersions(
  { lesson }: LoadedLesson,
  id: string,
): Promise<EarlierVersions['byTitle']> {
  const versions = new Map<string, LoadedLesson>();
  if (!hasVariants(lesson)) return versions;
  const graded = gradedVersionsStore.read().filter((one) => one.id === id);
  // Grading from 0.6 may have nothing but its ID.
  const first = { title: splitGradingId(id).seedOrTitle, releasedId: id };
  for (const { title, releasedId } of [first, ...graded]) {
    const seed = splitGradingId(releasedId).seedOrTitle;
    if (title !== lesson.title && seed !== (lesson.seed ?? lesson.title))
      versions.set(title, requireValue(await readLesson({ ...lesson, seed }, 'link')));
  }
  return versions;
}

export async function gradeHomeworkClass(
  lesson: LoadedLesson,
  { id, uploads, roster, signal, onProgress }: GradingJob,
): Promise<GradedClass> {
  const files = uploads.flatMap((upload) => upload.files);
  const read = await Promise.all(
    listOtherHandedOut(lesson.lesson).map((one) => readLesson(one, 'link')),
  );
  const earlier = {
    byTitle: await loadFormerVersions(lesson, id),
    // A draft with problems can be saved as a file, but no student can have opened it.
    handedOut: read.flatMap((one) => (one.ok ? one.value : [])),
  };
  const grading = gradeHomework(lesson, files, roster, earlier);
  let step = await grading.next();
  for (let sliceStartMs = performance.now(); step.done !== true; step = await grading.next()) {
    if (performance.now() - sliceStartMs < SLICE_MS) continue;
    onProgress(step.value.all && step.value.done / step.value.all);
    await new Promise((resolve) => setTimeout(resolve, 0));
    signal.throwIfAborted();
    sliceStartMs = performance.now();
  }
  const grades = requireValue(step.value);
  const submissions = grades.students.map(({ link }) => link);
  return {
    grades,
    submissions,
    loadWork: async (at) => ({ items: await listWork(lesson, earlier, submissions[at]!) }),
    formatDetails: (changed) => formatGradesCsvFile(changed, undefined, { base: getShareUrl('') }),
  };
}
