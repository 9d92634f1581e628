/** A decorative picture of a library item, drawn by the cluster view's renderer once it scrolls into view. */
import { ImageOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { StageSvgPainter, createDomSvgElementFactory } from '../../../render/sceneSvgPainter';
import type { RunnableLibraryItem } from './libraryItems';
import { simulateToThumbnailMoment } from './simulateToThumbnailMoment';
import type { ThumbnailDrawing } from './buildThumbnailDrawing';
import { buildThumbnailDrawing } from './buildThumbnailDrawing';

const cache = new Map<string, ThumbnailDrawing>();
let queue: Promise<unknown> = Promise.resolve();

/** Computes one thumbnail at a time, each in its own task. Resolves to null if it is no longer needed. */
function requestThumbnail(item: RunnableLibraryItem, isNeeded: () => boolean) {
  const compute = async (): Promise<ThumbnailDrawing | null> => {
    if (isNeeded() && !cache.has(item.id)) {
      await new Promise((resolve) => setTimeout(resolve, 0));
      const run = await simulateToThumbnailMoment(item, isNeeded);
      if (run !== null) cache.set(item.id, buildThumbnailDrawing(run));
    }
    return cache.get(item.id) ?? null;
  };
  const result = queue.then(compute, compute);
  queue = result;
  return result;
}

function paintThumbnail(svg: SVGSVGElement, { scene, crop }: ThumbnailDrawing): void {
  svg.replaceChildren();
  new StageSvgPainter(svg, createDomSvgElementFactory(document), () => '').paint(scene);
  svg.setAttribute('viewBox', `${crop.x} ${crop.y} ${crop.w} ${crop.h}`);
  for (const unused of svg.querySelectorAll('text, [display="none"]')) unused.remove();
  // The cluster renderer makes each node a button. Undo that here, because the whole card is one
  // button.
  for (const node of svg.querySelectorAll('[data-node]')) {
    for (const name of ['data-node', 'role', 'tabindex', 'aria-label', 'aria-pressed'])
      node.removeAttribute(name);
  }
}

export function Thumbnail({ item }: { readonly item: RunnableLibraryItem }): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [picture, setPicture] = useState<ThumbnailDrawing | 'failed' | null>(null);
  useEffect(() => {
    if (picture !== null || svg.current === null) return undefined;
    let isVisible = false;
    const observer = new IntersectionObserver((entries) => {
      isVisible = entries.at(-1)?.isIntersecting === true;
      if (!isVisible) return;
      const cached = cache.get(item.id);
      if (cached !== undefined) setPicture(cached);
      else {
        requestThumbnail(item, () => isVisible).then(
          (found) => found !== null && setPicture(found),
          // If the thumbnail fails, the card still works, and opening it reports the error.
          () => setPicture('failed'),
        );
      }
    });
    observer.observe(svg.current);
    return () => {
      isVisible = false;
      observer.disconnect();
    };
  }, [item, picture]);
  useLayoutEffect(() => {
    if (svg.current !== null && picture !== null && picture !== 'failed')
      paintThumbnail(svg.current, picture);
  }, [picture]);
  const state = picture === null ? 'pending' : picture === 'failed' ? 'failed' : 'drawn';
  return (
    <span className="thumbnail" data-state={state} aria-hidden>
      {picture === null && <span className="thumbnail__placeholder" />}
      {picture === 'failed' ? <ImageOff /> : <svg ref={svg} className="thumbnail__picture" />}
    </span>
  );
}
