/** The question mark on the node that is about to decide. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { NodeId } from '../../../engine/protocol';
import { useApp } from '../../state/context/appContext';

export function QuestionBadge({ node }: { readonly node: NodeId }): ReactNode {
  const { frames, gestures } = useApp();
  const [element, setElement] = useState<Element | null>(null);
  const [radius, setRadius] = useState(0);
  useEffect(() => {
    frames.invalidate();
    return frames.on('after', () => {
      setElement(gestures.port?.nodeElement(node) ?? null);
      setRadius(gestures.port?.scene()?.nodes.find(({ id }) => id === node)?.radius ?? 0);
    });
  }, [frames, gestures, node]);
  if (element === null) return null;
  return createPortal(
    <g className="quiz-badge" aria-hidden>
      <circle className="quiz-badge__ring" r={radius + 11} />
      <g transform={`translate(${radius} ${-radius}) scale(${Math.max(0.6, radius / 32)})`}>
        <circle r={15} />
        <text y={7}>?</text>
      </g>
    </g>,
    element,
  );
}
