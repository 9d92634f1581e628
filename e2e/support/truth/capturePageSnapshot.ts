/**
 * Captures the text, classes and geometry of the page in a single call, so
 * that all of it comes from the same frame.
 */
import type { Page } from 'playwright/test';
import type { StageMarksSnapshot } from './captureClusterViewMarks';
import { captureStageMarks } from './captureClusterViewMarks';
import type { StepsSnapshot } from './captureSteps';
import { captureSteps } from './captureSteps';

export interface HorizontalPixelRange {
  readonly x: number;
  readonly width: number;
}

export interface RenderedNodeSnapshot {
  readonly id: string;
  readonly classes: readonly string[];
  /** The role that the node's look stands for. Both kinds of candidate look like `hand`. */
  readonly glyph: string;
  /** The disc's fill color. */
  readonly fill: string;
  readonly name: string;
  /** The ID inside the node. */
  readonly shownId: string;
  /** The main value in the node's label, without its name. */
  readonly plate: string;
  readonly x: number;
  readonly y: number;
}

export interface MessageLabelSnapshot {
  readonly text: string;
  /** The center of the label. */
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

export interface PageSnapshot {
  /** The simulated time that the cluster view shows. */
  readonly us: number;
  readonly playing: boolean;
  readonly nodes: readonly RenderedNodeSnapshot[];
  readonly labels: readonly {
    readonly id: string;
    readonly name: string;
    readonly title: string;
    readonly badge: string;
    readonly flag: string;
  }[];
  /** The papers around a service's servers and other groups of nodes. */
  readonly papers: readonly {
    readonly x: number;
    readonly y: number;
    readonly w: number;
    readonly h: number;
  }[];
  /** The texts that a layout adds, such as "5 more". */
  readonly figureTexts: readonly string[];
  readonly pills: readonly MessageLabelSnapshot[];
  /** The arrows of a resting step. Null while a frame is drawn instead. */
  readonly figure:
    | readonly {
        readonly sent: number;
        readonly isInFlight: boolean;
        readonly ends: readonly { readonly x: number; readonly y: number }[];
      }[]
    | null;
  /** The SVG paths that draw messages as small shapes. One path draws many messages. */
  readonly small: readonly { readonly look: string; readonly d: string }[];
  readonly messages: 'focus' | 'all';
  readonly clock: string;
  readonly event: string;
  readonly twin: readonly string[];
  /** The sentence that summarizes the run for screen readers. */
  readonly twinNow: string;
  readonly twinMessages: readonly string[];
  readonly caption: { readonly when: string; readonly text: string };
  readonly strip: {
    readonly box: { readonly x: number; readonly y: number; readonly width: number };
    readonly headX: number;
    readonly words: string;
    /** The bands are clipped to this width. */
    readonly shownWidth: number;
    readonly bands: readonly (HorizontalPixelRange & {
      readonly tip: string;
      readonly label: string;
    })[];
    readonly crowds: readonly HorizontalPixelRange[];
    readonly labels: readonly string[];
    /** The lines that mark stale leaders. A short one has no label. */
    readonly stale: readonly { readonly toX: number; readonly label: string }[];
  };
  /** Null while Steps is closed. */
  readonly steps: StepsSnapshot | null;
  /** The Overview's leader line and the notes below it. Null while the Overview is closed. */
  readonly overview: { readonly leader: string; readonly notes: readonly string[] } | null;
  /** The contents of the Node panel, or null while the panel is closed. */
  readonly panel: {
    readonly node: string;
    readonly words: string;
    readonly rows: readonly { readonly name: string; readonly value: string }[];
    readonly timers: number;
    readonly lines: readonly string[];
  } | null;
  readonly lead: string;
  readonly marks: StageMarksSnapshot;
}

/**
 * Captures everything that the page currently shows. Playback must be paused or the animation loop
 * stopped.
 */
export async function capturePageSnapshot(page: Page): Promise<PageSnapshot> {
  return page.evaluate<PageSnapshot>(
    `({ ...(${capturePage})(), marks: (${captureStageMarks})(), steps: (${captureSteps})() })`,
  );
}

/** Runs in the page and reads only what is rendered. */
function capturePage(): Omit<PageSnapshot, 'marks' | 'steps'> {
  const all = (selector: string, within: ParentNode = document): Element[] => [
    ...within.querySelectorAll(selector),
  ];
  const isShown = (element: Element | null): boolean => {
    for (let at = element; at !== null; at = at.parentElement) {
      if (at.getAttribute('display') === 'none') return false;
      if (at.tagName === 'svg') return true;
    }
    return element !== null;
  };
  const text = (element: Element | null | undefined): string =>
    (element?.textContent ?? '').replace(/\s+/g, ' ').trim();
  const shownText = (within: Element, selector: string): string => {
    const found = within.querySelector(selector);
    return isShown(found) ? text(found) : '';
  };
  /**
   * Returns an element's text, excluding struck-out text and text that is only for screen readers.
   */
  const getCurrentText = (element: Element | null): string => {
    const copy = element?.cloneNode(true) as Element | undefined;
    for (const aside of copy?.querySelectorAll('del, .visually-hidden') ?? []) aside.remove();
    return text(copy);
  };
  const getNumericAttribute = (element: Element | null, name: string): number =>
    Number(element?.getAttribute(name) ?? NaN);
  const getTranslation = (element: Element): readonly [number, number] => {
    const [, x = '0', y = '0'] =
      /translate\(\s*(-?[\d.]+)[ ,]+(-?[\d.]+)/.exec(element.getAttribute('transform') ?? '') ?? [];
    return [Number(x), Number(y)];
  };
  const root = getComputedStyle(document.documentElement);
  const probe = document.createElement('canvas').getContext('2d');
  const normalizeColor = (color: string): string => {
    if (probe === null) return color;
    // An invalid color such as `none` leaves `fillStyle` unchanged, so set a known value first.
    probe.fillStyle = '#010203';
    probe.fillStyle = color.trim();
    return String(probe.fillStyle);
  };

  const stage = document.querySelector('svg[data-us]');
  const labelText = (id: string | null, part: string): string =>
    text(
      all(`[data-label="${id}"] .label-${part}`, stage ?? document).find((one) => isShown(one)) ??
        null,
    ).replace(/,$/, '');
  const looks = Object.entries({
    crown: ':has(.node-crown[display=inline])',
    crashed: ':has(.sign--crashed[display=inline])',
    hand: '.is-asking',
    waiting: '.is-waiting',
    keeps: '.is-keeping',
  });
  const nodes = all('[data-node]', stage ?? document).map((node): RenderedNodeSnapshot => {
    const disc = node.querySelector('.node-disc');
    const [x, y] = getTranslation(node);
    return {
      id: node.getAttribute('data-node') ?? '',
      classes: [...node.classList],
      glyph: looks.find(([, look]) => node.matches(look))?.[0] ?? 'plain',
      fill: disc === null ? '' : normalizeColor(getComputedStyle(disc).fill),
      name: node.getAttribute('aria-label') ?? '',
      shownId: shownText(node, '.node-id'),
      plate: labelText(node.getAttribute('data-node'), 'value').replace(/^.* /, ''),
      x,
      y,
    };
  });
  const labels = all('[data-label]', stage ?? document)
    .filter((label) => isShown(label))
    .map((label) => label.getAttribute('data-label') ?? '')
    .map((id) => ({
      id,
      name: labelText(id, 'name'),
      title: labelText(id, 'title'),
      badge: labelText(id, 'badge'),
      flag: labelText(id, 'belief'),
    }));
  const pills = all('[data-mark="pill"]:not(.fig-label)', stage ?? document)
    .filter((pill) => isShown(pill))
    .map((pill): MessageLabelSnapshot => {
      const [x, y] = getTranslation(pill);
      const { width: w, height: h } = (pill as SVGGElement).getBBox();
      return { text: text(pill.querySelector('.pill-word')), x, y, w, h };
    });
  const arrows = all('.fig-arrow', stage ?? document).map((arrow) => {
    const getEnd = (part: string) => {
      const path = arrow.querySelector<SVGPathElement>(part);
      const at = path?.getPointAtLength(path.getTotalLength());
      return at && { x: at.x, y: at.y };
    };
    const [x, y] = getTranslation(arrow.querySelector('.fig-head')!);
    return {
      sent: getNumericAttribute(arrow, 'data-sent'),
      isInFlight: arrow.classList.contains('fig--flying'),
      // The line is drawn from the head to the sender.
      ends: [getEnd('.fig-line')!, getEnd('.fig-rest') ?? { x, y }],
    };
  });
  const small = all('path.tick, path.dot, path.heart', stage ?? document)
    .map((path) => ({ look: path.getAttribute('class') ?? '', d: path.getAttribute('d') ?? '' }))
    .filter(({ d }) => d !== '');

  const strip = document.querySelector('.strip');
  const stripBox = strip?.getBoundingClientRect();
  const span = (element: Element | null): HorizontalPixelRange => ({
    x: getNumericAttribute(element, 'x'),
    width: getNumericAttribute(element, 'width'),
  });
  const bandLabels = all('.strip__name, .strip__nobody', strip ?? document);
  const bands = all('.strip__period, .strip__gap, .strip__conflict', strip ?? document).map(
    (band) => {
      const isThin = getNumericAttribute(band, 'height') < 10;
      // A label starts 8 px into its band.
      const label = bandLabels.find((one) => !isThin && span(one).x === span(band).x + 8);
      return { ...span(band), tip: band.getAttribute('data-tip') ?? '', label: text(label) };
    },
  );

  const select = document.querySelector('.panel__body [role=combobox]');
  const table = document.querySelector('.panel__body table.variables');
  const overview = document.querySelector('.overview__leader');
  const caption = document.querySelector('[data-caption]');
  const when = caption?.querySelector('.caption__when') ?? null;
  return {
    us: getNumericAttribute(stage, 'data-us'),
    playing: document.querySelector('button[aria-label="Pause"]') !== null,
    nodes,
    labels,
    papers: all('.record-panel', stage ?? document)
      .filter((one) => isShown(one))
      .map((one) => {
        const read = (name: string): number => Number(one.getAttribute(name));
        return { x: read('x'), y: read('y'), w: read('width'), h: read('height') };
      }),
    figureTexts: all('.layer-figures text', stage ?? document)
      .filter((one) => isShown(one))
      .map((one) => text(one)),
    pills,
    figure: stage?.querySelector('.step-figure') ? arrows : null,
    small,
    messages: document.querySelector('.page[data-messages="all"]') === null ? 'focus' : 'all',
    clock: text(document.querySelector('[data-clock]')),
    event: text(document.querySelector('.transport__event')),
    twin: all('ul[aria-label="Node states"] > li').map((item) => text(item)),
    twinNow: text(document.querySelector('section[aria-label="Text description of the run"] > p')),
    twinMessages: all('ul[aria-label="Messages in flight"] > li').map((item) => text(item)),
    caption: {
      when: text(when),
      text: [...(caption?.childNodes ?? [])]
        .filter((child) => child !== when)
        .map((child) => child.textContent ?? '')
        .join('')
        .replace(/\s+/g, ' ')
        .trim(),
    },
    strip: {
      box: { x: stripBox?.x ?? 0, y: stripBox?.y ?? 0, width: stripBox?.width ?? 0 },
      headX: getTranslation(strip?.querySelector('.strip__head') ?? document.body)[0],
      words: strip?.getAttribute('aria-valuetext') ?? '',
      bands,
      labels: bandLabels.map(text),
      stale: all('.strip__stale', strip ?? document).map((mark) => ({
        toX: getNumericAttribute(mark.querySelector('line'), 'x2'),
        label: text(mark),
      })),
      shownWidth: span(strip?.querySelector('clipPath rect') ?? null).width,
      crowds: all('.strip__crowd', strip ?? document).map(span),
    },
    overview: overview && {
      leader: text(overview.querySelector('h3')),
      notes: all('p', overview).map(text),
    },
    panel:
      select === null || table === null
        ? null
        : {
            node: text(select),
            words: text(document.querySelector('.panel__body p')),
            rows: all('tbody tr:not(.variables__part, .variables__help)', table).map((row) => ({
              name: getCurrentText(row.querySelector('th')),
              value: getCurrentText(row.querySelector('td')),
            })),
            timers: all('.timers:not(.leases) > div', document).length,
            lines: all('.panel__body p').map((line) => text(line)),
          },
    lead: normalizeColor(root.getPropertyValue('--tint-1')),
  };
}
