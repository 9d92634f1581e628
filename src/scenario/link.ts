/**
 * Encodes and decodes scenario share links: `#s=` followed by the compressed JSON `{scenario, at?,
 * made, answer?, beside?}`. `beside` holds the comparison runs.
 */
import * as z from 'zod/mini';
import type { Algorithm, Json } from '../engine/protocol';
import type { AnswerTo, LinkContent, Versions, Problem, Result } from './types';
import type { JsonObject } from './plain';
import type { LinkKind } from './fragment';
import { fromFragment, packFragment, toFragment, unpackFragment } from './fragment';
import { shapeProblems } from './issues';
import { migrateAlgorithm, migrateSchema } from './migrations';
import { problemAt, refuse } from './problems';
import { algorithmOf, validate } from './schema';
import type { RunFrame } from './shape';
import { linkFrame } from './shape';

export const LINK_PREFIX = '#s=';

/**
 * Fragment prefix for a run that was too large for a share link and is stored only on the device
 * that created it.
 */
export const KEPT_PREFIX = '#kept=';

const SCENARIO: LinkKind = { prefix: LINK_PREFIX, of: 'scenario' };

/**
 * Encodes the content as a `#s=` URL fragment. Equal contents produce equal fragments. Adds a note
 * recommending a file above 2,000 characters, and fails above 8,000.
 */
export function encodeLink(content: LinkContent): Result<string> {
  const frame = readFrame(content);
  if (!frame.ok) return frame;
  const { beside = [], answer, ...first } = frame.value;
  // Validate first, so that every generated link can be opened and has its keys in canonical order.
  const runs = allOk([first, ...beside].map(validRun));
  if (!runs.ok) return runs;
  const [run, ...others] = runs.value;
  return toFragment(SCENARIO, {
    ...run,
    ...(answer && { answer }),
    ...(others.length > 0 && { beside: others }),
  });
}

/** Compresses text into a `#s=` fragment. Equal texts produce equal fragments. */
export const pack = (text: string): string => packFragment(SCENARIO, text);

/** Decompresses a `#s=` fragment to text, without parsing it as JSON. */
export const unpack = (fragment: string): Result<string> => unpackFragment(SCENARIO, fragment);

function validRun(run: RunFrame): Result<RunFrame> {
  const scenario = validate(run.scenario, null, 'link');
  return scenario.ok ? { ok: true, value: { ...run, scenario: scenario.value } } : scenario;
}

/**
 * Combines the results for all runs of a link, main run first. Problems in a comparison run get the
 * path prefix `beside[i]`.
 */
export function allOk<T>(results: readonly Result<T>[]): Result<readonly T[]> {
  const values: T[] = [];
  for (const [index, result] of results.entries()) {
    if (!result.ok) return index === 0 ? result : refuse(result.problems.map(inBeside(index - 1)));
    values.push(result.value);
  }
  return { ok: true, value: values };
}

const inBeside =
  (index: number) =>
  ({ path, problem, hint }: Problem): Problem =>
    problemAt(`beside[${index}]${path === '' ? '' : `.${path}`}`, problem, hint);

/** A run decoded from a link, before its algorithm is loaded and its scenario is validated. */
export interface DecodedRun {
  /** The unvalidated scenario as stored in the link. */
  readonly document: JsonObject;
  /** The scenario's algorithm ID, verified to be a known one. */
  readonly algorithm: string;
  readonly at?: NonNullable<LinkContent['at']>;
  readonly made: Versions;
}

export interface DecodedLink extends DecodedRun {
  readonly answer?: AnswerTo;
  readonly beside?: readonly DecodedRun[];
}

type Frame = z.output<typeof linkFrame>;

/** Validates the link's fields other than the scenarios. */
function readFrame(value: unknown): Result<Frame> {
  const frame = z.safeParse(linkFrame, value, { reportInput: true });
  if (frame.success) return { ok: true, value: frame.data };
  const { problems, unknownKeys } = shapeProblems(frame.error.issues);
  return refuse([...problems, ...unknownKeys]);
}

/**
 * Decodes a URL fragment or a full URL. Of the scenario, only the algorithm ID is checked, against
 * `known` (by default the registry). `validateDecodedLink` checks the rest.
 */
export function decodeLink(address: string, known?: readonly string[]): Result<DecodedLink> {
  const plain = fromFragment(SCENARIO, address);
  return plain.ok ? decodeContent(plain.value, known) : plain;
}

/** Like `decodeLink`, for content that is already decompressed and parsed. */
export function decodeContent(content: Json, known?: readonly string[]): Result<DecodedLink> {
  const frame = readFrame(content);
  if (!frame.ok) return frame;
  const { beside = [], answer, ...first } = frame.value;
  const runs = allOk([first, ...beside].map((run) => decodedRun(run, known)));
  if (!runs.ok) return runs;
  const [run, ...others] = runs.value;
  return {
    ok: true,
    value: {
      ...(run as DecodedRun),
      ...(answer && { answer }),
      ...(others.length > 0 && { beside: others }),
    },
  };
}

function decodedRun(
  { scenario: document, at, made }: RunFrame,
  known?: readonly string[],
): Result<DecodedRun> {
  const algorithm = algorithmOf(document, known);
  if (!algorithm.ok) return algorithm;
  // The cast is safe because `parseAlgorithmId` rejects anything but an object.
  return {
    ok: true,
    value: {
      document: document as JsonObject,
      algorithm: algorithm.value,
      made,
      ...(at !== undefined && { at }),
    },
  };
}

/**
 * Migrates and validates the scenario of a decoded run. Keeps the link's position, versions and
 * answer metadata.
 */
export function openLink(
  { document, at, made, answer }: Omit<DecodedLink, 'beside'>,
  algorithm: Algorithm,
): Result<Omit<LinkContent, 'beside'>> {
  const current = migrateSchema(document);
  if (!current.ok) return current;
  const migrated = migrateAlgorithm(current.value, made.algorithm, algorithm.version);
  const scenario = validate(migrated, algorithm, 'link');
  if (!scenario.ok) return scenario;
  const rest = { ...(at && { at }), made, ...(answer && { answer }) };
  return { ok: true, value: { scenario: scenario.value, ...rest } };
}
