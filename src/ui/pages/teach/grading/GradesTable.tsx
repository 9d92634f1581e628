/** One row for each student, with the points for each question or test. A row expands to show the work. */
import type { TFunction } from 'i18next';
import { Check, ChevronDown, ChevronRight, Pencil, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { Fragment, memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { ClassGrades, StudentGrade } from '../../../../grading/gradeTypes';
import { isDecision } from '../../../../grading/gradebooks/markChanges';
import { Button } from '../../../components/Button';
import { Chip } from '../../../components/Chip';
import { gradingStore } from './gradingStore';
import '../../../components/table.css';

/** More columns are numbered, and have their titles as tooltips. */
const MAX_TITLED_COLUMNS = 6;
/** With more, only the expanded row has the points of each. */
const MAX_COLUMNS = 20;

/** A decision settles the flags that the lecturer saw. */
function listOpenFlags({ flags, status, change }: StudentGrade): string[] {
  const kinds = new Set(flags.map(({ kind }) => kind));
  if (isDecision(change) && !kinds.has('outdatedChange')) return [];
  return status === 'unreadable' ? [status, ...kinds] : [...kinds];
}

export const needsReview = (student: StudentGrade): boolean => listOpenFlags(student).length > 0;

export const getStudentLabel = (t: TFunction, { name, id, source }: StudentGrade): string =>
  name || id || source || t('grading.nobody');

function StatusChips({ student }: { readonly student: StudentGrade }): ReactNode {
  const { t } = useTranslation();
  const { status, change } = student;
  const isChanged = change?.total !== undefined;
  return (
    <div className="row row--tight">
      {status === 'missing' ? (
        <Chip>{t(change?.isAccepted ? 'grading.excused' : 'grading.missing')}</Chip>
      ) : (
        isDecision(change) && (
          <Chip tone="good" icon={isChanged ? Pencil : Check}>
            {t(isChanged ? 'grading.changed' : 'grading.accepted')}
          </Chip>
        )
      )}
      {change?.note && <Chip>{t('grading.note')}</Chip>}
      {listOpenFlags(student).map((kind) => (
        <Chip key={kind} tone="highlight" icon={TriangleAlert}>
          {t(`grading.flag.${kind}`)}
        </Chip>
      ))}
    </div>
  );
}

interface RowProps {
  readonly student: StudentGrade;
  readonly at: number;
  readonly columnCount: number;
  readonly hasMarks: boolean;
  readonly isOpen: boolean;
}

function StudentRow({ student, at, columnCount, hasMarks, isOpen }: RowProps): ReactNode {
  const { t } = useTranslation();
  const { id, lmsId, scores, total } = student;
  const label = getStudentLabel(t, student);
  return (
    <tr className="grading__row">
      <th scope="row">
        <Button
          label={label}
          icon={isOpen ? ChevronDown : ChevronRight}
          expanded={isOpen}
          onPress={() => gradingStore.setState({ opened: isOpen ? null : at })}
        >
          <span>
            <bdi>{label}</bdi>{' '}
            {id !== label && <bdi className="note">{id || (lmsId && `#${lmsId.value}`)}</bdi>}
          </span>
        </Button>
      </th>
      {Array.from({ length: columnCount }, (_, x) => (
        <td key={x} className="grading__part" data-lost={scores[x]?.reason !== undefined}>
          {scores[x]?.points ?? '–'}
        </td>
      ))}
      <td className="grading__total">
        {hasMarks || total === null
          ? (total ?? '–')
          : t(total > 0 ? 'grading.solved' : 'grading.unsolved')}
      </td>
      <td>
        <StatusChips student={student} />
      </td>
    </tr>
  );
}

const MemoizedRow = memo(StudentRow);

interface Props {
  readonly grades: ClassGrades;
  /** The indexes of the students to list. */
  readonly shown: readonly number[];
  /** False for answers to single tasks, which are only solved or not. */
  readonly hasMarks: boolean;
  readonly renderDetails: (student: number) => ReactNode;
}

export function GradesTable({ grades, shown, hasMarks, renderDetails }: Props): ReactNode {
  const { t } = useTranslation();
  const opened = useStore(gradingStore, (state) => state.opened);
  const columns = grades.columns.length > MAX_COLUMNS ? [] : grades.columns;
  const isNumbered = columns.length > MAX_TITLED_COLUMNS;
  const renderRow = (at: number): ReactNode => (
    <Fragment key={at}>
      <MemoizedRow
        student={grades.students[at]!}
        at={at}
        columnCount={columns.length}
        hasMarks={hasMarks}
        isOpen={opened === at}
      />
      {opened === at && (
        <tr>
          <td colSpan={columns.length + 3}>{renderDetails(at)}</td>
        </tr>
      )}
    </Fragment>
  );
  return (
    <table className="table" aria-label={t('grading.grades')}>
      <thead>
        <tr>
          <th scope="col">{t('grading.student')}</th>
          {columns.map(({ title, maxPoints }, x) => (
            <th
              key={x}
              scope="col"
              className="grading__part"
              data-tip={isNumbered ? title : undefined}
            >
              {isNumbered && `#${x + 1} `}
              <bdi className={isNumbered ? 'visually-hidden' : undefined}>{title}</bdi>
              <div>{t('grading.max', { max: maxPoints })}</div>
            </th>
          ))}
          <th scope="col" className="grading__total">
            {t(hasMarks ? 'grading.total' : 'grading.result')}
            {hasMarks && <div>{t('grading.max', { max: grades.maxTotal })}</div>}
          </th>
          <th scope="col">{t('grading.status')}</th>
        </tr>
      </thead>
      <tbody>{shown.map(renderRow)}</tbody>
    </table>
  );
}
