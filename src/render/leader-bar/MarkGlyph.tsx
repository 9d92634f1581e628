/** The small signs under the strip: each kind has its own shape, so that none needs its colour. */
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
