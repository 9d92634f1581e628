/**
 * The icon of a key event under the leader bar. Each kind has its own shape, so none relies on
 * color.
 */
import type { ReactNode } from 'react';
import type { MarkerGroupIcon } from '../../scene/leader-bar/leaderBarTypes';

export function KeyEventIcon({
  look,
  x,
}: {
  readonly look: MarkerGroupIcon['look'];
  readonly x: number;
}) {
  const { path, paint } = look;
  const toCssColor = (name?: string): string => (name === undefined ? 'none' : `var(--${name})`);
  return (
    <path
      className="mark"
      d={path}
      fill={toCssColor(paint.fill)}
      stroke={toCssColor(paint.stroke)}
      strokeWidth={paint.width ?? 1.6}
      transform={`translate(${x} 0)`}
    />
  ) satisfies ReactNode;
}
