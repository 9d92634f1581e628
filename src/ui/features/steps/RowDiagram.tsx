/** The sequence diagram beside the rows. It only repeats the rows and the card, so screen readers skip it. */
import type { MouseEvent, ReactNode } from 'react';
import { memo } from 'react';
import type { StepDiagramLayout } from '../../../drawing/steps/diagramTypes';
import { StepDiagram } from '../../../render/steps/StepDiagram';

interface RowDiagramProps {
  readonly layout: StepDiagramLayout;
  readonly scale: number;
  /** Below this height, the run has not been played yet. Null if it has been played to the end. */
  readonly fadesFrom: number | null;
  readonly picked: number | null;
  /** True if only the arrows in `children` should stand out. */
  readonly fadesArrows?: boolean;
  readonly children?: ReactNode;
  readonly onOpenMessage?: (sent: number, anchor: Element) => void;
}

export const RowDiagram = memo(function RowDiagram(props: RowDiagramProps): ReactNode {
  const { layout, scale, fadesFrom, picked, onOpenMessage } = props;
  const { width, height } = layout;
  const openMessage = ({ target }: MouseEvent): void => {
    const arrow = (target as Element).closest('[data-sent]');
    if (arrow !== null) onOpenMessage?.(Number(arrow.getAttribute('data-sent')), arrow);
  };
  const maskImage =
    fadesFrom === null
      ? undefined
      : `linear-gradient(var(--dark) ${fadesFrom * scale}px, color-mix(in srgb, var(--dark) 45%, transparent) 0)`;
  return (
    <svg
      className="steps__diagram"
      viewBox={`0 0 ${width} ${height}`}
      style={{ width: width * scale, height: height * scale, maskImage }}
      aria-hidden
      data-fades-arrows={props.fadesArrows || undefined}
      onClick={openMessage}
    >
      <StepDiagram layout={layout} picked={picked} />
      {props.children}
    </svg>
  );
});
