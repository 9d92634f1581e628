/** The results of grading a class's homework or programs. The CLI prints them as JSON, so the keys are stable. */
import type { RosterStudent } from './rosters/roster';
import type { Sender } from './submissions/senders';

/** One column of the grade table: the question or the task of a scene. */
export interface GradeColumn {
  /** The scene's title or pool, followed by "(task)" if the scene also has a question. */
  readonly title: string;
  readonly maxPoints: number;
}

export interface Score {
  readonly points: number;
  /** Why the student did not get full points. */
  readonly reason?: string;
  /** The reason without the correct answer, if it has one. */
  readonly feedback?: string;
  /** Why the student got points that the same work would not earn today. */
  readonly keptBecause?: string;
  /** The title of the scene that the student got from a pool. */
  readonly alternative?: string;
}

/** Something that the lecturer should look at. It is not proof of cheating. */
export interface Flag {
  readonly kind:
    | 'otherStudent'
    | 'identical'
    | 'duplicate'
    | 'matchingAnswers'
    | 'unknownId'
    | 'lessonChanged'
    | 'pointsKept'
    | 'equalProgram'
    | 'nameMismatch'
    | 'loadError'
    | 'programStopped'
    | 'outdatedChange';
  readonly message: string;
}

/** A lecturer's decision about one student. */
export interface MarkChange {
  /** Replaces the computed total. */
  readonly total?: number | undefined;
  /** For a missing student, it means that no submission is expected. */
  readonly isAccepted: boolean;
  /** It reaches the student as feedback. */
  readonly note: string;
}

export interface StudentGrade {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** `unreadable`: the student sent only damaged links, other files or another lesson's submission. */
  readonly status: 'graded' | 'missing' | 'unreadable';
  /** Null unless the status is `graded`. */
  readonly total: number | null;
  /** One for each column. Empty unless the status is `graded`. */
  readonly scores: readonly Score[];
  readonly flags: readonly Flag[];
  /** What else the student sent, and why it does not count. */
  readonly notes: readonly string[];
  /** The file that contains the graded submission, and its link. */
  readonly source: string;
  readonly link: string;
  /** The student's row in the roster. Null if the student is not on it, or there is no roster. */
  readonly roster: RosterStudent['columns'] | null;
  /** The account that sent the student's files, if an LMS named them. */
  readonly lmsId?: Sender['lmsId'];
  /** What a submission with another student's ID earns if the lecturer accepts it. */
  readonly scoresIfAccepted?: readonly Score[];
  readonly change?: MarkChange & { readonly computedTotal: number | null };
}

export interface ClassGrades {
  readonly lesson: string;
  readonly columns: readonly GradeColumn[];
  readonly maxTotal: number;
  readonly hasRoster: boolean;
  readonly students: readonly StudentGrade[];
  /** Files and links that could not be read or attributed to a student. */
  readonly unassigned: readonly string[];
  /** Problems that affect the whole class. */
  readonly warnings: readonly string[];
}
