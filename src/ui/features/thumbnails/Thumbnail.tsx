/** A decorative picture of a scenario or a lesson. It is added to the page once it scrolls into view. */
import { ImageOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useCallback, useEffect, useRef, useState } from 'react';
import type { SvgShape } from './drawThumbnail';
import './thumbnail.css';

interface ThumbnailProps {
  readonly kind: 'scenario' | 'lesson';
  readonly id: string;
  /** The scene to show instead of the lesson's cover. */
  readonly at?: number | undefined;
}

async function loadThumbnail({ kind, id, at }: ThumbnailProps): Promise<SvgShape> {
  if (kind === 'lesson' && at === undefined)
    return (await import('./covers.precomputed')).lessonCovers[id]!;
  const { scenarioThumbnails, sceneThumbnails } = await import('./thumbnails.precomputed');
  return at === undefined ? scenarioThumbnails[id]! : sceneThumbnails[id]![at]!;
}

function fillSvgElement(element: SVGElement, [, attributes, ...children]: SvgShape): SVGElement {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  const create = (shape: SvgShape): SVGElement =>
    fillSvgElement(document.createElementNS('http://www.w3.org/2000/svg', shape[0]), shape);
  element.replaceChildren(...children.map(create));
  return element;
}

export function Thumbnail({ kind, id, at }: ThumbnailProps): ReactNode {
  return (
    <DrawnThumbnail load={useCallback(() => loadThumbnail({ kind, id, at }), [kind, id, at])} />
  );
}

export function DrawnThumbnail({ load }: { readonly load: () => Promise<SvgShape> }): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [state, setState] = useState<'pending' | 'drawn' | 'failed'>('pending');
  useEffect(() => {
    const element = svg.current;
    if (element === null) return undefined;
    const observer = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting !== true) return;
      observer.disconnect();
      load().then(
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
  }, [load]);
  return (
    <span className="thumbnail" data-state={state} aria-hidden>
      {state === 'pending' && <span className="thumbnail__placeholder" />}
      {state === 'failed' ? <ImageOff /> : <svg ref={svg} className="thumbnail__picture" />}
    </span>
  );
}
