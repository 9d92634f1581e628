/**
 * Shows a tooltip for any element with a `data-tip` attribute, on hover or keyboard focus. Render it once per page.
 * If the page has a `data-tooltip-dock` element, the text appears there and covers nothing.
 *
 * Events are delegated instead of using React Aria's `TooltipTrigger`, which needs a focusable trigger (SVG marks and table
 * cells are not) and consumes the Escape key that should also close a menu or panel.
 */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { getZoomCorrectedBoundingRect } from '../lib/cssZoom';
import { createLazyComponent } from './createLazyComponent';
import { LazyBoundary } from './LazyBoundary';

export const loadTooltipBubble = () => import('./TooltipBubble');
const LazyTooltipBubble = createLazyComponent(
  async () => (await loadTooltipBubble()).TooltipBubble,
);

const HOVER_DELAY_MS = 450;

interface Tip {
  readonly text: string;
  readonly rect: DOMRect;
  readonly dock: Element | null;
}

function findTrigger({ target }: Event): Element | null {
  return target instanceof Element ? target.closest('[data-tip]') : null;
}

export function Tooltips(): ReactNode {
  const [tip, setTip] = useState<Tip | null>(null);

  useEffect(() => {
    let timer = 0;
    let hovered: Element | null = null;
    // A press can move another control under a resting pointer, which must not count as hovering.
    let press: { readonly trigger: Element | null } | null = null;
    let isTouchInput = false;
    const hide = (): void => {
      window.clearTimeout(timer);
      hovered = null;
      setTip(null);
    };
    const show = (trigger: Element): void => {
      const text = trigger.getAttribute('data-tip');
      const dock = trigger.closest('dialog, [role=dialog]')
        ? null
        : document.querySelector('[data-tooltip-dock]');
      if (text) setTip({ text, dock, rect: getZoomCorrectedBoundingRect(trigger) });
    };
    const onPointerOver = (event: PointerEvent): void => {
      const trigger = findTrigger(event);
      if (press !== null || trigger === hovered || event.pointerType === 'touch') return;
      hide();
      hovered = trigger;
      if (trigger !== null) timer = window.setTimeout(show, HOVER_DELAY_MS, trigger);
    };
    const onPointerDown = (event: PointerEvent): void => {
      hide();
      press = { trigger: findTrigger(event) };
      isTouchInput = event.pointerType === 'touch';
    };
    const onPointerMove = (event: PointerEvent): void => {
      if (press === null || event.pointerType === 'touch') return;
      if (findTrigger(event) === press.trigger) return;
      press = null;
      onPointerOver(event);
    };
    const onFocus = (event: FocusEvent): void => {
      const trigger = findTrigger(event);
      if (!isTouchInput && trigger?.matches(':focus-visible')) show(trigger);
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      isTouchInput = false;
      if (event.key === 'Escape') hide();
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    document.addEventListener('pointerover', onPointerOver, options);
    document.addEventListener('pointerdown', onPointerDown, options);
    document.addEventListener('pointermove', onPointerMove, options);
    document.addEventListener('focusin', onFocus, options);
    document.addEventListener('focusout', hide, options);
    document.addEventListener('keydown', onKeyDown, options);
    return () => {
      hide();
      listeners.abort();
    };
  }, []);

  if (tip === null) return null;
  if (tip.dock !== null) return createPortal(<span aria-hidden>{tip.text}</span>, tip.dock);
  return (
    <LazyBoundary>
      <LazyTooltipBubble
        key={`${tip.rect.left} ${tip.rect.top}`}
        {...tip}
        onClose={() => setTip(null)}
      />
    </LazyBoundary>
  );
}
