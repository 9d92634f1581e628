/** One row per student with the points for each question. A row expands to show the reasons. */
import { ChevronDown, ChevronRight, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HomeworkGrades, StudentGrade } from '../../../lessons/homework/gradeTypes';
import { listReasons } from '../../../lessons/homework/gradesCsv';
import { Button } from '../../components/Button';
import { Chip } from '../../components/Chip';
import '../../components/table.css';

interface Props {
  readonly grades: HomeworkGrades;
  readonly students: readonly StudentGrade[];
}

export function HomeworkGradesTable({ grades, students }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <div
      className="homework-grading__scroll"
      role="region"
      aria-label={t('answers.grades')}
      tabIndex={0}
    >
      <table className="table answers__table homework-grading__table">
        <thead>
          <tr>
            <th scope="col">{t('answers.who')}</th>
            {grades.columns.map(({ title, maxPoints }, x) => (
              <th key={x} scope="col" className="homework-grading__question">
                <bdi>{title}</bdi>
                <span className="note answers__more">
                  {t('answers.maxPoints', { count: maxPoints })}
                </span>
              </th>
            ))}
            <th scope="col">
              {t('answers.total')}
              <span className="note answers__more">
                {t('answers.maxPoints', { count: grades.maxTotal })}
              </span>
            </th>
            <th scope="col">{t('answers.flags')}</th>
          </tr>
        </thead>
        <tbody>
          {students.map((student) => (
            <Row key={grades.students.indexOf(student)} grades={grades} student={student} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({
  grades,
  student,
}: {
  readonly grades: HomeworkGrades;
  readonly student: StudentGrade;
}): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const { id, name, status, scores, total, flags, notes, source } = student;
  const reasons = listReasons(grades, student);
  const details = [
    ...flags.map(({ message }) => message),
    ...(status === 'graded' && reasons.length === 0 ? [t('answers.allCorrect')] : reasons),
    ...notes,
    ...(source === '' ? [] : [t('answers.source', { source })]),
  ];
  const labels = status === 'unreadable' ? [status] : [...new Set(flags.map(({ kind }) => kind))];
  const author = name || id || t('answers.nobody');
  return (
    <>
      <tr>
        <th scope="row">
          <Button
            variant="link"
            className="answers__open"
            label={author}
            icon={isOpen ? ChevronDown : ChevronRight}
            expanded={isOpen}
            onPress={() => setOpen(!isOpen)}
          >
            <bdi>{author}</bdi>
          </Button>
          {name !== '' && name !== id && <bdi className="note homework-grading__id">{id}</bdi>}
        </th>
        {grades.columns.map((_, x) => (
          <td key={x} className="homework-grading__question">
            {scores[x]?.points ?? '–'}
          </td>
        ))}
        <td className="strong homework-grading__total">{total ?? '–'}</td>
        <td className="homework-grading__flags">
          {labels.map((label) => (
            <Chip key={label} tone="highlight" icon={TriangleAlert}>
              {t(`answers.flag.${label}`)}
            </Chip>
          ))}
        </td>
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={grades.columns.length + 3} className="homework-grading__details">
            <ul>
              {details.map((line, at) => (
                <li key={at}>{line}</li>
              ))}
            </ul>
          </td>
        </tr>
      )}
    </>
  );
}
