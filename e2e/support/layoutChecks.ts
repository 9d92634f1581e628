/**
 * Finds layout problems in the rendered page: text that is too small, clipped or overlapping, and
 * controls that are too small or covered. Axe cannot detect these in SVG.
 */
import type { Page } from 'playwright/test';
import type { Box as ClusterFrame, Point } from './geometry';
import { waitForPaint } from './geometry';

/** The minimum font sizes and click target size that a layout must meet, in CSS pixels. */
export interface MinTextAndTargetSizes {
  readonly least: number;
  readonly names: number;
  readonly pills: number;
  readonly caption: number;
  readonly hit: number;
  /**
   * If true, a message that overlaps a node name is a layout problem. False on phones, which lack
   * the space.
   */
  readonly clearOfPills: boolean;
}

export const DESKTOP_MIN_SIZES: MinTextAndTargetSizes = {
  least: 13,
  names: 18,
  pills: 14,
  caption: 22,
  hit: 24,
  clearOfPills: true,
};
export const PHONE_MIN_SIZES: MinTextAndTargetSizes = {
  ...DESKTOP_MIN_SIZES,
  caption: 18,
  clearOfPills: false,
};

/**
 * The result of a layout check. It includes the number of elements checked, so that tests can
 * reject an empty page.
 */
export interface LayoutProblemReport {
  readonly faults: readonly string[];
  readonly texts: number;
  readonly names: number;
  readonly pills: number;
  readonly controls: number;
}

export function findPageLayoutProblems(
  page: Page,
  sizes: MinTextAndTargetSizes,
): Promise<LayoutProblemReport> {
  return page.evaluate(inspectLayout, sizes);
}

/**
 * The selector for controls whose size is checked. It excludes glossary terms, which are inline
 * text and only one line high, and the hidden native select that React Aria adds for autofill.
 */
const CONTROLS = 'button, select:not([aria-hidden] *), input, [role=tab], [role=menuitem]';

/** Lists the controls that are shorter than `minHeightPx` or partly off screen. */
export function findSmallOrOffscreenControls(
  page: Page,
  minHeightPx: number,
): Promise<readonly string[]> {
  return page.locator(CONTROLS).evaluateAll(
    (all, minHeight) =>
      all.flatMap((one) => {
        const { width, height, left, right, bottom } = one.getBoundingClientRect();
        const isVisible = one.checkVisibility({ visibilityProperty: true }) && width > 1;
        const fits = left >= 0 && right <= innerWidth + 0.5 && bottom <= innerHeight + 0.5;
        const name = one.ariaLabel ?? one.textContent;
        return isVisible && !(fits && height > minHeight - 0.1)
          ? [`${name}: ${width} x ${height}`]
          : [];
      }),
    minHeightPx,
  );
}

/** Lists the controls, legend entries and captions whose center is covered by another element. */
export function findCoveredElements(page: Page): Promise<readonly string[]> {
  return page.locator(`${CONTROLS}, .legend li, [data-caption]`).evaluateAll((all) =>
    all.flatMap((one) => {
      const { left, top, width, height } = one.getBoundingClientRect();
      if (!one.checkVisibility({ visibilityProperty: true }) || width <= 1) return [];
      const hit = document.elementFromPoint(left + width / 2, top + height / 2);
      const isFree = hit !== null && (one.contains(hit) || hit.contains(one));
      return isFree ? [] : [one.ariaLabel ?? one.textContent ?? ''];
    }),
  );
}

/** Adds a tiny button and one over the edge of the window, and moves a label onto its node. */
export function injectLayoutProblems(page: Page): Promise<void> {
  return page.evaluate(() => {
    const addButton = (change: Partial<CSSStyleDeclaration>, text: string) => {
      const element = document.createElement('button');
      Object.assign(element.style, { position: 'fixed', top: '0', left: '0', ...change });
      element.textContent = text;
      document.body.append(element);
    };
    addButton({ fontSize: '9px' }, 'tiny');
    addButton({ left: '1270px', top: '400px' }, 'over the edge');
    const name = document.querySelector('[data-mark=label] text');
    const node = document.querySelector('[data-node]');
    const to = /translate\(([\d.]+) ([\d.]+)\)/.exec(node?.getAttribute('transform') ?? '');
    name?.setAttribute('x', to?.[1] ?? '0');
    name?.setAttribute('y', to?.[2] ?? '0');
  });
}

