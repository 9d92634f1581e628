/** One student's flags, answers or test results, and program. */
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { StudentGrade } from '../../../../grading/gradeTypes';
import { Button } from '../../../components/Button';
import { Chip } from '../../../components/Chip';
import { TextWithCode } from '../../../components/TextWithCode';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import type { App } from '../../../state/context/appContext';
import { useApp } from '../../../state/context/appContext';
import { approveProgram } from '../../../state/programs/approvedPrograms';
import { pageStore } from '../../../state/stores/globalUiStore';
import { showNotice } from '../../../state/stores/noticeStore';
import type { GradedClass, WorkItem } from './gradedClass';
import { getStudentLabel } from './GradesTable';
import { getLessonStore } from '../../../state/stores/lessonStore';

/** Opens a student's run, with a notice that leads back to the table. */
async function openRun(
  app: App,
  { run, runNote }: WorkItem & { readonly run: string },
  by: string,
  program?: string,
): Promise<void> {
  const { runAccess, modes } = app;
  // The lesson editor would take the place of the code and the notice.
  getLessonStore(app).setState({ writing: false });
  // The lecturer has already run it by grading it.
  if (program !== undefined) approveProgram(program);
  await (run.startsWith('#') ? runAccess.openLink(run) : runAccess.openFile(run));
  if (pageStore.getState().index !== null) return;
  const way = {
    key: 'grading.back',
    go: () => void modes.navigate({ kind: 'index', view: 'grade' }),
  };
  const key = runNote === undefined ? 'notice.answer' : 'grading.openedRun';
  showNotice({ key, values: { by, why: runNote ?? '' }, tone: 'watch', way });
}

interface Props {
  readonly result: GradedClass;
  readonly student: StudentGrade;
  readonly at: number;
  readonly children: ReactNode;
}

export function StudentDetails({ result, student, at, children }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const work = useAsyncValue(useCallback(() => result.loadWork(at), [result, at]));
  const { items = [], program } = work ?? {};
  const { flags, notes, scores, source } = student;
  const renderItem = (item: WorkItem, x: number): ReactNode => {
    const { title, lines, run } = item;
    const { points, reason } = scores[x] ?? {};
    const isReasonListed = lines.join(' ').includes(reason ?? '');
    return (
      <li key={x}>
        {points !== undefined && (
          <Chip tone={reason === undefined ? 'good' : 'bad'}>
            {points} {t('grading.outOf', { max: result.grades.columns[x]?.maxPoints })}
          </Chip>
        )}
        <div>
          <p dir="auto" className="strong">
            {x + 1}. {title}
          </p>
          {[
            ...new Set(
              isReasonListed
                ? lines
                : [...lines.filter((line) => !reason?.startsWith(line)), reason],
            ),
          ].map(
            (line) =>
              line && (
                <p key={line} dir="auto">
                  <TextWithCode text={line} />
                </p>
              ),
          )}
        </div>
        {run !== null && (
          <Button
            variant="outlined"
            icon={Play}
            aria-label={`${t('grading.open')}: ${title}`}
            onPress={() =>
              void openRun(app, { ...item, run }, getStudentLabel(t, student), program)
            }
          >
            {t('grading.open')}
          </Button>
        )}
      </li>
    );
  };
  return (
    <div className="grading__details">
      <div className="stack">
        {[...flags.map(({ message }) => message), ...notes].map((text) => (
          <p key={text} className="callout">
            {text}
          </p>
        ))}
        {items.length > 0 && <ol className="stack">{items.map(renderItem)}</ol>}
        {program !== undefined && (
          <details className="disclosure">
            <summary>{t('grading.program')}</summary>
            <pre translate="no" tabIndex={0}>
              {program}
            </pre>
          </details>
        )}
        <p className="note">
          {student.status === 'missing'
            ? t('grading.nothingSent')
            : source && t('grading.source', { source })}
        </p>
      </div>
      {children}
    </div>
  );
}
