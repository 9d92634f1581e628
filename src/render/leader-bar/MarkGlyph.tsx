/**
 * The icon of a key event under the leader bar. Each kind has its own shape, so none relies on
 * color.
 */
import type { ReactNode } from 'react';
import type { MarkSign } from '../../scene/leader-bar/stripTypes';

export function MarkGlyph({ look, x }: { readonly look: MarkSign['look']; readonly x: number }) {
  const { path, paint } = look;
  const colour = (name?: string): string => (name === undefined ? 'none' : `var(--${name})`);
  return (
    <path
      className="mark"
      d={path}
      fill={colour(paint.fill)}
      stroke={colour(paint.stroke)}
      strokeWidth={paint.width ?? 1.6}
      transform={`translate(${x} 0)`}
    />
  ) satisfies ReactNode;
}
