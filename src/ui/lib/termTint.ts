/** Passes a term's color to the style sheet. */
import type { CSSProperties } from 'react';
import { getTermTint } from '../../lib/termTint';

export const getTermTintStyle = (term: number): CSSProperties =>
  ({ '--tint': getTermTint(term) }) as CSSProperties;
