/** Determines who sent a submission, from an LMS's file name, a table row, an email or nearby text. */
import type { StudentSubmission } from '../submissions/types';
import {
  findIdentifierColumns,
  findNameColumns,
  getIdentifierKind,
  isEmailAddress,
} from '../rosters/rosterColumns';
import type { TableTime } from './attemptTimes';
import { parseAttemptTime } from './attemptTimes';

/** What Canvas, Moodle, Brightspace and Blackboard call the key in their file names. */
export type LmsColumn = 'ID' | 'Identifier' | 'UserId' | 'Username';

export interface Sender {
  /**
   * `account`: an LMS or a table identifies one person. `email`: anyone may have sent it, also for
   * someone else. `label`: text or a file name that may or may not name a student.
   */
  readonly kind: 'account' | 'email' | 'label';
  readonly name: string;
  /** IDs, usernames and email addresses. */
  readonly ids: readonly string[];
  /** The LMS's own key for the student. */
  readonly lmsId?: { readonly column: LmsColumn; readonly value: string };
  /** When the attempt was handed in, by the LMS's clock. It sorts as text, as in `2026-03-09 21:10`. */
  readonly sentAt?: string | undefined;
  /** The same for a table's row. */
  readonly tableTime?: TableTime | undefined;
  /** The group that handed in the file for this member. */
  readonly group?: string;
  /** Why the name and the number may not be one student's, and whether the number still counts. */
  readonly mismatch?: { readonly message: string; readonly isCredited: boolean };
}

/** `Ada Lovelace_4711_assignsubmission_file`, as a folder or at the start of a file name. The default group has no number. */
const MOODLE_PATH = /(?:^|\/)([^/]+?)(?:_(\d+))?_assignsubmission_/;
export const DEFAULT_GROUP_NUMBER = '0';
/** `LATE_anon_aB3xZ_9001_ring.js`. No export of Canvas says whose code that is. */
const ANONYMOUS_CANVAS_PATH =
  /(?:^|\/)(?:LATE_)?(anon_[a-zA-Z\d]{5})_(?:\d+_|(?:text|link)\.html$)/;
/** `lovelaceada_LATE_501_9001_homework.txt`, `lovelaceada_501_text.html` or `…_link.html`. */
const CANVAS_PATH =
  /(?:^|\/)([^\p{Lu}\s/._-]+)_(?:LATE_)?(\d+)_(?:(?:question_\d+_)?\d+_[^/]+(?:\/.*)?|(?:text|link)\.html)$/u;

/** `4711-90 - Ada Lovelace - Mar 9, 2026 910 AM`, as a folder or before ` - ring.js`. Some sites add the student's ID to the name. */
const BRIGHTSPACE_PATH =
  /(?:^|\/)(\d+)-\d+ - ([^/]{1,200}?) ?- ((?:(?! - )[^/]){0,30}?\b20\d\d\b[^/]{3,30}?)(?: - |\/|\.zip\b|$)/;
/**
 * `Lab 1_alovelace_attempt_2026-03-09-21-10-05_ring.js`, and the receipt `…-05.txt`. Blackboard translates
 * `attempt`, so any word may stand there, except in a name such as `ada_ring_final_…-05.js`, which is a student's own.
 */
const BLACKBOARD_PATH =
  /(?:^|\/)([^/_]*_[^/]+?)_(?:attempt|[^/_\d]+(?=_[\d-]{19}(?:[_/]|\.txt$|$)))_(\d{4}-\d\d-\d\d)-(\d\d-\d\d-\d\d)(?:[_./]|$)/;

function findBrightspaceSender(path: string): Sender | null {
  const [, value, label = '', time = ''] = BRIGHTSPACE_PATH.exec(path) ?? [];
  if (value === undefined) return null;
  const ids = findIdsInText(label);
  const words = label.split(' ').filter((word) => word !== '-' && findIdsInText(word).length === 0);
  const lmsId = { column: 'UserId', value } as const;
  return { kind: 'account', name: words.join(' '), ids, lmsId, sentAt: parseAttemptTime(time) };
}

/** The name and the key still begin with the assignment's title, which `resolveAccounts` removes. */
function findBlackboardSender(path: string): Sender | null {
  const [, value, day, time = ''] = BLACKBOARD_PATH.exec(path) ?? [];
  if (value === undefined) return null;
  const sentAt = `${day} ${time.replaceAll('-', ':')}`;
  return { kind: 'account', name: value, ids: [], lmsId: { column: 'Username', value }, sentAt };
}

