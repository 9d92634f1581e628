/** The file that tells a package's page what to play. */
import type { Activity } from '../../assignments/activity';

export const ACTIVITY_FILE = 'activity.json';

export interface PackagedActivity {
  readonly kind: Activity['kind'];
  readonly allowsResubmission: boolean;
  /** The text of the lesson file or the assignment file. */
  readonly text: string;
}
