/** What a SCORM session needs from each kind of activity. */
import type { App } from '../../state/context/appContext';
import type { Student } from '../../state/stores/homeworkStore';
import type { PackagedActivity } from '../../../grading/scorm/packagedActivity';

export interface Assessment {
  /** The score, from 0 to 1. */
  readonly share: number;
  /** What the student reads before submitting. */
  readonly summary: string;
  /** A link from which the lecturer can grade the work again. */
  readonly link?: string;
  /** A percentage from before the package was replaced. `share` is never below it. */
  readonly keptScore?: number;
}

export interface ActivityPlayer {
  readonly title: string;
  /** Shows the activity as the student left it. */
  readonly open: () => Promise<void>;
  /** Returns the JSON that the LMS keeps. Later releases must read it, because a lecturer can replace a package. */
  readonly getWork: () => unknown;
  readonly assess: (
    signal: AbortSignal,
    onProgress: (share: number) => void,
  ) => Promise<Assessment>;
  readonly download: () => void;
}

export interface PlayerContext extends PackagedActivity {
  readonly app: App;
  readonly student: Student;
  /** What `getWork` returned on the last visit, if anything. */
  readonly saved: unknown;
  /** The percentage that the LMS holds as the visit begins. */
  readonly submittedScore: number | null;
  /** Call when the work may have changed. */
  readonly onChange: () => void;
}
