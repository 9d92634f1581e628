/** Grades homework in time slices, so that the page stays responsive. */
import i18next from 'i18next';
import type { LoadedLesson } from '../../../../lessons';
import { finishSceneDryRun, hasVariants, readLesson } from '../../../../lessons';
import { gradeHomework } from '../../../../grading/homework/gradeHomework';
import { formatGradesCsvFile } from '../../../../grading/gradebooks/gradesCsv';
import { findAnswer } from '../../../../grading/homework/scoreSubmission';
import type { InstanceScene } from '../../../../grading/homework/studentInstance';
import {
  createStudentInstance,
  describeResponse,
} from '../../../../grading/homework/studentInstance';
import { receiveSubmissions } from '../../../../grading/submissions/receiveSubmissions';
import type { InputFile } from '../../../../grading/submissions/submissionFiles';
import type { SubmittedAnswer } from '../../../../lessons/submission';
import { decodeSubmission } from '../../../../lessons/submission';
import { splitBoldText } from '../../../../lessons/splitBoldText';
import { requireValue } from '../../../lib/labels/formatProblems';
import { getShareUrl } from '../../../lib/shareUrl';
import { runInTimeSlices, SLICE_MS } from '../../../lib/timeSlicing';
import type { GradedClass, GradingJob, WorkItem } from './gradedClass';
import { splitGradingId } from './gradedVersions';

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

async function listWork(lesson: LoadedLesson, link: string): Promise<WorkItem[]> {
  if (link === '') return [];
  const submission = requireValue(decodeSubmission(link));
  const scenes = requireValue(await createStudentInstance(lesson, submission.studentId));
  return scenes.flatMap((scene) => listSceneWork(scene, findAnswer(submission, scene)));
}

/** Without a seed, variants depend on the title. A renamed file is graded with those that most students got. */
async function restoreVariants(
  loaded: LoadedLesson,
  id: string,
  files: readonly InputFile[],
): Promise<LoadedLesson> {
  const { lesson } = loaded;
  const seed = splitGradingId(id).seedOrTitle;
  if (lesson.seed !== undefined || lesson.title === seed || !hasVariants(lesson)) return loaded;
  const receiving = receiveSubmissions(files);
  let step = receiving.next();
  await runInTimeSlices(() => step.done === true || (step = receiving.next()).done === true);
  const count = (title: string): number =>
    step.value!.filter(({ submission }) => submission?.lesson === title).length;
  return count(seed) > count(lesson.title)
    ? requireValue(await readLesson({ ...lesson, seed }, 'link'))
    : loaded;
}

export async function gradeHomeworkClass(
  chosen: LoadedLesson,
  { id, uploads, roster, signal, onProgress }: GradingJob,
): Promise<GradedClass> {
  const files = uploads.flatMap((upload) => upload.files);
  const lesson = await restoreVariants(chosen, id, files);
  const grading = gradeHomework(lesson, files, roster);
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
    loadWork: async (at) => ({ items: await listWork(lesson, submissions[at]!) }),
    formatDetails: (changed) => formatGradesCsvFile(changed, undefined, { base: getShareUrl('') }),
  };
}
