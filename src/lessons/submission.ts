/**
 * A student's submission for a whole homework, as a link (`#h=…`) or as a text file that contains
 * the link. The checksum detects damage in transit. It is not a signature, so grading trusts
 * nothing in a submission.
 */
import type { Command, Json } from '../engine/protocol';
import { hashText } from '../lib/rollingHash';
import { findPastedLinks } from '../scenario/links/findPastedLinks';
import { CURRENT_REVISION, FIRST_REVISION } from '../scenario/versions/formerReleases';
import type { Result, Scenario } from '../scenario/types';
import type { ShareLinkKind } from '../scenario/links/urlFragmentCodec';
import {
  compressToUrlFragment,
  decodeJsonFragment,
  encodeJsonFragment,
} from '../scenario/links/urlFragmentCodec';
import { failWithProblem } from '../scenario/validation/validationProblems';
import type { QuestionResponse } from './types';

/** What a student did in one scene. List every scene with a question or task, answered or not. */
export interface SubmittedAnswer {
  readonly questionId: string;
  readonly instanceHash: string;
  /** The answer to the scene's question. */
  readonly response?: QuestionResponse;
  /** The options that the student chose from, from `hashOptions`. The first release has none. */
  readonly options?: readonly string[];
  /**
   * The student's actions in the scene's task, from `getUserCommands`. After decoding, they are not
   * validated yet.
   */
  readonly commands?: readonly Command[];
  /** Set if the question's range had been corrected, so that the student never had its former key. */
  readonly isCorrected?: true;
}

export interface HomeworkSubmission {
  readonly v: 1;
  /** The lesson's title. */
  readonly lesson: string;
  /** The student's ID as typed. */
  readonly studentId: string;
  readonly name?: string;
  /** `Date.now()` on the student's device. It orders one student's submissions. */
  readonly createdAtMs?: number;
  readonly answers: readonly SubmittedAnswer[];
  /** The oldest release that the student worked with, by default this one. See `scenario/versions/formerReleases.ts`. */
  readonly revision?: number;
}

export const SUBMISSION_LINK_PREFIX = '#h=';
export const SUBMISSION_FILE_HEADING = 'Conclave homework submission';
const SUBMISSION_LINK: ShareLinkKind = { prefix: SUBMISSION_LINK_PREFIX, of: 'submission' };

/** Returns the commands that the user added to a run, such as `session.toLink().scenario`. */
export const getUserCommands = ({ commands = [] }: Scenario): readonly Command[] =>
  commands.filter(({ origin }) => origin === 'hand');

const computeChecksum = (fields: readonly unknown[]): string =>
  hashText(JSON.stringify(fields)).toString(36);

/** Positional fields keep the link short. The checksum is the last field. */
function pack(submission: HomeworkSubmission): readonly unknown[] {
  const { v, lesson, studentId, name = '', createdAtMs = null, answers } = submission;
  const packedAnswers = answers.map(({ questionId, instanceHash, response, options, commands }) => [
    questionId,
    instanceHash,
    response === undefined ? null : [response.type, response.value, ...(options ?? [])],
    ...(commands === undefined ? [] : [commands]),
  ]);
  const { revision = CURRENT_REVISION } = submission;
  const corrected = answers.flatMap(({ isCorrected }, at) => (isCorrected ? at : []));
  const fields = [
    v,
    lesson,
    studentId,
    name,
    createdAtMs,
    packedAnswers,
    ...(revision === FIRST_REVISION ? [] : [revision]),
    ...(revision === FIRST_REVISION || corrected.length === 0 ? [] : [corrected]),
  ];
  return [...fields, computeChecksum(fields)];
}

const toList = (value: Json | undefined): readonly Json[] | null =>
  Array.isArray(value) ? value : null;

function unpackResponse(packed: Json | undefined): QuestionResponse | null {
  const [type, value] = toList(packed) ?? [];
  if ((type === 'choice' || type === 'number') && typeof value === 'number') return { type, value };
  if (type === 'node' && (value === null || typeof value === 'string')) return { type, value };
  const nodes = type === 'nodes' ? toList(value) : null;
  return nodes?.every((node) => typeof node === 'string') ? { type: 'nodes', value: nodes } : null;
}

