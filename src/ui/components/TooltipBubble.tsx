/** An open tooltip. It loads on first use, because React Aria's positioning code is large. */
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { Tooltip, TooltipTriggerStateContext } from 'react-aria-components';
import './tooltips.css';

interface TooltipBubbleProps {
  readonly text: string;
  /** The bounds of the element that the tooltip describes. */
  readonly rect: DOMRect;
  readonly onClose: () => void;
}

export function TooltipBubble({ text, rect, onClose }: TooltipBubbleProps): ReactNode {
  const anchor = useRef<HTMLDivElement>(null);
  const { left, top, width, height } = rect;
  const state = { isOpen: true, shouldSkipAnimation: true, open: () => undefined, close: onClose };
  return (
    <TooltipTriggerStateContext value={state}>
      {/* This element is the tooltip's anchor, because React Aria measures the real trigger incorrectly under CSS zoom in WebKit. */}
      <div ref={anchor} className="tooltip-anchor" style={{ left, top, width, height }} />
      <Tooltip
        className="tooltip"
        triggerRef={anchor}
        offset={6}
        containerPadding={8}
        // Hide the tooltip from screen readers, because the trigger's accessible name or
        // description has the same text.
        render={(props) => <div {...props} aria-hidden />}
      >
        {text}
      </Tooltip>
    </TooltipTriggerStateContext>
  );
}