export function findLmsSender(path: string): Sender | null {
  const moodle = MOODLE_PATH.exec(path);
  const dated = moodle ? null : (findBrightspaceSender(path) ?? findBlackboardSender(path));
  if (dated !== null) return dated;
  const [, code] = ANONYMOUS_CANVAS_PATH.exec(path) ?? [];
  if (moodle === null && code !== undefined)
    return { kind: 'account', name: '', ids: [], lmsId: { column: 'ID', value: code } };
  const [, name, value = DEFAULT_GROUP_NUMBER] = moodle ?? CANVAS_PATH.exec(path) ?? [];
  if (name === undefined) return null;
  return { kind: 'account', name, ids: [], lmsId: { column: moodle ? 'Identifier' : 'ID', value } };
}

export const isAnonymousInCanvas = (lmsId: Sender['lmsId']): boolean =>
  lmsId?.value.startsWith('anon_') === true;

/** Short numbers, as in "Homework 2", are not taken for IDs. */
const findIdsInText = (text: string): string[] =>
  text
    .split(/[\s,;:<>()[\]/]+/)
    .flatMap((word) => (isEmailAddress(word) ? [word] : word.split(/[_-]/)))
    .filter((word) => isEmailAddress(word) || (word.length >= 4 && /\d/.test(word)));

/** Reads names such as `homework-s123.txt`, `Ada Lovelace.txt` and `s123/answers.txt`. */
export function findSenderInPath(path: string): Sender {
  const [file = '', folder = ''] = path.split('/').toReversed();
  const stem = file.replace(/(?: ?\(\d+\))?\.\w+$/, '');
  return { kind: 'label', name: stem, ids: findIdsInText(`${stem} ${folder}`) };
}

/** The columns in which the tables of Moodle, Canvas and online forms say when a row was handed in. */
const TIME_COLUMN =
  /^(?:last modified \(submission\)|submitted(?: at| on)?|submission (?:date|time)|completed|completion time|timestamp)$/i;

export const findTimeCell = ({ columns = {} }: StudentSubmission): string =>
  Object.entries(columns).find(([header]) => TIME_COLUMN.test(header))?.[1] ?? '';

export function findSenderInText(
  { note, columns = {} }: StudentSubmission,
  tableTime?: TableTime,
): Sender | null {
  const { Email: address, Subject: subject } = columns;
  if (address !== undefined && subject !== undefined)
    return { kind: 'email', name: note === address ? '' : note, ids: address ? [address] : [] };
  const header = Object.keys(columns);
  const cells = Object.values(columns);
  const name = findNameColumns(header)
    .flatMap((x) => cells[x] || [])
    .join(' ');
  const identifiers = findIdentifierColumns(header).filter((x) => cells[x]);
  // A bare "ID" can be a row number, as in the exports of Microsoft Forms.
  const ids = identifiers
    .filter((x) => getIdentifierKind(header[x] ?? '') !== 'id' || identifiers.length === 1)
    .flatMap((x) => cells[x] ?? []);
  if (ids.length > 0) return { kind: 'account', name, ids, tableTime };
  return note === ''
    ? null
    : { kind: 'label', name: name || note, ids: findIdsInText(note), tableTime };
}

export const describeSender = ({ name, ids, lmsId }: Sender): string =>
  name || (ids[0] ?? lmsId?.value ?? 'unknown');

export const splitName = (name: string): string[] =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** The name's letters in sorted order, so that "Ada Lovelace" equals Canvas's "lovelaceada". */
export const getNameKey = (name: string): string =>
  [...splitName(name).join('')].toSorted((a, b) => Number(a > b) - Number(a < b)).join('');

/** True if one name is the other, possibly reordered or without some of its parts. */
export function areNamesCompatible(a: string, b: string): boolean {
  const [short = [], long = []] = [a, b].map(splitName).toSorted((x, y) => x.length - y.length);
  if (short.length === 0) return false;
  return getNameKey(a) === getNameKey(b) || short.every((word) => long.includes(word));
}

/** The name's words in sorted order. Unlike their letters, they tell "Amy Lee" from "May Lee". */
export const getNameWords = (name: string): string =>
  splitName(name)
    .toSorted((a, b) => Number(a > b) - Number(a < b))
    .join(' ');
