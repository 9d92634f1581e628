/** Finds the homework submissions in a lecturer's files, each with its sender. */
import { readStudentSubmissions } from '../submissions/readSubmissions';
import type { StudentSubmission } from '../submissions/types';
import type { IncrementalWork } from '../tasks/taskAnswerReplayer';
import type { Sender } from './senders';
import { findLmsSender, findSenderInPath, findSenderInText, findTimeCell } from './senders';
import { parseTimeColumn } from './attemptTimes';
import type { HomeworkSubmission } from '../../lessons/submission';
import {
  SUBMISSION_FILE_HEADING,
  SUBMISSION_LINK_PREFIX,
  decodeSubmission,
} from '../../lessons/submission';
import type { InputFile, InputText } from './submissionFiles';
import { readInputFiles } from './submissionFiles';

/** One link, one file that could not be read, or one table row without a link. */
export interface ReceivedItem {
  /** The file's path. Empty for pasted text. */
  readonly source: string;
  readonly sender: Sender | null;
  /** The `#h=…` fragment. Empty if there is none. */
  readonly link: string;
  readonly submission: HomeworkSubmission | null;
  /** Why there is no submission. Absent if nothing was submitted, as in an empty table row. */
  readonly problem?: string;
  /** The ID that comes with a damaged or rejected submission. It tells whom to ask for a new one. */
  readonly claimedId?: string;
}

const NO_LINK = 'No submission link was found.';
const RUN_LINK = 'This is a link to a single run, not a homework submission.';
/** A file with more links is a collection, so its name does not identify a student. */
const MAX_LINKS_OF_ONE_STUDENT = 3;

function decodeLink(fragment: string): Pick<ReceivedItem, 'link' | 'submission' | 'problem'> {
  if (!fragment.startsWith(SUBMISSION_LINK_PREFIX))
    return { link: '', submission: null, problem: fragment === '' ? NO_LINK : RUN_LINK };
  const decoded = decodeSubmission(fragment);
  if (decoded.ok) return { link: fragment, submission: decoded.value };
  const problem = decoded.problems.map((one) => one.problem).join(' ');
  return { link: fragment, submission: null, problem };
}

function* scan(text: string): IncrementalWork<readonly StudentSubmission[]> {
  const work = readStudentSubmissions(text);
  let step = work.next();
  for (; step.done !== true; step = work.next()) yield;
  return step.value.submissions;
}

function* receiveFile(file: InputText): IncrementalWork<readonly ReceivedItem[]> {
  const { path: source } = file;
  const account = findLmsSender(source);
  const lmsSender = account && { ...account, sentAt: account.sentAt ?? file.uploadedAt };
  const fileSender = lmsSender ?? (source === '' ? null : findSenderInPath(source));
  const found = 'text' in file ? yield* scan(file.text) : [];
  const links = new Set(found.map(({ fragment }) => fragment).filter(Boolean));
  if ('problem' in file || links.size === 0) {
    const problem = 'problem' in file ? file.problem : NO_LINK;
    return [{ source, sender: fileSender, link: '', submission: null, problem }];
  }
  const isPersonal =
    lmsSender === null
      ? links.size === 1 && file.text.trimStart().startsWith(SUBMISSION_FILE_HEADING)
      : links.size <= MAX_LINKS_OF_ONE_STUDENT;
  if (isPersonal)
    return [...links].map((one) => ({ source, sender: fileSender, ...decodeLink(one) }));
  const items: ReceivedItem[] = [];
  const times = parseTimeColumn(found.map(findTimeCell));
  for (const [at, one] of found.entries()) {
    const sender = findSenderInText(one, times[at]) ?? (links.size === 1 ? fileSender : null);
    const isEmptyRow = one.fragment === '' && sender?.kind !== 'email';
    const content = isEmptyRow ? { link: '', submission: null } : decodeLink(one.fragment);
    items.push({ source, sender, ...content });
    yield;
  }
  return items;
}

export function* receiveSubmissions(files: readonly InputFile[]): IncrementalWork<ReceivedItem[]> {
  const items: (readonly ReceivedItem[])[] = [];
  for (const file of readInputFiles(files)) {
    items.push(yield* receiveFile(file));
    yield;
  }
  return items.flat();
}
