/**
 * The icon that marks a key event, such as a crash, on the leader bar. Each kind of event has its
 * own shape, so the icons do not rely on color.
 */
import type { ReactNode } from 'react';
import type { MarkerGroupIcon } from '../../drawing/leader-bar/leaderBarTypes';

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
