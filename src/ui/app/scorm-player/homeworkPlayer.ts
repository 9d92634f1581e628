/** Plays homework in a SCORM package, with the variant of the student whom the LMS names. */
import i18next from 'i18next';
import { readLessonText } from '../../../lessons';
import { scoreSubmission } from '../../../grading/homework/scoreSubmission';
import { createStudentInstance, listGradeColumns } from '../../../grading/homework/studentInstance';
import { encodeSubmissionLink } from '../../../lessons/submission';
import { sumPoints } from '../../../lessons/sumPoints';
import { requireValue } from '../../lib/labels/formatProblems';
import { homeworkStore, loadStudentWork, reloadWork } from '../../state/stores/homeworkStore';
import {
  buildSubmission,
  downloadSubmission,
  isAnswered,
} from '../../pages/learn/homework/buildSubmission';
import { openLessonInstance } from '../../features/lesson/control/openLessonInstance';
import type { ActivityPlayer, Assessment, PlayerContext } from './activityPlayer';
import { getLessonStore } from '../../state/stores/lessonStore';

export async function createPlayer({
  app,
  text,
  student,
  saved,
  onChange,
}: PlayerContext): Promise<ActivityPlayer> {
  const template = requireValue(await readLessonText(text));
  const { lesson } = template;
  const scenes = requireValue(await createStudentInstance(template, student.id));
  const { work = {}, at: start = 0 } = (saved ?? {}) as { work?: object; at?: number };
  let at = start;
  loadStudentWork(lesson, student);
  homeworkStore.getState().stored!.save({ ...work });
  reloadWork();
  homeworkStore.subscribe(onChange);
  getLessonStore(app).subscribe(({ active }) => {
    at = active?.at ?? at;
    onChange();
  });
  const assess = async (): Promise<Assessment> => {
    const submission = buildSubmission({ lesson, scenes });
    const scoring = scoreSubmission(submission, scenes);
    let step = scoring.next();
    while (step.done !== true) step = scoring.next();
    const max = sumPoints(listGradeColumns(template).map(({ maxPoints }) => maxPoints));
    const link = encodeSubmissionLink(submission);
    return {
      share: max === 0 ? 1 : sumPoints(step.value.map(({ points }) => points)) / max,
      summary: i18next.t('submit.answered', {
        done: scenes.filter(isAnswered).length,
        all: scenes.length,
      }),
      ...(link.ok && { link: link.value }),
    };
  };
  return {
    title: lesson.title,
    open: () =>
      openLessonInstance(
        app,
        { template, key: student.id, purpose: 'homework' },
        { id: `file ${lesson.title}`, at },
      ),
    getWork: () => ({ work: homeworkStore.getState().work, at }),
    assess,
    download: () => void downloadSubmission({ lesson, scenes }),
  };
}
