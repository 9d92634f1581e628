/**
 * Test helper that loads the checks for each algorithm's own captions: one file per algorithm, or
 * one per variant if the variants are separate protocols.
 */
import type { PhraseChecks } from './captionClaimHelpers';

interface ClaimsModule {
  readonly phraseChecks?: PhraseChecks;
  /** True if these checks also cover the captions of an embedded protocol. */
  readonly ofParts?: boolean;
}

const files = import.meta.glob<ClaimsModule>('../../algorithms/*/tests/captions/**/claims.ts', {
  eager: true,
});

const getFolder = (id: string): string => `../../algorithms/${id}/tests/captions`;

const findFile = (id: string, variant?: string): ClaimsModule | undefined =>
  files[`${getFolder(id)}/${variant}/claims.ts`] ?? files[`${getFolder(id)}/claims.ts`];

/**
 * Counts the algorithm's variants that are separate protocols. Each has its own file of caption
 * checks.
 */
export function countProtocolVariants(id: string): number {
  return Object.keys(files).filter((file) => file.startsWith(`${getFolder(id)}/`)).length;
}

export function doCaptionClaimsCoverEmbeddedLayers(id: string): boolean {
  return files[`${getFolder(id)}/claims.ts`]?.ofParts === true;
}

export function getAlgorithmPhraseChecks(id: string, variant?: string): PhraseChecks {
  return findFile(id, variant)?.phraseChecks ?? {};
}
