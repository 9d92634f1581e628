/** The nodes' names above their lanes, with their status at the playhead. */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { LANE_HEADS_HEIGHT, layoutLaneHeads } from '../../../drawing/steps/layoutLaneHeads';
import type { NodeId } from '../../../engine/protocol';
import { LaneHeads } from '../../../render/steps/StepDiagram';
import { useApp } from '../../state/context/appContext';
import { useRowBoxes } from './useRowBoxes';

export function NodeHeads({ nodes }: { readonly nodes?: readonly NodeId[] }): ReactNode {
  const { session } = useApp();
  const box = useRef<HTMLDivElement>(null);
  const width = useRowBoxes(box, nodes ?? session.world.ids)?.boxes.width ?? 0;
  return (
    <div ref={box} className="steps__heads" translate="no" aria-hidden>
      <div className="steps__lanes" />
      {width > 0 && (
        <svg viewBox={`0 0 ${width} ${LANE_HEADS_HEIGHT}`}>
          <LaneHeads heads={layoutLaneHeads(session, width, session.playhead.event, nodes)} />
        </svg>
      )}
    </div>
  );
}
