/** Puts the results of programs into the form that the gradebook files of homework are written from. */
import type { HomeworkGrades, StudentGrade } from '../../lessons/homework/gradeTypes';
import { getMaxPoints, getMaxTotal } from '../awardPoints';
import type { Assignment, AssignmentReport } from '../types';
import type { StudentProgram } from './collectPrograms';

export type TestedProgram = StudentProgram & { readonly report: AssignmentReport };

export function getGradeStatus(tested: TestedProgram): StudentGrade['status'] {
  if (tested.name === '') return 'missing';
  return 'program' in tested && tested.report.graded ? 'graded' : 'unreadable';
}

function toStudentGrade(tested: TestedProgram): StudentGrade {
  const { student, report } = tested;
  const points = 'program' in tested ? report.points : undefined;
  return {
    id: student.id,
    name: student.name,
    email: student.email,
    status: getGradeStatus(tested),
    total: points?.total ?? null,
    scores: (points?.byTest ?? []).map((earned, at) => {
      const test = report.tests[at];
      const reason = test?.passed === false ? test.actual : points?.note;
      return { points: earned, ...(reason !== undefined && { reason }) };
    }),
    flags: [],
    notes: 'problem' in tested ? [tested.problem] : [],
    source: tested.name,
    link: '',
    roster: tested.onRoster?.columns ?? null,
  };
}

export function toClassGrades(
  assignment: Assignment,
  tested: readonly TestedProgram[],
  hasRoster: boolean,
): HomeworkGrades {
  return {
    lesson: assignment.title,
    columns: assignment.tests.map((test) => ({ title: test.name, maxPoints: getMaxPoints(test) })),
    maxTotal: getMaxTotal(assignment),
    hasRoster,
    students: tested.map(toStudentGrade),
    unassigned: [],
    warnings: [],
  };
}
