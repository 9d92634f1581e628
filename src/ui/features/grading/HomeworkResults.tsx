/** The results of grading a homework: warnings, downloads, the table of grades and who is missing. */
import type { TFunction } from 'i18next';
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describePerson } from '../../../lessons/homework/flagSubmissions';
import type { HomeworkGrades, StudentGrade } from '../../../lessons/homework/gradeTypes';
import type { Gradebook } from '../../../lessons/homework/gradesCsv';
import {
  GRADEBOOKS,
  formatGradesCsvFile,
  listGradebookStudents,
} from '../../../lessons/homework/gradesCsv';
import {
  findExportedColumns,
  findWorksheetProblem,
  listWorksheetStudents,
} from '../../../lessons/homework/moodleWorksheet';
import { ENGLISH_WORKSHEET } from '../../../lessons/homework/worksheetColumns';
import { Checkbox } from '../../components/Checkbox';
import { ExportButton } from '../notices/ExportButton';
import { getUrlWithFragment } from '../../lib/pageUrl';
import { downloadText } from '../../lib/download';
import { HomeworkGradesTable } from './HomeworkGradesTable';

const needsReview = ({ flags, status }: StudentGrade): boolean =>
  flags.length > 0 || status === 'unreadable';

export function formatGradesSummary(t: TFunction, grades: HomeworkGrades): string {
  const { students, maxTotal } = grades;
  const totals = students.flatMap(({ total }) => total ?? []);
  if (totals.length === 0) return t('answers.noSubmissions');
  const average = Number((totals.reduce((a, b) => a + b) / totals.length).toFixed(1));
  const review = students.filter(needsReview).length;
  const missing = students.filter(({ status }) => status === 'missing').length;
  return [
    t('answers.gradedCount', { count: totals.length, average, maxTotal }),
    review > 0 && t('answers.reviewCount', { count: review }),
    missing > 0 && t('answers.missingCount', { count: missing }),
  ]
    .filter(Boolean)
    .join(' ');
}

function CollapsedList({
  title,
  items,
}: {
  readonly title: string;
  readonly items: readonly string[];
}): ReactNode {
  if (items.length === 0) return null;
  return (
    <details className="disclosure">
      <summary>{`${title} (${items.length})`}</summary>
      <p className="answers__skipped">{items.join('\n')}</p>
    </details>
  );
}

function DownloadButton({
  grades,
  gradebook,
}: {
  readonly grades: HomeworkGrades;
  readonly gradebook?: Gradebook;
}): ReactNode {
  const { t } = useTranslation();
  const label = t(`answers.download.${gradebook ?? 'details'}`);
  const download = (): void =>
    downloadText(
      gradebook === undefined ? 'grades.csv' : `grades-${gradebook}.csv`,
      formatGradesCsvFile(grades, gradebook, getUrlWithFragment('')),
      'text/csv',
    );
  return <ExportButton label={label} save={download} />;
}

export function HomeworkResults({ grades }: { readonly grades: HomeworkGrades }): ReactNode {
  const { t } = useTranslation();
  const [isFiltered, setFiltered] = useState(false);
  const { students, warnings, unassigned } = grades;
  const submitted = students.filter(({ status }) => status !== 'missing');
  const missing = students.filter(({ status }) => status === 'missing');
  const worksheetProblem = findWorksheetProblem(grades);
  const gradebooks = GRADEBOOKS.filter((one) => one !== 'moodle-worksheet' || !worksheetProblem);
  const leftOut = students.length - listGradebookStudents(grades).length;
  const worksheetNote =
    worksheetProblem === null
      ? t('answers.worksheet', {
          count: listWorksheetStudents(grades).length,
          max: (findExportedColumns(grades) ?? ENGLISH_WORKSHEET).maxGrade,
        })
      : findExportedColumns(grades) && worksheetProblem;
  return (
    <>
      {warnings.map((warning) => (
        <p key={warning} role="alert" className="row row--nowrap homework-grading__flag">
          <TriangleAlert size={18} aria-hidden />
          {warning}
        </p>
      ))}
      {students.some(({ status }) => status === 'graded') && (
        <div className="row">
          <DownloadButton grades={grades} />
          {gradebooks.map((gradebook) => (
            <DownloadButton key={gradebook} grades={grades} gradebook={gradebook} />
          ))}
          {worksheetNote && <p className="note answers__more">{worksheetNote}</p>}
          {leftOut > 0 && (
            <p className="note answers__more">{t('answers.leftOut', { count: leftOut })}</p>
          )}
        </div>
      )}
      <CollapsedList title={t('answers.missingStudents')} items={missing.map(describePerson)} />
      <CollapsedList title={t('answers.unassigned')} items={unassigned} />
      {submitted.some(needsReview) && (
        <Checkbox label={t('answers.onlyReview')} checked={isFiltered} onChange={setFiltered} />
      )}
      {submitted.length > 0 && (
        <HomeworkGradesTable
          grades={grades}
          students={isFiltered ? submitted.filter(needsReview) : submitted}
        />
      )}
    </>
  );
}
