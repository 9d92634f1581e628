/**
 * Encodes and decodes scenario share links: `#s=` followed by the compressed JSON `{scenario, at?,
 * made, answer?, beside?}`. `beside` holds the comparison runs.
 */
import * as z from 'zod/mini';
import type { Algorithm, Json } from '../../engine/protocol';
import type {
  LessonAnswerMetadata,
  ShareLinkContent,
  SimulatorVersions,
  Problem,
  Result,
  RunInShareLink,
} from '../types';
import { omitSpeakerNotes } from './omitSpeakerNotes';
import type { JsonObject } from '../copyAsPlainJson';
import type { ShareLinkKind } from './urlFragmentCodec';
import {
  decodeJsonFragment,
  compressToUrlFragment,
  encodeJsonFragment,
  decompressUrlFragment,
} from './urlFragmentCodec';
import { convertZodIssues } from '../schema/schemaErrors';
import { createValidationProblem, failWithProblems } from '../validation/validationProblems';
import { parseAlgorithmId, validateScenario } from '../validation/validateScenario';
import type { UnvalidatedLinkRun } from '../schema/scenarioSchema';
import { linkEnvelopeSchema } from '../schema/scenarioSchema';

export const SHARE_LINK_PREFIX = '#s=';

/**
 * Fragment prefix for a run that was too large for a share link and is stored only on the device
 * that created it.
 */
export const LOCAL_RUN_LINK_PREFIX = '#kept=';

const SCENARIO_LINK: ShareLinkKind = { prefix: SHARE_LINK_PREFIX, of: 'scenario' };

/**
 * Encodes the content as a `#s=` URL fragment. Equal contents produce equal fragments. Above 2,000
 * characters, the result recommends sharing a file. Above 8,000, encoding fails.
 */
export function encodeShareLink(content: ShareLinkContent): Result<string> {
  const envelope = parseEnvelope(content);
  if (!envelope.ok) return envelope;
  const { beside = [], answer, ...first } = envelope.value;
  // Validate first, so that every generated link can be opened and has its keys in canonical order.
  const runs = combineLinkRunValidations([first, ...beside].map(validateRun));
  if (!runs.ok) return runs;
  const [run, ...others] = runs.value;
  return encodeJsonFragment(SCENARIO_LINK, {
    ...run,
    ...(answer && { answer }),
    ...(others.length > 0 && { beside: others }),
  });
}

/** Compresses text into a `#s=` fragment. Equal texts produce equal fragments. */
export const packScenarioFragment = (text: string): string =>
  compressToUrlFragment(SCENARIO_LINK, text);

/** Decompresses a `#s=` fragment to text, without parsing it as JSON. */
export const unpackScenarioFragment = (fragment: string): Result<string> =>
  decompressUrlFragment(SCENARIO_LINK, fragment);

function validateRun(run: UnvalidatedLinkRun): Result<UnvalidatedLinkRun> {
  const scenario = validateScenario(run.scenario, null, 'link');
  return scenario.ok ? { ok: true, value: { ...run, scenario: scenario.value } } : scenario;
}

/**
 * Combines the results for all runs of a link, main run first. Problems in a comparison run get the
 * path prefix `beside[i]`.
 */
export function combineLinkRunValidations<T>(results: readonly Result<T>[]): Result<readonly T[]> {
  const values: T[] = [];
  for (const [index, result] of results.entries()) {
    if (!result.ok)
      return index === 0
        ? result
        : failWithProblems(result.problems.map(prefixComparisonPath(index - 1)));
    values.push(result.value);
  }
  return { ok: true, value: values };
}

const prefixComparisonPath =
  (index: number) =>
  ({ path, problem, hint, ...details }: Problem): Problem => ({
    ...createValidationProblem(`beside[${index}]${path === '' ? '' : `.${path}`}`, problem, hint),
    ...details,
  });

/** A run decoded from a link, before its algorithm is loaded and its scenario is validated. */
export interface RunDecodedFromLink {
  /** The unvalidated scenario as stored in the link. */
  readonly document: JsonObject;
  /** The scenario's algorithm ID, verified to be a known one. */
  readonly algorithm: string;
  readonly at?: NonNullable<ShareLinkContent['at']>;
  readonly made: SimulatorVersions;
}

export interface DecodedShareLink extends RunDecodedFromLink {
  readonly answer?: LessonAnswerMetadata;
  readonly beside?: readonly RunDecodedFromLink[];
}

type Envelope = z.output<typeof linkEnvelopeSchema>;

/** Validates the link's fields other than the scenarios. */
function parseEnvelope(value: unknown): Result<Envelope> {
  const envelope = z.safeParse(linkEnvelopeSchema, value, { reportInput: true });
  if (envelope.success) return { ok: true, value: envelope.data };
  const { problems, unknownKeys } = convertZodIssues(envelope.error.issues);
  return failWithProblems([...problems, ...unknownKeys]);
}

/**
 * Decodes a share link from a URL or its fragment, and checks that its algorithm ID is in `known`
 * (default: all registered algorithms). `validateDecodedLink` checks the rest of the scenario.
 */
export function decodeShareLink(url: string, known?: readonly string[]): Result<DecodedShareLink> {
  const plain = decodeJsonFragment(SCENARIO_LINK, url);
  return plain.ok ? decodeLinkContent(plain.value, known) : plain;
}

/** Like `decodeShareLink`, for content that is already decompressed and parsed. */
export function decodeLinkContent(
  content: Json,
  known?: readonly string[],
): Result<DecodedShareLink> {
  const envelope = parseEnvelope(content);
  if (!envelope.ok) return envelope;
  const { beside = [], answer, ...first } = envelope.value;
  const runs = combineLinkRunValidations([first, ...beside].map((run) => decodeRun(run, known)));
  if (!runs.ok) return runs;
  const [run, ...others] = runs.value;
  return {
    ok: true,
    value: {
      ...(run as RunDecodedFromLink),
      ...(answer && { answer }),
      ...(others.length > 0 && { beside: others }),
    },
  };
}

function decodeRun(
  { scenario: document, at, made }: UnvalidatedLinkRun,
  known?: readonly string[],
): Result<RunDecodedFromLink> {
  const algorithm = parseAlgorithmId(document, known);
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
export function validateDecodedLink(
  { document, at, made, answer }: Omit<DecodedShareLink, 'beside'>,
  algorithm: Algorithm,
): Result<Omit<ShareLinkContent, 'beside'>> {
  const scenario = validateScenario(document, algorithm, 'link');
  if (!scenario.ok) return scenario;
  const rest = { ...(at && { at }), made, ...(answer && { answer }) };
  return { ok: true, value: { scenario: scenario.value, ...rest } };
}

export function encodeLinkForStudents({ beside, ...run }: ShareLinkContent): Result<string> {
  const omitNotes = <T extends RunInShareLink>(one: T): T => ({
    ...one,
    scenario: omitSpeakerNotes(one.scenario),
  });
  return encodeShareLink({ ...omitNotes(run), ...(beside && { beside: beside.map(omitNotes) }) });
}
