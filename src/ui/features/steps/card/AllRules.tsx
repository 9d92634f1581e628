/** Lists the algorithm's rules. */
import type { ReactNode } from 'react';

export function AllRules(_props: { readonly event: number | null }): ReactNode {
  return null;
}
