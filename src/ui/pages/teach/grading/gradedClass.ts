/**
 * What the grading page needs from each kind of activity.
 * Changed marks are applied afterward, so they survive regrading.
 */
import type { ClassGrades } from '../../../../grading/gradeTypes';
import type { Roster } from '../../../../grading/rosters/roster';
import type { InputFile } from '../../../../grading/submissions/submissionFiles';

/** The files that the lecturer added in one step. */
export interface Upload {
  /** The names of the chosen files and folders. */
  readonly names: readonly string[];
  readonly files: readonly InputFile[];
}

export interface GradingJob {
  /** The ID of the stored grading. */
  readonly id: string;
  /** Pasted text is a file with an empty path. */
  readonly uploads: readonly Upload[];
  readonly roster: Roster | null;
  readonly signal: AbortSignal;
  /** Takes the share that is done, or null while the files are being read. */
  readonly onProgress: (share: number | null) => void;
}

/** What a student did for one question, task or test. */
export interface WorkItem {
  readonly title: string;
  readonly lines: readonly string[];
  /** The run, as a link or as the text of a scenario file. */
  readonly run: string | null;
  /** Shown with the opened run. A phone has room only for its beginning. */
  readonly runNote?: string;
}

export interface StudentWork {
  /** One for each column of the grades, if the submission could be graded. */
  readonly items: readonly WorkItem[];
  readonly program?: string;
}

/** A student is an index into `grades.students`. */
export interface GradedClass {
  readonly grades: ClassGrades;
  /** What each student sent, to notice when it has been replaced. */
  readonly submissions: readonly string[];
  readonly loadWork: (student: number) => Promise<StudentWork>;
  /** Returns the detailed CSV file. `changed` includes the lecturer's changes. */
  readonly formatDetails: (changed: ClassGrades) => string;
}
