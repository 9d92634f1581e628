/** Saves the lecturer's changes to the marks, and applies them to the computed grades. */
import { useEffect, useMemo, useReducer } from 'react';
import type { ClassGrades, MarkChange } from '../../../../grading/gradeTypes';
import type { MarkContext, SavedChange } from '../../../../grading/gradebooks/markChanges';
import {
  applyChange,
  createChangeMatcher,
  isDecision,
  recordChange,
} from '../../../../grading/gradebooks/markChanges';
import { hashText } from '../../../../lib/rollingHash';
import type { GradedClass } from './gradedClass';
import { storedMarks } from './storedMarks';

const getContext = ({ grades, submissions }: GradedClass, at: number): MarkContext => ({
  submission: hashText(submissions[at]!),
  maxTotal: grades.maxTotal,
});

export interface ChangedGrades {
  readonly grades: ClassGrades;
  /** The changes that belong to no row. They apply again if the student returns. */
  readonly unmatched: readonly SavedChange[];
  readonly isUnsaved: boolean;
  /** Saves at once. A reworded note reaches `grades` only with `refresh`, so that a key does not render the class. */
  readonly setChange: (student: number, edit: MarkChange | Pick<MarkChange, 'note'>) => void;
  readonly refresh: () => void;
}

export function useChangedGrades(id: string, result: GradedClass): ChangedGrades {
  const { grades } = result;
  const [, render] = useReducer((count: number) => count + 1, 0);
  const marks = storedMarks.at(id);
  useEffect(() => storedMarks.watch(render), []);
  // Unlike the list, its text stays equal between renders.
  const text = JSON.stringify(marks.read());
  const findStudent = useMemo(() => createChangeMatcher(grades.students), [grades]);
  const isUnsaved = marks.isHeld();
  const changed = useMemo(() => {
    const changes = JSON.parse(text) as SavedChange[];
    const matches = new Map(changes.map((one) => [findStudent(one), one]));
    matches.delete(undefined);
    const students = grades.students.map((student, at) => {
      const change = matches.get(at);
      return change ? applyChange(student, change, getContext(result, at)) : student;
    });
    const matched = new Set(matches.values());
    return {
      grades: { ...grades, students },
      unmatched: changes.filter((one) => !matched.has(one)),
    };
  }, [findStudent, grades, result, text]);
  const setChange: ChangedGrades['setChange'] = (at, edit) => {
    const all = marks.read();
    const changes = all.filter((one) => findStudent(one) !== at);
    // Editing the note does not confirm the decision.
    const kept = 'isAccepted' in edit ? undefined : all.findLast((one) => findStudent(one) === at);
    const change = kept
      ? { ...kept, ...edit }
      : recordChange(grades.students[at]!, { isAccepted: false, ...edit }, getContext(result, at));
    if (isDecision(change) || change.note !== '') changes.push(change);
    const isSaved = marks.save(changes);
    // The table shows only whether there is a note.
    const isOnlyReworded = Boolean(kept?.note) && change.note !== '';
    if (!isOnlyReworded || isSaved === isUnsaved) render();
  };
  return { ...changed, isUnsaved, setChange, refresh: render };
}
