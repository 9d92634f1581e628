/**
 * The stored answers to homework, separately for each lesson and student. An ID has the homework's
 * identity and the student's ID on two lines, and a profile's ID has `profile` on a third.
 */
import i18next from 'i18next';
import type { Command } from '../../../engine/protocol';
import type { QuestionResponse } from '../../../lessons';
import { formatResponse } from '../../../lessons';
import type { Playhead } from '../../../session/types';
import type { Choose } from '../../lib/backupRule';
import { createStoredFamily } from '../../lib/storedStore';

export interface TaskAttempt {
  readonly commands: readonly Command[];
  readonly playhead: Playhead;
  readonly isSolved: boolean;
}

export interface SceneWork {
  readonly response?: QuestionResponse | undefined;
  /** The options that the student chose from, from `hashOptions`. */
  readonly options?: readonly string[] | undefined;
  readonly attempt?: TaskAttempt | undefined;
  readonly changedAtMs?: number;
  /** Missing from work that was done with the first release, in which some runs had another outcome. */
  readonly revision?: number;
}

/** A `SceneWork` for each scene's key, or the fields of a profile. */
type Fields = { readonly [key: string]: unknown };

export const PROFILE_SUFFIX = '\nprofile';

const getTime = (field: unknown): number => (field as SceneWork | undefined)?.changedAtMs ?? 0;

/** For each scene, the later change wins. */
const mergeFields = (known: Fields, changed: Fields): Fields => ({
  ...known,
  ...Object.fromEntries(
    Object.entries(changed).filter(([key, field]) => getTime(field) >= getTime(known[key])),
  ),
});

function describeWork({ response, attempt, changedAtMs }: SceneWork): string {
  const { t, language } = i18next;
  const answer = attempt
    ? t(attempt.isSolved ? 'restore.solved' : 'restore.unsolved', {
        count: attempt.commands.length,
      })
    : t(response ? 'restore.answer' : 'restore.noAnswer', {
        context: response?.type,
        answer: response && formatResponse(response),
      });
  if (changedAtMs === undefined) return answer;
  return `${answer} (${new Date(changedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })})`;
}

const identifyAnswer = ({ response, attempt }: SceneWork): string =>
  JSON.stringify([response, attempt?.commands]);

const rankWork = ({ response, attempt }: SceneWork): number =>
  attempt?.isSolved ? 2 : Number((response ?? attempt) !== undefined);

function combineField(key: string, own: unknown, offered: unknown, choose: Choose): unknown {
  if (own === undefined) return offered;
  // A profile keeps its name, and takes the later place.
  if (typeof own !== 'object') return key === 'at' ? Math.max(Number(own), Number(offered)) : own;
  const versions = { own: own as SceneWork, offered: offered as SceneWork };
  const lead =
    rankWork(versions.offered) - rankWork(versions.own) || getTime(offered) - getTime(own);
  const suggested = lead > 0 ? 'offered' : 'own';
  if (identifyAnswer(versions.own) === identifyAnswer(versions.offered)) return versions[suggested];
  const label = key.slice(key.indexOf(' ') + 1);
  const [here, there] = [describeWork(versions.own), describeWork(versions.offered)];
  return versions[choose({ label, own: here, offered: there, suggested })];
}

export const storedHomework = createStoredFamily<Fields>({
  key: 'homework.',
  lifetime: 'browser',
  initial: {},
  parse: (stored) => {
    if (typeof stored !== 'object' || stored === null || Array.isArray(stored))
      throw new Error('The answers are damaged.');
    return stored as Fields;
  },
  merge: mergeFields,
  backup: {
    kind: 'homework',
    name: (fields, id, items) => {
      const [lesson, student = fields['id']] = id.split('\n');
      const profile = items.get(`homework.${lesson}\n${student}${PROFILE_SUFFIX}`);
      const { name, title } = profile === undefined ? fields : (JSON.parse(profile) as Fields);
      const who = name ? `${name} (${student})` : String(student);
      return title ? `${who}, ${title}` : who;
    },
    combine: (own, offered, choose) => {
      const combined = Object.entries(offered).map(([key, field]) => [
        key,
        combineField(key, own[key], field, choose),
      ]);
      return { value: { ...own, ...Object.fromEntries(combined) } };
    },
  },
});
