/** Grades homework in time slices, so that the page stays responsive. */
import i18next from 'i18next';
import type { LoadedLesson } from '../../../../lessons';
import { finishSceneDryRun } from '../../../../lessons';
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
import { requireValue } from '../../../lib/labels/formatProblems';
import { getShareUrl } from '../../../lib/shareUrl';
import { SLICE_MS } from '../../../lib/timeSlicing';
import type { GradedClass, GradingJob, WorkItem } from './gradedClass';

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

export async function gradeHomeworkClass(
  lesson: LoadedLesson,
  { uploads, roster, signal, onProgress }: GradingJob,
): Promise<GradedClass> {
  const grading = gradeHomework(
    lesson,
    uploads.flatMap(({ files }) => files),
    roster,
  );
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
    formatDetails: (changed) => formatGradesCsvFile(changed, undefined, getShareUrl('')),
  };
}
