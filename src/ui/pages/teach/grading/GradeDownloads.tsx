/** Saves the grades in detail, or for a gradebook. */
import type { ReactNode } from 'react';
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
import { BYTE_ORDER_MARK } from '../../../../lib/csvWriter';
import { truncateWithEllipsis } from '../../../../scenario/validation/validationProblems';
import { Button } from '../../../components/Button';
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
}: {
  readonly grades: ClassGrades;
  readonly gradebook: Gradebook;
}): ReactNode {
  const { t } = useTranslation();
  const included = new Set(listGradebookStudents(grades, gradebook));
  const count = included.size;
  const unmatched = grades.students.filter((one) => one.total !== null && !included.has(one));
  const names = truncateWithEllipsis(
    unmatched.map((one) => getStudentLabel(t, one)).join(', '),
    120,
  );
  const isWorksheet = gradebook === 'moodle-worksheet';
  const problem = isWorksheet
    ? findWorksheetProblem(grades)
    : count === 0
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
            formatGradesCsvFile(grades, gradebook),
            'text/csv',
          )
        }
      />
      <p className="note">
        {problem ?? t('grading.contains', { count, max: max ?? t('grading.defaultWorksheet') })}{' '}
        {problem === null && isWorksheet && max !== undefined && `${t('grading.secondUpload')} `}
        {problem === null && unmatched.length > 0 && (
          <b>{t('grading.leftOut', { count: unmatched.length, names })}</b>
        )}
      </p>
    </div>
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
  return (
    <div className="grading__downloads">
      {hasGrades &&
        GRADEBOOKS.map((one) => <GradebookDownload key={one} grades={grades} gradebook={one} />)}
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
  );
}
