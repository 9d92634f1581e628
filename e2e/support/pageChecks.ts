/**
 * Finds what makes any screen hard to use: a control that does not receive its own click, and text
 * that is too small, clipped, squeezed or hidden. Content that scrolling reaches is not a problem.
 */
import type { Page } from 'playwright/test';

export interface PageLimits {
  /** The smallest font size, in CSS pixels. */
  readonly least: number;
  /** The smallest font size in a drawing, if that may be smaller. */
  readonly leastDrawn?: number;
  /** The smallest side of a click target, in CSS pixels. */
  readonly hit: number;
}

/** Includes the number of elements checked, so that tests can reject an empty page. */
export interface PageReport {
  readonly faults: readonly string[];
  readonly texts: number;
  readonly controls: number;
}

export function findPageProblems(page: Page, limits: PageLimits): Promise<PageReport> {
  return page.evaluate(inspectPage, limits);
}

/** Serialized and run in the browser, so it cannot refer to anything outside itself. */
function inspectPage({ least, leastDrawn = least, hit }: PageLimits): PageReport {
  type Box = Record<'left' | 'top' | 'right' | 'bottom', number>;
  type Part = { readonly element: Element; readonly name: string; readonly seen: Box };
  const CONTROLS =
    'button, a[href], input, select, textarea, summary, [role=slider], [role=tab], [role=option], [role^=menuitem], [data-node]';
  /** What lies over the page's text on purpose, until it is closed. */
  const POPUPS = '.floating, .notice, [role=dialog]';
  /** The texts that not even a notice may cover. */
  const ESSENTIAL = '[data-caption], .legend';
  const AXES = [
    ['left', 'right', 'overflowX', innerWidth],
    ['top', 'bottom', 'overflowY', innerHeight],
  ] as const;

  const faults = new Set<string>();
  const root = document.querySelector('.veil [role=dialog]') ?? document.body;
  const quote = (text: string | null): string => `"${(text ?? '').trim().slice(0, 40)}"`;
  const describe = (element: Element | null): string =>
    element === null ? 'nothing' : [element.localName, ...element.classList].join('.');
  const overlap = (a: Box, b: Box, axis: 0 | 1): number => {
    const [start, end] = AXES[axis];
    return Math.min(a[end], b[end]) - Math.max(a[start], b[start]);
  };

  /** The ancestors that can clip the element. A positioned element escapes some of its ancestors. */
  function* listFrames(element: Element | null): Generator<Element> {
    while (element !== null && element !== document.body) {
      yield element;
      const isPositioned = /absolute|fixed/.test(getComputedStyle(element).position);
      element =
        isPositioned && element instanceof HTMLElement
          ? element.offsetParent
          : element.parentElement;
    }
  }

  /** Returns the visible part of a box in the element, and what cuts off a part that scrolling cannot reach. */
  function clip(element: Element, { left, top, right, bottom }: Box, slack: number) {
    const seen: Box = { left, top, right, bottom };
    const reach: Box = { left, top, right, bottom };
    const result = { seen, cutBy: '', isHidden: false, scrollers: [] as Element[] };
    for (const frame of listFrames(element)) {
      const style = getComputedStyle(frame);
      if (style.overflow === 'visible' || style.display === 'contents') continue;
      const box = frame.getBoundingClientRect();
      // Only screen readers get the content of a frame without a size.
      if (Math.min(box.width, box.height) <= 2 && !/auto|scroll/.test(style.overflow))
        result.isHidden = true;
      for (const [start, end, overflow] of AXES) {
        if (style[overflow] === 'visible') continue;
        seen[start] = Math.max(seen[start], box[start]);
        seen[end] = Math.min(seen[end], box[end]);
        if (/auto|scroll/.test(style[overflow])) {
          const scrolled = start === 'left' ? frame.scrollLeft : frame.scrollTop;
          if (reach[start] + scrolled < box[start] - slack) result.cutBy ||= describe(frame);
          // Scrolling can move the box to any visible part of this frame.
          const size = Math.min(reach[end] - reach[start], box[end] - box[start]);
          reach[start] = Math.min(Math.max(reach[start], box[start]), box[end] - size);
          reach[end] = reach[start] + size;
          result.scrollers.push(frame);
        } else if (reach[start] < box[start] - slack || reach[end] > box[end] + slack)
          result.cutBy ||= describe(frame);
      }
    }
    for (const [start, end, , size] of AXES) {
      if (reach[start] < -slack || reach[end] > size + slack) result.cutBy ||= 'the window';
      seen[start] = Math.max(seen[start], 0);
      seen[end] = Math.min(seen[end], size);
    }
    return result;
  }

  // Chromium keeps a box for what is inside a hidden SVG group.
  const isShown = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    element.closest('[display=none]') === null;
  const isLarger = ({ left, top, right, bottom }: Box, size: number): boolean =>
    right - left > size && bottom - top > size;
  const scrollers = new Set<Element>();

  /** Returns the opaque element that lies over the text. */
  function findCover(element: Element, { left, top, right, bottom }: Box): Element | undefined {
    // A text that lets clicks through is on top all the same.
    const { style } = element as HTMLElement;
    const { pointerEvents } = style;
    // Any change of a style makes the next hit test slow.
    if (getComputedStyle(element).pointerEvents !== 'auto') style.pointerEvents = 'auto';
    const stack = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
    style.pointerEvents = pointerEvents;
    for (const one of stack) {
      if (one.contains(element) || element.contains(one)) return undefined;
      if (getComputedStyle(one).backgroundColor.startsWith('rgb(') && isShown(one)) return one;
    }
    return undefined;
  }
  /** Two elements of different layers move past each other, or one lies over the other on purpose. */
  const findLayer = (element: Element): Element | undefined =>
    [...listFrames(element)].find((one) => {
      const { position, overflowY } = getComputedStyle(one);
      const scrolls = /auto|scroll/.test(overflowY) && one.scrollHeight > one.clientHeight;
      return scrolls || position === 'sticky' || one.matches(POPUPS);
    });
  /** True if the cover can be closed, or the text can be scrolled out from under it. */
  const isPassing = (cover: Element, text: Element): boolean =>
    cover.closest(POPUPS) !== null || ![undefined, findLayer(cover)].includes(findLayer(text));

  function reportOverlaps(kind: string, parts: readonly Part[], slack: number): void {
    parts.forEach(({ element: one, name, seen }, index) => {
      for (const { element: two, ...other } of parts.slice(index + 1)) {
        if (Math.min(overlap(seen, other.seen, 0), overlap(seen, other.seen, 1)) <= slack) continue;
        if (one.contains(two) || two.contains(one)) continue;
        if (findLayer(one) === findLayer(two))
          faults.add(`over a ${kind}: ${name} and ${other.name}`);
      }
    });
  }

  /** Returns a word of ordinary length that is broken across lines without a hyphen. */
  function findBrokenWord(node: Text): string | undefined {
    const range = new Range();
    return [...node.data.matchAll(/(?<!\S)\p{L}{2,14}(?=[.,:?]?(\s|$))/gu)].find((word) => {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      const [first, ...others] = range.getClientRects();
      return others.some(({ top }) => top > first!.top + first!.height / 2);
    })?.[0];
  }

  /** A name of any length may end in an ellipsis, if a few words remain and its tooltip has the rest. */
  function isShortenedName(element: HTMLElement, px: number): boolean {
    const { textOverflow, webkitLineClamp } = getComputedStyle(element);
    const tip = element.closest('[data-tip]')?.getAttribute('data-tip') ?? '';
    return (
      (textOverflow === 'ellipsis' || webkitLineClamp !== 'none') &&
      element.clientWidth >= 6 * px &&
      tip.includes(element.textContent.trim())
    );
  }

  let texts = 0;
  const lines: Part[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    const element = node.parentElement!;
    if (node.data.trim() === '' || !isShown(element)) continue;
    const style = getComputedStyle(element);
    const isDrawn = element instanceof SVGGraphicsElement;
    const px =
      Number.parseFloat(style.fontSize) * (isDrawn ? Math.abs(element.getScreenCTM()!.d) : 1);
    const range = new Range();
    range.selectNodeContents(node);
    // A line's box is higher than its letters.
    const rows = [...range.getClientRects()]
      .filter(({ width }) => width > 0)
      .map(({ left, right, top, bottom, height }) => ({
        left,
        right,
        top: top + height / 5,
        bottom: bottom - height / 5,
      }));
    const parts = rows.map((row) => clip(element, row, 1.5));
    // An icon-only button hides its label with a zero font size.
    if (px === 0 || parts.length === 0 || parts[0]!.isHidden) continue;
    const name = quote(node.data);
    texts += 1;
    const minPx = isDrawn ? leastDrawn : least;
    if (px < minPx - 0.05) faults.add(`too small: ${name} has ${px} px of ${minPx}`);
    const isSqueezed = rows.length > 3 && rows.every(({ left, right }) => right - left < 4 * px);
    if (isSqueezed) faults.add(`squeezed: ${name} takes ${rows.length} lines`);
    const isShortened = isShortenedName(element, px);
    const word = rows.length > 1 && style.hyphens !== 'auto' ? findBrokenWord(node) : undefined;
    if (word !== undefined) faults.add(`squeezed: ${name} breaks inside "${word}"`);
    for (const { seen, cutBy, scrollers: around } of parts) {
      if (cutBy !== '' && !isShortened) faults.add(`cut off: ${name} by ${cutBy}`);
      for (const one of around) scrollers.add(one);
      // The labels of a drawing have their own checks.
      if (isDrawn || !isLarger(seen, 2)) continue;
      const cover = findCover(element, seen);
      if (cover === undefined) lines.push({ element, name, seen });
      else if (cover.closest('.notice') ? element.closest(ESSENTIAL) : !isPassing(cover, element))
        faults.add(`hidden: ${name} by ${describe(cover)}`);
    }
  }
  reportOverlaps('word', lines, 2);
  for (const one of scrollers)
    if (one.clientHeight < 44 && one.scrollHeight > one.clientHeight + 8)
      faults.add(`squeezed: ${describe(one)} scrolls within ${one.clientHeight} px`);

  /** A link may wrap, and the end of a list's row is reserved for the row's buttons. */
  function measureTarget(target: Element): Box {
    const { left, top, right, bottom } = target.getClientRects()[0] ?? new DOMRect();
    const reserved = target.role === 'option' ? getComputedStyle(target).paddingRight : '0';
    return { left, top, right: right - Number.parseFloat(reserved), bottom };
  }

  /** Returns what takes a click that is meant for the control. */
  function findThief(control: Element, target: Element): string | undefined {
    const { left, top, right, bottom } = clip(target, measureTarget(target), 0).seen;
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    const [dx, dy] = [right - left, bottom - top].map((size) => Math.max(0, size / 2 - 4));
    const points = [
      [x, y],
      [x - dx!, y],
      [x + dx!, y],
      [x, y - dy!],
      [x, y + dy!],
    ] as const;
    for (const point of points) {
      const found = document.elementFromPoint(point[0], point[1]);
      if (!control.contains(found) && !found?.closest('label')?.contains(control))
        return `${describe(found)} at ${point.map(Math.round).join(' ')}`;
    }
    return undefined;
  }

  let controls = 0;
  const targets: Part[] = [];
  for (const control of root.querySelectorAll(CONTROLS)) {
    const disc = control.querySelector(':scope[data-node] .node-disc');
    const target = disc ?? control;
    const box = measureTarget(target);
    if (!isShown(control) || !isLarger(box, 2) || control.closest('[inert], .visually-hidden'))
      continue;
    const { seen, cutBy, isHidden, scrollers: around } = clip(target, box, 1);
    if (isHidden) continue;
    controls += 1;
    const name = quote(control.ariaLabel ?? control.textContent);
    const side = Math.min(box.right - box.left, box.bottom - box.top);
    const isInText = getComputedStyle(control).display === 'inline' || control.matches('.term');
    if (side < hit - 0.5 && !isInText && disc === null && !control.closest('label'))
      faults.add(`hard to hit: ${name} has ${side} px of ${hit}`);
    if (cutBy !== '') faults.add(`cut off: ${name} by ${cutBy}`);
    if (!isLarger(seen, 8)) continue;
    if (disc === null && !isInText) targets.push({ element: control, name, seen });
    let thief = findThief(control, target);
    // A sticky bar covers what scrolls below it.
    if (thief !== undefined && around.length > 0) {
      const positions = around.map((one) => one.scrollTop);
      target.scrollIntoView({ block: 'center', behavior: 'instant' });
      thief = findThief(control, target);
      around.forEach((one, at) => one.scrollTo({ top: positions[at]!, behavior: 'instant' }));
    }
    if (thief !== undefined) faults.add(`covered: ${name} by ${thief}`);
  }
  reportOverlaps('control', targets, 1);
  return { faults: [...faults], texts, controls };
}
