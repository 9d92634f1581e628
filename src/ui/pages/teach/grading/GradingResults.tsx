/** The results of grading: a summary, warnings, the downloads and the table. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { roundDecimal } from '../../../../lib/roundDecimal';
import type { Activity } from '../../../../assignments/activity';
import type { ClassGrades } from '../../../../grading/gradeTypes';
import { Checkbox } from '../../../components/forms/Checkbox';
import { Select } from '../../../components/forms/Select';
import { TextField } from '../../../components/forms/TextField';
import { GradeDownloads } from './GradeDownloads';
import type { GradedClass } from './gradedClass';
import { GradesTable, needsReview } from './GradesTable';
import { gradingStore } from './gradingStore';
import { MarkForm } from './MarkForm';
import { StudentDetails } from './StudentDetails';
import { useChangedGrades } from './useChangedGrades';

/** The browser lays out the whole table for each key that is typed in it. */
const PAGE_ROWS = 150;

function formatSummary(
  t: TFunction,
  { students, maxTotal, hasRoster }: ClassGrades,
  hasMarks: boolean,
): string {
  const totals = students.flatMap(({ total }) => total ?? []);
  const sum = totals.reduce((a, b) => a + b, 0);
  const missing = students.filter(
    ({ status, change }) => status === 'missing' && !change?.isAccepted,
  ).length;
  const unlisted = students.filter(({ total, roster }) => total !== null && roster === null).length;
  const review = students.filter(needsReview).length;
  const average = roundDecimal(sum / totals.length, 1);
  const graded = hasMarks
    ? t('grading.gradedCount', { count: totals.length, average, maxTotal })
    : t('grading.solvedCount', { solved: sum, all: students.length - missing });
  return [
    totals.length === 0 ? t('grading.noSubmissions') : graded,
    hasRoster && unlisted > 0 && t('grading.unlistedCount', { count: unlisted }),
    review > 0 && t('grading.reviewCount', { count: review }),
    missing > 0 && t('grading.missingCount', { count: missing }),
  ]
    .filter(Boolean)
    .join(' ');
}

export function GradingResults({
  activity,
  id: gradingId,
  result,
}: {
  readonly activity: Activity;
  readonly id: string;
  readonly result: GradedClass;
}): ReactNode {
  const { t } = useTranslation();
  const { grades, unmatched, isUnsaved, setChange, refresh } = useChangedGrades(gradingId, result);
  const { students, unassigned, maxTotal } = grades;
  // The list is fixed when the filter is turned on, so that a row stays while it is being reviewed.
  const [toReview, setToReview] = useState<readonly boolean[] | null>(null);
  const [query, setQuery] = useState('');
  const hasMarks = activity.kind !== 'lesson';
  const shown = students.flatMap(({ name, id, email, source }, at) =>
    toReview?.[at] !== false &&
    [name, id, email, source].join(' ').toLowerCase().includes(query.trim().toLowerCase())
      ? at
      : [],
  );
  // A return from a student's run shows that student again.
  const [wantedPage, setPage] = useState(() =>
    Math.floor((gradingStore.getState().opened ?? 0) / PAGE_ROWS),
  );
  const pages = Array.from({ length: Math.ceil(shown.length / PAGE_ROWS) }, (_, at) => ({
    value: String(at),
    label: t('grading.rowRange', {
      from: at * PAGE_ROWS + 1,
      to: Math.min(shown.length, (at + 1) * PAGE_ROWS),
      all: shown.length,
    }),
  }));
  const page = wantedPage < pages.length ? wantedPage : 0;
  const warnings = [
    ...grades.warnings,
    ...(isUnsaved ? [t('grading.unsavedMarks')] : []),
    ...(unmatched.length > 0
      ? [t('grading.unmatched', { names: unmatched.map(({ name }) => name).join('; ') })]
      : []),
  ];
  const renderDetails = (at: number): ReactNode => (
    <StudentDetails result={result} student={students[at]!} at={at}>
      {hasMarks && (
        <MarkForm
          student={students[at]!}
          maxTotal={maxTotal}
          onChange={(change) => setChange(at, change)}
          onLeaveNote={refresh}
        />
      )}
    </StudentDetails>
  );
  return (
    <section className="stack stack--loose" aria-labelledby="grading-summary">
      <h2 id="grading-summary">{formatSummary(t, grades, hasMarks)}</h2>
      {warnings.map((warning) => (
        <p key={warning} role="alert" className="callout">
          {warning}
        </p>
      ))}
      {unassigned.length > 0 && (
        <details className="disclosure">
          <summary>{t('grading.unassigned', { count: unassigned.length })}</summary>
          <p className="grading__skipped">{unassigned.join('\n')}</p>
        </details>
      )}
      {students.length > 0 && (
        <>
          <GradeDownloads grades={grades} details={result.formatDetails} hasMarks={hasMarks} />
          <div className="card grading__grades">
            <div className="row row--loose">
              <TextField
                label={t('grading.find')}
                hideLabel
                type="search"
                placeholder={t('grading.find')}
                value={query}
                onChange={setQuery}
              />
              <Checkbox
                label={t('grading.onlyReview')}
                checked={toReview !== null}
                onChange={(isOn) => setToReview(isOn ? students.map(needsReview) : null)}
              />
              {pages.length > 1 && (
                <Select
                  label={t('grading.rows')}
                  layout="row"
                  value={String(page)}
                  options={pages}
                  onChange={(value) => setPage(Number(value))}
                />
              )}
            </div>
            <GradesTable
              grades={grades}
              shown={shown.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS)}
              hasMarks={hasMarks}
              renderDetails={renderDetails}
            />
            {page + 1 < pages.length && <p className="note">{t('grading.moreRows')}</p>}
          </div>
        </>
      )}
    </section>
  );
}
