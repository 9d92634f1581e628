/**
 * A bracket on the leader bar that marks the timeline's visible range. Drag its top to pan and its
 * corners to resize. The timeline controller positions it, and keyboard users pan and zoom in the
 * timeline itself.
 */
import type { PointerEvent, ReactNode, RefCallback } from 'react';
import { useRef } from 'react';
import { useApp } from '../../state/context/appContext';
import { getZoomCorrectedBoundingRect } from '../../lib/cssZoom';
import type { TimelineController } from './timelineController';

type GripKind = 'whole' | 'from' | 'to';

const GRIP_KINDS: readonly GripKind[] = ['whole', 'from', 'to'];

interface TimelineRangeBracketProps {
  readonly driver: TimelineController;
  readonly place: RefCallback<HTMLElement>;
}

export function TimelineRangeBracket({ driver, place }: TimelineRangeBracketProps): ReactNode {
  return (
    <div ref={place} className="timeline-bracket" aria-hidden="true" hidden>
      {GRIP_KINDS.map((part) => (
        <Grip key={part} part={part} driver={driver} />
      ))}
    </div>
  );
}

function Grip({
  part,
  driver,
}: {
  readonly part: GripKind;
  readonly driver: TimelineController;
}): ReactNode {
  const { stores } = useApp();
  const lastX = useRef<number | null>(null);
  const move = (event: PointerEvent<HTMLElement>): void => {
    const leaderBar = event.currentTarget.closest('.strip');
    if (lastX.current === null || leaderBar === null) return;
    const px = event.clientX - lastX.current;
    lastX.current = event.clientX;
    const { width } = getZoomCorrectedBoundingRect(leaderBar);
    driver.shift(part, (px / Math.max(1, width)) * stores.span.getState().us);
  };
  const endDrag = (): void => {
    lastX.current = null;
  };
  return (
    <div
      className={`timeline-bracket__grip timeline-bracket__grip--${part}`}
      // Do not take focus, so that global shortcuts keep working.
      onMouseDown={(event) => event.preventDefault()}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        lastX.current = event.clientX;
      }}
      onPointerMove={move}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
    />
  );
}
