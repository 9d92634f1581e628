/** One student's work and score, as the LMS keeps them. */
import { roundDecimal } from '../../../lib/roundDecimal';
import {
  compressToUrlFragment,
  decompressUrlFragment,
} from '../../../scenario/links/urlFragmentCodec';
import type { LmsConnection } from './lmsConnection';

export interface SavedWork {
  readonly work: unknown;
  /** By the clock of the student's device. */
  readonly atMs: number;
}

export type SaveResult = 'saved' | 'tooLarge' | 'refused';

/** SCORM 1.2 guarantees this many characters for the work. */
const GUARANTEED_LENGTH = 4096;
const MAX_WORK_BYTES = 4 * 1024 * 1024;
const WORK_FORMAT = { prefix: 'conclave1:', of: 'submission' } as const;

export const toPercent = (share: number): number => roundDecimal(100 * share, 2);

export class LmsRecord {
  private hasUnconfirmedScore = false;

  /** Work is kept for one `kind` of activity, because a lecturer can replace a package with any other. */
  constructor(
    private readonly lms: LmsConnection,
    private readonly kind: string,
  ) {
    if (lms.read('core.lesson_status') === 'not attempted')
      lms.write('core.lesson_status', 'incomplete');
    // Otherwise the LMS may discard the work when the student leaves.
    lms.write('core.exit', 'suspend');
    // If it were sent later, the status could undo a submission from another device. Each save checks the connection.
    void lms.commit();
  }

  /** Returns undefined if there is no work, and null if it cannot be read. */
  readWork(): SavedWork | null | undefined {
    const data = this.lms.read('suspend_data');
    if (data === '') return undefined;
    const text = decompressUrlFragment(WORK_FORMAT, data, MAX_WORK_BYTES);
    if (!data.startsWith(WORK_FORMAT.prefix) || !text.ok) return null;
    const [kind, work, atMs] = JSON.parse(text.value) as readonly [string, unknown, number];
    return kind === this.kind ? { work, atMs } : null;
  }

  async saveWork({ work, atMs }: SavedWork): Promise<SaveResult> {
    const { lms } = this;
    const before = lms.read('suspend_data');
    // Moodle never sends a value twice, even after a failed commit, so the time makes each one new.
    const data = compressToUrlFragment(WORK_FORMAT, JSON.stringify([this.kind, work, atMs]));
    if (lms.write('suspend_data', data) && lms.read('suspend_data') === data)
      return (await lms.commit()) ? 'saved' : 'refused';
    // An LMS may have cut the value off instead of refusing it.
    lms.write('suspend_data', before);
    return data.length > GUARANTEED_LENGTH ? 'tooLarge' : 'refused';
  }

  /** Returns the percentage that was submitted, or null. */
  readScore(): number | null {
    const isDone = /^(?:completed|passed|failed)$/.test(this.lms.read('core.lesson_status'));
    const score = this.lms.read('core.score.raw');
    return isDone && score !== '' ? Number(score) : null;
  }

  private async commitScore(percent: number, status: string): Promise<boolean> {
    const values = {
      'score.min': 0,
      'score.max': 100,
      'score.raw': percent,
      lesson_status: status,
    };
    return (
      Object.entries(values).every(([name, value]) =>
        this.lms.write(`core.${name}`, String(value)),
      ) && this.lms.commit()
    );
  }

  /** Returns false unless the LMS has confirmed the score. */
  async submitScore(percent: number): Promise<boolean> {
    // This tests the connection. After a failure, it also makes Moodle send the score again.
    if (!(await (this.hasUnconfirmedScore ? this.commitScore(0, 'incomplete') : this.lms.commit())))
      return false;
    this.hasUnconfirmedScore = !(await this.commitScore(percent, 'completed'));
    return !this.hasUnconfirmedScore;
  }

  /** Returns false if the LMS keeps no comments, or has no room for more. */
  async addComment(text: string): Promise<boolean> {
    return this.lms.write('comments', `${text} `) && this.lms.commit();
  }
}
