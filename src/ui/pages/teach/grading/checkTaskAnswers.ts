/** Checks links to single tasks of a lesson. Each answer is a row, with one point if it solves its task. */
import i18next from 'i18next';
import type { LoadedLesson } from '../../../../lessons';
import {
  formatGradedAnswersCsvFile,
  makeAnswerLinksAbsolute,
} from '../../../../grading/tasks/gradedAnswersCsv';
import type { GradedAnswer } from '../../../../grading/tasks/grading';
import { startGradingAnswers } from '../../../../grading/tasks/grading';
import type { StudentGrade } from '../../../../grading/gradeTypes';
import { readInputFiles } from '../../../../grading/submissions/submissionFiles';
import { truncateWithEllipsis } from '../../../../scenario/validation/validationProblems';
import { formatProblems } from '../../../lib/labels/formatProblems';
import { getShareUrl } from '../../../lib/shareUrl';
import { runInTimeSlices } from '../../../lib/timeSlicing';
import type { GradedClass, GradingJob, WorkItem } from './gradedClass';

function toRow({ by, note, columns = {}, task, solved, why, link }: GradedAnswer): StudentGrade {
  const name = by || note;
  const cells = Object.values(columns).filter((cell) => !note.includes(cell));
  const details = [note, ...cells, task].filter((one) => one && one !== name);
  return {
    id: truncateWithEllipsis(details.join(' · '), 120),
    name,
    email: '',
    status: task !== null ? 'graded' : link === '' ? 'missing' : 'unreadable',
    total: task === null ? null : Number(solved),
    scores: [],
    flags: why && solved ? [{ kind: 'pointsKept', message: why }] : [],
    notes: why && !solved ? [why] : [],
    source: '',
    link,
    roster: null,
  };
}

function listWork({ task, acts, event, atMs, link }: GradedAnswer): WorkItem[] {
  if (link === '') return [];
  const lines = [
    acts === null ? '' : i18next.t('grading.actions', { count: acts }),
    atMs === null ? '' : i18next.t('grading.reached', { event, seconds: Math.round(atMs) / 1000 }),
  ];
  return [{ title: task ?? i18next.t('grading.unknownTask'), lines, run: link }];
}

export async function checkTaskAnswers(
  loaded: LoadedLesson,
  { uploads, signal, onProgress }: GradingJob,
): Promise<GradedClass> {
  const answers: GradedAnswer[] = [];
  const skipped: (readonly string[])[] = [];
  const warnings: string[] = [];
  for (const file of readInputFiles(uploads.flatMap(({ files }) => files))) {
    const warning = 'problem' in file ? file.problem : formatProblems(file.notes);
    if (warning !== '') warnings.push(`${file.path}: ${warning}`);
    if ('problem' in file) continue;
    const job = startGradingAnswers(loaded, file.text);
    await runInTimeSlices(
      () => job.advance(),
      () => {
        onProgress(job.found && job.answers.length / job.found);
        return !signal.aborted;
      },
    );
    signal.throwIfAborted();
    answers.push(...job.answers);
    skipped.push(job.skippedLines);
    if (job.isTruncated) warnings.push(i18next.t('grading.cut'));
  }
  const rows = { students: answers.map(toRow), unassigned: skipped.flat(), warnings };
  return {
    grades: { lesson: loaded.lesson.title, columns: [], maxTotal: 1, hasRoster: false, ...rows },
    submissions: answers.map(({ link }) => link),
    loadWork: async (at) => ({ items: listWork(answers[at]!) }),
    formatDetails: () =>
      formatGradedAnswersCsvFile(makeAnswerLinksAbsolute(answers, getShareUrl(''))),
  };
}
