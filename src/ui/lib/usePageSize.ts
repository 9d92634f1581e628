/** Follows the page's size classes. */
import { useSyncExternalStore } from 'react';
import type { PageSize } from './pageWidth';
import { classifyPageSize, getTextScale } from './pageWidth';

/** Measuring forces a layout, so it happens only when the window or the text is resized. */
let size: PageSize | undefined;

function measure(): PageSize {
  // Unlike the window's size, the root element's does not change with a pinch zoom.
  const { clientWidth, clientHeight } = document.documentElement;
  const scale = getTextScale(0);
  const next = classifyPageSize(clientWidth / scale, clientHeight / scale);
  if (next.width !== size?.width || next.height !== size.height) size = next;
  return size;
}

function subscribe(onChange: () => void): () => void {
  const update = (): void => {
    measure();
    onChange();
  };
  update();
  window.addEventListener('resize', update);
  return () => window.removeEventListener('resize', update);
}

export const usePageSize = (): PageSize => useSyncExternalStore(subscribe, () => size ?? measure());