export interface DrawnNode extends Point {
  readonly id: string;
  readonly diameter: number;
}

/** Returns the cluster view's box and each node's center and size, once pending frames are painted. */
export async function measureCluster(
  page: Page,
): Promise<{ readonly frame: ClusterFrame; readonly nodes: readonly DrawnNode[] }> {
  await waitForPaint(page);
  return page.evaluate(() => {
    const nodes = [...document.querySelectorAll<SVGGraphicsElement>('[data-node]')].map((node) => {
      const { a: scale, e: x, f: y } = node.getScreenCTM()!;
      // A square node is as large as the circle that it replaces, so measure what takes the click.
      const radius = node.querySelector<SVGCircleElement>('.node-hit')!.r.baseVal.value - 4;
      return { id: node.dataset['node']!, x, y, diameter: 2 * radius * scale };
    });
    const { x, y, width, height } = document
      .querySelector('svg[role=group]')!
      .getBoundingClientRect();
    return { frame: { x, y, width, height }, nodes };
  });
}

/** Serialized and run in the browser, so it cannot refer to anything outside itself. */
function inspectLayout(sizes: MinTextAndTargetSizes): LayoutProblemReport {
  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  interface TextBox extends Box {
    readonly text: string;
    readonly px: number;
    readonly kind: 'label' | 'pill' | 'node' | 'page';
    /** The node label or message label that contains the text. */
    readonly of: Element;
  }
  const faults: string[] = [];
  const viewportWidth = innerWidth;
  const viewportHeight = innerHeight;
  const formatBox = (box: Box): string =>
    [box.left, box.top, box.right, box.bottom].map((n) => Math.round(n)).join(' ');
  const overlap = (a: Box, b: Box, by: number): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > by &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > by;
  const isVisible = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  /** True inside a visually hidden element, which is at most one pixel in size. */
  const isScreenReaderOnly = (element: Element): boolean => {
    for (let one: Element | null = element; one !== null; one = one.parentElement) {
      const { width, height } = one.getBoundingClientRect();
      if (one instanceof HTMLElement && width <= 1 && height <= 1) return true;
    }
    return false;
  };
  /** Returns the element's box, clipped by its scrolling and clipping ancestors. */
  const getVisibleBox = (element: Element, cutBy = /auto|scroll|hidden|clip/): Box => {
    let { left, top, right, bottom } = element.getBoundingClientRect();
    for (let one = element.parentElement; one !== null; one = one.parentElement) {
      if (!cutBy.test(getComputedStyle(one).overflow)) continue;
      const box = one.getBoundingClientRect();
      left = Math.max(left, box.left);
      top = Math.max(top, box.top);
      right = Math.min(right, box.right);
      bottom = Math.min(bottom, box.bottom);
    }
    return { left, top, right, bottom };
  };
  const isEmpty = (box: Box): boolean => box.right - box.left < 1 || box.bottom - box.top < 1;

  const stage = document.querySelector('svg[role=group]');
  const isOwnText = (element: Element): boolean =>
    [...element.childNodes].some(
      (child) => child.nodeType === Node.TEXT_NODE && (child.textContent ?? '').trim() !== '',
    );

  const textBoxes: TextBox[] = [];
  for (const element of document.body.querySelectorAll('*')) {
    if (/^(SCRIPT|STYLE|OPTION|NOSCRIPT)$/i.test(element.tagName) || !isOwnText(element)) continue;
    if (!isVisible(element) || isScreenReaderOnly(element)) continue;
    // An icon-only button hides its label with a zero font size.
    if (getComputedStyle(element).fontSize === '0px') continue;
    const svg = element instanceof SVGGraphicsElement;
    const scale = svg ? Math.abs(element.getScreenCTM()?.d ?? 1) : 1;
    const mark = element.closest('[data-mark]');
    const node = element.closest('[data-node]');
    const box = getVisibleBox(element);
    if (isEmpty(box)) continue;
    const scrolled = getVisibleBox(element, /auto|scroll/);
    if (scrolled.bottom - box.bottom > 2 || scrolled.right - box.right > 2) {
      faults.push(
        `cut off: "${(element.textContent ?? '').trim().slice(0, 40)}" at ${formatBox(box)}`,
      );
    }
    textBoxes.push({
      ...box,
      text: (element.textContent ?? '').trim().slice(0, 40),
      px: Number.parseFloat(getComputedStyle(element).fontSize) * scale,
      kind:
        node !== null
          ? 'node'
          : mark === null
            ? 'page'
            : (mark.getAttribute('data-mark') as 'label' | 'pill'),
      of: mark ?? node ?? element,
    });
    if (!svg && element instanceof HTMLElement) {
      const { overflowX, textOverflow } = getComputedStyle(element);
      const cuts = overflowX !== 'visible' || textOverflow === 'ellipsis';
      if (cuts && !/auto|scroll/.test(overflowX) && element.scrollWidth > element.clientWidth + 1) {
        faults.push(
          `cut off: "${textBoxes.at(-1)?.text}" needs ${element.scrollWidth} of ${element.clientWidth} px`,
        );
      }
    }
  }

  for (const { text, px, kind, ...box } of textBoxes) {
    const minPx = Math.max(sizes.least, kind === 'pill' ? sizes.pills : 0);
    if (px < minPx - 0.05) faults.push(`too small: "${text}" (${kind}) has ${px} px of ${minPx}`);
    if (
      box.left < -0.5 ||
      box.top < -0.5 ||
      box.right > viewportWidth + 0.5 ||
      box.bottom > viewportHeight + 0.5
    ) {
      faults.push(
        `out of sight: "${text}" at ${formatBox(box)} of ${viewportWidth} ${viewportHeight}`,
      );
    }
  }
  for (const caption of document.querySelectorAll('[data-caption]')) {
    const px = Number.parseFloat(getComputedStyle(caption).fontSize);
    // Long captions use a smaller font instead of being clipped, most of all beside a panel.
    const isVeryLong = caption.matches('[data-very-long="true"]');
    const isBesideSteps =
      viewportWidth < 1600 && caption.matches('[data-shows-steps] [data-long="true"]');
    const isSqueezed =
      (isBesideSteps && isVeryLong) ||
      (viewportWidth < 1232 && caption.matches('[data-panel="open"] [data-long="true"]'));
    const minPx = Math.min(
      sizes.caption,
      isSqueezed ? 16 : isVeryLong || isBesideSteps ? 18 : Infinity,
    );
    if (px < minPx) faults.push(`too small: the caption has ${px} px of ${minPx}`);
    if (caption.scrollHeight > caption.clientHeight + 2) faults.push('cut off: the caption');
  }

  // Check the nodes in the cluster view.
  // On a phone, Steps hides the cluster view.
  const nodes = [...document.querySelectorAll('[data-node]')]
    .filter((element) => getComputedStyle(element).visibility !== 'hidden')
    .map((element) => {
      const at = (element as SVGGraphicsElement).getScreenCTM() ?? new DOMMatrix();
      const r =
        (element.querySelector<SVGRectElement>('.node-disc')!.width.baseVal.value / 2) *
        Math.abs(at.a);
      return { id: element.getAttribute('data-node') ?? '', x: at.e, y: at.f, r };
    });
  const labels = textBoxes.filter(({ kind }) => kind === 'label');
  const pills = textBoxes.filter(({ kind }) => kind === 'pill');
  const names = textBoxes.filter(
    ({ text, of }) => text === (of.getAttribute('data-node') ?? of.getAttribute('data-label')),
  );
  for (const { id, r } of nodes) {
    const px = names.find(({ text }) => text === id)?.px ?? 0;
    // An ID is as large as its node allows.
    const minPx = Math.min(sizes.names, Math.floor((r * 1.5) / (0.65 * Math.max(2.4, id.length))));
    if (px < minPx - 0.05) faults.push(`too small: the name ${id} has ${px} px of ${minPx}`);
  }
  const frame = stage?.getBoundingClientRect();
  for (const { id, x, y, r } of nodes) {
    if (r < 4) faults.push(`node ${id} has a disc of ${r} px`);
    if (
      frame &&
      (x - r < frame.left || x + r > frame.right || y - r < frame.top || y + r > frame.bottom)
    ) {
      faults.push(`out of sight: node ${id} at ${Math.round(x)} ${Math.round(y)}`);
    }
    for (const label of labels) {
      // Find the distance from the node's center to the nearest point of the label's box.
      const dx = x - Math.min(Math.max(x, label.left), label.right);
      const dy = y - Math.min(Math.max(y, label.top + 3), label.bottom - 3);
      if (Math.hypot(dx, dy) < r - 1) faults.push(`over a node: "${label.text}" over ${id}`);
    }
  }
  labels.forEach((one, index) => {
    for (const other of labels.slice(index + 1)) {
      if (overlap(one, other, 2))
        faults.push(`over a word: "${one.text}" and "${other.text}" at ${formatBox(one)}`);
    }
    for (const pill of pills) {
      if (sizes.clearOfPills && overlap(one, pill, 3))
        faults.push(`over a word: the message "${pill.text}" on "${one.text}"`);
    }
  });
  for (const { id, x, y } of nodes) {
    const nearest = Math.min(
      88,
      ...nodes
        .filter((other) => other.id !== id)
        .map((other) => Math.hypot(other.x - x, other.y - y)),
    );
    if (nearest < sizes.hit) faults.push(`hard to hit: ${id} has ${Math.round(nearest)} px`);
  }

  // Check the interactive controls.
  const isInDialog = document.querySelector('[role=dialog]');
  const controls = [
    ...document.querySelectorAll(
      'button, a[href], input, select, textarea, [role=slider], [role=tab], [data-node]',
    ),
  ].filter(
    (element) =>
      isVisible(element) &&
      !isScreenReaderOnly(element) &&
      (!isInDialog || isInDialog.contains(element)),
  );
  const boxes: { name: string; box: Box; element: Element }[] = [];
  for (const element of controls) {
    const isNode = element.hasAttribute('data-node');
    const fullBox = element.getBoundingClientRect();
    const box = getVisibleBox(element);
    // Skip controls that are almost entirely scrolled out of view.
    if (box.right - box.left < 8 || box.bottom - box.top < 8) continue;
    const name = (element.getAttribute('aria-label') ?? element.textContent ?? '')
      .trim()
      .slice(0, 40);
    if (!isNode) {
      const small = Math.min(fullBox.width, fullBox.height);
      const isInLabel = element.closest('label') !== null;
      if (small < sizes.hit - 0.5 && !isInLabel)
        faults.push(`hard to hit: "${name}" has ${small} px`);
      if (fullBox.width > box.right - box.left + 1 && fullBox.right > viewportWidth + 0.5) {
        faults.push(`out of sight: "${name}" at ${formatBox(fullBox)}`);
      }
      if (
        fullBox.left < -0.5 ||
        fullBox.right > viewportWidth + 0.5 ||
        box.top < -0.5 ||
        box.bottom > viewportHeight + 0.5
      ) {
        faults.push(
          `out of sight: "${name}" at ${formatBox(fullBox)} of ${viewportWidth} ${viewportHeight}`,
        );
      }
      boxes.push({ name, box, element });
    }
    const inset = Math.min(4, (box.right - box.left) / 4);
    const middle = (box.top + box.bottom) / 2;
    const points = isNode
      ? [[(box.left + box.right) / 2, middle]]
      : [
          [(box.left + box.right) / 2, middle],
          [box.left + inset, middle],
          [box.right - inset, middle],
        ];
    for (const [x = 0, y = 0] of points) {
      const top = document.elementFromPoint(x, y);
      const hits =
        top !== null && (element.contains(top) || top.closest('label')?.contains(element));
      if (hits) continue;
      const cover =
        top?.closest('button, [role], section, svg')?.getAttribute('aria-label') ?? top?.tagName;
      faults.push(`covered: "${name}" by ${cover} at ${Math.round(x)} ${Math.round(y)}`);
      break;
    }
  }
  boxes.forEach(({ name, box, element }, index) => {
    for (const other of boxes.slice(index + 1)) {
      if (element.contains(other.element) || other.element.contains(element)) continue;
      if (overlap(box, other.box, 1)) faults.push(`over a control: "${name}" and "${other.name}"`);
    }
  });
  return {
    faults,
    texts: textBoxes.length,
    names: names.length,
    pills: [...document.querySelectorAll('[data-mark=pill]')].filter(
      (pill) => pill.getAttribute('display') !== 'none',
    ).length,
    controls: controls.length,
  };
}
