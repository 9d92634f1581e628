/** Saves the grades in detail, or for a gradebook. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClassGrades } from '../../../../grading/gradeTypes';
import type { Gradebook } from '../../../../grading/gradebooks/gradesCsv';
import {
  GRADEBOOKS,
  formatGradesCsvFile,
  listGradebookStudents,
} from '../../../../grading/gradebooks/gradesCsv';
import {
  findExportedColumns,
  findWorksheetProblem,
} from '../../../../grading/gradebooks/moodleWorksheet';
import type { ManualEntry } from '../../../../grading/gradebooks/manualEntries';
import { findGradeColumns, listManualEntries } from '../../../../grading/gradebooks/manualEntries';
import { BYTE_ORDER_MARK } from '../../../../lib/csvWriter';
import { truncateWithEllipsis } from '../../../../scenario/validation/validationProblems';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { CopyField, useCopyField } from '../../../components/forms/CopyField';
import { downloadText, toFileName } from '../../../lib/download';
import { ExportButton } from '../../../features/notices/ExportButton';
import type { GradedClass } from './gradedClass';
import { getStudentLabel } from './GradesTable';
import { LinkReach } from '../../../features/share/LinkReach';
import { useCourseSite } from '../../../lib/shareUrl';

function GradebookDownload({
  grades,
  gradebook,
  kept,
  tellsAnswers,
}: {
  readonly grades: ClassGrades;
  readonly gradebook: Gradebook;
  /** The rows that stay as they are in the LMS. */
  readonly kept: readonly ManualEntry[];
  readonly tellsAnswers: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const included = new Set(listGradebookStudents(grades, gradebook));
  const isWorksheet = gradebook === 'moodle-worksheet';
  const count = included.size - kept.filter(({ student }) => included.has(student)).length;
  const unmatched = grades.students.filter((one) => one.total !== null && !included.has(one));
  const names = truncateWithEllipsis(
    unmatched.map((one) => getStudentLabel(t, one)).join(', '),
    120,
  );
  const problem = isWorksheet
    ? findWorksheetProblem(grades)
    : included.size === 0
      ? t('grading.needsRoster')
      : null;
  const max = isWorksheet ? findExportedColumns(grades)?.maxGrade : grades.maxTotal;
  return (
    <div>
      <ExportButton
        label={t(`grading.download.${gradebook}`)}
        disabledReason={problem}
        save={() =>
          downloadText(
            `${toFileName(grades.lesson)}-${gradebook}.csv`,
            formatGradesCsvFile(grades, gradebook, { replaces: kept.length === 0, tellsAnswers }),
            'text/csv',
          )
        }
      />
      <p className="note">
        {problem ?? t('grading.contains', { count, max: max ?? t('grading.defaultWorksheet') })}{' '}
        {problem === null && isWorksheet && max !== undefined && `${t('grading.secondUpload')} `}
        {problem === null &&
          !isWorksheet &&
          findGradeColumns(grades) === null &&
          `${t('grading.noColumn')} `}
        {problem === null && unmatched.length > 0 && (
          <b>{t('grading.leftOut', { count: unmatched.length, names })}</b>
        )}
      </p>
    </div>
  );
}

function ManualEntries({
  entries,
  maxTotal,
  replaces,
  onChange,
}: {
  readonly entries: readonly ManualEntry[];
  readonly maxTotal: number;
  readonly replaces: boolean;
  readonly onChange: (replaces: boolean) => void;
}): ReactNode {
  const { t } = useTranslation();
  const lms = entries[0]?.lms;
  const title = t(replaces ? 'grading.manual.replaced' : 'grading.manual.kept', {
    count: entries.length,
    lms,
  });
  return (
    <section className="callout stack stack--tight" aria-label={t('grading.manual.title', { lms })}>
      <p role="status">{title}</p>
      <ul className="grading__manual" tabIndex={0} aria-label={t('grading.manual.title', { lms })}>
        {entries.map(({ student, grade, comment }, at) => (
          <li key={at}>
            <b dir="auto">{getStudentLabel(t, student)}</b>
            {t('grading.manual.row', {
              grade: grade || t('grading.manual.noGrade'),
              lms,
              total: student.total,
              maxTotal,
            })}{' '}
            {comment !== '' && <q dir="auto">{truncateWithEllipsis(comment, 200)}</q>}
          </li>
        ))}
      </ul>
      <Checkbox label={t('grading.manual.replace')} checked={replaces} onChange={onChange} />
    </section>
  );
}

function CopyButton({ csv }: { readonly csv: string }): ReactNode {
  const { t } = useTranslation();
  const { field, button, isCopied, isBlocked } = useCopyField(csv.replace(BYTE_ORDER_MARK, ''));
  return (
    <div>
      <Button variant="outlined" {...button}>
        {t(isCopied ? 'grading.copied' : 'grading.copy')}
      </Button>
      <CopyField {...field} label={t('grading.table')} rows={5} isHidden={!isBlocked} />
      {isBlocked && <p role="alert">{t('grading.copyByHand')}</p>}
    </div>
  );
}

interface Props {
  readonly grades: ClassGrades;
  readonly details: GradedClass['formatDetails'];
  readonly hasMarks: boolean;
}

export function GradeDownloads({ grades, details, hasMarks }: Props): ReactNode {
  const { t } = useTranslation();
  // The details contain links.
  useCourseSite();
  const hasGrades = hasMarks && grades.students.some(({ total }) => total !== null);
  const manual = hasGrades ? listManualEntries(grades) : [];
  const [replaces, setReplaces] = useState(false);
  const kept = replaces ? [] : manual;
  const [tellsAnswers, setTellsAnswers] = useState(false);
  const hasAnswers = grades.students.some(({ scores }) => scores.some((one) => one.feedback));
  return (
    <>
      {manual.length > 0 && (
        <ManualEntries
          entries={manual}
          maxTotal={grades.maxTotal}
          replaces={replaces}
          onChange={setReplaces}
        />
      )}
      {hasGrades && hasAnswers && (
        <Checkbox
          label={t('grading.tellAnswers')}
          checked={tellsAnswers}
          onChange={setTellsAnswers}
        />
      )}
      <div className="grading__downloads">
        {hasGrades &&
          GRADEBOOKS.map((one) => (
            <GradebookDownload
              key={one}
              grades={grades}
              gradebook={one}
              kept={kept}
              tellsAnswers={tellsAnswers}
            />
          ))}
        <div>
          <ExportButton
            label={t('grading.download.details')}
            save={() =>
              downloadText(
                `${toFileName(grades.lesson)}-${hasMarks ? 'grades' : 'answers'}.csv`,
                details(grades),
                'text/csv',
              )
            }
          />
          <p className="note">{t('grading.detailsHelp')}</p>
        </div>
        {!hasMarks && <CopyButton csv={details(grades)} />}
        <LinkReach />
      </div>
    </>
  );
}
