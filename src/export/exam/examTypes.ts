/** One student's instance of a lesson, reduced to what a sheet of paper or an LMS can show. */
import type { SvgDrawing } from '../svgDocument';

export interface ExamOption {
  readonly text: string;
  readonly isCorrect: boolean;
  /** Empty if the author gave none. */
  readonly explanation: string;
}

export type ExamAnswer =
  /** `node` and `nodes` have one option per node, and a last one for "none". */
  | { readonly type: 'choice' | 'node' | 'nodes'; readonly options: readonly ExamOption[] }
  | { readonly type: 'number'; readonly value: number; readonly tolerance: number }
  /** A task, which the student answers in words and the instructor grades. */
  | { readonly type: 'written' };

/** A question or a task. Its texts have their placeholders filled, and may contain `**bold**`. */
export interface ExamPart {
  /** The same for every student. */
  readonly id: string;
  /** The pool's name, or else the scene's title. */
  readonly name: string;
  /** The title of the scene that this student got. */
  readonly title: string;
  /** Text that precedes the question. Empty for a problem's first part: see `ExamProblem`. */
  readonly introduction: string;
  readonly text: string;
  readonly points: number;
  readonly answer: ExamAnswer;
  /** The answers on sheets that former releases printed, where they differ. */
  readonly formerAnswers?: readonly { readonly release: string; readonly answer: ExamAnswer }[];
  /** Empty if the author gave none. */
  readonly explanation: string;
}

export interface ExamFigure {
  readonly drawing: SvgDrawing;
  /** Explains the symbols. May be empty. */
  readonly caption: string;
}

export interface RuleCard {
  readonly title: string;
  readonly rules: readonly string[];
}

/** One run, with all the questions about it. */
export interface ExamProblem {
  readonly title: string;
  readonly introduction: string;
  /** The card that a student could reopen in the player. Its problems share this object. */
  readonly card: RuleCard | null;
  readonly givens: readonly string[];
  readonly figures: readonly ExamFigure[];
  readonly parts: readonly ExamPart[];
}

export type ExamResult<T> =
  | {
      readonly ok: true;
      readonly value: T;
      /** What the instructor should know before using the result. */
      readonly warnings: readonly string[];
    }
  | { readonly ok: false; readonly reason: string };

/** Called after each unit of work. The work is abandoned if the promise rejects. */
export type ReportProgress = (done: number, total: number) => void | Promise<void>;
