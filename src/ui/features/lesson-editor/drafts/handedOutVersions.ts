/** Keeps the versions of a homework that have left the editor, so that a later edit cannot change what a student is graded on. */
import * as z from 'zod/mini';
import type { Lesson } from '../../../../lessons';
import { omitTexts } from '../../../../scenario/editing/scenarioKeys';
import { createStoredFamily } from '../../../lib/storedStore';
import { getHomeworkIdentity } from '../../../state/stores/ownHomework';

const MAX_VERSIONS = 20;

/** Has what decides a student's runs. */
const formatRuns = ({ scenes }: Lesson): string =>
  JSON.stringify(
    scenes.map(({ title, pool, sameRunAs, scenario, vary }) => [
      title,
      pool,
      sameRunAs,
      typeof scenario === 'object' ? omitTexts(scenario, 'view') : scenario,
      vary,
    ]),
  );

const versionsSchema = z.array(z.object({ scenes: z.array(z.object({})) }));

/** By the homework's identity, oldest first. */
export const handedOutVersions = createStoredFamily<readonly Lesson[]>({
  key: 'handedOut.',
  lifetime: 'browser',
  initial: [],
  parse: (stored) => {
    // Grading validates each version as a lesson.
    versionsSchema.parse(stored);
    return stored as readonly Lesson[];
  },
  merge: (known, added) =>
    [...new Map([...known, ...added].map((one) => [formatRuns(one), one])).values()].slice(
      -MAX_VERSIONS,
    ),
  backup: { kind: 'lessons' },
});

export function keepHandedOut(lesson: Lesson): void {
  if (lesson.mode === 'homework') handedOutVersions.at(getHomeworkIdentity(lesson)).save([lesson]);
}

/** Returns the versions whose runs differ from this one's, latest first. */
export const listOtherHandedOut = (lesson: Lesson): readonly Lesson[] =>
  handedOutVersions
    .at(getHomeworkIdentity(lesson))
    .read()
    .filter((one) => formatRuns(one) !== formatRuns(lesson))
    .toReversed();
