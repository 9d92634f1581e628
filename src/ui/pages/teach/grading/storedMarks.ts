/** Declares the lecturer's changes to the marks of each grading. */
import i18next from 'i18next';
import * as z from 'zod/mini';
import type { SavedChange } from '../../../../grading/gradebooks/markChanges';
import { createIdentityMatcher } from '../../../../grading/gradebooks/markChanges';
import type { Choose } from '../../../lib/backupRule';
import { createStoredFamily } from '../../../lib/storedStore';
import { declareGradingBackup } from './gradedVersions';

type Marks = readonly SavedChange[];

const text = z.string();
const marksSchema = z.array(
  z.object({
    student: z.object({ account: text, email: text, id: text, file: text }),
    note: text,
    flags: z.array(text),
  }),
);

function formatMark({ total, maxTotal, isAccepted, note }: SavedChange): string {
  const { t } = i18next;
  return [
    total !== undefined && t('grading.conflict.mark', { total, maxTotal }),
    isAccepted && t('grading.conflict.accepted'),
    note !== '' && t('grading.conflict.note', { note }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The identifiers tell namesakes apart. */
function formatStudent({ name, student }: SavedChange): string {
  const details = Object.values(student).filter((one) => one !== '' && one !== name);
  return details.length > 0 ? `${name} (${details.join(', ')})` : name;
}

/** A student's identifiers depend on the roster and the files, so two browsers may know different ones. */
function combineMarks(own: Marks, offered: Marks, choose: Choose): Marks {
  const findOwn = createIdentityMatcher(own.map(({ student }) => student));
  const findOffered = createIdentityMatcher(offered.map(({ student }) => student));
  const kept = [...own];
  const added = offered.filter((theirs, index) => {
    const at = findOwn(theirs);
    if (at === undefined || findOffered(own[at]!) !== index) return true;
    const conflict = {
      label: formatStudent(theirs),
      own: formatMark(own[at]!),
      offered: formatMark(theirs),
    };
    if (conflict.own !== conflict.offered && choose(conflict) === 'offered') kept[at] = theirs;
    return false;
  });
  // If two changes fit one row, the later one applies.
  return [...added, ...kept];
}

export const storedMarks = createStoredFamily<Marks>({
  key: 'marks.',
  lifetime: 'browser',
  initial: [],
  isOnlyCopy: true,
  parse: (stored) => {
    // Parsing would drop or reorder the other fields.
    marksSchema.parse(stored);
    return stored as Marks;
  },
  backup: declareGradingBackup(combineMarks),
});
