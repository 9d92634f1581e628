/**
 * What the sentences of each algorithm's face claim: `faces/<id>/claims.ts`, or one such file for each form
 * that is a protocol of its own (`faces/<id>/<form>/claims.ts`). For tests only.
 */
import type { Claim } from './claim';

interface Claims {
  readonly claims: readonly Claim[];
  /** True if they are also about the sentences of an algorithm that is a part of this one. */
  readonly ofParts?: boolean;
}

const files = import.meta.glob<Claims>('../../algorithms/*/tests/captions/**/claims.ts', {
  eager: true,
});

const getFolder = (id: string): string => `../../algorithms/${id}/tests/captions`;

export function claimsOf(id: string, form: string): readonly Claim[] {
  const file = files[`${getFolder(id)}/${form}/claims.ts`] ?? files[`${getFolder(id)}/claims.ts`];
  return file?.claims ?? [];
}

/** How many protocols it is. */
export function variantsOf(id: string): number {
  return Object.keys(files).filter((file) => file.startsWith(`${getFolder(id)}/`)).length;
}

export function speaksForParts(id: string): boolean {
  return files[`${getFolder(id)}/claims.ts`]?.ofParts === true;
}
