/** Lets a click on a node in the picture stand for its entry in a list of nodes. */
import { useEffect } from 'react';
import { getZoomCorrectedBoundingRect } from '../../../lib/cssZoom';

/** Listens in the capture phase, before the click closes a menu. */
function useWindowClick(listener: (event: MouseEvent, target: Element) => void): void {
  useEffect(() => {
    const onClick = (event: MouseEvent): void => {
      if (event.target instanceof Element) listener(event, event.target);
    };
    window.addEventListener('click', onClick, true);
    return () => window.removeEventListener('click', onClick, true);
  }, [listener]);
}

/** A click on a node in an exercise sheet's figure chooses the option with that value. */
export function useFigureAsInput(): void {
  useWindowClick((_, target) => {
    const node = target.closest<SVGElement>('[data-figure-node]')?.dataset['figureNode'];
    const options = target
      .closest('.exercise-sheet')
      ?.querySelectorAll<HTMLInputElement>('[name=answer][value]');
    const option = [...(options ?? [])].find(({ value }) => value === node);
    option?.focus();
    option?.click();
  });
}

/** An open menu makes the cluster view inert, so the clicked node is found by its position. */
export function useNodeClickBehindMenu(isOpen: boolean, onClick: (node: string) => void): void {
  useWindowClick(({ clientX: x, clientY: y }, target) => {
    if (!isOpen || target.closest('.menu-popover')) return;
    const disc = [...document.querySelectorAll('[data-node] > .node-disc')].find((one) => {
      const { left, right, top, bottom } = getZoomCorrectedBoundingRect(one);
      return x > left && x < right && y > top && y < bottom;
    });
    const node = disc?.parentElement?.dataset['node'];
    if (node !== undefined) onClick(node);
  });
}