function unpackAnswer(packed: Json, isCorrected: boolean): SubmittedAnswer | null {
  const [questionId, instanceHash, packedResponse, commands] = toList(packed) ?? [];
  const response = unpackResponse(packedResponse);
  if (typeof questionId !== 'string' || typeof instanceHash !== 'string') return null;
  if (packedResponse !== null && response === null) return null;
  if (commands !== undefined && toList(commands) === null) return null;
  const options = (toList(packedResponse) ?? []).slice(2).filter((one) => typeof one === 'string');
  return {
    questionId,
    instanceHash,
    ...(response !== null && { response }),
    ...(options.length > 0 && { options }),
    ...(commands !== undefined && { commands: commands as unknown as readonly Command[] }),
    ...(isCorrected && { isCorrected }),
  };
}

function unpack(packed: Json): Result<HomeworkSubmission> {
  const fields = toList(packed) ?? [];
  const [v, lesson, studentId, name, createdAtMs, packedAnswers, afterAnswers, corrected] = fields;
  if (typeof v === 'number' && v > 1 && fields.at(-1) === computeChecksum(fields.slice(0, -1))) {
    const problem = 'The submission was created with a newer version of Conclave.';
    return failWithProblem('link', problem, 'Update Conclave.');
  }
  const answers = toList(packedAnswers)?.map((one, at) =>
    unpackAnswer(one, toList(corrected)?.includes(at) === true),
  );
  if (
    v !== 1 ||
    fields.at(-1) !== computeChecksum(fields.slice(0, -1)) ||
    typeof lesson !== 'string' ||
    typeof studentId !== 'string' ||
    typeof name !== 'string' ||
    answers === undefined ||
    !answers.every((answer) => answer !== null)
  ) {
    const hint = 'Copy the entire link again, or ask for the submission as a file.';
    return failWithProblem('link', 'The submission is damaged or was edited.', hint);
  }
  const revision = typeof afterAnswers === 'number' ? afterAnswers : FIRST_REVISION;
  const optional = {
    ...(name !== '' && { name }),
    ...(typeof createdAtMs === 'number' && { createdAtMs }),
    ...(revision !== CURRENT_REVISION && { revision }),
  };
  return { ok: true, value: { v, lesson, studentId, ...optional, answers } };
}

/** Returns the `#h=` URL fragment. Fails if it would be too long for a link, but a file still works. */
export const encodeSubmissionLink = (submission: HomeworkSubmission): Result<string> =>
  encodeJsonFragment(SUBMISSION_LINK, pack(submission));

/** Returns the text of a submission file. Only its link is graded; the heading is for people. */
export function formatSubmissionFile(submission: HomeworkSubmission): string {
  const { lesson, studentId, name } = submission;
  const lines = [
    SUBMISSION_FILE_HEADING,
    `Lesson: ${lesson}`,
    `Student ID: ${studentId}${name ? ` (${name})` : ''}`,
    'Submit this file without editing it. The next line contains your answers.',
    compressToUrlFragment(SUBMISSION_LINK, JSON.stringify(pack(submission))),
  ];
  return `${lines.join('\n')}\n`;
}

/** Returns a name such as `homework-s1234567.txt`. Every LMS and mail server accepts text files. */
export const getSubmissionFileName = ({ studentId }: HomeworkSubmission): string =>
  `homework-${studentId.trim().replace(/[^\p{L}\p{N}.@-]+/gu, '-')}.txt`;

/** Decodes a fragment, a URL, a submission file, or any text that contains a submission link. */
export function decodeSubmission(text: string): Result<HomeworkSubmission> {
  const links = [...findPastedLinks(text, 'h')];
  const link = links.find(({ isIntact }) => isIntact) ?? links[0];
  const packed = decodeJsonFragment(SUBMISSION_LINK, link?.fragment ?? '');
  return packed.ok ? unpack(packed.value) : packed;
}
