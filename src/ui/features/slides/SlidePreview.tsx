/** Shows one slide, and thumbnails to choose it. Meanwhile, the browser prints the slides instead of the page. */
import type { ReactNode } from 'react';
import { useEffect, useId, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { mapSlideLinks } from '../../../export/slides/phraseLinks';
import type { DeckSlide } from '../../../export/slides/slideTypes';
import { Button } from '../../components/Button';
import { SlideView } from './SlideView';
import '../export/print.css';

function usePictureUrls(slides: readonly DeckSlide[]): ReadonlyMap<string, string> {
  const [urls, setUrls] = useState<ReadonlyMap<string, string>>(new Map());
  useEffect(() => {
    const svgs = new Set(slides.flatMap(({ pictures }) => pictures.map(({ svg }) => svg)));
    const toUrl = (svg: string): string =>
      URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    const created = new Map([...svgs].map((svg) => [svg, toUrl(svg)]));
    setUrls(created);
    return () => created.forEach((url) => URL.revokeObjectURL(url));
  }, [slides]);
  return urls;
}

function PrintSheet({ children }: { readonly children: ReactNode }): ReactNode {
  const [sheet] = useState(() =>
    Object.assign(document.createElement('div'), { className: 'print-sheet slides-sheet' }),
  );
  useEffect(() => {
    // Otherwise the dialog makes the sheet inert, which hides it from the readers of a tagged PDF.
    sheet.dataset['reactAriaTopLayer'] = '';
    // The style sheet hides what follows it.
    document.body.prepend(sheet);
    return () => sheet.remove();
  }, [sheet]);
  return createPortal(children, sheet);
}

/** Chromium takes a link to the page's own URL for a jump within the PDF, and drops it. An empty parameter keeps it. */
function toPrintedLink(link: string): string {
  const [page = ''] = window.location.href.split('#');
  const separator = page.includes('?') ? '&' : '?';
  return link.startsWith(`${page}#`) ? page + separator + link.slice(page.length) : link;
}

export async function printSlides(): Promise<void> {
  const images = document.querySelectorAll<HTMLImageElement>('.slides-sheet img');
  await Promise.all([...images].filter(({ complete }) => !complete).map((one) => one.decode()));
  window.print();
}

interface Props {
  readonly slides: readonly DeckSlide[];
  /** The slides before the options were applied, which change less often. */
  readonly drawn: readonly DeckSlide[];
  /** The indexes of the slides without a tick. */
  readonly omitted: ReadonlySet<number>;
  readonly onOmit: (omitted: ReadonlySet<number>) => void;
  /** The index of the slide in the preview. */
  readonly shown: number;
  readonly onShow: (at: number) => void;
}

export function SlidePreview({ slides, drawn, omitted, onOmit, shown, onShow }: Props): ReactNode {
  const { t } = useTranslation();
  const name = useId();
  const urls = usePictureUrls(drawn);
  const strip = useRef<HTMLDivElement>(null);
  // `scrollIntoView` would also scroll a phone's dialog, away from the preview.
  useEffect(() => {
    const list = strip.current!;
    const [box, thumbnail] = [list, list.querySelector('[type=radio]:checked')!].map((one) =>
      one.getBoundingClientRect(),
    );
    list.scrollLeft += Math.max(0, thumbnail!.right + thumbnail!.width / 2 - box!.right);
  }, [drawn]);
  const all = [...slides.keys()];
  const kept = all.filter((at) => !omitted.has(at));
  const getNumber = (at: number): number | null => kept.indexOf(at) + 1 || null;
  const count = { count: kept.length, total: all.length };
  const isWhole = kept.length === all.length;
  const toggle = (at: number): void =>
    onOmit(new Set(all.filter((one) => omitted.has(one) !== (one === at))));
  return (
    <>
      <section className="slides__preview" aria-label={t('slides.preview', { number: shown + 1 })}>
        <SlideView slide={slides[shown]!} number={getNumber(shown)} urls={urls} />
      </section>
      <div className="slides__list" role="group" aria-labelledby={name}>
        <div className="slides__heading">
          <h3 id={name} aria-live="polite">
            {t(isWhole ? 'slides.count' : 'slides.someCount', count)}
          </h3>
          <Button variant="outlined" onPress={() => onOmit(new Set(isWhole ? all : []))}>
            {t(isWhole ? 'slides.includeNone' : 'slides.includeAll')}
          </Button>
        </div>
        <div ref={strip} className="slides__thumbnails">
          {slides.map((slide, at) => (
            <div key={at} data-omitted={omitted.has(at)}>
              <label>
                <input
                  type="radio"
                  name={name}
                  checked={at === shown}
                  onChange={() => onShow(at)}
                />
                <SlideView slide={slide} number={getNumber(at)} urls={urls} isThumbnail />
                <span>
                  <b>{at + 1}</b> {slide.title}
                </span>
              </label>
              <input
                type="checkbox"
                aria-label={t('slides.includeSlide', { number: at + 1, title: slide.title })}
                // The arrow keys choose a slide, and Tab then reaches its tick.
                tabIndex={at === shown ? 0 : -1}
                checked={!omitted.has(at)}
                onChange={() => toggle(at)}
              />
            </div>
          ))}
        </div>
      </div>
      <PrintSheet>
        {kept.map((at) => (
          <SlideView
            key={at}
            slide={mapSlideLinks(slides[at]!, toPrintedLink)}
            number={getNumber(at)}
            urls={urls}
          />
        ))}
      </PrintSheet>
    </>
  );
}
