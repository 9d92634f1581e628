/** A decorative picture of a library item. It is added to the page once it scrolls into view. */
import { ImageOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import type { SvgShape } from './drawThumbnail';
import type { RunnableLibraryItem } from './libraryItems';

async function loadThumbnail(item: RunnableLibraryItem): Promise<SvgShape> {
  const { scenarioThumbnails, sceneThumbnails } = await import('./thumbnails.precomputed');
  if (item.kind === 'scenario') return scenarioThumbnails[item.example.id]!;
  return sceneThumbnails[item.lesson.id]![item.at]!;
}

function fillSvgElement(element: SVGElement, [, attributes, ...children]: SvgShape): SVGElement {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  const create = (shape: SvgShape): SVGElement =>
    fillSvgElement(document.createElementNS('http://www.w3.org/2000/svg', shape[0]), shape);
  element.replaceChildren(...children.map(create));
  return element;
}

export function Thumbnail({ item }: { readonly item: RunnableLibraryItem }): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [state, setState] = useState<'pending' | 'drawn' | 'failed'>('pending');
  useEffect(() => {
    const element = svg.current;
    if (element === null) return undefined;
    const observer = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting !== true) return;
      observer.disconnect();
      loadThumbnail(item).then(
        (shape) => {
          fillSvgElement(element, shape);
          setState('drawn');
        },
        // The card works without its picture.
        () => setState('failed'),
      );
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [item]);
  return (
    <span className="thumbnail" data-state={state} aria-hidden>
      {state === 'pending' && <span className="thumbnail__placeholder" />}
      {state === 'failed' ? <ImageOff /> : <svg ref={svg} className="thumbnail__picture" />}
    </span>
  );
}
