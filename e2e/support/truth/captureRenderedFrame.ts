/**
 * Serializes a rendered frame for exact comparison: every attribute in the cluster view, the
 * leader bar and the diagram of Steps.
 */
import type { Page } from 'playwright/test';

export interface SerializedRenderedFrame {
  readonly stage: readonly string[];
  readonly strip: readonly string[];
  readonly steps: readonly string[];
}

export async function captureRenderedFrame(page: Page): Promise<SerializedRenderedFrame> {
  return page.evaluate(serializeFrame);
}

/** Runs in the page. Skips hidden and empty elements, which are only placeholders for reuse. */
function serializeFrame(): SerializedRenderedFrame {
  const serialize = (element: Element, depth: number, found: string[]): readonly string[] => {
    const { attributes, children } = element;
    if (element.getAttribute('display') === 'none' || element.getAttribute('d') === '')
      return found;
    const attributeList = [...attributes]
      // Keyboard focus order is not part of the rendering.
      .filter(({ name }) => name !== 'tabindex')
      .map(({ name, value }) => `${name}=${value}`)
      .sort();
    const text = children.length === 0 ? (element.textContent ?? '') : '';
    found.push(`${' '.repeat(depth)}${element.tagName} ${attributeList.join(' ')} ${text}`);
    for (const child of children) serialize(child, depth + 1, found);
    return found;
  };
  const stage = document.querySelector('svg[data-us]');
  const strip = document.querySelector('.strip svg');
  const steps = document.querySelector('.steps');
  if (stage === null || strip === null || steps === null) throw new Error('not all is open');
  return {
    stage: serialize(stage, 0, []),
    strip: serialize(strip, 0, []),
    steps: [
      ...steps.querySelectorAll('.steps__heads svg, .steps__diagram, .steps__row > *'),
    ].flatMap((part) => serialize(part, 0, [])),
  };
}
